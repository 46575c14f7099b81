import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { type AnyLab, asks, cutOff, ms, type World } from '../../../../kit/index.ts'
import { check } from '../../../../labs/ring/checks/situation.testing.ts'
import { lab } from '../../../../labs/ring/lab.ts'
import { LOAD_CASES, SHARD_OUTAGE_CASES } from '../../../../labs/ring/narration/situation/cases/shards.ts'
import type { KeyOperation, Outcome } from '../../../../labs/ring/protocol/operations.ts'
import type { Ring } from '../../../../labs/ring/types.ts'
import { newRanges } from '../../../../labs/ring/view-model/shards/load.ts'
import type { RingLabView } from '../../../../labs/ring/view-model/view-types.ts'
import { Player, sandboxesOf, type Screen } from '../player.testing.ts'
import { testCases } from './cases.testing.ts'
import { namesByServer } from '../../../../labs/ring/view/shards/ranges.ts'
import { commonView, serverState } from '../../../../labs/ring/view-model/cluster.ts'
import { keyPlace, placement } from '../../../../labs/ring/protocol/placement.ts'

type Now = Screen<RingLabView>

/** How many of these requests of Ada's succeed. */
function successes(copy: Player, operations: readonly KeyOperation[]): number {
  const { seq } = copy.timeline
  for (const operation of operations) copy.press(asks('c1', operation))
  copy.wait((copy.timeline.world as World<Ring>).config.clientTimeout + ms(10))
  return copy.timeline.chronicle.history.records.filter(
    ({ callSeq, byCommand, outcome }) => byCommand && callSeq > seq && 'values' in ((outcome ?? {}) as Outcome),
  ).length
}

/** The servers at which Ada, standing beside them, gets this done. */
const ableServers = (copy: Player, { view }: Now, operation: KeyOperation): number =>
  view.servers.filter(({ id: via }) => {
    for (const type of ['restart', 'resume'] as const) copy.press({ commands: [{ type, process: 'c1' }] })
    copy.press({ commands: [{ type: 'move', process: 'c1', beside: via }] })
    return successes(copy, [{ ...operation, via }]) === 1
  }).length

function unreadable(copy: Player, { view: { keys } }: Now): number {
  const reads = keys.map(({ key, owners: [via = ''] }): KeyOperation => ({ type: 'get', key, via }))
  return keys.length - successes(copy, reads)
}

/** A stall ends by itself. */
function missesThoseKeys(copy: Player, now: Now): boolean {
  const [, count] = /(\d+) of \d+ keys?/.exec(now.situation.text) ?? []
  if (count === undefined || now.context.faults.some(({ kind }) => kind === 'stalled')) return true
  return unreadable(copy, now) === Number(count)
}

/** The headline must name the server with the largest pile and judge that pile rightly, and all keys must be in reach. */
function judgesLoad(copy: Player, now: Now): boolean {
  const { view, situation, context } = now
  const work = view.recent.flatMap((one) => (one.servers.length > 0 ? one.servers : [one.missed ?? '']))
  const sizeOf = (id: string) => work.filter((one) => one === id).length
  const most = Math.max(...view.servers.map(({ id }) => sizeOf(id)))
  const [named] = /n\d+/.exec(situation.text) ?? []
  const times = (most * view.servers.length) / work.length
  const least = situation.text.includes('a hot shard') ? 1.5 : situation.text.includes('uneven') ? 1.2 : undefined
  const isRight = least === undefined ? times <= (context.world.workload === null ? 1.25 : 1.6) : times > least
  return (named === undefined || sizeOf(named) === most) && isRight && unreadable(copy, now) === 0
}

/** The piles against the clients' answers and the servers' own counters, and the shelves against the placement. */
function stage({ timeline }: Player, { view }: Now) {
  const world = timeline.world as World<Ring>
  const ended = timeline.chronicle.history.records
    .filter((one) => (one.return ?? Infinity) <= world.now)
    .toSorted((a, b) => (a.returnSeq ?? 0) - (b.returnSeq ?? 0))
    .slice(-60)
  const failed = ended.filter(({ outcome }) => 'why' in (outcome as Outcome)).length
  const ownersOf = (key: string) =>
    placement(world, commonView(world), world.ids('server'), key, keyPlace(world.config, key)).owners
  const shelves = namesByServer(view, view.ranges)
  const hasCounters = timeline.run().commands.every(({ command }) => command.type !== 'restart')
  return [
    view.recent.length !== ended.length && `${ended.length} requests have ended`,
    view.recent.filter(({ servers }) => servers.length === 0).length !== failed && `${failed} requests have failed`,
    ...view.servers.slice(0, view.layout === 'single' ? 1 : undefined).flatMap(({ id }, i) => {
      const reads = view.recent.filter((one) => !one.isWrite && one.key && one.servers.includes(id)).length
      return [
        hasCounters && reads > (serverState(world, id)?.reads ?? reads) && `${id} has not served ${reads} reads`,
        ...view.keys.map(
          ({ key }) => shelves[i]?.includes(key) !== ownersOf(key).includes(id) && `${key} is on the wrong shelf`,
        ),
      ]
    }),
  ]
}

const crash = (process: string) => ({ type: 'crash', process }) as const
const ranges = (splitAt: string) => (now: Now) => newRanges(splitAt, now.context.at)
const cutN1 = ({ context }: Now) => cutOff(['n1'], context.world)

testCases<RingLabView>(
  lab as AnyLab,
  check,
  [...SHARD_OUTAGE_CASES, ...LOAD_CASES],
  {
    'shards-no-leader': {
      holds: (copy, now) => ableServers(copy, now, { type: 'put', key: 'x', value: 'probe' }) === 0,
      play: { steps: ['layout=replicas', crash('n1')] },
    },
    'shards-unavailable': { holds: missesThoseKeys, play: { steps: [crash('n2'), 'layout=ring', cutN1, crash('c1')] } },
    'shards-load': {
      holds: judgesLoad,
      play: { steps: [ms(1), ranges('g l'), 'layout=ring', 'layout=ranges', 'rush'] },
    },
    'shards-layout': {
      holds: (copy, now) =>
        now.view.layout === 'replicas'
          ? ableServers(copy, now, { type: 'get', key: 'x' }) === now.view.servers.length
          : unreadable(copy, now) === 0,
      play: { steps: ['layout=single', 'layout=replicas', { begin: {} }] },
    },
  },
  { sandboxes: ['shards'], stage },
)

it('says that a moved boundary replays the run, and calls half of the work on one of three uneven', async () => {
  const { topic } = must(
    sandboxesOf(lab as AnyLab).find(({ id }) => id === 'ring shards'),
    'the sandbox',
  )
  const player = await Player.open(lab as AnyLab, topic)
  for (let i = 0; i < 5; i++) expect(successes(player, [{ type: 'get', key: 'tom' }])).toBe(1)
  player.press(ranges('g m')(player.look()))
  expect(player.look().situation).toMatchObject({
    text: 'The work is uneven: n2 serves 15 of 29 requests.',
    causes: [{ text: 'You changed the ranges' }, { text: 'the run was played again from its start' }],
  })
})
