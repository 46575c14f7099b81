import type { CauseBar, Instant, Interval } from '../../../features/cause/diagram.ts'
import type { LabTypes, ProcessId, World } from '../../../kernel/types.ts'
import type { Draft } from './draft.ts'
import type { Recording } from './recording.ts'

export type Bar = Omit<CauseBar, 'lane'>

/** The links that were cut during an interval, as `n1>n2`. */
export interface CutState extends Interval {
  links: ReadonlySet<string>
}

/** What the processes of a diagram were and held, and which links between them were cut. */
export interface States {
  bars: ReadonlyMap<ProcessId, readonly Bar[]>
  cuts: readonly CutState[]
  /** After the diagram's last step. */
  world: World<LabTypes>
}

const downWord = (world: World<LabTypes>, id: ProcessId) => (world.isShutDown(id) ? 'shut down' : 'crashed')

export const isDownBar = (bar: Bar | undefined): boolean => bar?.label === 'crashed' || bar?.label === 'shut down'

/** Executes the diagram's steps again, and reads the state after each. */
export function readStates(recording: Recording, draft: Draft, first: number, last: number): States {
  const ids = [...draft.processes]
  const sim = recording.replayTo(Math.max(0, recording.stepOf(first) - 1))
  const bars = new Map(ids.map((id) => [id, [] as Bar[]]))
  const cuts: CutState[] = []
  const readBar = (id: ProcessId, now: Instant | null): void => {
    const own = bars.get(id)
    if (own === undefined || !sim.has(id)) return
    const status = sim.status(id)
    const label = status === 'down' ? downWord(sim, id) : status
    const held = status === 'up' ? draft.holding(sim, id) : { label, kind: 'stopped' as const }
    const state = held && { hue: null, kind: 'holds' as const, ...held }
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
  const commanded = new Set(recording.events('commanded').map((event) => recording.trigger(event).seq))
  readAll(null)
  // A fault that began before the recording has a cause that nobody has searched for.
  for (const id of ids) if (sim.has(id)) recording.event(sim.stopOf(id))
  for (let seq = sim.seq; sim.steps < recording.stepOf(last) && sim.step(); seq = sim.seq) {
    const event = sim.seq > seq ? recording.event(seq + 1) : null
    if (event === null) continue
    if ('process' in event && !commanded.has(event.seq)) readBar(event.process, recording.instantOf(event))
    else readAll(recording.instantOf(event))
  }
  return { bars, cuts, world: sim }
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
