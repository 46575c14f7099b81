import {
  acts,
  capitalize,
  type Headline,
  headlines,
  idsOf,
  listOf,
  type ProcessId,
  repairs,
  subjects,
  who,
} from '../../../../kit/index.ts'
import { operationText } from '../labels.ts'
import type { PaxosConfig } from '../../protocol/config.ts'
import type { Outcome } from '../../protocol/operations.ts'
import { compareBallots, roundIn, winnersOf } from '../../view-model/ballots.ts'
import type { BallotView } from '../../view-model/view-types.ts'
import { claim, isQuorate, isTalking, noQuorum, type Now, shortfall, stranded } from './reach.ts'

export function withOneValue(now: Now): Headline {
  const { view } = now
  const winners = winnersOf(view).map(({ text }) => text)
  if (winners.length > 1) {
    const text = `${winners.length === 2 ? 'Two' : winners.length} values were chosen: ${listOf(winners)}.`
    return headlines.broken(text, claim('two values', [], '1'))
  }
  const proposers = idsOf(view.servers.filter(({ status, attempt }) => status === 'up' && attempt !== null))
  const able = proposers.filter((id) => isQuorate(now, id))
  const newest = view.ballots.find(({ owner, isOpen }) => isOpen && able.includes(owner))
  if (newest !== undefined) return duel(now, able) ?? inRound(now, newest, able)
  const harm =
    view.chosen === null
      ? 'no value can be chosen'
      : `${capitalize(view.chosen.text)} ${view.mistakes.length > 0 ? 'is' : 'stays'} chosen, but no ballot can succeed`
  return (
    backingOff(now) ??
    blocked(now, proposers) ??
    noQuorum(now, harm, votesSoFar(now), view.chosen === null ? who : null) ??
    stranded(now) ??
    atRest(now)
  )
}

function votesSoFar({ view: { ballots, servers, chosen } }: Now): string {
  const ballot =
    ballots.findLast(({ fate }) => fate === 'chosen') ??
    ballots.find(({ cells }) => cells.some(({ kind }) => kind === 'voted'))
  const voters = servers.flatMap(({ id }, i) => (ballot?.cells[i]?.kind === 'voted' ? id : []))
  if (!ballot?.value || voters.length === 0)
    return 'Nobody has voted yet. If fewer servers could choose, the others could choose a second value.'
  const votes = `${listOf(voters, { max: 5 })} voted for ${ballot.value.text}, and votes are on disk.`
  return chosen === null
    ? `${votes} That is too few, but a later ballot that hears of it carries it on.`
    : `${votes} Every quorum includes a voter, so the next ballot must take ${chosen.text} too.`
}

function duel({ view, world }: Now, able: readonly ProcessId[]): Headline | null {
  const isHasty = (world.config as PaxosConfig).retry === 'at once'
  if (!isHasty || view.chosen !== null || able.length < 2 || view.ballots.length < 3) return null
  const text = `A duel: ${listOf(able, { max: 3 })} keep overtaking each other’s ballots, so nothing is chosen.`
  return headlines.stuck(text, claim('duel', able), {
    isRoutine: true,
    why: 'A server that has promised a newer ballot refuses to vote in an older one. Proposers that retry at once can overtake each other for ever.',
    suggestions: [{ control: 'random-wait', label: 'Wait at random' }],
  })
}

function inRound(now: Now, { owner, ballot, wanted, value }: BallotView, able: readonly ProcessId[]): Headline {
  const { servers, ballots } = now.view
  const { count = 0, needed = 0 } = servers.find(({ id }) => id === owner)?.attempt ?? {}
  const why =
    'Its requests or their answers were lost. After a timeout it asks the silent servers again, in the same ballot.'
  const awaited = `${count} of the ${needed} ${value === null ? 'promises' : 'votes'} that it needs`
  const text = `${owner} has ${awaited}, and will ask again.`
  const silent = !isTalking(now, owner) && headlines.waitingFor(now, [owner, 'retry'], text, why)
  if (silent) return silent
  const { chosen } = now.view
  if (chosen !== null && servers.every(({ learned }) => learned === null))
    return { ...decided(now, chosen.text, false), state: 'busy' }
  const isTie = (one: BallotView) => roundIn(one.ballot) === roundIn(ballot)
  const rival = ballots.find(
    (one) =>
      one.owner !== owner &&
      compareBallots(one.ballot, ballot) < 0 &&
      (isTie(one) || (one.isOpen && able.includes(one.owner))),
  )
  if (rival?.wanted && wanted && rival.wanted.text !== wanted.text)
    return headlines.busy(
      `${rival.owner} wants ${rival.wanted.text} and ${owner} wants ${wanted.text}. ${owner}’s ballot is the higher one.`,
      `${isTie(rival) ? 'Both ballots have the same counter, and the server’s number breaks the tie. ' : ''}A server that promises ${owner} refuses ${rival.owner}.`,
    )
  return proposing(owner, (wanted ?? value)?.text)
}

const proposing = (server: ProcessId, value = 'a value'): Headline =>
  headlines.busy(
    `${server} tries to get ${value} chosen.`,
    'In phase 1 it asks for promises, which report earlier votes. In phase 2 it asks for votes: for the value of the highest reported vote, or else for its own.',
  )

