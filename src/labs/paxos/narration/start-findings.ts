import {
  type Command,
  listOf,
  type ProcessId,
  type StartContext,
  type StartFinding,
  type StartQuestion,
} from '../../../kit/index.ts'
import { quorumsOf, startViolations, votersOf } from '../checks/start-violations.ts'
import type { Vote } from '../protocol/acceptor.ts'
import { ballotOf, ballotText, NO_BALLOT, roundOf } from '../protocol/ballot.ts'
import { acceptorsAmong, type GivenState, proposalsIn } from '../protocol/given-state.ts'
import { safeVote } from '../protocol/proposer.ts'
import type { Paxos } from '../types.ts'
import { proposalText } from './labels.ts'

type Context = StartContext<Paxos>
type Finding = StartFinding<Paxos>

/** With more quorums than this, one is listed for each result. */
const MOST_LISTED = 10
/** The same for the quorums that get a button. */
const MOST_PLAYED = 3

/** What follows from a given state under the rules of correct Paxos. */
export function startFindings(state: GivenState, context: Context): Finding[] {
  return [
    ...choice(state, context),
    ...requestFindings(state, context, acceptorsAmong(context.servers, context.config)),
  ]
}

export const partlyReached: StartQuestion<Paxos, GivenState> = {
  label: 'What if a Prepare reaches only some acceptors?',
  fields: [{ name: 'reached', label: 'It reaches', says: 'The acceptors that get it, and answer.', example: 'n1 n2' }],
  answer(given, state, context) {
    const acceptors = acceptorsAmong(context.servers, context.config)
    const named = given
      .field('reached')
      .words(20, 'acceptors')
      .flatMap((word) => (word.text === 'and' ? [] : word.server(acceptors)))
    return requestFindings(
      state,
      context,
      acceptors.filter((id) => named.includes(id)),
    )
  },
}

function requestFindings(state: GivenState, context: Context, reached: readonly ProcessId[]): Finding[] {
  const preparers = Object.keys(state.prepares)
  return [
    ...(preparers.length === 0 ? [null] : preparers).map((id) => nextValue(state, context, id, reached)),
    answers(state, reached),
  ]
}

function choice(state: GivenState, context: Context): Finding[] {
  const { votes } = quorumsOf(context)
  const backersOf = ({ ballot, value }: Vote<string>) =>
    votersOf(state, ballot).filter((id) => state.accepted[id]?.value === value)
  const chosen = Object.values(state.accepted).find((one) => backersOf(one).length >= votes)
  const title = 'Is a value chosen?'
  const acceptors = acceptorsAmong(context.servers, context.config)
  if (chosen === undefined)
    return [
      {
        title,
        text: `These proposals do not show one. That takes ${votes} of the ${acceptors.length} acceptors with the same ballot; equal values in different ballots do not add up.${state.acceptors ? '' : ' If some servers only propose, name the others under Acceptors.'}`,
      },
    ]
  if (startViolations(state, context).length > 0) {
    const all = Object.values(state.accepted).filter((one) => backersOf(one).length >= votes)
    return [{ title, text: `Yes: a quorum has accepted ${listOf([...new Set(all.map(proposalText))])}.` }]
  }
  const ballot = ballotText(chosen.ballot)
  const open = acceptors.filter((id) => hasRoomBelow(chosen, id, state, context))
  return [
    {
      title,
      text: `Yes, ${chosen.value}: ${listOf(votersOf(state, chosen.ballot))} have accepted ${proposalText(chosen)}.`,
    },
    {
      title: 'Can an acceptor still accept another value?',
      text:
        open.length === 0
          ? `No. No ballot below ${ballot} can still bring one, and every higher ballot must carry ${chosen.value}.`
          : `Yes, if a ballot below ${ballot} got its promises earlier and its Accept comes late: ${listOf(open)} never promised ${ballot}. That value can never be chosen.`,
    },
  ]
}

