import { who } from '../../../../kit/index.ts'
import { ballotText } from '../../protocol/ballot.ts'
import {
  commitsOf,
  drawCommit,
  drawPlainWrite,
  drawReading,
  drawRows,
  isPlain,
  keyOf,
  lastPhase,
  type Reading,
  readingOf,
  type Request,
  rowText,
} from './keys.ts'
import { forgetting, smallQuorum } from './lapses.ts'
import { askerOf, talkOf } from './reach.ts'
import { BROKEN, drawSteps, type Note, type Scene, type Step } from './scene.ts'

/* Why the answers for a key contradict each other. */

/** The wrong answer may follow from another request's mistake, so this many are searched. */
const MOST_SEARCHED = 12

/** The step at which a reading came to miss an earlier write. */
function missOf(
  scene: Scene,
  { request, server, event, readers, isSkipped }: Reading,
  missed: Note<'committed'>,
): Step[] {
  const key = keyOf(request)
  const text = rowText(key, missed.note)
  const tell = `It should read again after the promises, and would then find ${text}. That rule is off.`
  if (isSkipped) return [{ event, on: server, label: 'skips the read', mistake: 'readWithPromises', tell, ...BROKEN }]
  const losses = readers.flatMap((id) => {
    const held = scene.lastNote(['committed', 'keyVote'], {
      process: id,
      note: { key, ballot: missed.note.ballot },
      before: event,
    })
    return held === undefined ? [] : forgetting(scene, id, held, event.seq, `row ${text}`)
  })
  return losses.length > 0 ? losses : smallQuorum(scene, event, readers)
}

/** A write appears after an answer that had excluded it. Returns whether it has found the reason. */
export function drawLateWrite(scene: Scene, committed: Note<'committed'>): boolean {
  const { sketch } = scene
  const { key, value } = committed.note
  const finishings = scene.notes('finishes', { note: { key, value } })
  const origin = finishings.reduceRight(
    (ballot, { note }) => (note.ballot === ballot ? note.from : ballot),
    committed.note.ballot,
  )
  const vote = scene.firstNote('keyVote', { note: { key, ballot: origin } })
  const proposesNothing = (one: Request) =>
    lastPhase(scene, one, 'KeyPropose').some(({ message }) => message.proposal.value === null)
  const reading = requestsFor(scene, key)
    .filter((one) => one.invoked.seq < committed.seq && !proposesNothing(one))
    .filter(({ what, completed }) => what.type === 'serialRead' || completed?.outcome.type !== 'applied')
    .flatMap((one) => readingOf(scene, one) ?? [])
    .find(({ ballot, newest, event }) => ballot > origin && newest.ballot < origin && event.seq < committed.seq)
  if (vote === undefined || reading === undefined || !scene.world.config.mistakes.readsDoNotPropose) return false
  const text = rowText(key, committed.note)
  sketch.ask(`Why does ${text} appear after an answer without it?`)
  drawRows(scene, key)
  sketch.mark(vote, `votes for ${value}`, {
    tell: `${who(vote.process)} votes for ${text} in ballot ${ballotText(origin)}, but no quorum has yet.`,
  })
  drawReading(scene, reading, ' It should propose an empty update, which would outrank that vote. That rule is off.')
  sketch.mark(reading.event, 'answers without proposing', { on: reading.server, mistake: 'readsDoNotPropose' })
  const finishes = finishings.findLast(({ note }) => note.ballot === committed.note.ballot)
  if (finishes) {
    sketch.arrow(scene.trace.broughtBy(finishes), 'promise')
    sketch.mark(finishes, 'finishes it', {
      tell: `${who(finishes.process)} hears of the old vote, and finishes that write.`,
    })
  }
  sketch.mark(committed, `saves ${text}`, {
    tell: `${text} is saved, although an earlier answer had excluded it.`,
    ...BROKEN,
  })
  return true
}

