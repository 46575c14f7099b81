import {
  type Event,
  MOST_ROWS,
  names,
  type ProcessId,
  type Requested,
  type StateCell,
  type StateRow,
  type Trip,
  valueRow,
  who,
  type World,
} from '../../../../kit/index.ts'
import { type Ballot, ballotText } from '../../protocol/ballot.ts'
import type { KeyMessage, Row } from '../../protocol/keys/messages.ts'
import { registerOf } from '../../protocol/keys/state.ts'
import { hueOf } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { registersOf } from '../../view-model/servers.ts'
import { labelOf, talkOf } from './reach.ts'
import { mistakesAt, type Note, onePerLink, type Scene } from './scene.ts'

/* The reads and writes of a key. */

export type Request = Requested<Paxos>

export const keyOf = ({ what }: Request): string => ('key' in what ? what.key : '')
export const rowText = (key: string, { value }: Row): string =>
  value === null ? `no value for ${key}` : `${key} = ${value}`

function rowOf(name: string, { ballot, value }: Row, isNewest = false): StateRow {
  if (value === null) return valueRow(name, 'empty', 'lacks')
  const first: StateCell = { text: ballotText(ballot), look: isNewest ? 'decides' : undefined }
  return { name, cells: [first, { text: value, hue: hueOf(value) }] }
}

/** The messages of one type in a request's last phase that used this type. */
export function lastPhase<K extends KeyMessage['type']>(scene: Scene, { id }: Request, type: K): Trip<Paxos, K>[] {
  const stepOf = ({ message }: Trip<Paxos>) => ('step' in message ? message.step : '')
  const own = scene.trips(type).filter((trip) => stepOf(trip).startsWith(`${id}/`))
  const last = Math.max(...own.map((trip) => Number(stepOf(trip).split('/')[1])))
  return onePerLink(own.filter((trip) => stepOf(trip) === `${id}/${last}`))
}

/** The first answers that arrived. The coordinator's own completes the quorum. */
const quorumOf = <One extends Trip<Paxos>>(answers: readonly One[], size: number): One[] =>
  answers
    .filter(({ fate }) => fate === 'arrived')
    .toSorted((a, b) => a.arrival - b.arrival)
    .slice(0, size - 1)

/** The rows on which a coordinator decided a request. */
export interface Reading {
  request: Request
  server: ProcessId
  ballot: Ballot
  event: Event<Paxos>
  rows: { from: ProcessId; row: Row }[]
  /** The senders of these rows. */
  readers: ProcessId[]
  newest: Row
  /** The other replicas' answers: rows, or promises if the read was skipped. */
  answers: Trip<Paxos>[]
  isSkipped: boolean
}

export function readingOf(scene: Scene, request: Request): Reading | null {
  const [prepare] = lastPhase(scene, request, 'KeyPrepare')
  if (prepare === undefined) return null
  const { from: server, message, sent } = prepare
  const read = lastPhase(scene, request, 'KeyRead').find((trip) => trip.sent.seq > sent.seq)
  const answers: Trip<Paxos, 'KeyRow' | 'KeyPromise'>[] = read
    ? quorumOf(lastPhase(scene, request, 'KeyRow'), scene.needs.votes)
    : quorumOf(lastPhase(scene, request, 'KeyPromise'), scene.needs.promises)
  const ownVote = scene.firstNote('keyVote', { process: server, note: { key: message.key, ballot: message.ballot } })
  const event = answers.at(-1)?.end ?? ownVote ?? (read ?? prepare).sent
  if (read === undefined && !mistakesAt(scene, event).readWithPromises) return null
  const roundIn = (world: World<Paxos>) => {
    const state = world.state(server)
    return state?.kind === 'replica'
      ? [...state.rounds.values(), ...state.answered].find(({ id }) => id === request.id)
      : undefined
  }
  const own = roundIn(scene.trace.worldBefore(event))?.answers.filter(({ from }) => from === server) ?? []
  const heard = [...own, ...answers].flatMap(({ from, message: one }) =>
    one.type === 'KeyRow' ? { from, row: one.row } : one.type === 'KeyPromise' ? { from, row: one.committed } : [],
  )
  // A coordinator that is a quorum by itself decides in the step of its own answer.
  const alone = answers.length === 0 ? roundIn(scene.trace.worldAfter(event))?.row : null
  const rows = alone ? [{ from: server, row: alone }] : heard
  if (rows.length === 0) return null
  const readers = rows.map(({ from }) => from)
  const newest = rows.toSorted((a, b) => b.row.ballot - a.row.ballot)[0]?.row ?? { ballot: 0, value: null }
  return {
    request,
    server,
    ballot: message.ballot,
    event,
    rows,
    readers,
    newest,
    answers,
    isSkipped: read === undefined,
  }
}

function drawExchange(scene: Scene, requests: readonly Trip<Paxos>[], answers: readonly Trip<Paxos>[], label: string) {
  for (const answer of answers) {
    const request = requests.find(({ to }) => to === answer.from)
    scene.sketch.arrow(request, label)
    scene.sketch.arrow(answer, labelOf(answer))
  }
}

export function drawReading(scene: Scene, reading: Reading, more = ''): void {
  const { request, server, ballot, event, rows, readers, newest, answers, isSkipped } = reading
  const key = keyOf(request)
  const asked = isSkipped ? lastPhase(scene, request, 'KeyPrepare') : lastPhase(scene, request, 'KeyRead')
  drawExchange(scene, asked, answers, isSkipped ? `prepare ${ballotText(ballot)}` : 'read')

  scene.sketch.mark(event, `finds ${newest.value ?? 'nothing'}`, {
    on: server,
    shows: rows.slice(0, MOST_ROWS).map(({ from, row }) => rowOf(who(from), row, row.ballot === newest.ballot)),
    tell: `In ballot ${ballotText(ballot)}, ${who(server)} gets the ${rows.length > 1 ? 'rows' : 'row'} of ${names(readers.toSorted())}, and finds ${rowText(key, newest)}.${more}`,
  })
}

