import {
  amountOf,
  castName,
  type LabResults,
  type Micros,
  ordinalsOf,
  type Played,
  resultsOf,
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

function reads({ lines }: Played<Gossip>): RunResult[] {
  const all = lines.flatMap((line) => {
    const read = readIn(line)
    return read === null ? [] : { ...read, line }
  })
  const ordinals = ordinalsOf(all.map(({ client, server }) => `${client} ${server}`))
  return all.map(({ client, server, answer, missing, line }, i) => {
    const read = `${ordinals[i]}read`
    const request = client === null ? `${server}’s ${read}` : `${castName(client)}’s ${read} via ${server}`
    const id = `answer ${client ?? server} at ${toMs(line.at)} ms`
    const subject = subjects.event(line)
    const result = resultsOf({ id, topic: 'the answers to requests', request, at: line.at, subject, weight: 30 })
    const found = answer === null ? 'finds no news' : `returns the newest news, “${valueIn(answer)}”`
    if (missing === null) return result.fine('right', `${request} ${found}`)
    const says = `${request} misses the newest news, “${valueIn(missing)}”`
    return result.allowed('stale', says, { kind: 'wrong', weight: 100 })
  })
}

const SPREAD = { id: 'spread', topic: 'who knows the news', weight: 42, window: { news: 1 } }

function spread({ view, world }: Played<Gossip>): RunResult[] {
  const { record, lostWrite } = view
  const [rumour] = view.rumours
  const result = resultsOf(SPREAD)
  if (lostWrite) {
    const lost = { kind: 'loss', isRepeat: true, weight: 95, window: {}, at: lostWrite.lostAt } as const
    const subject = asksOf('news', lostWrite.rumour)
    return [result.allowed('lost', `the news “${lostWrite.name}” is lost`, { ...lost, subject })]
  }
  if (rumour === undefined) return []
  const columns = record ? record.rounds.length + record.late.length + 1 : 0
  const inputs = { columns: `${Math.max(LEAST_COLUMNS, columns)}` }
  const subject = asksOf('news', rumour.id)
  if (rumour.at.length < rumour.of) return [{ ...unfinished(rumour, view.outlook), subject, inputs }]
  const says = `the news “${rumour.name}” reaches all running servers`
  if (record === null || record.doneIn === null) return [result.fine('all', says, { subject })]
  const { doneIn, rounds, late, inRounds } = record
  const reached = { at: rumour.lastAt, subject, inputs, window: SPREAD.window }
  const all = `${says} in`
  const count = amountOf(all, { title: 'Rounds until all know', value: doneIn, unit: 'rounds', margin: 1 })
  const time = timeOf(all, 'Time until all know', rumour.lastAt - rumour.begunAt)
  const counted = [...rounds, ...late].filter(({ round }) => round <= doneIn)
  const wasted = [...rounds, ...late].reduce((sum, { repeated }) => sum + repeated, 0)
  const waste = { title: 'Wasted calls', value: wasted, unit: 'calls', margin: Math.max(5, wasted / 4) }
  const idle = `${wasted || 'no'} gossip ${wasted > 1 ? 'calls are' : 'call is'} wasted on old news`
  // The chart counts rounds only if all servers gossip together. Otherwise it shows the time.
  const rank = (isShown: boolean) => (isShown ? reached : { ...reached, weight: 21, isRepeat: true })
  return [
    { ...SPREAD, state: 'all', ...count, curve: curveOf(byRound(counted)), isRace: true, ...rank(inRounds) },
    { ...SPREAD, id: 'spread time', ...time, curve: curveOf(byTime(rumour)), isRace: true, ...rank(!inRounds) },
    // Lost calls are not counted, so loss would seem to save some.
    ...(world.network.loss > 0
      ? []
      : [{ id: 'waste', topic: 'how many calls are wasted', says: idle, amount: waste, weight: 15, ...reached }]),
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
function unfinished({ name, at, of }: RumourView, outlook: GossipView['outlook']): RunResult {
  const reach = `${at.length} of ${of} running servers`
  const amount = { title: 'Servers without the news', value: of - at.length, unit: 'servers', margin: 2 }
  const result = resultsOf({ ...SPREAD, amount })
  if (outlook !== null) {
    const says = `the news “${name}” is still spreading and has reached ${reach}`
    return result.setback('spreading', says, { weight: 45, generally: 'the news is still spreading' })
  }
  return result.stuck('stuck', `the news “${name}” reaches only ${reach}`, {
    weight: 55,
    generally: 'some servers miss the news',
  })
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
  if (count === 0) return false
  const result = resultsOf({ id: 'taken for dead', topic: 'whether live servers are taken for dead', weight: 49 })
  const says = `${count} live ${count > 1 ? 'servers are' : 'server is'} still taken for dead`
  return result.allowed('some', says, {
    isRepeat: true,
    generally: 'a live server is still taken for dead',
    otherwise: 'in the end, no live server is taken for dead',
    subject: asks('verdict', victims[0]),
  })
}

/** The worst that was done to live servers, and to how many. */
function accusation(run: Played<Gossip>): RunResult {
  const { view, world } = run
  const { step, victims } = view.falseAlarms
  const last = victims.at(-1)
  const result = resultsOf({ id: 'accusation', topic: 'whether live servers are taken for dead', weight: 5 })
  if (last === undefined) return result.fine('none', 'no live server is suspected or taken for dead', { at: undefined })
  const { node, at } = last
  const { length } = victims
  const words = step === 'declared' ? 'wrongly declared dead' : 'wrongly suspected of having crashed'
  const amount = {
    title: `Live servers that are ${words}`,
    value: length,
    unit: 'servers',
    margin: Math.max(2, length / 4),
  }
  const still = stillAccused(run).length
  // A victim that has crashed since is no live server.
  const live = victims.some((one) => world.status(one.node) === 'down') ? '' : 'live '
  const [one, many] = still === length ? ['is', 'are'] : ['was', 'were']
  const rest = still > 0 && still < length ? `, and ${still} still ${still > 1 ? 'are' : 'is'}` : ''
  const says = `${length} ${live}${length > 1 ? `servers ${many}` : `server ${one}`} ${words}${length > 2 ? ' by at least one other' : ''}${rest}`
  const toResult = step === 'declared' ? result.allowed : result.setback
  return toResult(step, says, {
    weight: step === 'declared' ? 50 : 40,
    isPast: still === 0,
    generally: `at least one live server is ${words}`,
    amount,
    window: { falseAlarms: 1, ...(length === 1 && following(world, node)) },
    at,
    subject: subjects.event(victims[0]),
  })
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
    const result = resultsOf({
      id: `${step} after ${toMs(crash.at)} ms`,
      topic: 'how soon a crash is noticed',
      weight: step === 'declared' ? 38 : 24,
      window: following(world, process),
      at: undefined,
    })
    const shown = (line: (typeof all)[number]) => ({ at: line.at, subject: subjects.event(line) })
    if (early) {
      const says = `${process} is taken for dead even before it crashes`
      return step === 'declared' ? result.setback('early', says, shown(early)) : []
    }
    if (first === undefined)
      return world.status(process) === 'down'
        ? result.setback('not yet', `the crashed ${process} is not yet ${words}`, {
            isRace: true,
            subject: asks('standing', process),
          })
        : result.fine('back', `${process} is back before it is ${words}`)
    const { says: took, amount } = timeOf(
      `after its crash, ${process} is ${words} in`,
      `Time until a crashed server is ${words}`,
      first.at - crash.at,
    )
    if (all.some((one) => one.by === first.by && one.step === step && !one.isDown && one.at <= first.at)) {
      const says = `the crashed ${process} is ${words}, but by a server that also takes live ones for dead`
      return result.setback('unsound', says, { ...shown(first), estimate: amount })
    }
    return result.fine(step, took, { ...shown(first), amount, isRace: true })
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
