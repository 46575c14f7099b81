import { type Inquiry, type MarkLook, type Requested, type Trace, type Trip, who } from '../../../../../kit/index.ts'
import type { ReadMode } from '../../../protocol/messages.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { resultText } from '../../labels.ts'
import { leading, values, valueWords } from '../bars.ts'
import { DECIDES, valuesCard } from '../cards.ts'
import { commandOn, faultsAround, obstacleOf } from '../faults.ts'
import { drawAnswer, earlyAnswer } from '../logs/loss.ts'
import { clipped, commandWords, keyOf, stateIn } from '../lookups.ts'
import { lastTryAt } from './asking.ts'
import { HOW } from './read.ts'
import { drawLostWrite } from './logged.ts'

/** The newer write, the news that did not reach the reader's server, and the read. False if no newer one is known. */
export function drawStaleRead(inquiry: Inquiry<Raft>, request: Requested<Raft>): boolean {
  const { trace, sketch } = inquiry
  const { client, completed } = request
  const verdict = request.verdict ?? 'broken'
  const other = newerThan(trace, request)
  const done = other?.completed
  const reply = completed && trace.broughtBy(completed)
  if (!other || done?.outcome.type !== 'ok' || request.what.command.type !== 'get') return false
  if (completed?.outcome.type !== 'ok' || !reply) return false
  const server = reply.from
  const key = keyOf(request)
  const value = clipped(resultText(completed.outcome.result))
  const isLost = other.wrong?.verdict === 'lost' && drawLostWrite(inquiry, other)
  if (!isLost) drawNewer(inquiry, other, reply, completed.outcome.served.mode)
  sketch.ask(`Why does ${who(client)} read ${value === 'nothing' ? value : `the old ${value}`}?`)
  sketch.arrow(lastTryAt(trace, request, server, reply.sent), `read ${key}`)
  sketch.arrow(reply, value, { verdict })
  sketch.mark(completed, value === 'nothing' ? 'no value' : 'old value', {
    verdict,
    tell: `${who(client)} gets ${value} from ${who(server)}, although ${other.what.command.type === 'get' ? `${who(other.client)} had read a newer value` : `${commandWords(other.what.command)} was saved before`}.`,
  })
  return true
}

/** The request that proves a read stale: the checker's, or else a write of a later entry that was saved before it began. */
function newerThan(trace: Trace<Raft>, read: Requested<Raft>): Requested<Raft> | undefined {
  const indexOf = ({ completed }: Requested<Raft>) =>
    completed?.outcome.type === 'ok' ? completed.outcome.served.index : 0
  const earlier = trace
    .requests()
    .filter((one) => keyOf(one) === keyOf(read) && indexOf(one) > 0 && (one.completed?.seq ?? 0) < read.invoked.seq)
  return (
    earlier.find(({ id }) => id === read.wrong?.against) ??
    earlier.findLast((one) => one.what.command.type !== 'get' && indexOf(one) > indexOf(read))
  )
}

function drawNewer(inquiry: Inquiry<Raft>, other: Requested<Raft>, reply: Trip<Raft>, mode: ReadMode): void {
  const { trace, sketch } = inquiry
  const done = other.completed
  const answer = done && trace.broughtBy(done)
  if (done?.outcome.type !== 'ok' || !answer) return
  const server = reply.from
  const leader = answer.from
  const key = keyOf(other)
  const isWrite = other.what.command.type !== 'get'
  const newer = isWrite ? commandWords(other.what.command) : clipped(resultText(done.outcome.result))
  const hue = termHue(done.outcome.served.term)
  const world = trace.worldAfter(reply.sent)
  const asked = lastTryAt(trace, other, leader, done)
  const news = trace.firstTrip('AppendEntries', {
    from: leader,
    to: server,
    sentAfter: asked?.arrival,
    sentBefore: reply.sent,
    arrivedAfter: reply.sent,
  })
  const obstacle = obstacleOf(inquiry, [news], trace.worldAfter(done))
  const meanwhile = { process: server, after: answer.sent, before: reply.sent }
  const restart = trace.lastEvent('crashed', meanwhile)
  const clock = mode === 'lease' ? commandOn(trace, 'clock', server, reply.sent) : undefined
  sketch.bars(values(key))
  sketch.show(other.client, leader, server)
  const apart = faultsAround(trace, trace.worldAfter(done), leader, [server])
  sketch.fault([...obstacle.causes, ...apart, restart, clock], { on: server })
  sketch.arrow(asked, isWrite ? newer : `read ${key}`, { hue })
  sketch.arrow(answer, isWrite ? 'saved' : newer, { verdict: 'fine' })
  sketch.arrow(news, news?.fate === 'arrived' ? 'the news, too late' : 'the news', { hue })
  const won = trace.lastNote('becameLeader', { process: leader, before: done })
  const isReplaced =
    won !== undefined && leading(world, server) !== null && (stateIn(world, server)?.currentTerm ?? 0) < won.note.term
  const isKnown = server === leader || restart !== undefined
  const unaware = isKnown ? '' : ` ${who(server)} does not know${obstacle.clause && `, because ${obstacle.clause}`}.`
  sketch.mark(answer.sent, isWrite ? `saves ${newer}` : `answers ${newer}`, {
    verdict: 'fine',
    tell: `${who(leader)} ${isReplaced ? `wins term ${won.note.term}, and ` : ''}${isWrite ? `saves ${newer} for` : `answers ${newer} to`} ${who(other.client)}.${unaware}`,
  })
  if (earlyAnswer(trace, answer)) drawAnswer(inquiry, other)
  if (isReplaced) {
    sketch.mark(won, 'wins the election')
    sketch.shade([server, leader], won, reply.sent, 'two leaders')
  }
  sketch.mark(trace.lastEvent('started', meanwhile), 'restarts: data not rebuilt yet')
  const next = trace.lastNote('becameLeader', meanwhile)
  sketch.mark(next, 'wins; has not heard of the commit', {
    tell: next && `${who(server)} wins term ${next.note.term}, but does not know yet what is committed.`,
  })
  const { label, ...look } = shortcutOf(inquiry, reply, mode)
  const theirs = isWrite ? newer : valueWords(trace.worldAfter(answer.sent), leader, key)
  const shows = valuesCard(
    [`${who(leader)}${server === leader ? ' before' : ''}`, theirs, { hue }],
    [who(server), valueWords(world, server, key), DECIDES],
  )
  sketch.mark(reply.sent, label, { ...look, shows })
}

/** The check that the answering server left out. */
function shortcutOf({ trace }: Inquiry<Raft>, reply: Trip<Raft>, mode: ReadMode): MarkLook & { label: string } {
  const { mistakes } = trace.worldAfter(reply.sent).config
  const [label, sentence] = HOW[mode]
  const tell = `${who(reply.from)} ${sentence}.`
  if (mode === 'dirty') return { label, tell, mistake: 'dirtyReads', verdict: null }
  if (mode === 'lease' && mistakes.leaseIgnoresDrift)
    return {
      label: `${label}, without a margin for drift`,
      tell: `${tell} The lease should allow for clock drift, but that rule is off.`,
      mistake: 'leaseIgnoresDrift',
    }
  if (mode === 'lease' && !mistakes.readIndexTooEarly) return { label: 'trusts a lease that should be over', tell }
  if (mode === 'log' || !mistakes.readIndexTooEarly) return { label, tell }
  return {
    label: 'answers before its first commit',
    tell: `${tell} A new leader should first commit an entry of its own term, but that rule is off.`,
    mistake: 'readIndexTooEarly',
  }
}
