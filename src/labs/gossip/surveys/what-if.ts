import {
  amountOf,
  otherLoss,
  timeOf,
  castName,
  type Observation,
  plural,
  type Replayed,
  toMs,
  type Variation,
  type WhatIfModel,
} from '../../../kit/index.ts'
import { readIn } from '../narration/request-in.ts'
import { type GossipConfig, paceOf } from '../protocol/config.ts'
import { FEW } from '../scripting/topics.ts'
import type { Gossip } from '../types.ts'

type Variations = (Variation<Gossip> | false)[]

/** These call one server a round, whatever the fan-out. */
const MODES = {
  pull: 'pull from 1 server',
  push: 'push to 1 server',
  'push-pull': 'push and pull with 1 server',
} as const

function ofSpreading({ rumourMode: now, gossipNodes, pushPullRumours }: GossipConfig): Variations {
  const was = now === 'memberlist' ? `push to ${plural(gossipNodes, 'server')}` : MODES[now]
  const fanOuts = now === 'memberlist' ? [2 * gossipNodes, Math.floor(gossipNodes / 2)] : []
  return [
    ...(Object.keys(MODES) as (keyof typeof MODES)[]).map(
      (rumourMode) => rumourMode !== now && { label: MODES[rumourMode], was, config: { rumourMode } },
    ),
    ...fanOuts.map(
      (to) =>
        to > 0 && to <= 12 && { label: `fan-out ${to}`, was: `fan-out ${gossipNodes}`, config: { gossipNodes: to } },
    ),
    { label: 'anti-entropy', isRemoved: pushPullRumours, config: { pushPullRumours: !pushPullRumours } },
  ]
}

function ofDetection(config: GossipConfig): Variations {
  const { detector, indirectChecks, suspicionMult, probeInterval } = config
  if (detector !== 'swim') {
    const key = detector === 'gossip' ? 'failTime' : 'heartbeatTimeout'
    return [
      { label: 'twice the timeout', config: { [key]: 2 * config[key] } },
      { label: 'half the timeout', config: { [key]: Math.round(config[key] / 2) } },
    ]
  }
  return [
    {
      label: 'helpers (indirect probes)',
      isRemoved: indirectChecks > 0,
      config: { indirectChecks: indirectChecks > 0 ? 0 : 3 },
    },
    suspicionMult <= 8 && { label: 'twice the suspicion timeout', config: { suspicionMult: 2 * suspicionMult } },
    suspicionMult > 1 && {
      label: 'a shorter suspicion timeout',
      config: { suspicionMult: Math.floor(suspicionMult / 2) },
    },
    { label: 'pings half as often', config: { probeInterval: 2 * probeInterval } },
  ]
}

const isFault = ({ type }: { type: string }): boolean => !['act', 'invoke', 'configure', 'workload'].includes(type)

export const whatIf: WhatIfModel<Gossip> = {
  variations({ config, network, processes: { length } }, actions) {
    const hasNews = actions.some(
      (one) => one.type === 'workload' || (one.type === 'act' && ['write', 'tell'].includes(one.action.type)),
    )
    const servers = length > FEW ? 4 * length : FEW
    return [
      ...(hasNews ? ofSpreading(config) : []),
      ...(!hasNews || actions.some(isFault) ? ofDetection(config) : []),
      servers > length && length <= 100 && { label: plural(servers, 'server'), was: plural(length, 'server'), servers },
      otherLoss(network),
    ]
  },
  settlesIn(config, actions) {
    const { detector, probeInterval, suspicionMult, failTime, heartbeatTimeout } = config
    const verdict =
      detector === 'swim'
        ? probeInterval * (6 + 2.5 * suspicionMult)
        : 3 * (detector === 'gossip' ? failTime : heartbeatTimeout)
    return Math.max(30 * paceOf(config).round, actions.some(isFault) ? verdict : 0)
  },
  tag(note, world) {
    if (note.type !== 'suspects' && note.type !== 'declares' && note.type !== 'misses') return null
    const isDown = !world.has(note.node) || world.status(note.node) === 'down'
    return `${note.type === 'suspects' ? 'suspected' : 'declared'} ${isDown ? note.node : 'alive'}`
  },
  figures: (run) => [...reads(run), ...spread(run), accusation(run), ...detection(run)],
}