export function drawRows({ sketch }: Scene, key: string): void {
  sketch.bars((world, id) => {
    const { committed, accepted } = registerOf({ registers: registersOf(world, id) }, key)
    if (accepted?.value && accepted.ballot > committed.ballot)
      return { label: `voted ${accepted.value}`, hue: hueOf(accepted.value), kind: 'lacks' }
    if (committed.value === null) return null
    return { label: rowText(key, committed), hue: hueOf(committed.value) }
  })
}

export const commitsOf = (scene: Scene, key: string) => scene.notes('committed', { note: { key } })

/** The first replica to save a row, and its messages to these others. */
export function drawCommit(scene: Scene, key: string, ballot: Ballot, others: readonly ProcessId[]): void {
  const first = commitsOf(scene, key).find(({ note }) => note.ballot === ballot)
  if (first === undefined) return
  const text = rowText(key, first.note)
  const commits = scene.trips('KeyCommit', { from: first.process, to: others, message: { key, row: { ballot } } })
  scene.sketch.arrow(onePerLink(commits), 'commit', { hue: hueOf(first.note.value ?? '') })
  scene.sketch.mark(first, `saves ${text}`, {
    tell: `${who(first.process)} commits ${text} in ballot ${ballotText(ballot)}.`,
  })
}

/** A vote for a write that was never committed, and the coordinator that hears of it. */
export function drawFinishing(scene: Scene, finishes: Note<'finishes'>): void {
  const { sketch } = scene
  const { process: server, note } = finishes
  const text = rowText(note.key, note)
  const promise = scene
    .trips('KeyPromise', { to: server, arrivedBefore: finishes })
    .findLast(({ message }) => message.accepted?.ballot === note.from)
  const voter = promise?.from ?? server
  const vote = scene.firstNote('keyVote', { process: voter, note: { key: note.key, ballot: note.from } })
  sketch.ask(`Why does ${who(server)} finish the write ${text}?`)
  drawRows(scene, note.key)
  sketch.mark(vote, `votes for ${note.value}`, {
    tell: `${who(voter)} votes for ${text} in ballot ${ballotText(note.from)}.`,
  })
  sketch.arrow(promise, `I voted ${note.value}`, { hue: hueOf(note.value) })
  const tell = `${who(server)} hears of that vote, but of no commit. It may be chosen already, so ${who(server)} finishes the write.`
  sketch.mark(finishes, 'finishes it', { tell })
}

export const isPlain = (scene: Scene, request: Request): boolean =>
  lastPhase(scene, request, 'KeyPrepare').length === 0 && lastPhase(scene, request, 'KeyCommit').length > 0

/** A write that skips Paxos, beside the row that it meets. */
export function drawPlainWrite(scene: Scene, request: Request): void {
  const commits = lastPhase(scene, request, 'KeyCommit')
  const taken = talkOf(scene, request).taken?.end
  const [first] = commits
  if (first === undefined || !taken) return
  const { key, row } = first.message
  const others = commitsOf(scene, key).filter(({ note }) => note.ballot !== row.ballot || note.value !== row.value)
  const rival = others.findLast(({ seq }) => seq < (request.completed?.seq ?? Infinity))?.note
  const fate =
    rival === undefined
      ? ''
      : rival.ballot >= row.ballot
        ? ` Replicas keep ${rival.value}, whose timestamp is not lower.`
        : ` It replaces ${rival.value} without a check.`
  if (rival) drawCommit(scene, key, rival.ballot, [])
  scene.sketch.arrow(commits, `save ${row.value}`, { hue: hueOf(row.value ?? '') })
  scene.sketch.mark(taken, 'skips Paxos', {
    mistake: 'plainWrite',
    shows: [
      ...(rival ? [rowOf('saved', rival, rival.ballot >= row.ballot)] : []),
      rowOf('new', row, row.ballot > (rival?.ballot ?? 0)),
    ],
    tell: `${who(first.from)} writes ${rowText(key, row)} without Paxos, with its own timestamp ${ballotText(row.ballot)}.${fate}`,
  })
}

/** How a coordinator came to its answer. Returns false if the run does not show that. */
export function drawRound(scene: Scene, request: Request): boolean {
  const key = keyOf(request)
  drawRows(scene, key)
  if (isPlain(scene, request)) {
    drawPlainWrite(scene, request)
    return true
  }
  const reading = readingOf(scene, request)
  if (reading === null) return false
  const { server, newest, readers, ballot } = reading
  const finishes = scene.firstNote('finishes', { process: server, note: { key, ballot: newest.ballot } })
  const outcome = request.completed?.outcome.type
  if (outcome !== 'applied' && outcome !== 'written') {
    if (finishes === undefined) drawCommit(scene, key, newest.ballot, readers)
    else drawFinishing(scene, finishes)
    drawReading(scene, reading, newest.value === null ? ' Any committed write would be on one of them.' : '')
    return true
  }
  const votes = quorumOf(lastPhase(scene, request, 'KeyAccepted'), scene.needs.votes)
  drawReading(scene, reading, ' A quorum has promised this ballot.')
  drawExchange(scene, lastPhase(scene, request, 'KeyPropose'), votes, 'propose')
  const commit = commitsOf(scene, key).find(({ note }) => note.ballot === ballot)
  const tell = `A quorum votes in the same ballot, so no other write has come between. ${who(server)} commits.`
  if (commit) scene.sketch.mark(commit, `saves ${rowText(key, commit.note)}`, { verdict: 'fine', tell })
  return true
}
