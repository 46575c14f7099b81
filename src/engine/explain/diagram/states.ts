import type { CauseBar, Instant, Interval } from '../../../features/cause/diagram.ts'
import type { LabTypes, ProcessId, World } from '../../../kernel/types.ts'
import type { AnyEvent } from '../../messages.ts'
import type { DraftParts } from './draft-parts.ts'
import type { Replayed } from './replayed.ts'

export type Bar = Omit<CauseBar, 'lane'>

/** The links that were cut during an interval, as `n1>n2`. */
export interface CutState extends Interval {
  links: ReadonlySet<string>
}

/** What the processes of a diagram were and held, and which links between them were cut. */
export interface States {
  bars: ReadonlyMap<ProcessId, readonly Bar[]>
  cuts: readonly CutState[]
  wipes: readonly (AnyEvent & { process: ProcessId })[]
  /** After the diagram's last step. */
  world: World<LabTypes>
}

const downWord = (world: World<LabTypes>, id: ProcessId) => (world.isShutDown(id) ? 'shut down' : 'crashed')

export const isDownBar = (bar: Bar | undefined): boolean => bar?.label === 'crashed' || bar?.label === 'shut down'

/** The states in a longer gap between two of a diagram's events are not read. */
const LONGEST_GAP = 30_000

/** Executes the diagram's steps again, and reads the state after each. */
export function readStates(recording: Replayed, draft: DraftParts, events: readonly AnyEvent[]): States {
  const [first = 0, ...later] = events.map(({ seq }) => recording.stepOf(seq)).toSorted((a, b) => a - b)
  const wipes: States['wipes'][number][] = []
  const ids = [...draft.processes]
  let sim = recording.replayTo(Math.max(0, first - 1))
  const bars = new Map(ids.map((id) => [id, [] as Bar[]]))
  const cuts: CutState[] = []
  const readBar = (id: ProcessId, now: Instant | null): void => {
    const own = bars.get(id)
    if (own === undefined || !sim.has(id)) return
    const status = sim.status(id)
    const label = status === 'down' ? downWord(sim, id) : status
    const state = status === 'up' ? draft.holding(sim, id) : { label, hue: null, kind: 'stopped' as const }
    const open = own.at(-1)?.to === null ? own.at(-1) : undefined
    if (open?.label === state?.label && open?.hue === state?.hue) return
    if (open !== undefined) open.to = now
    if (state !== null) own.push({ ...state, from: now, to: null })
  }
  const readAll = (now: Instant | null): void => {
    for (const id of ids) readBar(id, now)
    const present = ids.filter((id) => sim.has(id))
    const links = new Set(present.flatMap((a) => present.filter((b) => sim.isCut(a, b)).map((b) => `${a}>${b}`)))
    const open = cuts.at(-1)
    if (open !== undefined && [...open.links].join() === [...links].join()) return
    if (open !== undefined) open.to = now
    cuts.push({ links, from: now, to: null })
  }
  const inStep: AnyEvent[] = []
  const observer = { wants: -1, causes: false, observe: (event: AnyEvent) => void inStep.push(event) }
  readAll(null)
  // A fault that began before the recording has a cause that nobody has searched for.
  for (const id of ids) if (sim.has(id)) recording.event(sim.stopOf(id))
  for (const step of [first, ...later]) {
    const leaps = step - sim.steps > LONGEST_GAP
    if (leaps) sim = recording.replayTo(step - 1)
    sim.observer = observer
    for (; sim.steps < step && sim.step(); inStep.length = 0) {
      const [event] = inStep
      if (event === undefined) continue
      const now = { seq: event.seq, at: event.at }
      for (const one of inStep) if (one.type === 'wiped') wipes.push(one)
      if ('process' in event && !leaps) readBar(event.process, now)
      else readAll(now)
    }
  }
  return { bars, cuts, wipes, world: sim }
}

const startOf = ({ from }: Interval): number => from?.seq ?? -Infinity
const endOf = ({ to }: Interval): number => to?.seq ?? Infinity

/** The parts of a bar that the others do not cover. */
export function uncovered(bar: Bar, covers: readonly Interval[]): Bar[] {
  const cut = (part: Bar, cover: Interval): Bar[] =>
    endOf(cover) <= startOf(part) || startOf(cover) >= endOf(part)
      ? [part]
      : [
          ...(startOf(cover) > startOf(part) ? [{ ...part, to: cover.from }] : []),
          ...(endOf(cover) < endOf(part) ? [{ ...part, from: cover.to }] : []),
        ]
  return covers.reduce((parts: Bar[], cover) => parts.flatMap((part) => cut(part, cover)), [bar])
}

export const contains = (interval: Interval, seq: number): boolean => startOf(interval) <= seq && seq < endOf(interval)
