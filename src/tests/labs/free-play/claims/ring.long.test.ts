import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { findControl } from '../../../../features/controls/find-control.ts'
import { linksBetween } from '../../../../features/script/script-command.ts'
import type { Command } from '../../../../kernel/command.ts'
import type { LabTypes } from '../../../../kernel/types.ts'
import { type AnyLab, asks, cutOff, ms, type ProcessId, seconds, siteOf } from '../../../../kit/index.ts'
import type { SituationCheck } from '../../../../kit/testing/situation-check.ts'
import { check } from '../../../../labs/ring/checks/situation.testing.ts'
import { lab } from '../../../../labs/ring/lab.ts'
import { STORE_CASES } from '../../../../labs/ring/narration/situation/store.ts'
import { LOAD_CASES, SHARD_OUTAGE_CASES } from '../../../../labs/ring/narration/situation/cases/shards.ts'
import type { RingConfig } from '../../../../labs/ring/protocol/config.ts'
import type { KeyOperation, Outcome } from '../../../../labs/ring/protocol/operations.ts'
import { followedOf, keyOnStage } from '../../../../labs/ring/view-model/focus.ts'
import { copyOf, isLost, valuesText } from '../../../../labs/ring/view-model/standing.ts'
import type { KeyView, RingLabView } from '../../../../labs/ring/view-model/view-types.ts'
import { Player, sandboxesOf, type Screen } from '../player.testing.ts'
import type { Step } from './headlines.testing.ts'
import { stageFindings } from './ring-stage.testing.ts'
import { type CaseTests, testCases } from './cases.testing.ts'

type Now = Screen<RingLabView>

const get = (key: string, via?: ProcessId): KeyOperation => ({ type: 'get', key, ...(via && { via }) })
const put = (key: string, via?: ProcessId): KeyOperation => ({ type: 'put', key, value: 'probe', ...(via && { via }) })
const configOf = (copy: Player) => copy.timeline.world.config as RingConfig
const keyOf = ({ view, context }: Now) => keyOnStage(view, context.world, followedOf(view, context.inputs)) as KeyView

function later(copy: Player, time = configOf(copy).clientTimeout + ms(10)): Now {
  copy.wait(time)
  return copy.look<RingLabView>()
}

/** Long enough for every round of gossip, hints and anti-entropy. */
function settled(copy: Player, { view }: Now): Now {
  const { gossipInterval, handoffInterval, antiEntropyInterval, suspectFor, repairDelay, requestTimeout } =
    configOf(copy)
  const round = Math.max(gossipInterval, handoffInterval, antiEntropyInterval) * (6 + 2 * view.servers.length)
  return later(copy, round + 2 * (suspectFor + repairDelay + requestTimeout))
}

/** The answers to these requests. */
function outcomes(copy: Player, client: ProcessId, operations: readonly KeyOperation[]): Outcome[] {
  const { seq } = copy.timeline
  copy.press({ commands: (['restart', 'resume'] as const).map((type) => ({ type, process: client })) })
  for (const operation of operations) copy.press(asks(client, operation))
  copy.wait(configOf(copy).clientTimeout + ms(10))
  return copy.timeline.chronicle.history.records.flatMap(({ callSeq, byCommand, outcome }) =>
    byCommand && callSeq > seq ? (outcome as Outcome) : [],
  )
}

const successes = (...asked: Parameters<typeof outcomes>): number =>
  outcomes(...asked).filter((one) => 'values' in one).length

/** The servers through which a client beside them gets this request done. */
const ableServers = (copy: Player, { view }: Now, request: (via: ProcessId) => KeyOperation): ProcessId[] =>
  view.servers
    .map(({ id }) => id)
    .filter((via) => {
      copy.press({ commands: [{ type: 'move', process: 'c1', beside: via }] })
      return successes(copy, 'c1', [request(via)]) === 1
    })

