import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { acts, type AnyLab, configures, cutOff, ms, seconds, type World } from '../../../../kit/index.ts'
import { check } from '../../../../labs/ring/checks/situation.testing.ts'
import { lab } from '../../../../labs/ring/lab.ts'
import { CHORD_CASES } from '../../../../labs/ring/narration/situation/chord.ts'
import { nameOf, successorOf } from '../../../../labs/ring/protocol/chord/ids.ts'
import type { Ring } from '../../../../labs/ring/types.ts'
import { isLookupOutdated, latestLookup, liveIds, nodeState } from '../../../../labs/ring/view-model/chord/observe.ts'
import type { ChordView } from '../../../../labs/ring/view-model/chord/view-types.ts'
import { Player, sandboxesOf, type Screen } from '../player.testing.ts'
import { testCases } from './cases.testing.ts'
import { fingerTable, outdatedTable, ownerTable } from '../../../../labs/ring/view/chord/tables.ts'

type Now = Screen<ChordView>

const worldOf = (copy: Player) => copy.timeline.world as World<Ring>
const running = (copy: Player) => liveIds(worldOf(copy)).filter((id) => worldOf(copy).status(nameOf(id)) === 'up')
const successorAt = (copy: Player, id: number) => nodeState(worldOf(copy), nameOf(id))?.successors[0]

const isOneRing = (copy: Player): boolean =>
  running(copy).every((id) => successorAt(copy, id) === successorOf(id + 1, running(copy)))

/** Rounds of the paper's stabilisation alone. */
function stabiliseByHand(copy: Player, rounds: number): void {
  copy.press(configures({ stabilizeInterval: 0 }))
  for (let round = 0; round < rounds; round++) {
    for (const id of running(copy)) copy.press(acts(nameOf(id), { type: 'stabilize' }))
    copy.wait(2 * worldOf(copy).config.peerTimeout)
  }
}

function becomesStable(copy: Player): boolean {
  const isStable = () =>
    copy.look<ChordView>().view.nodes.every(({ fingers }) => fingers.every((one) => !one.isOutdated))
  for (let i = 0; i < 40 && !isStable(); i++) copy.wait(ms(250))
  return isStable() && isOneRing(copy)
}

function findsOwners(copy: Player, { view: { size } }: Now): boolean {
  return [0, size / 2, size - 1].every((id) => {
    copy.press(acts(nameOf(running(copy)[0] ?? 0), { type: 'lookup', id }))
    copy.wait(ms(400))
    const lookup = latestLookup(worldOf(copy))
    return lookup?.isDone === true && lookup.query.id === id && lookup.successor === successorOf(id, running(copy))
  })
}

/** The tables and chips, against the nodes' own fingers and a walk round the ring. */
const textOf = (cell: unknown): string => (typeof cell === 'string' ? cell : `${Object(cell).text?.[0]}`)

function stage(player: Player, { view, situation }: Now) {
  const world = worldOf(player)
  const live = liveIds(worldOf(player))
  const { size } = view
  const ownerAt = (id: number): number => (live.includes(id % size) ? id % size : ownerAt(id + 1))
  const numbersIn = ({ rows }: ReturnType<typeof ownerTable>) =>
    rows.map(({ cells }) => cells.flatMap((cell) => textOf(cell).match(/\d+/g) ?? []).map(Number))
  const fingersOf = (id: number) =>
    Array.from({ length: Math.ceil(Math.log2(size)) }, (_, i) =>
      [id, 2 ** i, (id + 2 ** i) % size, nodeState(world, nameOf(id))?.fingers[i] ?? []].flat(),
    )
  const outdated = live.flatMap(fingersOf).filter(([, , start = 0, to]) => to !== ownerAt(start))
  const chip = situation.phases?.find(({ id }) => id === 'fingers')?.text
  return [
    ...view.nodes.map(
      (node) =>
        numbersIn(fingerTable(node, undefined, true)).join() !== fingersOf(node.id).join() &&
        `${node.name} has other fingers`,
    ),
    numbersIn(outdatedTable(view)).join() !== outdated.slice(0, 7).join() && 'other fingers are outdated',
    ...numbersIn(ownerTable(view)).map(
      ([id, first = 0]) =>
        (ownerAt(first) !== id || !live.includes((first + size - 1) % size)) && `n${id} owns other ids`,
    ),
    chip && (Number.parseInt(chip, 10) || 0) !== new Set(outdated.map(([id]) => id)).size && `“${chip}” is miscounted`,
  ]
}

const crash = (process: string) => ({ type: 'crash', process }) as const
const lookUp = acts('n2', { type: 'lookup', id: 54 })
const inHalves = ({ context }: Now) => cutOff(['n2', 'n9', 'n17', 'n24'], context.world)
const heal = ({ context }: Now) => ({ commands: [{ type: 'mend', links: context.world.cuts } as const] })

testCases<ChordView>(
  lab as AnyLab,
  check,
  CHORD_CASES,
  {
    'chord-found': { play: { steps: [lookUp, ms(200)] } },
    'chord-wrong-answer': { play: { steps: [crash('n58'), lookUp, ms(200)] } },
    'chord-silent-hop': { play: { steps: [crash('n41'), lookUp, ms(200)] } },
    'chord-looking': { play: { steps: [lookUp] } },
    'chord-no-answer': {
      holds(copy) {
        copy.wait(ms(400))
        return latestLookup(worldOf(copy))?.isDone !== true
      },
      play: { steps: [{ type: 'cut', links: [{ from: 'n47', to: 'n2' }] }, lookUp, ms(200)] },
    },
    'chord-cut': { play: { steps: [inHalves] } },
    'chord-stabilising': {
      holds: becomesStable,
      play: { steps: ['stabilize', inHalves, seconds(2), heal, ms(600), crash('n58')] },
    },
    'chord-outdated': { play: { steps: [crash('n58')] } },
    'chord-stable': { holds: findsOwners, play: { steps: [ms(1), 'fingers'] } },
  },
  { sandboxes: ['chord'], stage },
)

async function stabilising(): Promise<Player> {
  const { topic } = must(
    sandboxesOf(lab as AnyLab).find(({ id }) => id === 'ring chord'),
    'the sandbox',
  )
  const player = await Player.open(lab as AnyLab, topic)
  player.press(configures({ stabilizeInterval: ms(60) }))
  return player
}

it('credits the repeated join with uniting two rings, which stabilisation alone leaves apart', async () => {
  const player = await stabilising()
  player.press(inHalves(player.look()))
  player.wait(seconds(2))
  player.press(configures({ stabilizeInterval: 0 }))
  player.wait(ms(200))
  player.press(heal(player.look()))
  stabiliseByHand(player, 10)
  player.press(configures({ stabilizeInterval: ms(60) }))
  expect(player.look().situation.text).toBe(
    'The nodes form 2 separate rings. To unite them, each also repeats its join.',
  )
  expect(becomesStable(player)).toBe(true)
})

it('takes a lookup off the stage once the ring would answer it differently', async () => {
  const player = await stabilising()
  const states = [
    { commands: [crash('n58')] },
    lookUp,
    { commands: [{ type: 'restart', process: 'n58' } as const] },
  ].map((effect) => {
    player.press(effect)
    player.wait(seconds(1))
    const { view } = player.look<ChordView>()
    return [view.lookup?.successor, isLookupOutdated(view)]
  })
  expect(states.slice(1)).toEqual([
    [2, false],
    [2, true],
  ])
})
