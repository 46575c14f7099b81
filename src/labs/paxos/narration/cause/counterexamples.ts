import { MOST_ROWS, type Requested, who } from '../../../../kit/index.ts'
import { ballotText } from '../../protocol/ballot.ts'
import { givenState } from '../../protocol/given-state.ts'
import type { Slot } from '../../protocol/messages.ts'
import { atSlot } from '../../protocol/state.ts'
import { plainValue, type Value, valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { diskOf, serverState } from '../../view-model/servers.ts'
import {
  acceptsOf,
  beginningOf,
  type Choice,
  choicesIn,
  type Poll,
  pollOf,
  proposalOf,
  proposalsIn,
  type Report,
  reportsOf,
} from './ballots.ts'
import { drawPoll, drawPromises, drawReport, reportCard } from './choosing.ts'
import { forgetting, lapseOf, lowVote } from './lapses.ts'
import {
  BROKEN,
  drawSteps,
  inSlot,
  mistakesAt,
  type Note,
  onePerLink,
  promisesOnDisk,
  type Scene,
  sceneAt,
  type Step,
  voteRow,
  votesIn,
} from './scene.ts'

/* Runs that break a safety property. Each is drawn only if the step that went wrong is found. */

export function drawBrokenPromise(scene: Scene, casts: Note<'casts'>): void {
  const steps = lowVote(scene, casts)
  if (steps.length === 0) return
  scene.sketch.ask(`Why does ${who(casts.process)} break its promise?`)
  scene.sketch.bars(promisesOnDisk)
  drawSteps(scene, steps)
}

/** An earlier use of a proposal's ballot for another value. One from the given state has no event. */
function twinOf(scene: Scene, { seq, note }: Note<'asks'>): { value: Value; asks?: Note<'asks'> } | undefined {
  const asks = proposalsIn(scene, note.slot).find(
    (one) => one.seq < seq && one.note.ballot === note.ballot && one.note.value.id !== note.value.id,
  )
  if (asks !== undefined) return { value: asks.note.value, asks }
  const given = Object.values(givenState(scene.world.config)?.accepted ?? {})
  const vote = given.find(({ ballot, value }) => ballot === note.ballot && value !== note.value.id)
  return vote && { value: plainValue(vote.value) }
}

/** A proposer forgets a ballot, and uses it for a second value. Returns whether it has found out how. */
function drawReuse(scene: Scene, second: Note<'asks'>): boolean {
  const { process: id, note } = second
  const first = twinOf(scene, second)
  const starts = scene.trace.events('started', { process: id, before: second })
  const used = first?.asks ?? starts[0]
  if (first === undefined || used === undefined) return false
  const ballot = ballotText(note.ballot)
  const restart = starts.findLast(({ seq }) => seq > used.seq)
  const tell = `${who(id)} restarts, and does not read from its disk that it has used ballot ${ballot}.`
  const steps: Step[] =
    restart && mistakesAt(scene, restart).forgetBallot
      ? [{ event: restart, label: `forgets ballot ${ballot}`, mistake: 'forgetBallot', tell, ...BROKEN }]
      : forgetting(scene, id, used, second.seq, `ballot ${ballot}`)
  if (steps.length === 0) return false
  if (first.asks) drawPoll(scene, pollOf(sceneAt(scene, second), first.asks))
  drawSteps(scene, steps)
  drawPromises(scene, note.ballot, reportsOf(scene, second, note.slot))
  const rowOf = (name: string, value: Value) => ({ ...voteRow(id, { ballot: note.ballot, value }, 'decides'), name })
  scene.sketch.mark(second, `${ballot} again`, {
    tell: `${who(id)} uses ballot ${ballot} again, now for ${valueText(note.value)} instead of ${valueText(first.value)}.`,
    shows: [rowOf('before', first.value), rowOf('now', note.value)],
    ...BROKEN,
  })
  return true
}

/** The first proposal above a lower one that has this value. Later ones only follow the rule and carry it on. */
function originOf(scene: Scene, asks: Note<'asks'>, lower: number): Note<'asks'> {
  const { slot, bound, value } = asks.note
  const source = bound !== null && bound >= lower ? proposalOf(scene, slot, { ballot: bound, value }) : undefined
  return source === undefined || source.seq >= asks.seq ? asks : originOf(scene, source, lower)
}

/** How a quorum of promises came to pass over a lower ballot. Returns false, and draws nothing, if it finds no lapse. */
function drawPassedOver(scene: Scene, later: Note<'asks' | 'leads'>, slot: Slot, lower: Poll | undefined): boolean {
  const asks = proposalsIn(scene, slot).find((one) => one === later)
  const origin = asks && originOf(scene, asks, lower?.asks.note.ballot ?? Infinity)
  const quorum = origin ?? later
  const { ballot } = quorum.note
  scene.sketch.bars(votesIn(slot))
  const reports = reportsOf(scene, quorum, slot)
  const involved = [ballot, lower?.asks.note.ballot, origin?.note.bound]
  const reused = proposalsIn(scene, slot).find((one) => involved.includes(one.note.ballot) && twinOf(scene, one))
  // A voter that completed the lower quorum is already in the picture.
  const isVoter = ({ from }: Report) => Number(lower?.voters.includes(from) ?? false)
  const witnesses = reports.toSorted((a, b) => isVoter(b) - isVoter(a))
  const steps = lapseOf(scene, quorum, { ballot, slot, reports: witnesses, lower: lower?.asks.note.ballot })
  // Once a wipe has taken a vote for the chosen value, a fresh ballot would have passed over that value too.
  const isVoteWiped = Boolean(lower?.chosen) && steps.some(({ event }) => event.type === 'wiped')
  if (reused !== undefined && !isVoteWiped) {
    if (asks !== undefined && asks !== reused) drawTie(scene, asks)
    return drawReuse(scene, reused)
  }
  if (steps.length === 0) return false
  if (lower === undefined && reports.length === 1) scene.sketch.show(quorum.process, ...scene.acceptors)
  // There are four numbers, and the lapse needs them first.
  const hasNumber = !steps.some(({ event }) => event === quorum) && (steps.length === 1 || quorum === scene.end)
  const heard = reports.some(({ vote }) => vote !== null) ? 'only older votes' : 'no vote'
  const deed = origin ? `proposes ${valueText(origin.note.value)}` : 'leads without it'
  const tell = `The promises for ballot ${ballotText(ballot)} report ${heard}${inSlot(scene, slot)}, so ${who(quorum.process)} ${deed}.`
  drawPromises(scene, ballot, reports)
  scene.sketch.mark(quorum, deed, { shows: reportCard(reports, origin?.note), tell: hasNumber && tell })
  drawLapse(scene, steps, lower)
  return true
}

/** The steps that went wrong get the numbers. The lower ballot's choice may fall on one of them, and then shares its label. */
function drawLapse(scene: Scene, steps: readonly Step[], lower: Poll | undefined): void {
  const told = steps.map(({ tell, ...step }) => (step.verdict && tell ? { ...step, tell } : step))
  const shared = steps.find(({ event }) => scene.trace.isSameStep(event, lower?.chosen))
  drawSteps(scene, told)
  if (lower === undefined) return
  drawPoll(scene, lower)
  if (shared) scene.sketch.mark(shared.event, `${shared.label}: ${valueText(lower.asks.note.value)} is chosen`, BROKEN)
}

/** A proposer takes one of the two values of a ballot. */
function drawTie(scene: Scene, asks: Note<'asks'>): void {
  const { ballot, slot, bound, value } = asks.note
  const reports = reportsOf(scene, asks, slot)
  if (bound === null) return
  const tell = `${who(asks.process)} hears of ballot ${ballotText(bound)}, and takes ${valueText(value)} for its only value.`
  drawPromises(scene, ballot, reports)
  scene.sketch.mark(asks, `proposes ${valueText(value)}`, { tell, shows: reportCard(reports, asks.note) })
}

/** The lower ballot whose other value is chosen, or can still be. */
function rivalOf(scene: Scene, { note }: Note<'asks'>): Poll | undefined {
  const { world, acceptors, needs } = scene
  const polls = proposalsIn(scene, note.slot)
    .filter((one) => one.note.ballot < note.ballot && one.note.value.id !== note.value.id)
    .map((one) => pollOf(scene, one))
  const canVote = ({ asks, voters }: Poll) =>
    acceptors.filter((id) => voters.includes(id) || (diskOf(world, id)?.promised ?? 0) <= asks.note.ballot)
  return (
    polls.find(({ chosen }) => chosen !== null) ??
    polls.find((poll) => poll.voters.length > 0 && canVote(poll).length >= needs.votes)
  )
}

export function drawUnsafeProposal(scene: Scene, asks: Note<'asks'>): void {
  const { process, note } = asks
  const rival = rivalOf(scene, asks)
  if (!drawPassedOver(scene, asks, note.slot, rival)) return
  const value = valueText(note.value)
  const other = rival && valueText(rival.asks.note.value)
  const danger = twinOf(scene, asks)
    ? 'One ballot now has two values.'
    : rival
      ? `Now ${value} can be chosen, although ${other} ${rival.chosen ? 'is' : 'can still be'} chosen.`
      : `Now ${value} can be chosen, although a quorum can still vote in a lower ballot.`
  scene.sketch.ask(`Why does ${who(process)} propose ${value}, although that is not safe?`)
  scene.sketch.mark(asks, `proposes ${value}`, { tell: danger, ...BROKEN })
}

/** A value is chosen by a broken promise, although the given state had chosen another. */
function drawAgainstGiven(scene: Scene, choice: Choice): boolean {
  const { ballot, value } = choice.asks.note
  const given = Object.values(givenState(scene.world.config)?.accepted ?? {}).find(
    (one) => one.ballot > ballot && one.value !== value.id,
  )
  const casts = scene.notes('casts', { note: { ballot }, process: choice.voters })
  const steps = casts.map((one) => lowVote(scene, one)).find((found) => found.length > 0)
  if (given === undefined || steps === undefined) return false
  scene.sketch.ask(`Why are both ${given.value} and ${value.id} chosen?`)
  scene.sketch.bars(votesIn(1))
  drawSteps(scene, steps)
  drawPoll(scene, choice)
  scene.sketch.mark(choice.chosen, `${value.id} is chosen too`, BROKEN)
  return true
}

/** Two values are chosen in one slot. Returns whether it has found out why. */
export function drawTwoValues(scene: Scene, slot: Slot): boolean {
  const choices = choicesIn(scene, slot)
  const first = choices[0]
  const second = choices.slice(1).find(({ chosen }) => chosen === scene.end) ?? choices[1]
  if (first === undefined) return false
  if (second === undefined) return drawAgainstGiven(scene, first)
  const [lower, higher] = first.asks.note.ballot <= second.asks.note.ballot ? [first, second] : [second, first]
  if (!drawPassedOver(sceneAt(scene, second.chosen), higher.asks, slot, lower)) return false
  const [one, other] = [first, second].map(({ asks }) => valueText(asks.note.value))
  scene.sketch.ask(`Why are both ${one} and ${other} chosen${inSlot(scene, slot)}?`)
  drawPoll(scene, higher)
  scene.sketch.mark(second.chosen, `${other} is chosen too`, BROKEN)
  return true
}

/** A server takes a value for chosen that has no quorum in one ballot, or that nobody has proposed. */
export function drawFalseChoice(scene: Scene, learned: Note<'learned'>): boolean {
  const { sketch, trace } = scene
  const { process: id, note } = learned
  const value = valueText(note.value)
  const asks = proposalsIn(scene, note.slot).find((one) => one.note.value.id === note.value.id)
  if (asks === undefined) return false
  sketch.bars(votesIn(note.slot))
  const isUnwanted = asks.note.bound === null && beginningOf(scene, asks)?.note.value !== value
  if (isUnwanted && mistakesAt(scene, asks).noVoteIsAValue) {
    const reports = reportsOf(scene, asks, note.slot)
    const tell = `No promise reports a vote, so ${who(asks.process)} should propose its own value. It copies the missing one: ${value}.`
    sketch.ask(`Why is ${value} chosen, which nobody wanted?`)
    drawPromises(scene, asks.note.ballot, reports)
    sketch.mark(asks, `proposes ${value}`, { tell, shows: reportCard(reports), mistake: 'noVoteIsAValue' })
    for (const choice of choicesIn(scene, note.slot).slice(0, 1)) drawPoll(scene, choice)
    sketch.arrow(trace.broughtBy(learned), note.votes === null ? 'chosen' : 'vote')
    sketch.mark(learned, `learns ${value}`, {
      tell: `${who(id)} learns ${value}, which nobody has proposed.`,
      ...BROKEN,
    })
    return true
  }
  if (!mistakesAt(scene, learned).countEqualValues || !drawLook(scene, learned)) return false
  const tell = `${who(id)} counts ${note.votes} votes for ${value} together, although they are from different ballots. It takes ${value} for chosen.`
  sketch.ask(`Why does ${who(id)} believe that ${value} is chosen?`)
  sketch.mark(learned, 'counts them together', { tell, mistake: 'countEqualValues' })
  return true
}

/** The last votes that a server has collected for a look when it ends at `event`, and the proposals behind them. */
export function drawLook(scene: Scene, event: Scene['end'] & { process: string }): boolean {
  const { sketch, trace } = scene
  const last = scene.lastTrip('LastVote', { to: event.process, arrivedBefore: event })
  const state = serverState(trace.worldBefore(event), event.process)
  const look =
    state?.kind === 'value' ? (state.looks.find(({ id }) => id === last?.message.look) ?? state.looks[0]) : undefined
  if (look === undefined) return false
  const trips = scene.trips('LastVote', { message: { look: look.id }, arrivedBefore: event })
  const own = look.votes.filter(({ from }) => from === event.process)
  const votes = [...own, ...onePerLink(trips).map(({ from, message }) => ({ from, vote: message.vote }))]
  drawLastVotes(scene, votes)
  for (const trip of onePerLink(trips)) drawReport(scene, trip, trip.message.vote)
  sketch.mark(event, '', { shows: votes.slice(0, MOST_ROWS).map(({ from, vote }) => voteRow(from, vote, 'decides')) })
  return true
}

type LastVotes = readonly { from: string; vote: Parameters<typeof voteRow>[1] }[]

/** One step for each of the last two ballots in which these votes were cast. */
function drawLastVotes(scene: Scene, votes: LastVotes): void {
  const proposals = new Set(votes.flatMap(({ vote }) => (vote && proposalOf(scene, 1, vote)) ?? []))
  scene.sketch.bars(votesIn(1))
  for (const asks of [...proposals].slice(-2)) drawPoll(scene, pollOf(scene, asks))
}

/** A quorum holds one value, but by votes from different ballots. */
export function drawSpread(scene: Scene, value: string): void {
  const votes = scene.acceptors
    .map((from) => {
      const disk = diskOf(scene.world, from)
      return { from, vote: disk && atSlot(disk.votes, 1) }
    })
    .filter(({ vote }) => vote?.value.id === value)
  const [first] = votes
  if (first === undefined) return
  scene.sketch.ask(`Why is ${value} not chosen?`)
  drawLastVotes(scene, votes)
  scene.sketch.mark(scene.end, 'different ballots', {
    on: first.from,
    shows: votes.slice(0, MOST_ROWS).map(({ from, vote }) => voteRow(from, vote, 'decides')),
    tell: `${votes.length} servers have voted for ${value}, but only votes in the same ballot count together.`,
  })
}

/** Why a chosen value or command was lost, or is missing from an answer. Returns whether it has found out. */
export function drawUndone(scene: Scene, { id, wrong }: Requested<Paxos>): boolean {
  const operation = wrong?.verdict === 'lost' ? id : wrong?.against
  const isLog = scene.world.config.mode === 'log'
  const slot = isLog ? scene.lastNote('asks', { note: { value: { id: operation } } })?.note.slot : 1
  const [choice] = slot === undefined ? [] : choicesIn(scene, slot)
  if (slot === undefined || choice === undefined) return false
  if (drawTwoValues(scene, slot)) return true
  const { asks, voters } = choice
  const leads = scene.notes('leads').findLast(({ note }) => note.ballot > asks.note.ballot)
  if (leads !== undefined && drawPassedOver(scene, leads, slot, choice)) return true
  const what = `vote for ${valueText(asks.note.value)}`
  const madeBy = (voter: string) =>
    acceptsOf(scene, asks).find(({ to, fate }) => to === voter && fate === 'arrived')?.end
  const losses = voters.flatMap((voter) => forgetting(scene, voter, madeBy(voter) ?? asks, scene.end.seq, what))
  if (losses.length === 0) return false
  drawPoll(scene, choice)
  drawSteps(scene, losses)
  return true
}