const reads = ({ lines }: Replayed<Gossip>): Observation[] =>
  lines.flatMap((line) => {
    const read = readIn(line)
    if (read === null) return []
    const { at, seq } = line
    const name = read.client === null ? read.server : castName(read.client)
    const common = {
      id: `answer ${read.client ?? read.server} at ${toMs(at)} ms`,
      request: `${name}’s read`,
      at,
      subject: { type: 'event', seq },
    } as const
    return read.missing === null
      ? {
          ...common,
          state: 'right',
          weight: 30,
          says: `${name} reads ${read.answer === null ? 'no' : 'the newest'} news`,
        }
      : { ...common, state: 'stale', harm: 2, weight: 100, says: `${name}’s read misses the newest news` }
  })

function spread({ view: { record, rumours, lostWrite }, world }: Replayed<Gossip>): Observation[] {
  const id = 'spread'
  const [rumour] = rumours
  if (lostWrite)
    return [{ id, state: 'lost', harm: 2, weight: 95, says: `“${lostWrite.name}” is lost`, at: lostWrite.lostAt }]
  if (record === null || rumour === undefined) return []
  const { doneIn, rounds, late, learners } = record
  const process = learners.at(-1)?.id
  const common = {
    at: rumour.lastAt,
    subject: process === undefined ? undefined : ({ type: 'process', process } as const),
  }
  if (doneIn === null) {
    const known = rumour.at.length
    const of = rumour.of
    if (known === of)
      return [{ id, state: 'all', weight: 42, says: `all running servers know “${rumour.name}”`, at: world.now }]
    const says = `only ${known} of ${of} servers hear “${rumour.name}”`
    return [{ id, state: 'stuck', harm: 1, weight: 55, says, generally: 'some servers miss the news', at: world.now }]
  }
  const all = `all know “${rumour.name}” after`
  const wasted = [...rounds, ...late].reduce((sum, { repeated }) => sum + repeated, 0)
  const waste = { title: 'Wasted calls', value: wasted, unit: 'calls', margin: Math.max(5, wasted / 4) }
  return [
    {
      id,
      state: 'all',
      ...amountOf(all, { title: 'Rounds until all know', value: doneIn, unit: 'rounds', margin: 1 }),
      weight: 42,
      isRace: true,
      ...common,
    },
    {
      id: 'spread time',
      ...timeOf(all, 'Time until all know', rumour.lastAt - rumour.begunAt),
      weight: 21,
      isRace: true,
      ...common,
    },
    // Lost calls are not counted, so loss would seem to save some.
    ...(world.network.loss > 0
      ? []
      : [{ id: 'waste', ...amountOf('the servers waste', waste), weight: 15, ...common }]),
  ]
}

/** Makes the stage follow the probes of one server. */
const following = (world: Replayed<Gossip>['world'], id: string) => ({
  focus: world.ids('server').indexOf(id),
  follows: 1,
})

function accusation({ notes, world }: Replayed<Gossip>): Observation {
  const declared = notes.find(({ tag }) => tag === 'declared alive')
  const first = declared ?? notes.find(({ tag }) => tag === 'suspected alive')
  if (first === undefined || !('node' in first.note))
    return { id: 'accusation', state: 'none', weight: 5, says: 'no live server is suspected' }
  const { process, at, seq, note } = first
  return {
    id: 'accusation',
    window: following(world, note.node),
    at,
    subject: { type: 'event', seq },
    ...(declared
      ? {
          state: 'declared',
          harm: 2,
          weight: 50,
          says: `${process} wrongly declares ${note.node} dead`,
          generally: 'a live server is declared dead',
        }
      : {
          state: 'suspected',
          harm: 1,
          weight: 40,
          says: `${process} suspects ${note.node}, which is alive`,
          generally: 'a live server is suspected',
        }),
  }
}

/** The times from the last crash to its suspicion and its verdict. */
function detection({ actions, notes, world }: Replayed<Gossip>): Observation[] {
  const crash = actions.findLast(({ command }) => command.type === 'crash')
  if (crash?.command.type !== 'crash') return []
  const { process } = crash.command
  return (['declared', 'suspected'] as const).map((step) => {
    const first = notes.find(({ tag, at }) => tag === `${step} ${process}` && at >= crash.at)
    const [words, weight] = step === 'declared' ? ['declared dead', 38] : [step, 24]
    const common = { id: `${step} after ${toMs(crash.at)} ms`, weight, isRace: true, window: following(world, process) }
    if (first === undefined) return { ...common, state: 'not yet', harm: 1, says: `${process} is not yet ${words}` }
    const time = timeOf(`${process} is ${words} after`, `Time until a crashed server is ${words}`, first.at - crash.at)
    return { ...common, ...time, state: step, at: first.at, subject: { type: 'event', seq: first.seq } }
  })
}
