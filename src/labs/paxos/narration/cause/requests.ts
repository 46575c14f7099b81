import { drawAbandoned, type Requested, who } from '../../../../kit/index.ts'
import type { Outcome } from '../../protocol/operations.ts'
import type { Paxos } from '../../types.ts'
import { operationText, outcomeText } from '../labels.ts'
import { type Choice, choicesIn } from './ballots.ts'
import { drawChoice, drawPoll, drawProposal } from './choosing.ts'
import { drawFalseChoice, drawLook, drawUndone } from './counterexamples.ts'
import { drawContradiction } from './contradictions.ts'
import { drawRound } from './keys.ts'
import { askerOf, drawAsking, drawUnanswered, talkOf } from './reach.ts'
import { type Note, type Scene, sceneAt } from './scene.ts'

/** Draws how the servers came to a request's answer. Returns false if the run does not show that. */
function drawWork(scene: Scene, request: Requested<Paxos>): boolean {
  const { id, what, invoked, completed } = request
  const { mode } = scene.world.config
  if (mode === 'keys') return drawRound(scene, request)
  const [answer] = talkOf(scene, request).answers
  if (answer === undefined) return false
  if (completed?.outcome.type === 'cannotTell') {
    const tell = `The votes that ${who(answer.from)} has collected show no quorum in one ballot.`
    scene.sketch.mark(answer.sent, 'no quorum in sight', { tell })
    return drawLook(scene, { ...answer.sent, process: answer.from })
  }
  const asks = scene
    .notes('asks')
    .findLast((one) =>
      mode === 'log' ? one.note.value.id === id : one.process === answer.from && one.seq > invoked.seq,
    )
  if (asks !== undefined && what.type === 'propose' && asks.note.value.id !== what.value) {
    drawProposal(scene, asks)
    return true
  }
  const value = completed?.outcome.type === 'chosen' ? completed.outcome.value : id
  const choice = choicesIn(scene, asks?.note.slot ?? 1).find((one) => one.asks.note.value.id === value)
  if (choice === undefined) return false
  if (what.type === 'read') drawRead(scene, choice, what.key)
  else drawChoice(scene, choice)
  return true
}

/** A read takes a slot of the log, and returns the last write in a lower one. */
function drawRead(scene: Scene, read: Choice, key: string): void {
  const isWrite = ({ note }: Note<'asks' | 'learned'>) =>
    note.value.command?.type === 'put' && note.value.command.key === key
  const slots = scene
    .notes('learned')
    .flatMap((one) => (isWrite(one) && one.note.slot < read.asks.note.slot ? one.note.slot : []))
  const [write] = choicesIn(scene, Math.max(0, ...slots))
  if (write !== undefined) drawPoll(scene, write)
  drawPoll(scene, read, write ? ` The last write of ${key} before it is in slot ${write.asks.note.slot}.` : '')
}

function questionOf(request: Requested<Paxos>, outcome: Outcome): string {
  const { what, wrong } = request
  const name = askerOf(request)
  const key = 'key' in what ? what.key : ''
  const written = 'value' in what ? `${key && `${key} = `}${what.value}` : operationText(what)
  if (wrong?.verdict === 'lost') return `Why is ${outcome.type === 'chosen' ? outcome.value : written} lost?`
  switch (outcome.type) {
    case 'chosen':
      return `Why is ${name} told that ${outcome.value} is chosen?`
    case 'cannotTell':
      return `Why can ${name} not tell whether a value is chosen?`
    case 'read':
      return `Why does ${name} read ${outcome.value === null ? `nothing for ${key}` : `${key} = ${outcome.value}`}?`
    case 'notApplied':
      return `Why is ${name}’s ${written} refused?`
    default:
      return `Why is ${name} told that ${written} is saved?`
  }
}

/** Draws the step that made an answer wrong. Returns false if it finds none. */
function drawHarm(scene: Scene, request: Requested<Paxos>): boolean {
  if (scene.world.config.mode === 'keys') return drawContradiction(scene, request)
  if (drawUndone(scene, request)) return true
  const chosen = choicesIn(scene, 1).map(({ asks }) => asks.note.value.id)
  const learned = scene.notes('learned').find(({ note }) => note.slot === 1 && !chosen.includes(note.value.id))
  return learned !== undefined && drawFalseChoice(sceneAt(scene, learned), learned)
}

/** A request from its cause to its answer, its loss, or the present. `isWrong` is set if its answer broke a property. */
export function drawRequest(now: Scene, request: Requested<Paxos>, isWrong = request.wrong !== null): void {
  const { sketch, trace } = now
  const { client, completed, wrong } = request
  if (drawAbandoned(now, request)) return
  const scene = sceneAt(now, trace.event(wrong?.seq) ?? completed ?? trace.end)
  const name = askerOf(request)
  if (completed === null || completed.outcome.type === 'unknown') return drawUnanswered(scene, request)
  if (!(isWrong ? drawHarm(scene, request) : drawWork(scene, request))) return
  const talk = talkOf(scene, request)
  const answer = outcomeText(completed.outcome).text
  const isLost = wrong?.verdict === 'lost'
  drawAsking(scene, request, isWrong ? undefined : talk.taken)
  sketch.ask(questionOf(request, completed.outcome))
  if (isLost) return sketch.mark(scene.end, 'lost', { on: client, verdict: 'broken', tell: wrong.text })
  const delivered = talk.answers.find(({ arrival }) => arrival < completed.seq)
  const told = `${who(delivered?.from ?? client)} tells ${name}: ${answer.replace(': ', ', the key holds ')}.`
  sketch.arrow(delivered, 'answer')
  sketch.mark(completed, answer, {
    verdict: isWrong ? 'broken' : null,
    tell: wrong?.text ?? (isWrong ? `${told} No order of all requests explains that.` : told),
  })
}
