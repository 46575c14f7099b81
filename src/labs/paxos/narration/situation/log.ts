import {
  acts,
  crashOf,
  type Headline,
  headlines,
  idsOf,
  listOf,
  obstacle,
  type ProcessId,
  repairs,
  subjects,
  timerOf,
  who,
} from '../../../../kit/index.ts'
import type { PaxosConfig } from '../../protocol/config.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import { roundIn } from '../../view-model/ballots.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { operationText } from '../labels.ts'
import { absentFor, claim, isQuorate, isTalking, noQuorum, type Now, OVERLAP, reachOf, shortfall } from './reach.ts'

/** The leader that can get a command chosen now. */
export function workingLeader(now: Now): ServerView | undefined {
  const { servers, acceptQuorum } = now.view
  const [leader] = servers
    .filter(({ id, role }) => role === 'leader' && isQuorate(now, id, acceptQuorum))
    .toSorted((a, b) => b.round - a.round)
  const isReplaced = servers.some(
    ({ id, round }) => leader && round > leader.round && obstacle(now.world, leader.id, id) === null,
  )
  return isReplaced ? undefined : leader
}

export function withLog(now: Now): Headline {
  const leader = workingLeader(now)
  if (leader === undefined)
    return conflict(now) ?? noQuorum(now, 'no command can be chosen', unfinished(now)) ?? electing(now)
  return conflict(now) ?? gap(now, leader) ?? serving(now, leader) ?? atRest(now, leader)
}

/** What becomes of the last command that has too few votes. */
function unfinished({ view: { log, acceptQuorum } }: Now): string {
  const copies = (log?.rows ?? []).flatMap(({ id, slots }) =>
    slots.flatMap((slot) => (slot.kind === 'empty' ? [] : { id, ...slot })),
  )
  const alike = (a: (typeof copies)[number]) => copies.filter(({ slot, text }) => slot === a.slot && text === a.text)
  const open = copies.findLast(
    (one) =>
      alike(one).length < acceptQuorum && copies.every(({ slot, kind }) => slot !== one.slot || kind === 'voted'),
  )
  if (open === undefined) return SURVIVES
  const voters = listOf(alike(open).map(({ id }) => id))
  return `Only ${voters} voted for “${open.text}” in slot ${open.slot}. If the next leader hears of that, it finishes the command. Otherwise it may reuse the slot.`
}

/** Two servers that know different commands for one slot. */
function conflict({ view }: Now): Headline | null {
  const known = (view.log?.rows ?? []).flatMap(({ id, slots }) =>
    slots.flatMap((slot) => (slot.kind === 'chosen' || slot.kind === 'executed' ? { id, ...slot } : [])),
  )
  for (const a of known) {
    const b = known.find(({ slot, text }) => slot === a.slot && text !== a.text)
    if (b === undefined) continue
    return headlines.broken(
      `Slot ${a.slot} was chosen twice: ${a.id} has “${a.text}”, and ${b.id} has “${b.text}”.`,
      claim('two values', [], `${a.slot}`),
    )
  }
  return null
}

function electing(now: Now): Headline {
  const { view, world } = now
  const able = view.servers.filter(({ id }) => isQuorate(now, id))
  const candidate = able
    .toSorted((a, b) => b.round - a.round)
    .find(({ id, role }) => role === 'candidate' && isTalking(now, id))
  if (candidate?.attempt)
    return headlines.busy(`${candidate.id} asks for promises to lead ballot ${roundIn(candidate.attempt.ballot)}.`)
  const old = view.servers.find(({ id }) => id === view.leader)
  const isHeard = (id: ProcessId) =>
    old?.status === 'up' && !world.cuts.some(({ from, to }) => from === old.id && to === id)
  const isShort = old?.status === 'up' && !isQuorate(now, old.id, view.acceptQuorum)
  if (isShort && able.every(({ id, role }) => role === 'follower' && isHeard(id)))
    return headlines.stuck(
      `The leader ${shortfall(now, old.id, view.acceptQuorum)}. Its heartbeats still prevent an election.`,
      claim('no quorum', [old.id]),
      { suggestions: [...repairs(world), crashOf(old.id)] },
    )
  const dueOf = ({ id }: ServerView) => timerOf(world, id, 'election')?.dueAt ?? Infinity
  const next = able.toSorted((a, b) => dueOf(a) - dueOf(b))[0]?.id ?? ''
  const trouble = isShort ? 'cannot reach a quorum' : old?.status === 'up' ? 'is overtaken' : `is ${old?.status}`
  const cause = old === undefined ? 'There is no leader' : `The leader ${old.id} ${trouble}`
  const why =
    'A server cannot see a crash or a cut. It only notices that no heartbeat comes, and then asks for promises in a higher ballot.'
  const text = `${cause}, so commands wait. ${next} will time out first.`
  const subject = old ? claim('no leader', [old.id, next]) : null
  return headlines.waitingFor(now, [next, 'election'], text, subject, { why }) ?? headlines.busy(`${cause}.`)
}