/** The servers through which the followed key is read, and those through which it is written. */
function access(copy: Player, now: Now) {
  const { key } = keyOf(now)
  const [readers = [], writers = []] = [get, put].map((request) => ableServers(copy, now, (via) => request(key, via)))
  return { readers, writers, both: readers.filter((id) => writers.includes(id)) }
}

/** How many sides of the cut these servers are on. */
const sidesAmong = ({ context }: Now, ids: readonly ProcessId[]): number =>
  ids.filter((id, i) =>
    ids.slice(0, i).every((other) => context.world.cuts.some(({ from, to }) => from === id && to === other)),
  ).length

const ownValues = (now: Now, ids: readonly ProcessId[]) => ids.map((id) => valuesText(copyOf(keyOf(now), id)))
const subjectOf = ({ situation }: Now, { view }: Now) => view.servers.find(({ id }) => id === situation.about?.[0])
const countOf = (keys = ''): number => Number.parseInt(keys, 10) || keys.split(/, | and /).length

/** Writes through the first W owners while they are cut off, and then reads through the last R. */
function readsOtherOwners(copy: Player, now: Now): Outcome | undefined {
  const { key, owners } = keyOf(now)
  const { needs, servers } = now.view
  const isolate = (side: readonly ProcessId[], client: ProcessId) => {
    const others = servers.flatMap(({ id }) => (side.includes(id) ? [] : id))
    copy.press({ commands: [{ type: 'move', process: client, beside: side[0] ?? '' }] })
    copy.press({ commands: [{ type: 'cut', links: linksBetween(side, others, copy.look().context.world) }] })
  }
  copy.press({ commands: [{ type: 'workload', workload: null }] })
  isolate(owners.slice(0, needs.w), 'c1')
  if (successes(copy, 'c1', [put(key, owners[0])]) === 0) return undefined
  copy.press({ commands: [{ type: 'mend', links: copy.timeline.world.cuts() }] })
  isolate(owners.slice(-needs.r), 'c2')
  return outcomes(copy, 'c2', [get(key, owners.at(-needs.r))])[0]
}

const on = (type: 'crash' | 'restart' | 'pause', process: ProcessId): Command<LabTypes> => ({ type, process })
const cut =
  (...side: ProcessId[]) =>
  ({ context }: Now) =>
    cutOff(side, context.world)
const heal = ({ context }: Now): Command<LabTypes> => ({ type: 'mend', links: context.world.cuts })
const leave = (process: ProcessId): Command<LabTypes> => ({ type: 'act', process, action: { type: 'leave' } })
const repair: Command<LabTypes> = { type: 'act', process: 'n1', action: { type: 'repair' } }
const writes = (client: ProcessId, via: ProcessId, value: string) =>
  asks(client, { type: 'put', key: 'mango', value, via })

const LONG = ms(600)
const market = (...steps: Step<RingLabView>[]) => ({ sandbox: 'market', steps })
const threeCopies = (...steps: Step<RingLabView>[]) => market('n=3', LONG, ...steps)
const cassandra = (...steps: Step<RingLabView>[]) => ({ sandbox: 'sites', steps })
const LINK = [
  { from: 'n4', to: 'n2' },
  { from: 'n2', to: 'n4' },
]