/** Whether a ballot from this acceptor's promise up to the chosen one may carry another value. */
function hasRoomBelow(chosen: Vote<string>, id: ProcessId, state: GivenState, { servers }: Context): boolean {
  const promise = state.promised[id] ?? NO_BALLOT
  const same = new Set(proposalsIn(state).flatMap(({ ballot, value }) => (value === chosen.value ? ballot : [])))
  for (let round = Math.max(1, roundOf(promise)); round <= roundOf(chosen.ballot); round++) {
    const ballots = servers.map((_, i) => ballotOf(round, i + 1))
    if (ballots.some((ballot) => ballot >= promise && ballot < chosen.ballot && !same.has(ballot))) return true
  }
  return false
}

const groupsOf = (ids: readonly ProcessId[], size: number): ProcessId[][] =>
  size === 0 ? [[]] : ids.flatMap((id, i) => groupsOf(ids.slice(i + 1), size - 1).map((rest) => [id, ...rest]))

/** The value that each quorum of promises forces on this proposer, or on one with a new highest ballot. */
function nextValue(
  state: GivenState,
  context: Context,
  proposer: ProcessId | null,
  reached: readonly ProcessId[],
): Finding {
  const own = state.prepares[proposer ?? '']
  const title = `What must ${own ? `${proposer} propose in ballot ${ballotText(own.ballot)}` : 'the next ballot propose'}?`
  const acceptors = acceptorsAmong(context.servers, context.config)
  const willing = reached.filter((id) => (state.promised[id] ?? NO_BALLOT) <= (own?.ballot ?? Infinity))
  const all = groupsOf(willing, quorumsOf(context).promises).map((ids) => {
    const vote = safeVote(ids.map((id) => state.accepted[id] ?? null))
    return { ids, vote, value: vote?.value ?? own?.value ?? 'its own value' }
  })
  if (reached.length < quorumsOf(context).promises) return { title, text: 'Nothing. Its Prepare reaches no quorum.' }
  if (all.length === 0)
    return { title, text: 'Nothing. Too many acceptors have promised a higher ballot, so it must start again.' }
  const distinct = (some: typeof all) => some.filter((one) => one === some.find(({ value }) => value === one.value))
  const values = distinct(all).map(({ value }) => value)
  const rows = (all.length > MOST_LISTED ? distinct(all) : all).map(({ ids, vote, value }) => [
    ids.join(', '),
    vote ? proposalText(vote) : 'none',
    value,
  ])
  const playable = all.filter(({ ids }) => proposer === null || ids.includes(proposer) || !acceptors.includes(proposer))
  const runs = (playable.length > MOST_PLAYED ? distinct(playable) : playable).map(({ ids }) => ({
    label: `Play it with only ${listOf(ids)}`,
    commands: [
      ...acceptors
        .filter((id) => !ids.includes(id))
        .map((process): Command<Paxos> => ({ type: 'crash', process, keepsWrites: true })),
      ...(proposer === null ? [{ type: 'act', process: ids[0] ?? '', action: { type: 'begin' } } as const] : []),
    ],
  }))
  return {
    title,
    text: `${values.length === 1 ? `Every quorum${reached.length < acceptors.length ? ' among these' : ''} leads to` : 'Depending on who answers first:'} ${values.join(' or ')}.`,
    table: {
      columns: [all.length > MOST_LISTED ? 'Promises, for example' : 'Promises', 'Highest report', 'It proposes'],
      rows,
    },
    // Another proposer would change the acceptors meanwhile.
    runs: Object.keys({ ...state.prepares, ...state.proposes }).every((id) => id === proposer) ? runs : [],
  }
}

function answers({ promised, prepares, proposes }: GivenState, reached: readonly ProcessId[]): Finding {
  const request = (name: string, yes: string) => (vote: Vote<string>) => ({
    ...vote,
    name: `${name} ${ballotText(vote.ballot)}`,
    yes,
  })
  const requests = [
    ...Object.values(prepares).map(request('Prepare', 'promises')),
    ...Object.values(proposes).map(request('Accept', 'accepts')),
  ]
  const rows = reached.map((id) => {
    const promise = promised[id] ?? NO_BALLOT
    return [id, ballotText(promise), ...requests.map(({ ballot, yes }) => (ballot < promise ? 'refuses' : yes))]
  })
  return {
    title:
      requests.length === 0
        ? 'What has each acceptor promised?'
        : 'How does each acceptor answer, if this request comes first?',
    table: { columns: ['Acceptor', 'Promised', ...requests.map(({ name }) => name)], rows },
  }
}
