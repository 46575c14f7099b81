import { clientName, type Flying, who } from '../../../kit/index.ts'
import { claimantOf } from '../narration/labels.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import { hueOf, PEOPLE } from '../protocol/value.ts'
import type { KeyView, PaxosView, ValueView } from './view-types.ts'
import { compareBallots, ownerIn, roundIn } from './ballots.ts'

/** A client, with its latest request. */
export interface Claim {
  id: string
  name: string
  isPerson: boolean
  hue: number | null
  key: string
  /** Of the server that it has asked. */
  column: number
  what: Operation
  outcome: Outcome | null
}

/** A value that is a word stands for the person who claims the key. */
export const ownerOf = (value: string): ValueView & { isPerson: boolean } => {
  const name = claimantOf({ type: 'cas', key: '', expected: null, value })
  return { text: name ?? value, hue: hueOf(value), isPerson: name !== null }
}

export const claimsOf = ({ clients, servers }: PaxosView): Claim[] =>
  clients.flatMap(({ id, request }) => {
    if (request === null || !('key' in request.what)) return []
    const { what, outcome, server } = request
    const column = servers.findIndex((one) => one.id === server)
    const hue = 'value' in what ? hueOf(what.value) : null
    const name = 'value' in what && PEOPLE.has(what.value) ? ownerOf(what.value).text : claimantOf(what)
    return {
      id,
      name: name ?? clientName(id) ?? id,
      isPerson: name !== null,
      hue,
      key: request.what.key,
      column,
      what,
      outcome,
    }
  })

/** A person who has claimed through several clients stands on stage once, with an open claim or else the latest. */
export function onePerPerson(claims: readonly Claim[], requests: PaxosView['requests']): Claim[] {
  const rank = ({ id, outcome }: Claim) =>
    outcome === null ? requests.length : requests.findLastIndex(({ client }) => client === id)
  const ranked = claims.toSorted((a, b) => rank(a) - rank(b))
  return claims.filter((claim) => claim === ranked.findLast(({ name }) => name === claim.name))
}

const isTransfer = (what: Operation): boolean => what.type === 'cas' && what.expected !== null

/** The different people who were last told that a free key is theirs. */
export function ownersOf(view: PaxosView, key: string | null): string[] {
  const claims = claimsOf(view).filter((one) => one.key === key && one.isPerson && !isTransfer(one.what))
  const granted = claims.filter(({ outcome }) => outcome?.type === 'written' || outcome?.type === 'applied')
  return [...new Set(granted.map(({ name }) => name))]
}

/** Whether this read found no owner, and a claim that had timed out has been finished all the same. */
export function isOverturned(view: PaxosView, { key, outcome }: Claim): boolean {
  if (view.mistakes.length === 0 || outcome?.type !== 'read' || outcome.value !== null) return false
  const claimants = claimsOf(view).filter((one) => one.key === key && one.isPerson)
  return tagOf(view, key).state === 'taken' && claimants.every((one) => one.outcome?.type === 'unknown')
}

/** The person for whom a ballot was begun, or else its coordinator. */
function nameOfBallot({ servers, clients }: PaxosView, ballot: string): { text: string; hue: number | null } {
  const owner = servers[ownerIn(ballot)]
  const client = [...(owner?.rounds ?? []), ...(owner?.answered ?? [])].find((one) => one.ballot === ballot)?.client
  const what = clients.find(({ id }) => id === client)?.request?.what
  if (what === undefined) return { text: owner?.id ?? '', hue: null }
  return { text: claimantOf(what) ?? who(client ?? ''), hue: 'value' in what ? hueOf(what.value) : null }
}

/** What a replica has on its disk for a key. */
export interface Holding {
  kind: 'nothing' | 'promised' | 'voted' | 'saved'
  /** For whom, or for which value. */
  text: string
  hue: number | null
  round: number | null
  /** The value that it has saved, whatever it has promised or voted since. */
  saved: string | null
}

export function holdingOf(view: PaxosView, replica: KeyView['replicas'][number] | undefined): Holding {
  const { promised = null, accepted = null, committed = null } = replica ?? {}
  const saved = committed?.value == null ? null : ownerOf(committed.value).text
  const holding = (kind: Holding['kind'], { text, hue }: Pick<Holding, 'text' | 'hue'>, ballot: string) => ({
    kind,
    text,
    hue,
    round: roundIn(ballot),
    saved,
  })
  if (accepted?.value != null && (committed === null || compareBallots(accepted.ballot, committed.ballot) > 0))
    return holding('voted', ownerOf(accepted.value), accepted.ballot)
  if (committed?.value != null) return holding('saved', ownerOf(committed.value), committed.ballot)
  if (promised === null) return { kind: 'nothing', text: '', hue: null, round: null, saved }
  if (accepted?.ballot === promised || accepted?.value === null)
    return holding('voted', { text: 'no-op', hue: null }, accepted.ballot)
  return holding('promised', nameOfBallot(view, promised), promised)
}

/** The unfinished vote that a promise reports, as long as its sender has neither voted nor promised again. */
export function reportedVote(view: PaxosView, { from, to }: Flying): ValueView | null {
  const rounds = view.servers.find(({ id }) => id === to)?.rounds ?? []
  const [round] = rounds
  if (rounds.length !== 1 || round?.phase !== 'prepare') return null
  const replica = view.keys.find(({ key }) => key === round.key)?.replicas.find(({ id }) => id === from)
  const { promised, accepted, committed } = replica ?? {}
  if (promised !== round.ballot || accepted?.value == null) return null
  return committed && compareBallots(accepted.ballot, committed.ballot) <= 0 ? null : ownerOf(accepted.value)
}

/** The key as a sign. */
export interface Tag {
  key: string
  kind: 'username' | 'key'
  state: 'free' | 'reserved' | 'taken' | 'clash'
  says: string
  hue: number | null
}

export function tagOf(view: PaxosView, key: string): Tag {
  const replicas = view.keys.find((one) => one.key === key)?.replicas ?? []
  const newest = (rows: readonly ({ ballot: string; value: string | null } | null)[]) =>
    rows.flatMap((row) => row ?? []).toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0]
  // Without Paxos, two servers can each save another owner in the same round.
  const owners = replicas.flatMap(({ committed }) => (committed && PEOPLE.has(committed.value ?? '') ? committed : []))
  if (
    ownersOf(view, key).length > 1 ||
    owners.some((a) => owners.some((b) => a.value !== b.value && roundIn(a.ballot) === roundIn(b.ballot)))
  )
    return { key, kind: 'username', state: 'clash', says: 'two owners!', hue: null }
  const saved = newest(replicas.map(({ committed }) => committed))?.value ?? null
  const vote = newest(replicas.map(({ accepted }) => accepted))
  const votes = replicas.filter(({ accepted }) => accepted?.value === vote?.value).length
  const value = saved ?? (votes >= view.acceptQuorum ? (vote?.value ?? null) : null)
  if (value === null) {
    const isClaimed = claimsOf(view).some((one) => one.key === key && one.isPerson)
    return { key, kind: isClaimed ? 'username' : 'key', state: 'free', says: isClaimed ? 'free' : 'empty', hue: null }
  }
  const { text, hue, isPerson } = ownerOf(value)
  const says = saved === null ? `${text} has the votes` : isPerson ? `taken by ${text}` : `holds ${text}`
  return { key, kind: isPerson ? 'username' : 'key', state: saved === null ? 'reserved' : 'taken', says, hue }
}

/** How many of a request's four round trips are over in each phase. */
export const STEPS_PASSED = { prepare: 0, repair: 0, finish: 1, read: 1, propose: 2, commit: 3 } as const