const tests: CaseTests<RingLabView> = {
  'no-server': {
    holds: (copy, now) =>
      [get, put].every((request) => ableServers(copy, now, (via) => request('x', via)).length === 0),
    play: market(...['n1', 'n2', 'n3', 'n4'].map((id) => on('crash', id))),
  },
  'short-of-quorum': {
    holds: (copy) => later(copy).context.request?.verdict !== 'ok',
    play: threeCopies(on('crash', 'n2'), on('pause', 'n3'), 'read', LONG),
  },
  'waiting-in-vain': { play: market(on('crash', 'n2'), 'write', LONG) },
  'versions-replayed': { play: market('siblings') },
  'tokens-replayed': { play: market('tokens=64') },
  'no-answer': { play: market(on('pause', 'n4'), 'write', LONG) },
  'future-owner-silent': { play: market('add-server', ms(60), on('crash', 'n5'), 'write', LONG) },
  'too-few-answered': {
    play: threeCopies(cut('n4'), 'write', LONG, heal, on('crash', 'n3'), { type: 'cut', links: LINK }, 'read', LONG),
  },
  failed: { play: market(on('crash', 'n2'), 'read', LONG) },
  found: { play: market(asks('c1', { type: 'find', value: '7kg' }), LONG) },
  siblings: {
    play: market(
      'siblings',
      writes('c2', 'n3', '5kg'),
      LONG,
      'read',
      LONG,
      asks('c3', { type: 'delete', key: 'mango' }),
      LONG,
    ),
  },
  'write-gone': {
    play: threeCopies(
      { type: 'clock', process: 'n3', offset: -seconds(1) },
      'write',
      LONG,
      writes('c2', 'n3', '3kg'),
      LONG,
    ),
  },
  saved: { play: market('write', LONG, 'delete', LONG) },
  'stale-read': {
    play: threeCopies('w=1', 'r=1', cut('n4', 'n1'), 'write', LONG, 'w=2', 'r=2', asks('c2', get('mango')), LONG),
  },
  read: { play: market('read', LONG, 'delete', LONG, 'read', LONG) },
  'last-copy-lost': {
    play: market(
      'crash n2',
      { type: 'wipe', process: 'n2' },
      'crash n4',
      'remove-server=n4',
      LONG,
      asks('c1', get('corn')),
      LONG,
    ),
  },
  'disk-wiped': { play: market('crash n2', { type: 'wipe', process: 'n2' }) },
  'key-lost': {
    holds(copy, now) {
      copy.press({
        commands: [
          { type: 'workload', workload: null },
          { type: 'configure', config: { n: 3 } },
        ],
      })
      const [read] = outcomes(copy, settled(copy, now).view.clients[0]?.id ?? '', [get(keyOf(now).key)])
      return read?.type !== 'read' || read.values.length === 0
    },
    play: market('crash n2', 'remove-server=n2', LONG, 'n=3', LONG),
  },
  'keys-lost': { play: market('crash n4', 'remove-server=n4', LONG, 'crash n3') },
  'caught-up': {
    play: { sandbox: 'copies', steps: ['cut n2', 'delete', LONG, asks('c2', get('alice')), ms(40), heal, LONG] },
  },
  'change-blocked': {
    holds: (copy, now) => subjectOf(now, settled(copy, now))?.moving !== null,
    play: threeCopies(
      'add-server',
      on('crash', 'n2'),
      LONG,
      'remove-server=n2',
      LONG,
      ...['n1', 'n3', 'n4', 'n5'].map(leave),
      LONG,
    ),
  },
  'refuses-to-start': {
    holds(copy, now) {
      const process = now.situation.about?.[0] ?? ''
      copy.press({ commands: [on('restart', process)] })
      return now.context.faults.length > 1 || subjectOf(now, later(copy))?.status === 'down'
    },
    play: { sandbox: 'cassandra-5', steps: ['crash n2', { type: 'wipe', process: 'n2' }, 'restart n2', LONG] },
  },
  'change-interrupted': {
    holds: (copy, now) => subjectOf(now, settled(copy, now))?.member !== 'normal',
    play: market('add-server', ms(60), on('crash', 'n5'), LONG),
  },
  changing: {
    holds: (copy, now) => now.context.faults.length > 0 || settled(copy, now).situation.id !== 'changing',
    play: market('add-server', LONG),
  },
  removed: {
    holds: (copy, now) => now.situation.state !== 'busy' || settled(copy, now).situation.state !== 'busy',
    play: threeCopies('crash n2', 'remove-server=n2', seconds(2)),
  },
  changed: { play: market('add-server', ms(30), 'add-server', LONG, leave('n2'), ms(30), 'add-server', LONG) },
  'earlier-write': { play: threeCopies('w=1', 'r=1', cut('n4', 'n1'), 'write', LONG, 'w=2', 'r=2') },
  'operator-repair': { play: threeCopies(repair, LONG, on('crash', 'n2'), repair, LONG) },
  copying: { play: threeCopies() },
  conflict: {
    holds: (copy, now) =>
      ownValues(settled(copy, now), now.situation.about ?? []).every((value) =>
        now.situation.text.includes(value === '†' ? '“deleted” has' : `${value} has`),
      ),
    play: threeCopies(
      'w=1',
      'cut-clients',
      writes('c2', 'n3', '3kg'),
      LONG,
      writes('c1', 'n4', '4kg'),
      LONG,
      heal,
      seconds(2),
    ),
  },
  repairing: {
    holds: (copy, now) => settled(copy, now).situation.state !== 'busy',
    play: threeCopies(on('crash', 'n2'), 'delete', LONG, on('restart', 'n2'), LONG),
  },
  'copies-differ': {
    play: threeCopies(
      'anti-entropy',
      { type: 'configure', config: { hints: 'next', sloppyQuorum: false } },
      on('crash', 'n2'),
      'write',
      LONG,
      on('restart', 'n2'),
    ),
  },
  'copies-agree': { play: threeCopies(cut('n3'), 'write', LONG, heal, seconds(2)) },
  'siblings-met': { play: threeCopies('siblings', cut('n4'), writes('c2', 'n3', '5kg'), LONG, heal, seconds(2)) },
  'only-copies-back': {
    holds(copy, { view, situation: { about } }) {
      const keys = view.keys.filter(({ owners }) => about === undefined || about.includes(owners[0] ?? ''))
      return (
        successes(
          copy,
          'c1',
          keys.map(({ key, owners }) => get(key, owners[0])),
        ) === keys.length
      )
    },
    play: market(cut('n2'), LONG, heal, LONG, on('crash', 'n2'), on('restart', 'n2')),
  },
  'only-copy-out-of-reach': {
    holds(copy, { view, situation: { text } }) {
      const [, name, named] = /(\w+) can(?:not)? reach the only \w+ of ([^.]*)\./.exec(text) ?? []
      const keys = view.keys.filter((key) => !isLost(key, view))
      const reads = keys.map(({ key, owners }) => get(key, owners[0]))
      return keys.length - successes(copy, name === 'Ben' ? 'c2' : 'c1', reads) === countOf(named)
    },
    play: market(on('crash', 'n2'), cut('n1')),
  },
  'owners-in-reach': {
    holds(copy, now) {
      const { readers, writers, both } = access(copy, now)
      const { text, state } = now.situation
      if (state === 'stuck') return both.length === 0
      if (!text.includes('sides')) return both.length > 0
      const counts = { read: sidesAmong(now, readers), write: sidesAmong(now, writers) }
      const [, count, shared] = /(Both|\d)(?: sides)? can (read|write)/.exec(text) ?? []
      const [, sole] = /nly (n\d+)’s side/.exec(text) ?? []
      const isShared =
        shared === undefined ? counts.read + counts.write === 2 : counts[shared as 'read'] === (Number(count) || 2)
      return isShared && (sole === undefined || (sidesAmong(now, [sole, ...both]) === 1 && both.length > 0))
    },
    play: threeCopies(
      'crash n1',
      'crash n2',
      'crash n3',
      'restart n1',
      'sloppy',
      'sloppy',
      'restart n2 n3',
      LONG,
      'cut n2 n3',
      'r=1',
      'w=1',
      'w=3',
    ),
  },
  unavailable: {
    play: cassandra(
      'crash n1 n2',
      'write',
      seconds(2),
      'write',
      ms(20),
      'restart n1',
      'w=EACH_QUORUM',
      'cut n4 n5 n6',
      'write',
      seconds(2),
      'write',
      ms(20),
      heal,
      'write',
      ms(20),
    ),
  },
  'sites-in-reach': {
    holds(copy, now) {
      const [, named = '', use, key = ''] =
        /\. ([^.]*) reach(?:es)? enough owners to (\w+) (\w+)/.exec(now.situation.text) ?? []
      const { world } = later(copy).context
      const able = ableServers(copy, now, (via) => (use === 'read' ? get : put)(key, via)).map((id) =>
        siteOf(world, id),
      )
      return (world.sites ?? []).every(
        ({ name }, site) => able.includes(site) === (named === 'Each site' || named.includes(name)),
      )
    },
    play: cassandra(
      'crash n4',
      'crash n5',
      'w=QUORUM',
      'r=QUORUM',
      'w=EACH_QUORUM',
      'r=ONE',
      'w=LOCAL_ONE',
      'cut n1 n2 n3',
    ),
  },
  'levels-set': {
    holds(copy, { situation: { text } }) {
      copy.press({ commands: [{ type: 'workload', workload: null }] })
      copy.press(cut('n1', 'n2', 'n3')(copy.look()))
      if (successes(copy, 'c1', [put('fresh', 'n1')]) === 0) return true
      const isMissed = (client: string, via: string) =>
        outcomes(copy, client, [get('fresh', via)]).some((one) => one.type === 'read' && one.values.length === 0)
      return (
        text.includes('a saved write') ||
        (!isMissed('c1', 'n2') && isMissed('c2', 'n4') === text.includes('other sites'))
      )
    },
    play: cassandra('w=EACH_QUORUM', 'w=LOCAL_QUORUM', 'r=ALL', 'r=ONE'),
  },
  'only-holder-down': { play: market('crash n2', 'n=3', LONG) },
  lossy: { play: market({ type: 'network', settings: { loss: 0.3 } }) },
  'link-cut': { play: market({ type: 'cut', links: LINK }) },
  'copies-set': { play: threeCopies() },
  'quorums-set': {
    holds(copy, now) {
      const { n, needs } = now.view
      const read = readsOtherOwners(copy, now)
      return read?.type !== 'read' || read.values.includes('probe') === needs.r + needs.w > n
    },
    play: threeCopies('r=1', 'w=3'),
  },
  placement: {
    holds(copy, now) {
      const key = keyOf(now) as KeyView | null
      return (
        key === null ||
        !/stores? it/.test(now.situation.text) ||
        key.owners.every((id) => copyOf(keyOf(later(copy)), id) !== null)
      )
    },
  },
}

