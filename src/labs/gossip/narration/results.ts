import {
  amountOf,
  castName,
  type LabResults,
  type Micros,
  type Played,
  type RunResult,
  subjects,
  timeOf,
  toMs,
} from '../../../kit/index.ts'
import { valueIn } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import { doubtsOfCrowd } from '../view-model/beliefs.ts'
import type { GossipView, RoundCount, RumourView } from '../view-model/view-types.ts'
import { accusationsIn, FACT } from './facts.ts'
import { LEAST_COLUMNS } from '../view-model/record.ts'
import { asks, asksOf } from './subjects.ts'
import { readIn } from './request-in.ts'

type Curve = NonNullable<RunResult['curve']>

export const results: LabResults<Gossip> = (run) => [
  ...reads(run),
  ...spread(run),
  accusation(run),
  takenForDead(run),
  ...detection(run),
]

const reads = ({ lines }: Played<Gossip>): RunResult[] =>
  lines.flatMap((line) => {
    const read = readIn(line)
    if (read === null) return []
    const { at, seq } = line
    const name = read.client === null ? read.server : castName(read.client)
    const common = {
      id: `answer ${read.client ?? read.server} at ${toMs(at)} ms`,
      topic: 'the answers to requests',
      request: `${name}’s read`,
      at,
      subject: { type: 'event', seq },
    } as const
    return read.missing === null
      ? {
          ...common,
          state: 'right',
          weight: 30,
          says:
            read.answer === null ? `${name} finds no news` : `${name} reads the newest news, “${valueIn(read.answer)}”`,
        }
      : {
          ...common,
          state: 'stale',
          kind: 'wrong',
          grade: 'allowed',
          weight: 100,
          says: `${name}’s read misses the newest news, “${valueIn(read.missing)}”`,
        }
  })

const SPREAD = { id: 'spread', topic: 'who knows the news', window: { news: 1 } }

function spread({ view, world }: Played<Gossip>): RunResult[] {
  const { record, lostWrite } = view
  const [rumour] = view.rumours
  if (lostWrite) {
    const lost = { state: 'lost', kind: 'loss', grade: 'allowed', isRepeat: true, weight: 95 } as const
    return [
      {
        ...SPREAD,
        ...lost,
        window: {},
        says: `the news “${lostWrite.name}” is lost`,
        at: lostWrite.lostAt,
        subject: asksOf('news', lostWrite.rumour),
      },
    ]
  }
  if (rumour === undefined) return []
  const columns = record ? record.rounds.length + record.late.length + 1 : 0
  const inputs = { columns: `${Math.max(LEAST_COLUMNS, columns)}` }
  const subject = asksOf('news', rumour.id)
  if (rumour.at.length < rumour.of) return [{ ...unfinished(rumour, view.outlook), subject, inputs, at: world.now }]
  const says = `the news “${rumour.name}” reaches all running servers`
  if (record === null || record.doneIn === null)
    return [{ ...SPREAD, state: 'all', weight: 42, says, at: world.now, subject }]
  const { doneIn, rounds, late, inRounds } = record
  const common = { at: rumour.lastAt, subject, inputs, window: SPREAD.window }
  const all = `${says} in`
  const count = amountOf(all, { title: 'Rounds until all know', value: doneIn, unit: 'rounds', margin: 1 })
  const time = timeOf(all, 'Time until all know', rumour.lastAt - rumour.begunAt)
  const wasted = [...rounds, ...late].reduce((sum, { repeated }) => sum + repeated, 0)
  const waste = { title: 'Wasted calls', value: wasted, unit: 'calls', margin: Math.max(5, wasted / 4) }
  const idle = `${wasted || 'no'} gossip ${wasted > 1 ? 'calls are' : 'call is'} wasted on old news`
  // The chart counts rounds only if all servers gossip together. Otherwise it shows the time.
  const rank = (isShown: boolean) => (isShown ? { weight: 42 } : { weight: 21, isRepeat: true })
  return [
    {
      ...SPREAD,
      state: 'all',
      ...count,
      curve: curveOf(byRound([...rounds, ...late].filter(({ round }) => round <= doneIn))),
      ...rank(inRounds),
      isRace: true,
      ...common,
    },
    {
      ...SPREAD,
      id: 'spread time',
      ...time,
      curve: curveOf(byTime(rumour)),
      ...rank(!inRounds),
      isRace: true,
      ...common,
    },
    // Lost calls are not counted, so loss would seem to save some.
    ...(world.network.loss > 0
      ? []
      : [{ id: 'waste', topic: 'how many calls are wasted', says: idle, amount: waste, weight: 15, ...common }]),
  ]
}

