import type { Event } from '../../kernel/event.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { NO_DAMAGE } from '../../features/run/damage.ts'
import { type SharedRun, dataOf } from '../saved-runs/shared-run.ts'
import { namesField } from '../../features/narration/namer.ts'
import { parseJson } from '../scenario/json-text.ts'
import { atMost, JSON_LIMITS } from '../scenario/limits.ts'

/** Maximum size of a trace file, in bytes. */
export const MAX_TRACE_FILE = 200_000_000
export const MAX_TRACE_EVENTS = 1_000_000

/** The header line. It holds the run, from which the events can be reproduced. */
export const traceHead = (lab: AnyLab, shared: SharedRun, { broken } = NO_DAMAGE): string =>
  JSON.stringify({
    netsplit: 'trace',
    format: 1,
    run: dataOf(lab, shared, true),
    ...namesField(shared.run),
    ...(broken.length > 0 && { broken: broken.map(({ monitor, seq, at, text }) => ({ monitor, seq, at, text })) }),
  })

/** One line for each event, in the order of their numbers. */
export const traceLine = (event: Event<LabTypes>): string => JSON.stringify(event)

export interface TraceRead {
  /** The run of the first line, as plain data. */
  run: unknown
  /** The other lines, as they are. */
  lines: readonly string[]
}

/** Parses a trace. Errors give the line, the expected value and the actual value. */
export function readTrace(text: string, name: string): { ok: true; value: TraceRead } | { ok: false; error: string } {
  const [first = '', ...rest] = text.split(/\r?\n/, MAX_TRACE_EVENTS + 3)
  const lines = rest.at(-1) === '' ? rest.slice(0, -1) : rest
  if (lines.length > MAX_TRACE_EVENTS)
    return { ok: false, error: `${name}: ${atMost(MAX_TRACE_EVENTS, 'events')}, found more lines` }
  const head = parse(first) as { format?: unknown; run?: unknown } | null
  if (head === null || head.format !== 1 || head.run === undefined)
    return { ok: false, error: `${name}:1: expected a trace in format 1 with its run, found “${first.slice(0, 60)}”` }
  const bad = lines.findIndex((line) => typeof (parse(line) as { seq?: unknown } | null)?.seq !== 'number')
  if (bad !== -1) {
    const found = (lines[bad] ?? '').slice(0, 60)
    return { ok: false, error: `${name}:${bad + 2}: expected an event with its number, found “${found}”` }
  }
  return { ok: true, value: { run: head.run, lines } }
}

/** The file line number of the first mismatch with these events, or null. */
export function firstDifference(lines: readonly string[], events: readonly Event<LabTypes>[]): number | null {
  const length = Math.max(lines.length, events.length)
  for (let i = 0; i < length; i++) {
    const event = events[i]
    if (event === undefined || lines[i] !== traceLine(event)) return i + 2
  }
  return null
}

function parse(line: string): unknown {
  try {
    // A short line cannot exceed a limit, and the plain parser is faster.
    const value: unknown = line.length > JSON_LIMITS.items ? parseJson(line) : JSON.parse(line)
    return typeof value === 'object' ? value : null
  } catch {
    return null
  }
}
