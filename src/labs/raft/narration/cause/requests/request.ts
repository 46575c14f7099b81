import { drawAbandoned, type Event, type Inquiry, type Requested, type Trace, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { holders } from '../bars.ts'
import { obstacleOf, opening } from '../faults.ts'
import { drawCommit, drawShortfall, markLogging } from '../logs/commit.ts'
import { type Commit, commitOf, erasuresOf, type Logged, originOf } from '../logs/copies.ts'
import { drawAnswer, drawLoss } from '../logs/loss.ts'
import { commandWords, copiesTo, entryWords, has, keyOf, logIn } from '../lookups.ts'
import { drawAsking, markNoAnswer, repliesTo, requestsOf, whyNoResult } from './asking.ts'
import { drawLostWrite, loggedFor } from './logged.ts'
import { drawRead, markValue } from './read.ts'
import { drawRepeat, drawRetry } from './retry.ts'
import { drawStaleRead } from './stale-read.ts'
import { drawUnserved } from './unserved.ts'

/** A request's way to its answer, or what has kept it from one. */
export function drawRequest(inquiry: Inquiry<Raft>, request: Requested<Raft>): void {
  const { trace, sketch } = inquiry
  const { client, completed, wrong } = request
  if (drawAbandoned(inquiry, request)) return
  const ahead = trace.requests().find((one) => one.client === client && one.isOpen)
  if (ahead && ahead !== request && completed === null && requestsOf(trace, request).length === 0)
    return drawRequest(inquiry, ahead)
  if ((wrong ?? inquiry.violation) && wrong?.verdict !== 'lost' && drawStaleRead(inquiry, request)) return
  if (wrong?.verdict === 'lost' && drawLostWrite(inquiry, request)) {
    const end = trace.event(wrong.seq)
    if (end && end === completed)
      sketch.mark(end, 'told “saved”', { verdict: request.verdict, tell: `${who(client)} hears that it is saved.` })
    return
  }
  const doubtful = unansweredWriteBefore(trace, request)
  if (doubtful) return drawReadAfter(inquiry, request, doubtful)
  const all = loggedFor(trace, request)
  if (drawRetry(inquiry, request, all)) return
  const commits = all.map(({ entry }) => commitOf(trace, entry))
  const logged = all[commits.findIndex(Boolean)] ?? all.at(-1)
  if (logged !== undefined) return drawLogged(inquiry, request, logged, commits.find(Boolean))
  if (!drawRead(inquiry, request)) drawUnserved(inquiry, request)
}

/** The last write of a key before a right answer to its read, if that write has had no answer. */
function unansweredWriteBefore(trace: Trace<Raft>, read: Requested<Raft>): Requested<Raft> | undefined {
  const { completed, invoked, what, wrong } = read
  if (what.command.type !== 'get' || completed?.outcome.type !== 'ok' || wrong) return undefined
  const write = trace
    .requests()
    .findLast((one) => one.invoked.seq < invoked.seq && one.what.command.type !== 'get' && keyOf(one) === keyOf(read))
  return write?.completed?.outcome.type === 'ok' || trace.world.config.mistakes.readLocalClock ? undefined : write
}

/** A read shows whether a write without an answer counts, so the cause of its value is what became of that write. */
function drawReadAfter(inquiry: Inquiry<Raft>, read: Requested<Raft>, write: Requested<Raft>): void {
  const { trace, sketch } = inquiry
  const { client, completed } = write
  const isEarlier = ({ seq }: Event<Raft>) => seq < (read.completed?.seq ?? 0)
  const until = completed && isEarlier(completed) ? completed : read.invoked
  const all = loggedFor(trace, write).filter(({ event }) => isEarlier(event))
  const commits = all.map(({ entry }) => [commitOf(trace, entry)].find((one) => one && isEarlier(one)))
  const commit = commits.find(Boolean)
  const logged = all[commits.indexOf(commit)]
  const text = commandWords(write.what.command)
  const trips = [...requestsOf(trace, write), ...repliesTo(trace, write)].filter(({ sent }) => sent.seq < until.seq)
  const obstacle = obstacleOf(inquiry, trips, trace.worldAfter(until))
  if (logged) {
    sketch.bars(holders(trace, logged.entry))
    drawAsking(inquiry, write, logged, termHue(logged.entry.term), false)
    sketch.mark(logged.event, `logs ${text}`)
    if (commit) drawCommitted(inquiry, logged, commit, undefined)
    else drawShortfall(inquiry, logged, until)
  } else sketch.arrow(trips[0], text)
  if (!logged || commit) sketch.fault(obstacle.causes)
  const fate = commit ? 'That does not undo it' : logged ? 'No leader has committed it' : 'No leader has logged it'
  sketch.mark(until, 'no answer', { on: client, tell: `${who(client)} gets no answer to “${text}”. ${fate}.` })
  markValue(inquiry, read)
}

/** A write, or a read that goes through the log like one. */
function drawLogged(inquiry: Inquiry<Raft>, request: Requested<Raft>, logged: Logged, commit?: Commit): void {
  const { trace, sketch } = inquiry
  const { client, completed } = request
  const { entry, event } = logged
  const text = entryWords(trace, entry)
  const isRead = entry.command.type === 'get'
  const isAnswered = completed?.outcome.type === 'ok'
  const erasure = commit ? undefined : erasuresOf(trace, entry)[0]
  if (erasure && erasure.seq < (completed?.seq ?? Infinity) && drawLoss(inquiry, entry, erasure)) {
    if (completed) markNoAnswer(inquiry, request)
    return
  }
  if (erasure && inquiry.process === client && drawLoss(inquiry, entry, erasure)) return
  sketch.bars(holders(trace, entry))
  const isPlain = commit === undefined || (commit.note.term === entry.term && commit.seq < (completed?.seq ?? Infinity))
  drawAsking(inquiry, request, logged, termHue(entry.term), isPlain)
  sketch.mark(event, isRead ? 'logs the read' : `logs ${text}`)
  const reply = isAnswered
    ? trace.broughtBy(completed)
    : repliesTo(trace, request).find(({ message }) => message.type === 'ClientReply')
  if (commit === undefined || (!isAnswered && commit.seq > (completed?.seq ?? Infinity)))
    drawShortfall(inquiry, logged, completed ?? trace.end)
  if (commit) drawCommitted(inquiry, logged, commit, reply?.sent)
  else drawSuccessor(inquiry, logged, completed ?? trace.end)
  if (isAnswered && (reply?.sent.seq ?? Infinity) < (commit?.seq ?? Infinity)) {
    drawAnswer(inquiry, request)
    sketch.mark(completed, 'believes it', { tell: `${who(client)} believes that ${text} is done.` })
    return sketch.ask(`Why does ${who(client)} get an answer before a majority has ${text}?`)
  }
  if (commit && reply && !isRead) drawRepeat(inquiry, request, logged, reply)
  if (isAnswered) return markAnswer(inquiry, request, logged)
  sketch.arrow(reply, `${isRead ? 'answer' : 'saved'}${completed && reply?.fate === 'arrived' ? ', too late' : ''}`)
  const obstacle = reply ? sketch.obstacle(reply) : ''
  sketch.fault(reply)
  markNoAnswer(inquiry, request, obstacle && opening(`The answer is lost, because ${obstacle}`))
  if (isRead) return sketch.ask(whyNoResult(request))
  if (commit === undefined) return sketch.ask(`Why is ${text} not ${completed ? 'confirmed' : 'saved yet'}?`)
  if (completed && commit.seq > completed.seq) sketch.ask(`Why is ${text} committed after ${who(client)} gave up?`)
  else sketch.ask(`Why does ${who(client)} not hear that ${text} is saved?`)
}

/** A later leader that has inherited an open entry, before the event `until`. */
function drawSuccessor({ trace, sketch }: Inquiry<Raft>, { entry, event }: Logged, until: Event<Raft>): void {
  const won = trace.lastNote('becameLeader', { after: event, before: until })
  if (won === undefined || !has(trace.worldAfter(won), won.process, entry)) return
  sketch.mark(won, 'wins, and needs an entry of its own', {
    tell: `${who(won.process)} wins with ${entryWords(trace, entry)}. Copies of an entry from an earlier term do not commit it (Figure 8), and no entry of term ${won.note.term} is committed yet.`,
  })
}

/** The commit, by the leader that logged the entry or by a later one, and its news to the server that answers. */
function drawCommitted(inquiry: Inquiry<Raft>, logged: Logged, commit: Commit, answer: Event<Raft> | undefined): void {
  const { trace, sketch } = inquiry
  const { entry, leader, event } = logged
  const won = trace.lastNote('becameLeader', { process: commit.process, after: event, before: commit })
  if (won) {
    const copy = copiesTo(trace, won.process, entry).find(({ arrival }) => arrival < won.seq)
    sketch.arrow(copy, 'copy', { hue: termHue(entry.term) })
    sketch.faultBetween(won.process, leader, trace.worldAfter(won))
    sketch.mark(won, `wins with ${entryWords(trace, entry)} in its log`, {
      tell: `${who(won.process)} has ${entryWords(trace, entry)}, and wins term ${won.note.term}.`,
    })
  }
  drawCommit(inquiry, logged, commit)
  const news = answer && !trace.isSameStep(answer, commit) ? trace.broughtBy(answer) : null
  if (news?.message.type === 'AppendEntries') sketch.arrow(news, 'committed', { hue: termHue(news.message.term) })
}

/** Why a leader commits the last request among these entries. */
export function drawCommitStep(inquiry: Inquiry<Raft>, commit: Commit): void {
  const { trace, sketch } = inquiry
  const { index, entries } = commit.note
  const entry = logIn(trace.worldBefore(commit), commit.process)
    .slice(index - entries, index)
    .findLast(({ client }) => client !== '')
  const logged = entry && originOf(trace, entry)
  if (!logged) return
  sketch.ask(`Why is ${entryWords(trace, entry)} committed?`)
  markLogging(inquiry, logged)
  drawCommitted(inquiry, logged, commit, undefined)
}

function markAnswer(inquiry: Inquiry<Raft>, request: Requested<Raft>, { entry }: Logged): void {
  const { trace, sketch } = inquiry
  const { client, completed, invoked } = request
  if (completed?.outcome.type !== 'ok') return
  const { result } = completed.outcome
  const text = entryWords(trace, entry)
  if (result.type === 'value') markValue(inquiry, request)
  else {
    const isRefused = result.type === 'swapped' && !result.swapped
    sketch.arrow(trace.broughtBy(completed), isRefused ? 'not swapped' : 'saved', { verdict: 'fine' })
    sketch.mark(completed, isRefused ? 'the key had another value' : 'saved', {
      verdict: 'fine',
      tell: `${who(client)} hears that ${isRefused ? 'the key had another value, so the swap changed nothing' : `${text} is saved`}.`,
    })
    const isLate = requestsOf(trace, request).filter(({ from }) => from === client).length > 2
    sketch.ask(isRefused ? 'Why does the swap change nothing?' : `Why is ${text} saved${isLate ? ' only now' : ''}?`)
  }
  if (trace.world.sites === undefined || result.type === 'value') return
  const time = sketch.between(invoked, completed)
  sketch.wait(client, invoked, completed, `waits ${time}`)
  sketch.toScale()
  sketch.ask(`Why does ${who(client)} wait ${time} for ${text}?`)
}
