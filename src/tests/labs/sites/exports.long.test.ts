import { expect, test } from 'vitest'
import { resultOf } from '../../../app/share/slides/result.ts'
import { must } from '../../../base/assert.ts'
import { MS, SECOND } from '../../../base/units.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { actionsOf, keptCommands, type Replay } from '../../../features/pace/played.ts'
import { damageOf, damageText } from '../../../features/run/damage.ts'
import { pressablesOf } from '../../../features/controls/find-control.ts'
import { markedFaults } from '../../../features/situation/marked-faults.ts'
import { traceOf } from '../../../engine/explain/trace.ts'
import { lookForOutcomes } from '../../../engine/pace/outcomes.ts'
import { lookForSummary } from '../../../engine/pace/summary.ts'
import { mermaid } from '../../../files/trace/mermaid.ts'
import { shiviz } from '../../../files/trace/shiviz.ts'
import { lab } from '../../../labs/raft/lab.ts'
import { exportedTest, replayOf } from '../free-play/hand-played.testing.ts'
import { Player } from '../free-play/player.testing.ts'

const raft: AnyLab = lab

/** Frankfurt has n1, which leads, and n2. Dublin has n3 and n4. */
async function open() {
  const player = await Player.open(
    raft,
    must(
      raft.topics?.find(({ id }) => id === 'sites'),
      'the topic',
    ),
  )
  const { timeline } = player
  player.wait(SECOND)
  const damage = () =>
    damageOf(
      {
        commands: timeline.run().commands,
        stories: timeline.chronicle.stories,
        violations: timeline.chronicle.violations,
        lost: 0,
      },
      timeline.seq,
      timeline.moment.at,
    )
  return {
    player,
    timeline,
    damage,
    all(this: void, type: 'crash' | 'wipe' | 'restart', ids: string) {
      player.press({ commands: ids.split(' ').map((process) => ({ type, process })) })
      player.wait(2 * SECOND)
    },
    write: () =>
      timeline.act({
        type: 'invoke',
        client: 'c1',
        operation: { command: { type: 'put', key: 'x', value: '1' }, via: 'n1' },
      }),
    setTimeouts(this: void) {
      for (const config of [
        { electionTimeoutMax: 2 * SECOND },
        { electionTimeoutMin: SECOND },
        { heartbeatInterval: 100 * MS },
      ])
        timeline.act({ type: 'configure', config })
    },
    async result(this: void) {
      const { world, at: end } = player.look().context
      const operations = timeline.chronicle.history.records
      const { summary } = must(
        (await lookForSummary(timeline, { until: end, sharedAt: end, speed: player.speed }))(Infinity),
        'a summary',
      )
      return resultOf(raft, { ...summary, damage: damage(), world, end, operations, headline: 'Calm' })
    },
  }
}

const outcomesOf = async (player: Player, replay: Replay) =>
  must((await lookForOutcomes(player.timeline, replay))(Infinity), 'outcomes').outcomes
const ALL_THREE = /^Changed .* to 2 s, .* to 1 s, .* to 100 ms\.$/

