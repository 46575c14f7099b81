import {
  blockerOf,
  cutOff,
  type Headline,
  headlines,
  obstacle,
  phasesInOrder,
  repairs,
  subjects,
  type SuggestionContext,
  timerOf,
  who,
  type WorldView,
} from '../../../../kit/index.ts'
import { operationText } from '../../checks/writes.ts'
import { type ElectionConfig, MISSED_HEARTBEATS } from '../../protocol/config.ts'
import type { Operation, Outcome } from '../../protocol/state.ts'
import { starts, writeButton } from '../../view-model/controls.ts'
import type { ElectionView, ServerView } from '../../view-model/view-types.ts'
import { all, elected, few, obstacleBetween } from './words.ts'
import { bullyPhases } from './phases.ts'

const RULE = 'A bully leads if no higher server answers in time.'
const ELECTING = 'An election is under way. A server leads if no higher one answers.'

export function ofBully(view: ElectionView, context: SuggestionContext): Headline {
  const { servers, holders } = view
  const { world, done, mayBegin } = context
  const running = servers.filter(({ status }) => status === 'up')
  const orphans = orphaned(view, running, world)
  const told =
    rivals(view, world) ?? outranked(running, world) ?? electing(running, world) ?? orphans ?? settled(view, context)
  const mends = repairs(world, told.about)
  const unwritten = holders.findLast(
    (id) => !done.some((one) => one.type === 'invoke' && one.client === id.replace('n', 'c')),
  )
  const lower = servers.slice(0, Math.floor(servers.length / 2)).map(({ id }) => id)
  const idle = running.find(({ election, leader }) => election === null && leader !== running.at(-1)?.id)?.id
  // In an untouched cluster n1 notices at once. The run begins anew, because a heartbeat in flight would call it off.
  const isUntouched = mayBegin && done.length === 0 && view.round.total === 0
  const crash = [{ type: 'crash', process: holders[0] ?? '' } as const, ...starts(view, ['n1'])]
  return {
    ...told,
    served:
      holders.length > 1 ? `${few(holders)} lead at the same time.` : `${holders[0] ?? 'No running server'} leads.`,
    servedSubject: holders.length > 1 ? subjects.process(holders[0]) : null,
    phases: phasesInOrder(bullyPhases(view, context, orphans?.state === 'waiting'), ['notice']),
    suggestions: [
      ...(told.state === 'stuck' ? mends : []),
      told.state !== 'calm' &&
        idle !== undefined &&
        holders.length !== 1 &&
        (holders.length === 0 || mends.length === 0) && {
          label: `Let ${idle} start now`,
          commands: starts(view, [idle]),
        },
      holders.length > 1 && unwritten !== undefined && writeButton(view, unwritten),
      ...mends,
      holders.length === 1 && {
        label: 'Crash the leader',
        ...(isUntouched ? { begin: { commands: crash } } : { control: 'crash' }),
      },
      world.cuts.length === 0 && cutOff(lower, world, 'Cut the network in two'),
      { control: 'write' },
    ],
  }
}

function rivals({ holders, blame }: ElectionView, world: WorldView): Headline | null {
  if (holders.length < 2) return null
  const both = `${few(holders)} lead at the same time`
  if (blame === 'mistake') return headlines.broken(`${both}.`, `${RULE} With this mistake, it asks only the next one.`)
  const subject = subjects.headline('leaders')
  const cause = obstacleBetween(world, holders.at(-1) ?? '', holders[0] ?? '')
  const loses = 'Both accept writes. When they meet, the lower one steps down, and its data is replaced.'
  if (cause !== null)
    return headlines.stuck(`${both}: ${cause}.`, subject, {
      why: `${RULE} Across a cut, a running server looks like a crashed one.\n${loses}`,
    })
  const why = `${RULE} The lower one has not heard from the higher one. ${loses}`
  if ((world.config as ElectionConfig).heartbeat === 0 && world.flights.length === 0)
    return headlines.stuck(`${both}, and no heartbeat tells them.`, subject, { why })
  return headlines.busy(`${both}, until ${holders[0]} hears from ${holders.at(-1)}.`, subject, { tone: 'allowed', why })
}

/** A server whose best rival follows a still higher one, which is out of its reach. */
function outranked(running: readonly ServerView[], world: WorldView): Headline | null {
  const best = (id: string) => running.findLast((one) => obstacle(world, id, one.id) === null)?.id ?? id
  const id = running.find((one) => best(best(one.id)) !== best(one.id))?.id
  if (id === undefined) return null
  const text = `${id} can neither lead nor follow: ${best(id)} outranks it, and ${best(best(id))} is cut off from it.`
  const why = `${best(id)} answers each election of ${id} with “ok”, but never wins. So ${id} waits for a winner, and starts again.`
  return headlines.stuck(text, why, { isRoutine: true })
}

