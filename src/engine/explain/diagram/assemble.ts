import { who } from '../../../base/names.ts'
import {
  type CauseArrow,
  type CauseBar,
  type CauseDiagram,
  type CauseLane,
  type CauseMark,
  type CauseRegion,
  type CauseWall,
  type Instant,
} from '../../../features/cause/diagram.ts'
import { names } from '../../../features/narration/list-of.ts'
import { siteOf } from '../../../features/sites/sites.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { type Draft, type DraftArrow, type DraftMark, messageIdOf } from './draft.ts'
import { arrowsBetween, fold, type Group } from './fold.ts'
import { orderLanes, wallsOf } from './lane-order.ts'
import { conditionsOf, lastingFaults } from './lasting-faults.ts'
import type { Recording } from './recording.ts'
import { type Bar, contains, isDownBar, readStates, type States, uncovered } from './states.ts'
import { joinMarks, numbered, stepOf } from './steps.ts'

/** A lane with more changes than this would be a row of unreadable scraps. It keeps only its faults. */
const MOST_BARS = 6

/** Makes the diagram of a draft. Null if it has no question, shows no order between processes, or is too large. */
export function assemble(timeline: Timeline, recording: Recording, draft: Draft): CauseDiagram | null {
  const { question, events } = draft
  if (question === null || draft.sentences.length > 0 || draft.processes.size < 2 || events.length === 0) return null
  const first = events.reduce((a, b) => (b.seq < a.seq ? b : a))
  const last = events.reduce((a, b) => (b.seq > a.seq ? b : a))
  return assembleWithin(timeline, recording, draft, { question, first, last })
}

/** A diagram's first and last event. With `lanes`, it has exactly these, in this order. */
interface Bounds {
  question: string
  first: AnyEvent
  last: AnyEvent
  lanes?: readonly ProcessId[]
}

/** Like `assemble`, for a draft whose bounds are given. */
export function assembleWithin(
  timeline: Timeline,
  recording: Recording,
  draft: Draft,
  { question, first, last, lanes: given }: Bounds,
): CauseDiagram | null {
  const states = readStates(recording, draft, first.seq, last.seq)
  const noteOf = (id: ProcessId) =>
    lastingFaults(timeline.run(), id, last.at) || (states.world.sites?.[siteOf(states.world, id) ?? -1]?.name ?? '')
  const folded = given ? { groups: given.map((id): Group => [id]), leftOut: [] } : fold(draft, states, noteOf)
  if (folded === null) return null
  const isPerson = (id: ProcessId) => [...draft.persons, ...states.world.ids('client')].includes(id)
  const cast = { draft, cuts: states.cuts, isPerson }
  const groups = given ? folded.groups : orderLanes(folded.groups, cast)
  const parts = new Parts(recording, draft, states, groups)
  const walls = wallsOf(groups, cast)
  const { marks, steps } = parts.marks(first.seq, last.seq)
  const lanes = groups.map((ids): CauseLane => {
    const [id] = ids
    const open = states.bars.get(id)?.find(({ to }) => to === null)
    const hue = draft.hue ?? (states.world.has(id) ? timeline.lab.lane(states.world, id).hue : null)
    const name = timeline.lab.spell?.(nameOf(ids), states.world) ?? nameOf(ids)
    const look = { isPerson: isPerson(id), isCrowned: open?.kind === 'leads', isDown: isDownBar(open) }
    const own = ids.length === 1 ? draft.looks.get(id) : undefined
    return { ids, name, note: noteOf(id) || (draft.looks.get(id)?.role ?? ''), hue: own?.hue ?? hue, ...look }
  })
  const drawn = arrowsBetween(draft, groups)
  const footnote = [
    folded.leftOut.length > 0 && `Not drawn: ${folded.leftOut.length > 4 ? 'other servers' : names(folded.leftOut)}.`,
    recording.isCauseOlder && 'Part of the cause is older than the stretch of the run that was searched.',
  ]
  return {
    question,
    lanes,
    arrows: joinAtWalls(drawn.map((arrow) => parts.arrow(arrow, walls, recording.instantOf(last)))),
    bars: groups.flatMap(([id], lane) => parts.bars(id, lane)),
    marks,
    regions: parts.regions(),
    walls,
    steps,
    conditions: conditionsOf(timeline, recording, { ids: groups.flat(), arrows: drawn, last }),
    isToScale: draft.isToScale,
    footnote: footnote.filter(Boolean).join(' '),
  }
}

/** A broadcast that ends at a cut is one arrow, whoever it was for. */
function joinAtWalls(arrows: readonly CauseArrow[]): CauseArrow[] {
  const keyOf = ({ fate, from, to, sent, label }: CauseArrow, i: number) =>
    fate === 'cut' ? `${from} ${to > from} ${sent.seq} ${label}` : i
  const keys = arrows.map(keyOf)
  return arrows.flatMap((arrow, i) => {
    const same = arrows.filter((_, n) => keys[n] === keys[i])
    if (same[0] !== arrow) return []
    const messages = same.flatMap((one) => one.messages)
    return same.length === 1
      ? arrow
      : { ...arrow, messages, label: `${arrow.label.replace(/ ×\d+$/, '')} ×${messages.length}` }
  })
}

function nameOf(ids: Group): string {
  const all = ids.map((id) => who(id)).toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))
  return all.length > 3 ? `${all[0]} and ${all.length - 1} more` : all.join(', ')
}