function backingOff(now: Now): Headline | null {
  const why = 'If it retried at once, it could overtake the other proposer in turn, and neither would finish.'
  for (const { id, attempt } of now.view.servers) {
    if (attempt !== null || !isQuorate(now, id)) continue
    const text = `${id} was overtaken, and waits before it tries a higher ballot.`
    const told = headlines.waitingFor(now, [id, 'retry'], text, subjects.process(id), { why })
    if (told !== null) return told
  }
  return null
}

/** Proposers that cannot reach a quorum. */
function blocked(now: Now, ids: readonly ProcessId[]): Headline | null {
  const [first] = ids
  if (first === undefined) return null
  const { view, world } = now
  const all = ids.length === 2 ? `Neither ${first} nor ${ids[1]}` : `None of the ${ids.length} proposers`
  const free = view.servers.findLast(({ id }) => isQuorate(now, id))?.id
  const stopped = view.servers.flatMap(({ id }) => (world.cuts.length === 0 ? id : []))
  const text = `${ids.length > 1 ? `${all} can reach a quorum` : `${first}’s ballot cannot finish`}: ${shortfall(now, first)}.`
  return headlines.stuck(text, claim('no quorum', ids), {
    about: ids,
    suggestions: [
      ...repairs(world, stopped),
      free !== undefined && { label: `Let ${free} propose green`, ...acts(free, { type: 'begin', value: 'green' }) },
    ],
  })
}

function atRest(now: Now): Headline {
  const { view, request, last } = now
  const { chosen, spread, ballots, servers, clients, acceptQuorum } = view
  const asker = clients.find(({ asking }) => asking !== null)
  const isKnown = servers.some(({ learned }) => learned !== null)
  const isAnswered = isKnown && asker?.request?.what.type === 'propose' && ballots[0]?.fate === 'chosen'
  if (asker?.request?.what.type === 'propose' && !isAnswered && isTalking(now, asker.id))
    return proposing(asker.request.server, asker.request.what.value)
  if (asker?.asking && !isAnswered)
    return headlines.busy(
      `${who(asker.id)} asks ${asker.asking.server}: ${operationText(asker.asking.what).replace(/\?$/, '')}.`,
    )
  const outcome = last?.type === 'invoke' ? (request?.outcome as Outcome | undefined) : undefined
  if (outcome?.type === 'cannotTell')
    return headlines.calm(
      `${who(request?.client ?? '')} cannot tell whether a value is chosen: the votes that arrived show no quorum.`,
      subjects.request(request),
      { why: 'Looking changes nothing, and may miss a quorum. Only a proposal finds out for certain.' },
    )
  if (chosen !== null) return decided(now, chosen.text, isKnown)
  const rule = `A value is chosen when ${acceptQuorum} of ${servers.length} vote for it in the same ballot.`
  const [newest] = ballots
  if (newest === undefined) return headlines.calm(`${rule} No ballot has begun.`)
  if (spread !== null) {
    const text = `${capitalize(spread)} is not chosen: its votes are from different ballots.`
    return headlines.calm(text, claim('spread', [], spread))
  }
  return headlines.calm(
    `Nothing is chosen: ${newest.owner} did not finish its ballot, and no running server proposes.`,
    'No server takes over by itself. The next proposer will hear of the votes in its quorum, and must carry their value on.',
  )
}

function decided({ view, world, unaccounted }: Now, chosen: string, isKnown: boolean): Headline {
  const { ballots, servers, mistakes } = view
  const why = `A quorum has voted for ${chosen} in one ballot. Every later quorum includes one of these voters, so every later proposer must take ${chosen}.`
  const { owner, wanted, value, ballot } = ballots[0] ?? {}
  const isTold = (id: ProcessId) => world.flights.some(({ to, endsAt, arrivesAt }) => to === id && endsAt >= arrivesAt)
  const unaware = servers.flatMap(({ id, status, learned }) =>
    status === 'up' && learned === null && !isTold(id) ? id : [],
  )
  const isForced = isKnown && wanted && value && wanted.text !== chosen
  const isMissed = isKnown && mistakes.length === 0 && unaware.length > 0
  const subject = isForced
    ? claim('ballot', [], ballot)
    : isMissed
      ? claim('unaware', unaware.slice(0, 3))
      : claim('chosen', [], chosen)
  const restOf = (): string => {
    if (!isKnown) return ', though no running server knows it yet.'
    if (isForced) return `. ${owner} wanted ${wanted.text}, but had to take ${chosen}.`
    if (mistakes.length > 0) return '.'
    return isMissed
      ? ` for good. ${listOf(unaware, { max: 3 })} ${unaware.length > 1 ? 'have' : 'has'} not learned that.`
      : ', and that can never change.'
  }
  // A lost vote or a forged message can undo the choice.
  const isCertain = !unaccounted.some(({ kind }) => kind === 'wipe' || kind === 'lying-disk' || kind === 'message')
  return headlines.good(`${capitalize(chosen)} is chosen${restOf()}`, subject, { isCertain, why })
}
