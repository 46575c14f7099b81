import { jsonIn } from '../../base/formats/json.ts'
import { fail, ok, type Result } from '../../base/result.ts'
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
export function readTrace(text: string, name: string): Result<TraceRead> {
  const [first = '', ...rest] = text.split(/\r?\n/, MAX_TRACE_EVENTS + 3)
  const lines = rest.at(-1) === '' ? rest.slice(0, -1) : rest
  if (lines.length > MAX_TRACE_EVENTS) return fail(`${name}: ${atMost(MAX_TRACE_EVENTS, 'events')}, found more lines`)
  const { format, run } = fieldsIn(first)
  if (format !== 1 || run === undefined)
    return fail(`${name}:1: expected a trace in format 1 with its run, found “${first.slice(0, 60)}”`)
  const bad = lines.findIndex((line) => typeof fieldsIn(line).seq !== 'number')
  if (bad === -1) return ok({ run, lines })
  return fail(`${name}:${bad + 2}: expected an event with its number, found “${lines[bad]?.slice(0, 60)}”`)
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

/** A short line cannot exceed a limit, and the plain parser is faster. */
const fieldsIn = (line: string): { format?: unknown; run?: unknown; seq?: unknown } =>
  Object(line.length > JSON_LIMITS.items ? parseJson(line) : jsonIn(line))
