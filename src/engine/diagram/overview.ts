import type { Violation } from '../../check/monitor.ts'
import { inReport } from '../../features/narration/namer.ts'
import type { Micros } from '../../base/units.ts'
import { type Event, eventCode, eventSet } from '../../kernel/event.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import type { AnyLab, LaneStyle } from '../../features/definition/definition.ts'
import type { LaneMark, LanePiece, Overview } from '../../features/narration/lanes.ts'
import { CountGrid, MOST_LANES } from './count-grid.ts'
import { faultMark, FAULTS, LaneSpans, violationMarks } from './lane-spans.ts'

/** The interval at which each process's state is sampled. */
const LOOK: Micros = 100_000
/** After a long run is forked near its start, at most this many events are replayed to get shorter bins. */
const CHEAP = 30_000
/** The most state changes kept per lane, and the most marks. */
const MOST_CHANGES = 2_048
const MOST_MARKS = 4_096

interface Change extends LaneStyle {
  seq: number
  at: Micros
}

/**
 * Records the zoomed-out diagram while the run executes: message counts in bins, process states and faults. Hours can
 * then be shown without a replay. Memory is bounded.
 */
export class OverviewRecorder {
  readonly wants = FAULTS | eventSet(['sent', 'lost', 'noted'])
  readonly #lab: AnyLab
  #grid = new CountGrid()
  readonly #spans = new LaneSpans()
  readonly #changes = new Map<ProcessId, Change[]>()
  #marks: { seq: number; mark: LaneMark }[] = []
  /** The index of the last `LOOK` interval that was sampled. */
  #looked = -1
  /** Messages before this instant are already counted. */
  #countedTo: Micros = 0

  constructor(lab: AnyLab) {
    this.#lab = lab
  }

  /** Call once for each wanted event, in order. */
  add(event: Event<LabTypes>, world: World<LabTypes>): void {
    const looked = this.#looked
    this.count(event)
    if (this.#looked !== looked) {
      const last = Math.min(MOST_LANES, world.processes.length)
      for (let i = 0; i < last; i++) this.#look(world, (world.processes[i] as { id: ProcessId }).id, event)
    } else if ('process' in event && event.type !== 'sent' && event.type !== 'lost') {
      this.#look(world, event.process, event)
    }
    if ((FAULTS & (1 << eventCode(event.type))) === 0) return
    this.#spans.add(event, world)
    const mark = inReport(world, () => faultMark(event))
    if (mark !== null) this.#marks.push({ seq: event.seq, mark })
    if (this.#marks.length > MOST_MARKS) this.#marks = this.#marks.slice(MOST_MARKS / 2)
  }

  /** Only counts the event. Used to refill a bin after `truncate`. */
  count(event: Event<LabTypes>): void {
    this.#looked = Math.floor(event.at / LOOK)
    if ((event.type === 'sent' || event.type === 'lost') && event.at >= this.#countedTo)
      this.#grid.add(event.process, event.message.type, event.type, event.at)
  }

  /**
   * Discards everything after event number `seq`, which happened at `at`. Bins are cleared whole, so it returns the
   * instant from which the earlier events must be counted again.
   */
  truncate(seq: number, at: Micros): Micros {
    this.#spans.truncate(seq)
    this.#marks = this.#marks.filter((one) => one.seq <= seq)
    for (const [process, changes] of this.#changes)
      this.#changes.set(
        process,
        changes.filter((one) => one.seq <= seq),
      )
    if (seq <= CHEAP && this.#grid.isTooCoarse(at)) {
      this.#grid = new CountGrid()
      this.#countedTo = 0
    } else this.#countedTo = this.#grid.clearFrom(at)
    return Math.min(this.#countedTo, at - (at % LOOK))
  }

  /** Summarises an interval in at most `columns` columns. `reached` is the furthest instant of the run. */
  view(from: Micros, to: Micros, columns: number, violations: readonly Violation[]): Overview {
    const marks = this.#marks.map(({ mark }) => mark).filter(({ at }) => at >= from && at <= to)
    return {
      counts: this.#grid.view(from, to, columns),
      forgotten: this.#spans.forgotten,
      lanes: {
        from,
        to,
        pieces: [...this.#changes].flatMap(([process, changes]) => piecesOf(process, changes, from, to)),
        messages: [],
        marks: [...marks, ...violationMarks(violations, from, to)],
        spans: this.#spans.list(from, to),
        truncated: false,
      },
    }
  }

  #look(world: World<LabTypes>, process: ProcessId, { seq, at }: Event<LabTypes>): void {
    let changes = this.#changes.get(process)
    if (changes === undefined) {
      if (this.#changes.size >= MOST_LANES) return
      changes = []
      this.#changes.set(process, changes)
    }
    const style = this.#lab.lane(world, process)
    const last = changes.at(-1)
    if (last !== undefined && last.weight === style.weight && last.hue === style.hue && last.label === style.label)
      return
    changes.push({ seq, at, ...style })
    if (changes.length > MOST_CHANGES) this.#changes.set(process, thinned(changes))
  }
}

/** Drops every second change in the older half. Brief states are invisible at the scale of hours. */
const thinned = (changes: readonly Change[]): Change[] =>
  changes.filter((_, i) => i % 2 === 0 || i >= changes.length / 2)

function piecesOf(process: ProcessId, changes: readonly Change[], from: Micros, to: Micros): LanePiece[] {
  return changes.flatMap(({ at, weight, hue, label }, i) => {
    const end = changes[i + 1]?.at ?? to
    return at > to || end < from ? [] : [{ process, from: at, to: Math.min(end, to), weight, hue, label }]
  })
}
