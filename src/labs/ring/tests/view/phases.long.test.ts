import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { ms } from '../../../../base/units.ts'
import type { Effect } from '../../../../features/controls/control.ts'
import { findControl } from '../../../../features/controls/find-control.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import { Random, type Situation, stream } from '../../../../kit/index.ts'
import { Player } from '../../../../tests/labs/free-play/player.testing.ts'
import { randomMove } from '../../../../tests/labs/free-play/random-move.testing.ts'
import { spansOf, Watcher } from '../../../../tests/labs/free-play/watcher.testing.ts'
import { lab } from '../../lab.ts'
import type { RingConfig } from '../../protocol/config.ts'

const ONE_COPY = { n: 1, r: 1, w: 1, dropMoved: true, streamCopies: true }
const LEAVE: Effect = { commands: [{ type: 'act', process: 'n4', action: { type: 'leave' } }] }

async function sandbox(config?: Partial<RingConfig>): Promise<Player> {
  const any = lab as AnyLab
  const player = await Player.open(any, must(any.topics?.[0], 'a topic'))
  if (config !== undefined) play(player, { commands: [{ type: 'configure', config }] })
  return player
}

const control = (player: Player, id: string): Effect => must(findControl(player.look().controls, id), id)
const presentOf = ({ phases = [] }: Situation) => phases.find(({ state }) => state === 'now')?.id ?? 'end'

function play(player: Player, move: Effect, time = ms(300)): Situation {
  player.press(move)
  player.wait(time)
  return player.look().situation
}

it.each([
  ['write', 'ask quorum answer end', undefined],
  ['write', 'ask pass quorum answer end', ONE_COPY],
  ['read', 'ask quorum answer end', undefined],
  ['add-server', 'announce transfer end', undefined],
  ['leave', 'announce transfer end', ONE_COPY],
])('shows %s in 3 to 6 s, under two headlines: %s', async (id, order, config) => {
  const player = await sandbox(config)
  const sights = new Watcher(player).watch(id === 'leave' ? LEAVE : control(player, id), 6000)
  const headlines = spansOf(sights, ({ text }) => text)
  expect(headlines.map(({ key }) => key)).toHaveLength(2)
  expect(headlines[1]?.ms).toBeGreaterThanOrEqual(3000)
  expect(spansOf(sights, presentOf).map(({ key }) => key)).toEqual(order.split(' '))
})

it.each([
  ['n4 hands its hint to n2', { antiEntropyInterval: 0 }],
  [/^anti-entropy: n\d sends it to n2$/, { handoffInterval: ms(1500) }],
])('shows a repair for a second while it flies: %s', async (text, config) => {
  const player = await sandbox(config)
  play(player, { commands: [{ type: 'crash', process: 'n2' }] }, ms(1))
  play(player, control(player, 'write'))
  const sights = new Watcher(player).watch({ commands: [{ type: 'restart', process: 'n2' }] }, 20_000)
  const spans = spansOf(sights, ({ phases = [] }) => phases.find(({ state }) => state === 'now')?.text ?? 'end')
  const flight = spans.findIndex(({ key }) => key.match(text))
  expect(spans[flight]?.ms).toBeGreaterThanOrEqual(1000)
  expect(spans.slice(flight + 1).filter(({ key }) => key.includes('wait'))).toEqual([])
})

it.each([
  ['a hint reached n2', { antiEntropyInterval: 0 }, false],
  ['anti-entropy repaired n2', { handoffInterval: ms(1500) }, false],
  ['read repair sent to n2', { handoffInterval: ms(1500), antiEntropyInterval: 0 }, true],
])('names only the repair that came first: %s', async (text, config, reads) => {
  const player = await sandbox(config)
  play(player, { commands: [{ type: 'crash', process: 'n2' }] }, ms(1))
  expect(play(player, control(player, 'write')).phases?.at(-1)?.text).toBe('n4 kept the write for n2 (a hint)')
  const restarted = play(player, { commands: [{ type: 'restart', process: 'n2' }] }, 0)
  expect(restarted).toMatchObject({ text: 'n2 has missed a write.', isRoutine: true })
  player.wait(ms(200))
  const { phases = [] } = play(player, reads ? control(player, 'read') : {}, ms(1500))
  expect(player.look().context.events.map((line) => line.text)).toContain('n4 hands tina back to n2')
  expect(phases.map((one) => one.text).filter((words) => /hint|repair/.test(words))).toEqual([text])
})

/** The event line that each ended phase must lead to. */
const EVENTS: Readonly<Record<string, RegExp>> = {
  pass: /passes the write on|writes|deletes/,
  store: /writes|deletes/,
  answer: /succeeds|reads|request fails|is refused|does not know/,
  hint: /as a hint for/,
  handoff: /hands .* back/,
  readRepair: /repairs/,
  antiEntropy: /by anti-entropy/,
  switch: /has (joined|left|moved)/,
  drop: /no longer an owner/,
}

it.each([undefined, ONE_COPY, { sloppyQuorum: true, hints: 'next' } as const])(
  'has an event for its ended phases under random faults, with %j',
  async (config) => {
    const player = await sandbox(config)
    const random = new Random(stream(1, 'phases'))
    const seen = new Set<string>()
    for (let i = 0; i < 300; i++) {
      if (i % 6 === 0) player.press(i % 18 === 0 ? control(player, 'write') : randomMove(player, random))
      player.wait(random.unit() * ms(50))
      const { situation, context } = player.look()
      const { phases = [] } = situation
      expect(phases.map(({ state }) => state[0]).join('')).toMatch(/^(?=.{0,6}$)[df]*(nc*)?$/)
      expect(new Set(phases.map(({ id }) => id)).size).toBe(phases.length)
      for (const { id, text, state, seq } of phases) {
        const words = EVENTS[id]
        if (words === undefined || state === 'now' || state === 'coming') continue
        expect(context.events.find((line) => line.seq === seq)?.text, text).toMatch(words)
        seen.add(id)
      }
    }
    expect(seen.size).toBeGreaterThanOrEqual(3)
  },
)
