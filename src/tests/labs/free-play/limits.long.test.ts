import { describe, expect, it } from 'vitest'
import { must } from '../../../base/assert.ts'
import { ms, seconds } from '../../../base/units.ts'
import { findControl } from '../../../features/controls/find-control.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { cutOff } from '../../../features/situation/faults.ts'
import { casesOver, chooseHeadline } from '../../../features/situation/headline-cases.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { lab as clocks } from '../../../labs/clocks/lab.ts'
import { lab as discovery } from '../../../labs/discovery/lab.ts'
import type { DiscoveryView } from '../../../labs/discovery/view-model/view-types.ts'
import { lab as election } from '../../../labs/election/lab.ts'
import { lab as paxos } from '../../../labs/paxos/lab.ts'
import { Player } from './player.testing.ts'

async function open(lab: AnyLab = paxos, id = 'log') {
  const player = await Player.open(
    lab,
    must(
      lab.topics?.find((topic) => topic.id === id),
      id,
    ),
  )
  const play = (move: Command<LabTypes> | string, time = ms(1)) => {
    const effect =
      typeof move === 'string' ? must(findControl(player.look().controls, move), move) : { commands: [move] }
    expect(player.press(effect)).toEqual([])
    player.wait(time)
    return player.look()
  }
  player.wait(seconds(1))
  return { player, play }
}

const loss = (share: number): Command<LabTypes> => ({ type: 'network', settings: { loss: share } })
const cut = (...links: string[]): Command<LabTypes> => ({
  type: 'cut',
  links: links.map((link) => link.split('>')).map(([from = '', to = '']) => ({ from, to })),
})
const SLOW = { type: 'constant', value: ms(300) } as const
const LINK = { from: 'n1', to: 'n2' }

describe('the faults in force', () => {
  it.each<[string, string, Command<LabTypes>]>([
    ['down', 'n2 is down', { type: 'crash', process: 'n2' }],
    ['stalled', 'n2 is stalled', { type: 'stall', process: 'n2' }],
    ['partial-cut', 'messages from n1 do not reach n2', cut('n1>n2')],
    ['partial-cut', 'the link between n1 and n2 is cut', cut('n1>n2', 'n2>n1')],
    ['partial-cut', 'messages from n2 and n3 do not reach n1', cut('n2>n1', 'n3>n1')],
    ['loss', 'packet loss is 30 %', loss(0.3)],
    ['duplication', 'all messages arrive twice', { type: 'network', settings: { duplication: 1 } }],
    ['delay', 'messages take about 300 ms', { type: 'network', settings: { latency: SLOW } }],
    ['bandwidth', 'messages are limited to 2 kB/s', { type: 'network', settings: { bandwidth: 2000 } }],
    ['held', 'messages from n1 to n2 are held', { type: 'link', link: LINK, settings: { hold: true } }],
    ['link', 'packet loss from n1 to n2 is 100 %', { type: 'link', link: LINK, settings: { loss: 1 } }],
    ['slow', 'n2 works 20 times slower', { type: 'slow', process: 'n2', factor: 20 }],
    ['clock', 'n2’s clock runs at 0.2× speed', { type: 'clock', process: 'n2', driftPpm: -800_000 }],
    ['clock', 'n2’s clock is 500 ms behind', { type: 'clock', process: 'n2', offset: ms(-500) }],
    ['slow-disk', 'n2’s disk takes about 300 ms to sync', { type: 'disk', process: 'n2', sync: SLOW }],
    ['lying-disk', 'each disk confirms writes too early', { type: 'disk', lying: true }],
  ])('include %s, “%s”, until it is undone', async (kind, clause, command) => {
    const { player, play } = await open()
    const { faults } = play(command).context
    expect(faults).toMatchObject([{ kind, clause }])
    expect(player.press({ commands: faults[0]?.undo })).toEqual([])
    expect(player.look().context.faults).toEqual([])
  })

  it('call a cut clean only while each side is whole', async () => {
    const { player, play } = await open()
    player.press(cutOff(['n3'], player.look().context.world))
    expect(player.look().context.faults).toMatchObject([{ kind: 'cut', clause: 'n3 is cut off' }])
    expect(play(cut('n1>n2')).context.faults).toMatchObject([{ kind: 'partial-cut' }])
  })

  it('include a delay that a new run has kept', async () => {
    const { player, play } = await open()
    play({ type: 'network', settings: { latency: SLOW } })
    player.press({ begin: { servers: 5 } })
    expect(player.look().context.faults).toMatchObject([{ kind: 'delay' }])
  })

  it.each(['logical', 'conflicts', 'ntp'])('leave out the delays and clocks that %s is set up with', async (id) => {
    expect((await open(clocks, id)).player.look().context.faults).toEqual([])
  })
})

