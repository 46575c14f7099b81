import {
  MOST_ROWS,
  isLostTrip,
  names,
  type ProcessId,
  type StateRow,
  type Trip,
  verb,
  who,
} from '../../../../kit/index.ts'
import { ballotText } from '../../protocol/ballot.ts'
import type { Slot } from '../../protocol/messages.ts'
import { hueOf, NO_OP, valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import {
  acceptsOf,
  beginningOf,
  type Choice,
  choicesIn,
  type Poll,
  pollOf,
  proposalOf,
  type Report,
  reportsOf,
} from './ballots.ts'
import { drawHindrances } from './reach.ts'
import { inSlot, type Note, onePerLink, type Scene, voteRow, votesIn } from './scene.ts'

/* How a value is proposed, chosen and learned. */

/** The votes that the promises report, the highest first. The one that the proposer took has a ring. */
export const reportCard = (reports: readonly Report[], taken?: Note<'asks'>['note']): StateRow[] =>
  reports
    .toSorted((a, b) => (b.vote?.ballot ?? 0) - (a.vote?.ballot ?? 0))
    .slice(0, MOST_ROWS)
    .map(({ from, vote }) => {
      const isTaken = vote?.ballot === taken?.bound && vote?.value.id === taken?.value.id
      return voteRow(from, vote, isTaken ? 'decides' : undefined)
    })

/** A message in which an acceptor reports its last vote. */
export const drawReport = ({ sketch }: Scene, trip: Trip<Paxos> | undefined, vote: Report['vote']): void =>
  sketch.arrow(trip, vote ? `I voted ${valueText(vote.value)}` : 'no vote', { hue: vote && hueOf(vote.value.id) })

export function drawPromises(scene: Scene, ballot: number, reports: readonly Report[]): void {
  for (const { prepare, promise, vote } of reports) {
    scene.sketch.arrow(prepare, `prepare ${ballotText(ballot)}`)
    drawReport(scene, promise, vote)
  }
}

/** Phase 2 of a ballot as one step: the vote that chose its value, or else the proposal with the votes that it got. */
export function drawPoll(scene: Scene, { asks, voters, chosen }: Poll, more = ''): void {
  const { sketch } = scene
  const value = valueText(asks.note.value)
  const ballot = ballotText(asks.note.ballot)
  const accepts = onePerLink(acceptsOf(scene, asks))
  const shown = accepts.filter((trip) => voters.includes(trip.to) || (chosen === null && isLostTrip(trip)))
  const where = `${inSlot(scene, asks.note.slot)} in ballot ${ballot}`
  sketch.arrow(shown, `accept ${value} (${ballot})`, { hue: hueOf(asks.note.value.id) })
  if (chosen !== null) {
    const count = `${voters.length} of ${scene.acceptors.length}`
    const tell = `${verb(voters, 'votes', 'vote')} for ${value}${where}. With ${count} votes, it is chosen.${more}`
    return sketch.mark(chosen, `${value} is chosen`, { verdict: 'fine', tell })
  }
  const votes = voters.length === 0 ? 'No vote for it is on disk' : `Only ${verb(voters, 'votes', 'vote')} for it`
  const tell = `${who(asks.process)} proposes ${value}${where}. ${votes}.${more}`
  sketch.mark(asks, `proposes ${value}`, { tell })
}

/** The step in which a proposer takes its value from the promises. */
function drawPhaseOne(scene: Scene, asks: Note<'asks'>, reports: readonly Report[]): void {
  const { ballot, slot, bound } = asks.note
  const name = who(asks.process)
  const value = valueText(asks.note.value)
  const began = beginningOf(scene, asks)
  if (began === undefined || reports.length === 0) return
  const wanted = began.note.value
  scene.sketch.mark(began, wanted === null ? 'wants to lead' : `wants ${wanted}`, {
    tell: `${name} begins ballot ${ballotText(ballot)}, and must first ask a quorum how it has voted.`,
  })
  drawPromises(scene, ballot, reports)
  const promisers = names(reports.map(({ from }) => from).toSorted())
  const freedom =
    value === NO_OP.id ? `nothing was chosen there. ${name} fills it with a no-op` : `${name} may propose ${value}`
  const tell =
    bound === null
      ? `The promises of ${promisers} report no vote${inSlot(scene, slot)}, so ${freedom}.`
      : `The highest vote that ${promisers} report is for ${value}. It may be chosen already, so ${name} must propose it.`
  const label = bound === null ? `free to propose ${value}` : `must propose ${value}`
  scene.sketch.mark(asks, label, { tell, shows: reportCard(reports, asks.note) })
}

/** Why a proposer proposes this value: the earlier proposal, if there is one, and what the promises report of it. */
export function drawProposal(scene: Scene, asks: Note<'asks'>): void {
  const { slot, bound, value } = asks.note
  const reports = reportsOf(scene, asks, slot)
  const wanted = beginningOf(scene, asks)?.note.value ?? value.id
  if (reports.length === 0) return
  const earlier =
    bound === null
      ? scene.lastNote('asks', { before: asks, note: { slot } })
      : proposalOf(scene, slot, { ballot: bound, value })
  const instead = wanted === value.id ? inSlot(scene, slot) : ` instead of ${wanted}`
  scene.sketch.ask(`Why does ${who(asks.process)} propose ${valueText(value)}${instead}?`)
  scene.sketch.bars(votesIn(slot))
  scene.sketch.show(asks.process, ...reports.map(({ from }) => from))
  if (earlier !== undefined) drawPoll(scene, pollOf(scene, earlier))
  drawPhaseOne(scene, asks, reports)
}

/** Both phases of the ballot that chose a value. A leader's phase 1 covers all slots, so a log shows only phase 2. */
export function drawChoice(scene: Scene, choice: Choice): void {
  const { sketch, world, needs, acceptors } = scene
  const { asks } = choice
  const { slot, ballot, value } = asks.note
  sketch.ask(`Why is ${valueText(value)} chosen${inSlot(scene, slot)}?`)
  sketch.bars(votesIn(slot))
  if (world.config.mode === 'value') drawPhaseOne(scene, asks, reportsOf(scene, asks, slot))
  else {
    const tell = `${who(asks.process)} leads ballot ${ballotText(ballot)}, and proposes ${valueText(value)} in slot ${slot}.`
    sketch.mark(asks, `slot ${slot}`, { tell })
  }
  const overlaps = needs.promises + needs.votes > acceptors.length
  drawPoll(scene, choice, overlaps ? ' Every later quorum of promises includes one of these voters.' : '')
}

/** The votes that a server counted, or the message that told it. */
export function drawLearning(scene: Scene, learned: Note<'learned'>): void {
  const { sketch, trace } = scene
  const { process, note } = learned
  const choice = choicesIn(scene, note.slot).find(({ asks }) => asks.note.value.id === note.value.id)
  if (choice === undefined) return
  const value = valueText(note.value)
  const look = { hue: hueOf(note.value.id) }
  const news = trace.broughtBy(learned)
  drawChoice(scene, choice)
  sketch.ask(`Why does ${who(process)} know that ${value} is chosen?`)
  const votes = scene.trips('Accepted', {
    to: process,
    message: { slot: note.slot, ballot: choice.asks.note.ballot },
    arrivedBefore: learned,
  })
  if (note.votes !== null) sketch.arrow(onePerLink(votes), 'vote', look)
  if (news?.message.type !== 'Accepted') sketch.arrow(news, note.votes === null ? 'chosen' : 'vote', look)
  const source =
    note.votes === null ? `hears from ${who(news?.from ?? process)}` : `counts ${note.votes} votes, and knows`
  sketch.mark(learned, `learns ${value}`, { tell: `${who(process)} ${source} that ${value} is chosen.` })
}

/** Why a server does not know a chosen value: the news did not reach it, or it has restarted since. */
export function drawUnaware(scene: Scene, id: ProcessId, slot: Slot): void {
  const { sketch, trace } = scene
  const [choice] = choicesIn(scene, slot)
  if (choice === undefined) return
  const value = valueText(choice.asks.note.value)
  const learned = scene.lastNote('learned', { process: id, note: { slot } })
  const crash = learned && trace.firstEvent('crashed', { process: id, after: learned })
  const news = scene
    .trips(['Chosen', 'Accepted'], { to: id })
    .filter(({ message }) => (message.type === 'Chosen' ? message.from : message.slot) === slot)
  sketch.show(id)
  const obstacle = crash ? '' : drawHindrances(scene, onePerLink(news))
  if (!crash && obstacle === '') return
  sketch.ask(`Why does ${who(id)} not know that ${value} is chosen${inSlot(scene, slot)}?`)
  sketch.bars(votesIn(slot))
  sketch.fault(crash)
  drawPoll(scene, choice)
  const missed = onePerLink(news).find((trip) => isLostTrip(trip))?.end
  const blocked = `The news does not reach ${who(id)}, because ${obstacle}.`
  if (!crash && missed) sketch.mark(missed, 'misses the news', { on: id, tell: blocked })
  const still = missed ? `${who(id)} has not heard it since.` : blocked
  const reason = crash ? `${who(id)} had learned ${value}, but only promises and votes are on disk.` : still
  sketch.mark(scene.end, 'does not know', { on: id, tell: reason })
}
