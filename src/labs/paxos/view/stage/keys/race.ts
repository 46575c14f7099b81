import type { Flying } from '../../../../../lab/narration/world-view.ts'
import { claimantOf, operationText, outcomeText } from '../../../narration/labels.ts'
import type { Operation, Outcome } from '../../../protocol/operations.ts'
import { hueOf } from '../../../protocol/value.ts'
import type { ClientView, KeyView, PaxosView, RoundView, ValueView } from '../../../view-model/view-types.ts'
import { compareBallots, ownerIn, roundIn } from '../frame.ts'

/** A client's request, as a run over four hurdles: Cassandra's round trips. */
export interface Runner extends Progress {
  id: string
  name: string
  hue: number | null
  server: string
  /** The server that has taken over its write. */
  adoptedBy?: string
  round: number | null
}

interface Progress {
  /** The hurdles that it has passed; −1 before its server has the request. */
  passed: number
  state: 'running' | 'held' | 'refused' | 'declined' | 'unknown' | 'done'
  says: string
}

const PASSED: Readonly<Record<RoundView['phase'], number>> = {
  prepare: 0,
  repair: 0,
  finish: 1,
  read: 1,
  propose: 2,
  commit: 3,
}

/** A value that is a word stands for the person who claims the key. */
export const ownerOf = (value: string): ValueView & { isPerson: boolean } => {
  const name = claimantOf({ type: 'cas', key: '', expected: null, value })
  return { text: name ?? value, hue: hueOf(value), isPerson: name !== null }
}

const isAbout = (key: string | null, { request }: ClientView) =>
  request !== null && 'key' in request.what && request.what.key === key

/** Each client's latest request, if it is for this key. */
export function runnersOf(view: PaxosView, key: string | null, flights: readonly Flying[]): Runner[] {
  return view.clients.flatMap((client): Runner | [] => {
    const { id, request } = client
    const column = view.servers.findIndex((one) => one.id === request?.server)
    const server = view.servers[column]
    if (request === null || server === undefined || !isAbout(key, client)) return []
    const { what, outcome } = request
    const isAnswered = outcome !== null || flights.some(({ type, to }) => type === 'Answer' && to === id)
    const own = (isAnswered ? [...server.rounds, ...server.answered] : server.rounds).find((one) => one.client === id)
    const hue = 'value' in what ? hueOf(what.value) : null
    const who = { id, name: claimantOf(what) ?? id, hue, server: server.id, round: own ? roundIn(own.ballot) : null }
    if (outcome !== null && outcome.type !== 'unknown') return { ...who, ...resultOf(what, outcome) }
    if (outcome === null && own !== undefined)
      return { ...who, ...progressOf(view, what, own), ...(isAnswered && ANSWERED) }
    if (flights.some(({ type, from }) => type === 'Request' && from === id))
      return { ...who, passed: -1, state: 'running', says: wishOf(what) }
    const says =
      outcome !== null
        ? 'Did it work? That is unknown.'
        : server.status === 'down'
          ? 'My server crashed!'
          : 'I have no answer yet.'
    const replica = view.keys.find((one) => one.key === key)?.replicas[column]
    return { ...who, state: 'unknown', says, ...strandedAt(replica, column), ...rescueOf(view, what) }
  })
}

const ANSWERED = { says: 'Here comes the answer.' }

const wishOf = (what: Operation): string =>
  what.type === 'cas' && claimantOf(what) !== null ? `I want “${what.key}”!` : operationText(what)

/** A crash erases a coordinator's rounds. Its disk still shows how far its last one got. */
function strandedAt(
  replica: KeyView['replicas'][number] | undefined,
  column: number,
): { passed: number; round?: number } {
  const { promised = null, accepted = null, committed = null } = replica ?? {}
  if (promised === null || ownerIn(promised) !== column) return { passed: -1 }
  return {
    round: roundIn(promised),
    passed: committed?.ballot === promised ? 3 : accepted?.ballot === promised ? 2 : 0,
  }
}

/** Another coordinator may take up a write whose votes it finds. */
function rescueOf({ servers }: PaxosView, what: Operation): Partial<Runner> {
  for (const { id: server, rounds, answered } of servers)
    for (const { key, adopted, isForeign, phase } of [...rounds, ...answered]) {
      if (!('key' in what && 'value' in what) || key !== what.key || adopted?.value !== what.value) continue
      const by = { adoptedBy: server, round: roundIn(adopted.ballot) }
      if (!isForeign) return { ...by, passed: 4, state: 'unknown', says: 'Still no answer. Did I get it?' }
      return { ...by, passed: phase === 'commit' ? 3 : 2, state: 'running' }
    }
  return {}
}