const curveOf = (points: Curve['points']): Curve => ({ title: 'Servers that know', points })

/** The record skips rounds in which nobody learned the news. The curve stays level during those. */
const byRound = (counts: readonly RoundCount[]): Curve['points'] =>
  counts.flatMap(({ round, known }, i) => {
    const before = counts[i - 1]
    const level = before && before.round < round - 1 ? [{ x: round - 1, y: before.known }] : []
    return [...level, { x: round, y: known }]
  })

const MOST_POINTS = 60

function byTime({ at, begunAt, lastAt }: RumourView): Curve['points'] {
  const points = at.filter((one) => one <= lastAt).map((one, i) => ({ x: toMs(one - begunAt), y: i + 1 }))
  const stride = Math.ceil(points.length / MOST_POINTS)
  return points.filter((_, i) => i % stride === 0 || i === points.length - 1)
}

/** News that some servers lack: it is still on its way to them, or it has stopped. */
function unfinished({ name, at, of }: RumourView, outlook: GossipView['outlook']): Omit<RunResult, 'subject'> {
  const reach = `${at.length} of ${of} running servers`
  const missing = { title: 'Servers without the news', value: of - at.length, unit: 'servers', margin: 2 }
  if (outlook !== null) {
    const says = `the news “${name}” is still spreading and has reached ${reach}`
    return {
      ...SPREAD,
      state: 'spreading',
      isSetback: true,
      weight: 45,
      says,
      generally: 'the news is still spreading',
      amount: missing,
    }
  }
  return {
    ...SPREAD,
    state: 'stuck',
    kind: 'stuck',
    grade: 'allowed',
    weight: 55,
    says: `the news “${name}” reaches only ${reach}`,
    generally: 'some servers miss the news',
    amount: missing,
  }
}

/** Makes the stage follow the probes of one server. */
const following = (world: Played<Gossip>['world'], id: string) => ({
  focus: world.ids('server').indexOf(id),
  follows: 1,
})

/** The victims of false alarms that have not crashed since, and that a running server still accuses. */
function stillAccused({ view: { falseAlarms }, world }: Played<Gossip>): string[] {
  const doubts = doubtsOfCrowd(world.ids('server').map((id) => (world.status(id) === 'up' ? world.state(id) : null)))
  const belief = falseAlarms.step === 'declared' ? 'dead' : 'suspects'
  return falseAlarms.victims.flatMap(({ node }) =>
    world.status(node) !== 'down' && doubts.get(node)?.[belief] ? node : [],
  )
}

/** The accusation tells this too. It sets a run that has recovered apart from one that has not. */
function takenForDead(run: Played<Gossip>): RunResult | false {
  const victims = run.view.falseAlarms.step === 'declared' ? stillAccused(run) : []
  const count = victims.length
  return (
    count > 0 && {
      id: 'taken for dead',
      topic: 'whether live servers are taken for dead',
      state: 'some',
      grade: 'allowed',
      isRepeat: true,
      weight: 49,
      says: `${count} live ${count > 1 ? 'servers are' : 'server is'} still taken for dead`,
      generally: 'a live server is still taken for dead',
      otherwise: 'in the end, no live server is taken for dead',
      at: run.world.now,
      subject: asks('verdict', victims[0]),
    }
  )
}