/** Turns the parts of a draft, which name processes and events, into those of the diagram. */
class Parts {
  readonly #recording: Recording
  readonly #draft: Draft
  readonly #states: States
  readonly #groups: readonly Group[]

  constructor(recording: Recording, draft: Draft, states: States, groups: readonly Group[]) {
    this.#recording = recording
    this.#draft = draft
    this.#states = states
    this.#groups = groups
  }

  #laneOf = (id: ProcessId): number => this.#groups.findIndex((group) => group.includes(id))

  /** Its messages wait for it from this instant to the end. */
  #isAsleep(id: ProcessId, { seq }: Instant): boolean {
    const bar = this.#states.bars.get(id)?.at(-1)
    return bar?.kind === 'stopped' && !isDownBar(bar) && bar.to === null && contains(bar, seq)
  }

  #isOneWay({ from, to }: DraftArrow['trip'], { seq }: Instant): boolean {
    const links = this.#states.cuts.find((cut) => contains(cut, seq))?.links
    return links !== undefined && links.has(`${from}>${to}`) && !links.has(`${to}>${from}`)
  }

  arrow(
    { trip, repeats, label, hue = null, verdict = null }: DraftArrow,
    walls: CauseWall[],
    end: Instant,
  ): CauseArrow {
    const from = this.#laneOf(trip.from)
    const to = this.#laneOf(trip.to)
    const twins = this.#draft.arrows.filter(
      ({ trip: other, label: its }) =>
        (other.from !== trip.from || other.to !== trip.to) &&
        its === label &&
        other.fate === trip.fate &&
        this.#laneOf(other.from) === from &&
        this.#laneOf(other.to) === to,
    )
    const sent = this.#recording.instantOf(trip.sent)
    const isUnread = trip.end === null && this.#isAsleep(trip.to, sent)
    const ended = trip.end === null ? (isUnread ? sent : end) : this.#recording.instantOf(trip.end)
    const isAtWall =
      trip.fate === 'cut' && walls.some((wall) => wall.after < from !== wall.after < to && contains(wall, ended.seq))
    const count = repeats.length > 0 ? ` ×${repeats.length + 1}` : ''
    const fates = {
      arrived: '',
      down: '',
      flying: isUnread ? ' (unread)' : ' (in flight)',
      loss: ' (lost)',
      dropped: ' (lost)',
      cut: this.#isOneWay(trip, ended) ? ' (one-way cut)' : ' (link cut)',
    }
    return {
      id: messageIdOf(trip),
      from,
      to,
      sent,
      ended,
      fate: trip.fate === 'arrived' || trip.fate === 'flying' ? trip.fate : isAtWall ? 'cut' : 'lost',
      label: `${label}${count}${isAtWall ? '' : fates[trip.fate]}`,
      hue,
      verdict,
      messages: [trip, ...repeats, ...twins.flatMap((twin) => [twin.trip, ...twin.repeats])].map((one) => one.sent.seq),
    }
  }

  /** A stop covers a wait, and a wait covers a state. */
  bars(id: ProcessId, lane: number): CauseBar[] {
    const all = this.#states.bars.get(id) ?? []
    const stops = all.filter(({ kind }) => kind === 'stopped')
    const waits = this.#draft.waits
      .filter(({ process }) => process === id)
      .map(({ from, to, label }): Bar => ({ ...this.#interval(from, to), label, hue: null, kind: 'waits' }))
      .filter(({ from, to }) => from?.seq !== to?.seq)
    const states = all.length > MOST_BARS ? [] : all.filter(({ kind }) => kind !== 'stopped')
    const shownWaits = waits.flatMap((wait, i) => {
      const pieces = uncovered(wait, [...stops, ...waits.slice(0, i)])
      return pieces.map((piece, n) => (n < pieces.length - 1 ? { ...piece, label: '' } : piece))
    })
    return [...stops, ...shownWaits, ...states.flatMap((bar) => uncovered(bar, waits))].map((bar) => ({ ...bar, lane }))
  }

  #interval(from: DraftMark['event'], to: DraftMark['event']): { from: Instant; to: Instant } {
    return { from: this.#recording.instantOf(from), to: this.#recording.instantOf(to) }
  }

  regions(): CauseRegion[] {
    return this.#draft.regions.flatMap(({ processes, from, to, ...region }) => {
      const lanes = [...new Set(processes.map(this.#laneOf))].filter((lane) => lane >= 0).toSorted((a, b) => a - b)
      return lanes.length === 0 || to.seq < from.seq ? [] : { ...region, lanes, ...this.#interval(from, to) }
    })
  }

  /** The lab's marks and wiped disks. Marks at one place become one. */
  marks(first: number, last: number): Pick<CauseDiagram, 'marks' | 'steps'> {
    const wipes = this.#recording
      .events('wiped')
      .filter(({ seq, process }) => seq >= first && seq <= last && this.#groups.some(([id]) => id === process))
      .map((event): DraftMark => ({ event, on: event.process, label: 'disk wiped' }))
    const all = joinMarks(this.#recording, [...this.#draft.marks, ...wipes])
    const told = numbered(all)
    const marks = all.map((mark): CauseMark => {
      const { on, event, label, verdict = null, shows = [] } = mark
      const step = told.indexOf(mark) + 1 || null
      return { lane: this.#laneOf(on), when: this.#recording.instantOf(event), label, verdict, step, shows }
    })
    return { marks, steps: told.map((mark) => stepOf(this.#recording, mark)) }
  }
}
