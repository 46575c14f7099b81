import { diskLies, type Event, names, type ProcessId, serverRow, valueRow, who } from '../../../../kit/index.ts'
import { type Ballot, ballotText } from '../../protocol/ballot.ts'
import type { Slot } from '../../protocol/messages.ts'
import { valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { diskOf } from '../../view-model/servers.ts'
import type { Report } from './ballots.ts'
import { BROKEN, comparison, mistakesAt, type Note, type Scene, type Step, voteRow } from './scene.ts'

/*
 * The proof of Paxos takes an acceptor that has both voted in a lower ballot and promised a higher one. A lapse is the
 * step at which one of its premises fails. Each function returns the steps of one, or none if its premise holds.
 */

/** An acceptor loses what it did at `made`, such as its `promise 2.3`, before the event `until`. */
export function forgetting(scene: Scene, id: ProcessId, made: Event<Paxos>, until: number, what: string): Step[] {
  const name = who(id)
  const shows = [valueRow(name, what.replace(/^\w+ (for )?/, ''), 'struck')]
  for (const event of scene.trace.events(['wiped', 'started', 'crashed'], { process: id, after: made, until })) {
    const step = (label: string, tell: string, mistake?: string): Step[] => [
      { event, label, tell, shows, mistake, ...BROKEN },
    ]
    const { emptyDisk, answerBeforeSync } = mistakesAt(scene, event)
    if (event.type === 'wiped')
      return step('disk wiped', `${name}’s disk is wiped, and with it its ${what}. Paxos assumes that disks last.`)
    if (event.type === 'started' && emptyDisk)
      return step('restarts empty', `${name} restarts without reading its disk, and forgets its ${what}.`, 'emptyDisk')
    if (event.type !== 'crashed' || event.unsynced === 0) continue
    if (diskLies(scene.trace.worldBefore(event), id))
      return step('the disk lied', `${name} crashes. Its disk had only pretended to save its ${what}.`)
    if (answerBeforeSync)
      return [earlyAnswer(id, made, what), ...step('forgets', `${name} crashes, and its ${what} is lost.`)]
  }
  return []
}

const earlyAnswer = (id: ProcessId, event: Event<Paxos>, what: string): Step => ({
  event,
  label: 'answers before its disk',
  mistake: 'answerBeforeSync',
  tell: `${who(id)} sends its ${what} before it is on disk.`,
  ...BROKEN,
})

/** An acceptor's latest promise or vote above a ballot, before an event. */
function higherWord(scene: Scene, casts: Note<'casts'>): { ballot: Ballot; step: Step } | undefined {
  const { process: id, seq, note } = casts
  const promises = scene.trips('Promise', { from: id, sentBefore: seq })
  const promise = promises.findLast(({ message }) => message.ballot > note.ballot)
  const own = scene
    .notes(['began', 'casts'], { process: id, before: seq })
    .findLast((one) => one.note.ballot > note.ballot)
  const ballot = promise?.message.ballot ?? own?.note.ballot
  if (ballot === undefined) return undefined
  const text = ballotText(ballot)
  const prepare = promise && scene.firstTrip('Prepare', { to: id, message: { ballot }, arrivedBefore: seq })
  const event = prepare?.end ?? promise?.sent ?? own
  if (event === undefined) return undefined
  if (promise === undefined && own?.note.type === 'casts')
    return { ballot, step: { event, label: `votes in ${text}`, arrow: [scene.trace.broughtBy(own), `accept ${text}`] } }
  const tell = `${who(id)} promises to vote in no ballot below ${text}.`
  return { ballot, step: { event, label: `promises ${text}`, tell, arrow: [prepare, `prepare ${text}`] } }
}

/** An acceptor votes below a ballot that it has promised or voted in. */
export function lowVote(scene: Scene, casts: Note<'casts'>): Step[] {
  const { process: id, note } = casts
  const word = higherWord(scene, casts)
  const compared = scene.trace
    .tests(casts)
    .flatMap(([rule, , values]) => (rule === 'accept.low' && values.ballot === note.ballot ? values : []))[0]
  if (compared === undefined || (word === undefined && compared.promised <= note.ballot)) return []
  const name = who(id)
  const low = ballotText(note.ballot)
  const high = ballotText(word?.ballot ?? compared.promised)
  // A promise from the given state has no step.
  const promised = word === undefined ? [] : [word.step]
  const accept = scene.trace.broughtBy(casts)
  const value = accept?.message.type === 'Accept' ? valueText(accept.message.value) : null
  const vote: Step = {
    event: casts,
    label: `votes in ${low}`,
    shows: comparison(compared.promised, note.ballot),
    arrow: [value === null ? null : accept, `accept ${value} (${low})`],
    ...BROKEN,
  }
  const { voteBelowPromise, ballotsAsText, keepLowPromise } = mistakesAt(scene, casts)
  if (voteBelowPromise && compared.promised > note.ballot) {
    const tell = `${name} has promised ${high}, and should refuse the lower ballot ${low}. That rule is off, so it votes.`
    return [...promised, { ...vote, label: 'should refuse, but votes', mistake: 'voteBelowPromise', tell }]
  }
  if (word === undefined) return []
  const higher = word.step
  const forgot = forgetting(scene, id, higher.event, casts.seq, `promise ${high}`)
  const unaware = `${name} knows nothing of its promise, and votes in the lower ballot ${low}.`
  if (forgot.length > 0) return [higher, ...forgot, { ...vote, tell: unaware }]
  if (keepLowPromise) {
    const tell = `${name} votes in ballot ${high}, but does not raise its promise: that rule is off.`
    return [
      { ...higher, label: 'votes without promising', mistake: 'keepLowPromise', tell, ...BROKEN },
      { ...vote, tell: `So ${name} also votes in the lower ballot ${low}, which replaces its vote in ${high}.` },
    ]
  }
  const tell = `${name} compares ballots as text. As text, ${low} is above ${high}, so it votes.`
  return ballotsAsText ? [higher, { ...vote, mistake: 'ballotsAsText', tell }] : []
}

/** A quorum of promises for one slot, and the lower ballot that it should have protected. */
export interface Overlap {
  ballot: Ballot
  slot: Slot
  reports: readonly Report[]
  /** Undefined if no lower ballot has a vote yet. */
  lower: Ballot | undefined
}

/** A promise leaves out a vote that its sender has cast. */
function missingVote(scene: Scene, { slot, lower = Infinity }: Overlap, { from, vote, made }: Report): Step[] {
  if (made === undefined || (vote?.ballot ?? 0) >= lower) return []
  const own = scene.notes('casts', { process: from, before: made })
  const voted = scene.firstNote('voted', { process: from, note: { slot, ballot: lower } })
  const cast = voted && own.findLast(({ seq, note }) => seq < voted.seq && note.ballot === lower)
  if (voted === undefined || cast === undefined) return []
  const what = `vote for ${valueText(voted.note.value)}`
  if (mistakesAt(scene, made).promiseWithoutVote) {
    const tell = `${who(from)} promises, but does not report its ${what}: that rule is off.`
    const shows = [voteRow(from, voted.note, 'decides')]
    return [{ event: made, label: 'hides its vote', mistake: 'promiseWithoutVote', tell, shows, ...BROKEN }]
  }
  const replaced = own.find(({ seq, note }) => seq > cast.seq && note.ballot === vote?.ballot)
  const forgot = forgetting(scene, from, cast, made.seq, what)
  return forgot.length > 0 || replaced === undefined ? forgot : lowVote(scene, replaced)
}

/** An acceptor votes in the lower ballot after its promise. */
function lateVote(scene: Scene, { lower }: Overlap, { from, made }: Report): Step[] {
  const casts = scene.firstNote('casts', { process: from, after: made?.seq ?? Infinity, note: { ballot: lower } })
  return casts === undefined ? [] : lowVote(scene, casts)
}

/** A promise that was counted is not on its sender's disk. */
function unsavedPromise(scene: Scene, { ballot }: Overlap, { from, made }: Report): Step[] {
  if (made === undefined || (diskOf(scene.world, from)?.promised ?? 0) >= ballot) return []
  const what = `promise ${ballotText(ballot)}`
  const forgot = forgetting(scene, from, made, scene.end.seq, what)
  if (forgot.length > 0) return forgot
  if (mistakesAt(scene, made).answerBeforeSync) return [earlyAnswer(from, made, what)]
  const tell = `${who(from)}’s disk only pretends to save its ${what}.`
  return diskLies(scene.world, from) ? [{ event: made, label: 'the disk lies', tell, ...BROKEN }] : []
}

/** A server goes on with so few answers that another quorum can miss them all. */
export function smallQuorum(scene: Scene, event: Event<Paxos>, members: readonly ProcessId[]): Step[] {
  if (!mistakesAt(scene, event).smallQuorums) return []
  const count = `${members.length} of ${scene.acceptors.length}`
  const tell = `Only ${names(members.toSorted())} answered, but ${count} count as a quorum. Two such quorums need not share a server.`
  const others = scene.acceptors.filter((id) => !members.includes(id))
  const shows = [serverRow('quorum', members), serverRow('missed', others, 'lacks')]
  return [{ event, label: `only ${count}`, shows, mistake: 'smallQuorums', tell, ...BROKEN }]
}

/** A proposer takes a reported vote that is not the highest. */
function wrongPick(scene: Scene, event: Note<'asks' | 'leads'>, { reports }: Overlap): Step[] {
  const { note, process } = event
  const highest = Math.max(0, ...reports.map(({ vote }) => vote?.ballot ?? 0))
  if (note.type !== 'asks' || (note.bound ?? highest) >= highest || !mistakesAt(scene, event).anyReportedVote) return []
  const tell = `${who(process)} takes the first reported vote, ${valueText(note.value)}. It should take that of the highest ballot, ${ballotText(highest)}.`
  return [{ event, label: 'takes the lower vote', mistake: 'anyReportedVote', tell, ...BROKEN }]
}

/** The first premise that fails for a quorum of promises. */
export function lapseOf(scene: Scene, quorum: Note<'asks' | 'leads'>, overlap: Overlap): Step[] {
  const ofAny = (find: typeof lateVote) => overlap.reports.map((report) => () => find(scene, overlap, report))
  const promisers = overlap.reports.map(({ from }) => from)
  const searches = [
    () => wrongPick(scene, quorum, overlap),
    ...ofAny(missingVote),
    ...ofAny(lateVote),
    () => smallQuorum(scene, quorum, promisers),
    ...ofAny(unsavedPromise),
  ]
  for (const search of searches) {
    const steps = search()
    if (steps.length > 0) return steps
  }
  return []
}