/** The latest requests for a key, newest first. */
const requestsFor = ({ trace, end }: Scene, key: string): Request[] =>
  trace
    .requests()
    .filter((one) => keyOf(one) === key && one.invoked.seq < end.seq)
    .slice(-MOST_SEARCHED)
    .toReversed()

/** The step that made the answers for a key contradict each other. Returns whether it has found one. */
export function drawContradiction(scene: Scene, request: Request): boolean {
  const key = keyOf(request)
  const requests = requestsFor(scene, key)
  const commits = commitsOf(scene, key)
  const plain = requests.filter((one) => isPlain(scene, one))
  const isOverruled = (one: Request) => {
    const [first] = lastPhase(scene, one, 'KeyCommit')
    return commits.some(
      ({ seq, note }) => seq < (first?.sent.seq ?? 0) && note.ballot > (first?.message.row.ballot ?? 0),
    )
  }
  const named = plain.find(({ id }) => id === request.id || id === request.wrong?.against)
  const culprit = named ?? plain.find(isOverruled) ?? plain[0]
  drawRows(scene, key)
  if (culprit !== undefined) {
    drawPlainWrite(scene, culprit)
    return true
  }
  for (const reading of requests.flatMap((one) => readingOf(scene, one) ?? [])) {
    const missed = commits.findLast(
      ({ note }) =>
        note.ballot > reading.newest.ballot &&
        note.ballot !== reading.ballot &&
        (note.ballot < reading.ballot || note.value !== reading.newest.value) &&
        commits.some((one) => one.note.ballot === note.ballot && one.seq < reading.event.seq),
    )
    const steps = missed === undefined ? [] : missOf(scene, reading, missed)
    if (missed === undefined || steps.length === 0) continue
    drawCommit(scene, key, missed.note.ballot, reading.readers)
    drawReading(scene, reading)
    drawSteps(scene, steps)
    return true
  }
  const late = commits.findLast(
    ({ note }) => scene.firstNote('finishes', { note: { ballot: note.ballot } }) !== undefined,
  )
  if (late !== undefined && drawLateWrite(scene, late)) return true
  return request.wrong?.verdict === 'lost' && drawLostRow(scene, request)
}

/** Each replica that had saved a write has lost it. */
function drawLostRow(scene: Scene, request: Request): boolean {
  const key = keyOf(request)
  const ballot = lastPhase(scene, request, 'KeyCommit')[0]?.message.row.ballot ?? 0
  const copies = commitsOf(scene, key).filter(({ note }) => note.ballot === ballot)
  const losses = copies.flatMap((copy) =>
    forgetting(scene, copy.process, copy, scene.end.seq, `row ${rowText(key, copy.note)}`),
  )
  if (losses.length === 0) return false
  drawCommit(scene, key, ballot, scene.acceptors)
  drawSteps(scene, losses)
  return true
}

/** The writes of a key that were confirmed, newest first. */
export const confirmedWrites = (scene: Scene, key: string): Request[] =>
  requestsFor(scene, key).filter(({ completed }) => ['applied', 'written'].includes(completed?.outcome.type ?? ''))

/** Why two people were each told that a key is theirs. */
export function drawTwoOwners(scene: Scene, key: string): void {
  const writes = confirmedWrites(scene, key)
  const valueOf = ({ what }: Request) => ('value' in what ? what.value : '')
  const [second] = writes
  const first = second && writes.find((one) => valueOf(one) !== valueOf(second))
  if (!first || !second?.completed || !drawContradiction(scene, second)) return
  scene.sketch.ask(`Why does “${key}” have two owners?`)
  scene.sketch.arrow(talkOf(scene, second).answers[0], 'it is yours')
  const tell = `${askerOf(second)} is told that ${key} = ${valueOf(second)} is saved. So was ${askerOf(first)}, for ${valueOf(first)}.`
  scene.sketch.mark(second.completed, 'a second owner', { tell, ...BROKEN })
}