const cases = STORE_CASES.filter((one) => ![...SHARD_OUTAGE_CASES, ...LOAD_CASES].includes(one))

/** The data centres run with Cassandra's levels, and a further sandbox with its preset. */
const topics = lab.topics?.flatMap((topic) => {
  if (topic.id !== 'sites') return topic
  const withSetup = (setupOf: string) => ({ ...topic, experiment: { ...topic.experiment, setupOf } })
  return [withSetup('local-quorum'), { ...withSetup('old-until-a-repair'), id: 'cassandra-5' }]
})

testCases({ ...lab, topics } as AnyLab, check as SituationCheck, cases, tests, {
  sandboxes: ['hashing', 'market', 'copies', 'sites', 'cassandra-5'],
  stage: stageFindings,
})

it('notices a counter that leaves out the first of two joins', async () => {
  const found = sandboxesOf(lab as AnyLab).find(({ id }) => id === 'ring market')
  const player = await Player.open(lab as AnyLab, must(found, 'the market').topic)
  for (const time of [ms(30), LONG]) {
    player.press(must(findControl(player.look().controls, 'add-server'), 'a button'))
    player.wait(time)
  }
  const now = player.look<RingLabView>()
  const change = must(now.view.change, 'a change')
  change.transfers = change.transfers.filter(({ to }) => to === 'n6')
  expect(stageFindings(player, now)).toContain('4 of 10 moved, not 2 of 10')
})