/** The worst that was done to live servers, and to how many. */
function accusation(run: Played<Gossip>): RunResult {
  const { view, world } = run
  const { step, victims } = view.falseAlarms
  const last = victims.at(-1)
  const topic = 'whether live servers are taken for dead'
  if (last === undefined)
    return {
      id: 'accusation',
      topic,
      state: 'none',
      weight: 5,
      says: 'no live server is suspected or taken for dead',
      subject: null,
    }
  const { node, at } = last
  const { length } = victims
  const words = step === 'declared' ? 'wrongly declared dead' : 'wrongly suspected of having crashed'
  const still = stillAccused(run).length
  // A victim that has crashed since is no live server.
  const live = victims.some((one) => world.status(one.node) === 'down') ? '' : 'live '
  const [one, many] = still === length ? ['is', 'are'] : ['was', 'were']
  const rest = still > 0 && still < length ? `, and ${still} still ${still > 1 ? 'are' : 'is'}` : ''
  return {
    id: 'accusation',
    topic,
    isPast: still === 0,
    state: step,
    ...(step === 'declared' ? { grade: 'allowed', weight: 50 } : { isSetback: true, weight: 40 }),
    says: `${length} ${live}${length > 1 ? `servers ${many}` : `server ${one}`} ${words}${length > 2 ? ' by at least one other' : ''}${rest}`,
    generally: `at least one live server is ${words}`,
    amount: {
      title: `Live servers that are ${words}`,
      value: length,
      unit: 'servers',
      margin: Math.max(2, length / 4),
    },
    window: { falseAlarms: 1, ...(length === 1 && following(world, node)) },
    at,
    subject: subjects.event(victims[0]),
  }
}

/** The times from the last crash to its suspicion and its verdict. A false alarm that comes true has no such time. */
function detection({ actions, lines, world }: Played<Gossip>): RunResult[] {
  const crash = actions.findLast(({ command }) => command.type === 'crash')
  if (crash?.command.type !== 'crash' || world.ids('server').every((id) => world.status(id) === 'down')) return []
  const { process } = crash.command
  const all = accusationsIn(lines)
  const early = earlyAccusation(lines, process, crash.at)
  const steps = world.config.detector === 'swim' ? (['declared', 'suspected'] as const) : (['declared'] as const)
  return steps.flatMap((step): RunResult | [] => {
    const first = all.find((one) => one.step === step && one.node === process && one.isDown && one.at >= crash.at)
    const words = step === 'declared' ? 'declared dead' : step
    const common = {
      id: `${step} after ${toMs(crash.at)} ms`,
      topic: 'how soon a crash is noticed',
      weight: step === 'declared' ? 38 : 24,
      window: following(world, process),
    }
    const shown = ({ at, seq }: (typeof all)[number]) => ({ ...common, at, subject: { type: 'event', seq } as const })
    if (early) {
      const says = `${process} is taken for dead even before it crashes`
      return step === 'declared' ? { ...shown(early), state: 'early', isSetback: true, says } : []
    }
    if (first === undefined)
      return world.status(process) === 'down'
        ? {
            ...common,
            state: 'not yet',
            isSetback: true,
            isRace: true,
            says: `the crashed ${process} is not yet ${words}`,
            subject: asks('standing', process),
          }
        : { ...common, state: 'back', says: `${process} is back before it is ${words}`, subject: null }
    const time = timeOf(
      `after its crash, ${process} is ${words} in`,
      `Time until a crashed server is ${words}`,
      first.at - crash.at,
    )
    if (all.some((one) => one.by === first.by && one.step === step && !one.isDown && one.at <= first.at)) {
      const says = `the crashed ${process} is ${words}, but by a server that also takes live ones for dead`
      return { ...shown(first), state: 'unsound', isSetback: true, says, ...(time.amount && { estimate: time.amount }) }
    }
    return { ...shown(first), ...time, state: step, isRace: true }
  })
}

/** A false alarm that was still open when its server crashed: not refuted, or declared true without a new suspicion. */
function earlyAccusation(lines: Played<Gossip>['lines'], process: string, crashedAt: Micros) {
  const all = accusationsIn(lines).filter(({ node }) => node === process)
  const last = all.findLast(({ isDown, at }) => !isDown && at <= crashedAt)
  if (last === undefined) return undefined
  const isRefuted = lines.some(
    ({ fact, about, at }) => fact === FACT.refuted && about[0] === process && at > last.at && at <= crashedAt,
  )
  return isRefuted && all.find(({ at }) => at > crashedAt)?.step !== 'declared' ? undefined : last
}
