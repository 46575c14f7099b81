import { create } from 'zustand'

export const CLOCKS = ['wall', 'lamport', 'vector', 'hybrid'] as const
export type ClockName = (typeof CLOCKS)[number]

export const CLOCK_NAMES: Record<ClockName, string> = {
  wall: 'Wall',
  lamport: 'Lamport',
  vector: 'Vector',
  hybrid: 'Hybrid',
}

/** The selection that stage and panels share. */
export interface ClockSelection {
  /** One event, or two that are compared, by their ids. */
  readonly events: readonly string[]
  /** The clock that labels the events; null until the user chooses one. */
  readonly clock: ClockName | null
  /** The `situationOf` the run when the user last switched the clock. */
  readonly askedIn: string | null
}

export const useSelection = create<ClockSelection>(() => ({ events: [], clock: null, askedIn: null }))
export const select = useSelection.setState

/** The first click shows an event's past and future, the second compares two events, and the third starts over. */
export function selectEvent(id: string): void {
  const { events } = useSelection.getState()
  if (events.includes(id)) select({ events: events.filter((other) => other !== id) })
  else select({ events: events.length === 1 ? [...events, id] : [id] })
}