function progressOf(view: PaxosView, what: Operation, round: RoundView): Progress {
  const { phase, isWaiting, isForeign, changesNothing, key } = round
  const passed = isForeign ? 1 : PASSED[phase]
  if (isWaiting) {
    const promises = view.keys.find((one) => one.key === key)?.replicas.flatMap(({ promised }) => promised ?? []) ?? []
    const rival = nameOfBallot(view, promises.toSorted(compareBallots).at(-1) ?? round.ballot)
    return {
      passed,
      state: 'refused',
      says: rival.hue === null ? 'I must start again.' : `${rival.text}’s round is newer. I must start again.`,
    }
  }
  if (isForeign)
    return { passed, state: 'held', says: `${ownerOf(round.adopted?.value ?? '').text} has votes, so I must wait.` }
  // A failed check still takes a vote, on an update that changes nothing.
  if (changesNothing && what.type === 'cas') return { passed: 1, state: 'running', says: 'It looks taken.' }
  const claims = ['', 'Is it still free?', 'It’s free. Do I have the votes?', 'I have the votes!']
  return { passed, state: 'running', says: (claimantOf(what) !== null && claims[passed]) || wishOf(what) }
}

function resultOf(what: Operation, outcome: Outcome): Progress {
  const { text, verdict } = outcomeText(outcome)
  const isClaim = claimantOf(what) !== null
  if (verdict !== 'ok') return { passed: -1, state: 'unknown', says: `${operationText(what)}: ${text}` }
  if (outcome.type === 'notApplied')
    return {
      passed: 1,
      state: 'declined',
      says: isClaim ? `Already taken by ${ownerOf(outcome.value ?? '').text}.` : text,
    }
  if (outcome.type === 'read') return { passed: 3, state: 'done', says: `I read ${text}.` }
  return { passed: 4, state: 'done', says: isClaim ? 'It’s mine!' : `${operationText(what)}: ${text}` }
}

/** The person for whom a ballot was begun, or else its coordinator. */
function nameOfBallot({ servers, clients }: PaxosView, ballot: string): { text: string; hue: number | null } {
  const owner = servers[ownerIn(ballot)]
  const client = owner?.rounds.find((one) => one.ballot === ballot)?.client
  const what = clients.find(({ id }) => id === client)?.request?.what
  if (what === undefined) return { text: owner?.id ?? '', hue: null }
  return { text: claimantOf(what) ?? client ?? '', hue: 'value' in what ? hueOf(what.value) : null }
}

/** What a replica holds for the key: the longer text, then shorter ones. */
export interface Plaque {
  texts: readonly string[]
  hue: number | null
  kind: 'promised' | 'voted' | 'saved'
}

export function plaqueOf(view: PaxosView, replica: KeyView['replicas'][number] | undefined): Plaque {
  const { promised = null, accepted = null, committed = null } = replica ?? {}
  if (accepted?.value != null && (committed === null || compareBallots(accepted.ballot, committed.ballot) > 0)) {
    const { text, hue } = ownerOf(accepted.value)
    return {
      texts: [`round ${roundIn(accepted.ballot)}: voted for ${text}`, `voted for ${text}`, text],
      hue,
      kind: 'voted',
    }
  }
  if (committed?.value != null) {
    const { text, hue, isPerson } = ownerOf(committed.value)
    return { texts: [`✓ saved: ${isPerson ? `it is ${text}’s` : text}`, `saved: ${text}`, text], hue, kind: 'saved' }
  }
  if (promised === null) return { texts: ['nothing yet', '–'], hue: null, kind: 'promised' }
  if (accepted?.ballot === promised)
    return { texts: ['voted for no change', 'no change', '–'], hue: null, kind: 'promised' }
  const { text, hue } = nameOfBallot(view, promised)
  return {
    texts: [`round ${roundIn(promised)}: promised to ${text}`, `promised to ${text}`, `for ${text}`, promised],
    hue,
    kind: 'promised',
  }
}

/** The key as a name tag. */
export interface Tag {
  key: string
  kind: 'username' | 'key'
  state: 'free' | 'reserved' | 'taken'
  says: string
  hue: number | null
}

export function tagOf(view: PaxosView, key: string): Tag {
  const replicas = view.keys.find((one) => one.key === key)?.replicas ?? []
  const newest = (rows: readonly ({ ballot: string; value: string | null } | null)[]) =>
    rows.flatMap((row) => row ?? []).toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0]
  const saved = newest(replicas.map(({ committed }) => committed))?.value ?? null
  const vote = newest(replicas.map(({ accepted }) => accepted))
  const votes = replicas.filter(({ accepted }) => accepted?.value === vote?.value).length
  const value = saved ?? (votes >= view.acceptQuorum ? (vote?.value ?? null) : null)
  if (value === null) {
    const isClaimed = view.clients.some(
      (one) => isAbout(key, one) && one.request !== null && claimantOf(one.request.what) !== null,
    )
    return { key, kind: isClaimed ? 'username' : 'key', state: 'free', says: isClaimed ? 'free' : 'empty', hue: null }
  }
  const { text, hue, isPerson } = ownerOf(value)
  const says = saved === null ? `reserved for ${text}` : isPerson ? `taken by ${text}` : `holds ${text}`
  return { key, kind: isPerson ? 'username' : 'key', state: saved === null ? 'reserved' : 'taken', says, hue }
}
