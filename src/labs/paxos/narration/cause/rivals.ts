import { names, type Trip, who } from '../../../../kit/index.ts'
import { ballotText } from '../../protocol/ballot.ts'
import type { Paxos } from '../../types.ts'
import { beginningOf } from './ballots.ts'
import { comparison, mistakesAt, type Note, promisesOnDisk, type Scene } from './scene.ts'

/* Ballots that are refused. */

/** The request that a `Reject` answers. */
const refusedBy = (scene: Scene, { from, sent, message }: Trip<Paxos, 'Reject'>) =>
  scene.lastTrip(['Prepare', 'Accept', 'Heartbeat'], {
    to: from,
    arrivedBefore: sent,
    message: { ballot: message.ballot },
  })

/** A refusal with the two ballots that the acceptor compared. */
function drawRefusal(scene: Scene, reject: Trip<Paxos, 'Reject'>, tell: string, mistake?: string): void {
  const { ballot, promised } = reject.message
  const request = refusedBy(scene, reject)
  scene.sketch.arrow(request, `${request?.message.type.toLowerCase()} ${ballotText(ballot)}`)
  scene.sketch.arrow(reject, 'no')
  scene.sketch.mark(request?.end ?? reject.sent, 'refuses', { tell, shows: comparison(promised, ballot), mistake })
}

/** Why a proposer gives up its ballot: an acceptor, which may be its own, has promised a higher one. */
export function drawBeaten(scene: Scene, beaten: Note<'beaten'>): void {
  const { trace, sketch } = scene
  const { process: proposer, note } = beaten
  const news = trace.broughtBy(beaten)
  const began = beginningOf(scene, beaten)
  const rival = scene.lastNote('began', { note: { ballot: note.by }, before: beaten })
  if (rival === undefined) return
  const low = ballotText(note.ballot)
  const high = ballotText(note.by)
  const wish = ({ note: { value } }: Note<'began'>) => (value === null ? 'wants to lead' : `wants ${value}`)
  const reject = scene.trips('Reject').find((trip) => trip === news)
  sketch.ask(`Why does ${who(proposer)} give up ballot ${low}?`)
  sketch.bars(promisesOnDisk)
  if (began) sketch.mark(began, wish(began), { tell: `${who(proposer)} begins ballot ${low}.` })
  sketch.mark(rival, wish(rival), { tell: `${who(rival.process)} begins the higher ballot ${high}.` })
  if (reject === undefined) {
    sketch.arrow(news, `${news?.message.type.toLowerCase()} ${high}`)
    const tell = `${who(proposer)} hears of ballot ${high}, which is higher, and gives up ${low}.`
    return sketch.mark(beaten, `gives up ${low}`, { tell })
  }
  const prepare = scene.firstTrip('Prepare', {
    to: reject.from,
    message: { ballot: note.by },
    arrivedBefore: reject.sent,
  })
  sketch.arrow(prepare, `prepare ${high}`)
  drawRefusal(scene, reject, `${who(reject.from)} has promised ${high}, so it refuses the lower ballot ${low}.`)
  sketch.mark(beaten, `gives up ${low}`, { tell: `${who(proposer)} gets the refusal, and gives up ${low}.` })
}

const DUEL_TURNS = 3

/** Why no ballot succeeds although a quorum can talk. */
export function drawNoProgress(scene: Scene): void {
  const { sketch, trace, end } = scene
  const misread = scene
    .trips('Reject', { arrivedUntil: end })
    .findLast(({ message }) => message.ballot > message.promised)
  const turns = scene.notes('beaten').slice(-DUEL_TURNS)
  if (misread === undefined && turns.length < 2) return
  sketch.ask('Why is no value chosen?')
  sketch.bars(promisesOnDisk)
  if (misread !== undefined && mistakesAt(scene, misread.sent).ballotsAsText) {
    const [ballot, promised] = [misread.message.ballot, misread.message.promised].map(ballotText)
    const tell = `${who(misread.from)} compares ballots as text. As text, ${ballot} is below its promise ${promised}, so it refuses.`
    drawRefusal(scene, misread, tell, 'ballotsAsText')
    const stuck = `${who(misread.to)} gets no quorum for ballot ${ballot}, although it is the higher one.`
    return sketch.mark(end, 'nothing is chosen', { on: misread.to, verdict: 'broken', tell: stuck })
  }
  const isHasty = scene.world.config.retry === 'at once'
  for (const beaten of turns) {
    const { process, note } = beaten
    const news = trace.broughtBy(beaten)
    const next = trace.firstNote('began', { process, sameStepAs: beaten })
    const retry = next ? `, and at once begins ${ballotText(next.note.ballot)}` : ''
    const type = news?.message.type
    sketch.arrow(news, type === 'Reject' ? 'no' : `${type?.toLowerCase()} ${ballotText(note.by)}`)
    sketch.mark(beaten, next ? `retries at once` : `gives up ${ballotText(note.ballot)}`, {
      tell: `${who(process)} gives up ballot ${ballotText(note.ballot)} for the higher ${ballotText(note.by)}${retry}.`,
      mistake: isHasty && next && 'retryAtOnce',
      verdict: null,
    })
  }
  const proposers = [...new Set(turns.map(({ process }) => process))].toSorted()
  const tell = `No ballot of ${names(proposers)} lasts long enough to get its votes.${isHasty ? ' A random wait would let one finish.' : ''}`
  sketch.mark(end, 'nothing is chosen', { on: proposers[0] ?? '', verdict: 'allowed', tell })
}