test('settings are an action of their own, also in the instant of a write', async () => {
  const { player, timeline, write, setTimeouts } = await open()
  setTimeouts()
  write()
  const replay = replayOf(player)
  const { commands } = timeline.run()
  const [, settings, written] = await outcomesOf(player, replay)
  expect(settings?.headline).toMatch(ALL_THREE)
  expect(written?.headline).toContain('x = 1')
  const without = (id = 0) => keptCommands(raft, commands, { ...replay, removed: [id] })
  expect(without(written?.action?.id)).toEqual(commands.slice(0, -1))
  expect(without(settings?.action?.id)).toEqual(commands.toSpliced(-4, 3))
  const source = await exportedTest(player, 'Timeouts')
  expect(source.match(/configure|lab\.write|\.step\(/g)).toEqual(['.step(', 'configure', '.step(', 'lab.write'])
  // A draft of 1.3.0 has no `apart`, and knows the whole instant by its time.
  expect(actionsOf(raft, commands, { speed: replay.speed }).map(({ id }) => id)).toEqual([timeline.moment.at])
})

test('settings after a write stay after it, and one click stays one action', async () => {
  const { player, timeline, write, setTimeouts } = await open()
  write()
  setTimeouts()
  player.wait(SECOND)
  timeline.act({ type: 'crash', process: 'n5' }, [{ type: 'network', settings: { loss: 0.01 } }])
  const actions = actionsOf(raft, timeline.run().commands, replayOf(player))
  expect(actions.map(({ commands }) => commands.length)).toEqual([1, 3, 2])
  expect(await exportedTest(player, 'Later')).toMatch(/write: 'x = 1'.*configure.*lab\.crash/s)
})

test('settings that change no headline are the headline, and reach the result', async () => {
  const { player, setTimeouts, result } = await open()
  setTimeouts()
  player.wait(SECOND)
  expect((await outcomesOf(player, replayOf(player)))[1]?.headline).toMatch(ALL_THREE)
  expect((await result()).lines.at(-1)).toMatch(
    /^Settings: changed .* to 2 s, .* to 1 s, “Heartbeat every” .* to 100 ms\.$/,
  )
})

test('a test names a site only if all its servers were meant', async () => {
  const { player, all } = await open()
  for (const type of ['crash', 'restart'] as const) for (const ids of ['n3', 'n1 n2']) all(type, ids)
  expect(await exportedTest(player, 'Outage')).toMatch(
    /crash\('n3'\).*crash\('Frankfurt'\).*restart\('n3'\).*restart\('Frankfurt'\)/s,
  )
})

test('the result counts the time in which a leader has no majority', async () => {
  const { all, result } = await open()
  all('crash', 'n5')
  expect((await result()).title).toBe('Result')
  all('crash', 'n3 n4')
  expect((await result()).title).toBe('Result: no majority is left, so no more writes commit')
  all('restart', 'n3')
  expect((await result()).title).toBe('Result: writes stopped for 2.0 s')
})

test('wipes and broken properties stay in the result and the traces, long after they happened', async () => {
  const { player, timeline, all, write, damage, result } = await open()
  write()
  all('wipe', 'n5')
  expect(damageText(damage()), 'a running server refuses a wipe').toBe('')
  all('crash', 'n1 n2 n3 n4 n5')
  const wipedAt = timeline.moment.at
  all('wipe', 'n1 n2 n3')
  expect(damageText(damage())).toBe('3 disks wiped')
  all('restart', 'n1 n2 n3')
  player.wait(2 * SECOND)
  const rules = [...new Set(timeline.chronicle.violations.map(({ monitor }) => monitor))]
  const { title, lines } = await result()
  expect(title).toBe('Result: 1 acknowledged write is lost (x = 1)')
  expect(lines).toContain(`The properties “${rules[0]}” and “${rules[1]}” are broken.`)
  expect(lines).toContain('Wiped disks: n1, n2, n3.')
  const events = traceOf(timeline, 0, timeline.moment.at)
  const diagram = mermaid(raft, ['n1'], events.slice(-9), new Map(), damage())
  const log = shiviz(raft, events, new Map(), damage())
  expect(diagram).toContain('Wiped disks: n1, n2, n3.')
  for (const text of [diagram, log]) expect(text.match(/(?<=Property “)[^”]+(?=” broken at)/g)).toEqual(rules)
  timeline.seek(wipedAt - 1)
  expect(damageText(damage())).toBe('')
})

test('settings do not bring back the headline of an earlier slide', async () => {
  const { player, write, setTimeouts } = await open()
  write()
  player.wait(SECOND)
  setTimeouts()
  player.wait(SECOND)
  expect((await outcomesOf(player, replayOf(player)))[2]?.headline).toMatch(ALL_THREE)
})

test('a click that changes the members is one action, and a refilled disk is not marked', async () => {
  const { player, timeline, all } = await open()
  const marks = () => {
    const { view, context } = player.look()
    return markedFaults(raft, { view, world: context.world }, timeline.run(), context.at).faults.map(
      ({ label }) => label,
    )
  }
  const press = (isIt: (button: { id: string; label: string }) => boolean) => {
    const { offers, controls } = player.look()
    player.press(must([...offers, ...pressablesOf(controls)].find(isIt), 'a button'))
    player.wait(10 * SECOND)
  }
  timeline.act({ type: 'configure', config: { strictMembers: true } })
  player.wait(10 * SECOND)
  for (const type of ['crash', 'wipe', 'restart'] as const) all(type, 'n3')
  expect(marks()).toEqual(['n3’s disk was wiped'])
  press(({ label }) => label === 'Replace n3')
  expect(marks()).toEqual([])
  press(({ id }) => id === 'servers=4')
  const actions = (await outcomesOf(player, replayOf(player))).flatMap(({ action }) => action?.text ?? [])
  expect(actions.slice(-2)).toEqual(['replaced n3', 'removed n5 and switched it off'])
})