/** Only the mistake `leaveGaps` leaves a slot empty. */
function gap({ view, world }: Now, { id, executed }: ServerView): Headline | null {
  const slots = view.log?.rows.find((row) => row.id === id)?.slots ?? []
  const isEmpty = slots.some(({ slot, kind }) => slot === executed + 1 && kind === 'empty')
  if (!isEmpty || !slots.some(({ kind }) => kind === 'chosen')) return null
  const other = view.servers.find((one) => one.id !== id && one.status === 'up')?.id ?? id
  return headlines.stuck(`Slot ${executed + 1} is a gap, so no later command can be executed.`, claim('gap', [id]), {
    why: 'Commands run in the order of their slots. A new leader must fill each slot without a vote with a no-op, and this one did not.',
    suggestions: [
      (world.config as PaxosConfig).mistakes.leaveGaps && { control: 'fill-gaps', label: 'Fill gaps again' },
      { label: `Let ${other} take over`, ...acts(other, { type: 'begin' }) },
    ],
  })
}

function serving(now: Now, { id: leader }: ServerView): Headline | null {
  const { id = '', asking: request } = now.view.clients.find(({ asking }) => asking !== null) ?? {}
  if (!request) return null
  const text = operationText(request.what)
  const name = who(id)
  const parted = obstacle(now.world, id, leader)
  const silent = obstacle(now.world, id, request.server)
  if (parted !== null) {
    const why = `Only a leader with a quorum can choose a command, and ${name} is on another side. ${OVERLAP}`
    const apart = `${name}’s request cannot reach the leader ${leader}.`
    const suggestions = repairs(now.world)
    return headlines.waitingFor(now, [id, 'timeout'], apart, subjects.process(id), { why, suggestions })
  }
  if (!isTalking(now, id) && (request.server !== leader || silent !== null)) {
    const why = 'A client finds the leader by trying the servers in turn, and by following their hints.'
    const cause = silent ?? `${request.server} does not lead`
    const waits = `${name}’s request waits: ${cause}. ${name} will try the next server.`
    const told = headlines.waitingFor(now, [id, 'again'], waits, subjects.process(id), { why })
    if (told !== null) return told
  }
  return headlines.busy(
    `${name} waits for “${text}”. The leader ${leader} needs ${now.view.acceptQuorum} votes for its slot.`,
  )
}

function atRest(now: Now, { id, attempt, round }: ServerView): Headline {
  const { view, request, last } = now
  const outcome = last?.type === 'invoke' ? (request?.outcome as Outcome | undefined) : undefined
  const what = request && operationText(request.operation as Operation)
  const name = who(request?.client ?? '')
  const subject = subjects.request(request)
  if (outcome?.type === 'written')
    return headlines.good(`“${what}” is chosen and executed, and ${name} has the answer.`, subject)
  if (outcome?.type === 'read')
    return headlines.good(`${name} reads ${outcome.value ?? 'nothing'}. The read took a slot too.`, subject)
  const near = view.servers.find((one) => request && obstacle(now.world, request.client, one.id) === null)
  const isApart = obstacle(now.world, request?.client ?? '', id) !== null
  if (outcome?.type === 'unknown' && near && isApart && !isQuorate(now, near.id))
    return headlines.warning(`${name} gave up on “${what}”: ${shortfall(now, near.id)}.`, subject, {
      why: `${name} can reach ${near.id}, but not the leader ${id}, which has a quorum. The outcome is unknown: if any server has voted for the command, a later leader may still finish it.`,
      suggestions: repairs(now.world),
    })
  if (outcome?.type === 'unknown')
    return headlines.warning(`${name} gave up, and does not know whether “${what}” took effect.`, subject, {
      why: 'If any server has voted for it, a later leader may still finish it.',
    })
  const leads = `${id} leads ballot ${roundIn(attempt?.ballot ?? '0')}`
  const old = idsOf(view.servers.filter((one) => one.id !== id && one.role === 'leader' && one.status === 'up'))
  if (old.length > 0) {
    const text = `${leads}. ${listOf(old)} still thinks that it leads, but can choose nothing.`
    return headlines.calm(text, claim('old leader', [old[0] ?? id, id]), {
      why: `${listOf(old)} has not heard of ${id}’s ballot. A quorum has promised that ballot, and refuses to vote in an older one.`,
    })
  }
  const isWhole = view.servers.every((one) => obstacle(now.world, id, one.id) === null)
  if (isWhole)
    return headlines.calm(`${leads}. Its promises cover every slot of the log.`, claim('leads', [id]), {
      why: SURVIVES,
    })
  const absent = absentFor(now, id)
  const why = `A command needs ${view.acceptQuorum} votes, and ${id} still gets those of ${listOf(reachOf(now, id))}.`
  // The first leader has no election to explain, and the words say why it can go on.
  const election = round > 1 ? claim('leads', [id]) : null
  return headlines.calm(`${leads}${absent.length > 50 ? '' : `. ${absent}`}, but a quorum is enough.`, election, {
    why,
  })
}

const SURVIVES =
  'A chosen command has the votes of a quorum on disk. Every later leader hears of one of them in its promises, and keeps the command.'