describe('under a fault that a lab does not account for', () => {
  it('the headline names it and what the client got, and the phases stay', async () => {
    const { play, player } = await open()
    expect(play(loss(1)).situation.text).toMatch(/Packet loss is 100 %\.$/)
    const { situation } = play('write')
    expect(situation.text).toMatch(/^Ada’s request “.+” has no answer yet\. Packet loss is 100 %\.$/)
    expect(situation.phases?.length).toBeGreaterThan(0)
    player.wait(seconds(20))
    expect(player.look().situation.text).toMatch(/^Ada’s request “.+” was not confirmed\./)
  })

  it('what the page prepared is not told as the user’s result', async () => {
    const { play } = await open()
    expect(play(loss(1)).situation.text).toMatch(/^Before you began: /)
  })

  it('requests in the background are counted', async () => {
    const { play } = await open(discovery, 'balancer')
    const { situation, view } = play(loss(0.3), seconds(8))
    const { failed = 0, succeeded = 0 } = (view as DiscoveryView).callers[0] ?? {}
    expect(failed).toBeGreaterThan(0)
    expect(situation.text).toBe(
      `So far, ${failed} of Ada’s ${failed + succeeded} requests failed. Packet loss is 30 %.`,
    )
  })

  it('the single answers of a workload do not take turns as the headline', async () => {
    const { play, player } = await open()
    play({ type: 'workload', workload: { rate: 20, readShare: 0.5, keys: 3, distribution: 'uniform' } }, seconds(1))
    play(loss(0.01), 0)
    for (let i = 0; i < 50; i++) {
      expect(player.look().situation.text).toMatch(
        /^(Of the last \d+ requests, \d+ succeeded\. )?Packet loss is 1 %\.$/,
      )
      player.wait(ms(20))
    }
  })

  it('a link that loses everything breaks no promise of progress', async () => {
    const { play } = await open(paxos, 'value')
    play({ type: 'crash', process: 'n3' })
    play({ type: 'link', link: LINK, settings: { loss: 1 } })
    const { situation, context } = play(
      { type: 'invoke', client: 'c1', operation: { type: 'propose', value: 'red' } },
      seconds(9),
    )
    expect(context.violations).toEqual([])
    expect(situation.text).toMatch(/^No value is chosen yet\./)
  })

  it('two leaders are still told', async () => {
    const { play } = await open(election, 'bully')
    play({ type: 'crash', process: 'n5' })
    expect(play(cut('n3>n4', 'n4>n3'), seconds(8)).situation.text).toMatch(/^n3 and n4 lead at the same time\./)
  })

  it('a missing majority is still told', async () => {
    const { play } = await open()
    play(loss(0.3))
    play({ type: 'crash', process: 'n2' })
    expect(play({ type: 'crash', process: 'n3' }).situation.text).toMatch(/^No command can be .*: n2 and n3 are down/)
  })

  it('the lab speaks again a while after the fault has ended', async () => {
    const { play, player } = await open()
    play(loss(0.3))
    expect(play(loss(0)).situation.text).toMatch(/.\. Earlier, the network was losing messages\.$/)
    player.wait(seconds(1))
    expect(player.look().context.unaccounted).toEqual([])
  })

  it('a dropped message counts for a while, and a wiped disk for good', async () => {
    const { play, player } = await open()
    const [flight] = play('write').context.world.flights
    expect(play({ type: 'message', id: flight?.id ?? '', do: 'drop' }).situation.text).toMatch(/A message was dropped/)
    for (const type of ['crash', 'wipe', 'restart'] as const) play({ type, process: 'n3' })
    player.wait(seconds(20))
    expect(player.look().context.unaccounted).toMatchObject([{ kind: 'wipe' }])
  })

  it('a table skips its claims, but neither facts nor certainties', async () => {
    const { play, player } = await open()
    const caseOf = (id: string, claim?: true | 'certain') =>
      casesOver<string[]>()(id, {
        ...(claim && { claim }),
        when: (ids) => ids.includes(id),
        say: () => ({ state: 'calm', text: id, subject: null }),
      })
    const cases = [caseOf('guess', true), caseOf('sure', 'certain'), caseOf('fact')]
    const chosen = (...ids: string[]) => chooseHeadline(cases, ids, player.look().context)?.id
    expect(chosen('fact', 'guess')).toBe('guess')
    play(loss(0.3))
    expect([chosen('guess', 'sure'), chosen('guess', 'fact'), chosen('guess')]).toEqual(['sure', 'fact', undefined])
  })
})