function electing(running: readonly ServerView[], world: WorldView): Headline | null {
  const id = running.findLast(({ election }) => election !== null)?.id
  if (id === undefined) return null
  const isHighest = !running
    .slice(running.findIndex((one) => one.id === id) + 1)
    .some((one) => !obstacle(world, id, one.id))
  const [answer, result] = ['answer', 'result'].map((timer) => timerOf(world, id, timer))
  if (answer && isHighest) {
    const why = `${RULE} ${id} cannot tell a crashed server from a slow one, so it must wait for its timeout.`
    return headlines.waiting(ELECTING, why, { waitsUntil: answer.dueAt })
  }
  if (result && !world.flights.some(({ type }) => type === 'Coordinator')) {
    const why =
      'A higher server has taken over the election. If no winner speaks before the timer expires, it starts again.'
    return headlines.waiting(ELECTING, why, { waitsUntil: result.dueAt })
  }
  return headlines.busy(ELECTING, RULE)
}

/** Servers whose leader sends them no heartbeats. */
function orphaned({ holders }: ElectionView, running: readonly ServerView[], world: WorldView): Headline | null {
  const causeOf = ({ id, leader }: ServerView) =>
    leader === null
      ? null
      : (obstacleBetween(world, id, leader) ?? (holders.includes(leader) ? null : `${leader} leads no more`))
  const hearsLeader = ({ id, leader }: ServerView) =>
    running.some((one) => one.id === leader && holders.includes(leader)) &&
    !world.cuts.some(({ from, to }) => from === leader && to === id)
  const orphans = running.filter((one) => one.leader !== one.id && !hearsLeader(one) && causeOf(one) !== null)
  const [first] = orphans
  if (first === undefined) return null
  const news = world.flights.find(
    ({ type, from, to }) => type === 'Coordinator' && to === first.id && !obstacle(world, from, to),
  )
  if (news) return headlines.busy(ELECTING, RULE)
  const ids = orphans.map(({ id }) => id)
  const isCutOff = ({ id, leader }: ServerView) =>
    leader === first.leader && blockerOf(world, id, leader ?? '')?.state === 'cut off'
  const text = orphans.every(isCutOff)
    ? `${all(ids, 'is', 'are')} cut off from the leader ${first.leader}, but ${ids.length === 1 ? 'has' : 'have'} not noticed yet.`
    : `${causeOf(first)}, but ${all(ids, 'has', 'have')} not noticed yet.`
  const due = ids.flatMap((id) => timerOf(world, id, 'silence')?.dueAt ?? [])
  if (due.length === 0) return headlines.stuck(text, 'Without heartbeats, only a new election finds that out.')
  const why = `A follower starts an election after ${MISSED_HEARTBEATS} missed heartbeats. Until then it passes each request to its old leader.`
  return headlines.waiting(text, why, { waitsUntil: Math.min(...due), about: ids })
}

/** The leader may never have seen the request, because it can have gone to an earlier one. */
function unanswered(asked: string, leader: string, isWaiting: boolean, { flights }: WorldView): Headline {
  const why =
    'A server passes a request to the leader that it knows. If that one is gone, the request is lost, and the client gives up after a timeout.'
  if (!isWaiting) return headlines.warning(`${leader} leads, but ${asked} got no answer.`, why)
  const isUnderWay = flights.some(({ type }) => type === 'Call' || type === 'Answer')
  const text = isUnderWay
    ? `${asked} needs an answer from the leader ${leader}.`
    : `${leader} leads, but ${asked} has no answer.`
  return headlines.busy(text, why)
}

function settled(view: ElectionView, { world, request, last }: SuggestionContext): Headline {
  const { holders, round, servers } = view
  const [leader] = holders
  const why = `${RULE} So the highest running id leads, whatever data it has.`
  if (request && (request.verdict === 'waiting' || last?.type === 'invoke')) {
    const operation = request.operation as Operation
    const outcome = request.outcome as Outcome | undefined
    const via = operation.via ?? world.processes.find(({ id }) => id === request.client)?.beside ?? ''
    const asked = `${who(request.client)}’s ${operation.type}`
    const cause = obstacle(world, request.client, via)
    const isMoving = world.flights.some(({ type, to }) => type === 'Answer' || (type === 'Call' && to !== via))
    if (cause !== null && (request.verdict === 'open' || (outcome === undefined && !isMoving))) {
      const text = `${asked} gets no answer: ${cause}.`
      return headlines.stuck(text, 'A client asks only its own server, and gives up after a timeout.', { about: [via] })
    }
    if (outcome === undefined) return unanswered(asked, leader ?? '', request.verdict === 'waiting', world)
    if (outcome.type === 'saved' && outcome.by === leader)
      return headlines.good(
        `The leader ${leader} has saved ${operationText(operation)}.`,
        'The leader answers at once, and sends copies to the lower servers afterwards. It asks no majority.',
      )
  }
  if (round.isOver && servers.every(({ store }) => store.length === 0)) {
    const announced = round.hops.filter(
      ({ type, from, to }) => type === 'Coordinator' && from === leader && to === servers[0]?.id,
    )
    const repeats =
      announced.length > 1 ? `${leader} won again whenever a lower server asked it, and told everybody each time.` : why
    return headlines.good(elected(view, leader ?? ''), announced.length > 1 ? null : subjects.headline('leader'), {
      why: repeats,
    })
  }
  const isHighest = servers.findLast(({ status }) => status === 'up')?.id === leader
  return headlines.calm(
    `${leader} leads${isHighest ? ', because no running server has a higher id' : ''}.`,
    subjects.headline('leader'),
    { why },
  )
}
