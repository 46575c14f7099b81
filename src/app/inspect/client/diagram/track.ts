import { group } from 'd3'
import { who } from '../../../../base/names.ts'
import { rowPacker } from '../../../../base/space-time/bars.ts'
import type { Micros } from '../../../../base/units.ts'
import { type ForeignHistory, placeNames } from '../../../../check/formats/foreign-history.ts'
import type { OperationRecord } from '../../../../check/history.ts'
import { type Initial, MODEL_NAMES, type ModelName, models } from '../../../../check/models.ts'
import type { Operation } from '../../../../check/operation.ts'
import { readRecord } from '../../../../check/reader.ts'
import { inputText, outputText } from '../../../../check/words.ts'
import type { EventLine } from '../../../../engine/messages.ts'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import type { LabView } from '../../../../ui/lab-view.ts'

/** An operation as it is drawn. */
export interface Bar {
  id: string
  client: string
  call: Micros
  /** Null while pending, or if no response was recorded. */
  end: Micros | null
  text: string
  told: string
  verdict: 'ok' | 'failed' | 'open' | 'waiting'
  /** Index among the checked operations; null if the operation had no effect. */
  place: number | null
  key: unknown
  /** For a request that is an action and no operation: the event that tells it, and what is wrong with its answer. */
  seq?: number
  flaw?: { word: string; note: string }
}

/** A client's operations in call order, in non-overlapping rows. */
export interface Track {
  client: string
  rows: number
  bars: readonly { bar: Bar; row: number }[]
}

/** A history to draw and to judge. */
export interface DrawnHistory {
  bars: readonly Bar[]
  operations: readonly Operation[]
  model: ModelName | null
  /** The initial value of each key; null for none. */
  initial: Initial | null
}

const read = new WeakMap<OperationRecord, Operation | null>()

/** A run's history up to an instant. Operations that return later are pending. */
export function toldByRun(lab: AnyLab, records: readonly OperationRecord[], at: Micros): DrawnHistory {
  const bars: Bar[] = []
  const operations: Operation[] = []
  for (const record of records) {
    if (record.call > at) continue
    const waits = record.return === null || record.return > at
    const operation = lab.history === undefined ? null : operationOf(lab, record, waits)
    if (operation !== null) operations.push(operation)
    bars.push({
      id: record.id,
      client: who(record.client),
      call: record.call,
      end: waits ? null : record.return,
      text: lab.operationText(record.what),
      ...(waits ? WAITING : toldBy(lab, record, at)),
      place: operation === null ? null : operations.length - 1,
      key: (operation?.input as { key?: unknown } | undefined)?.key ?? null,
    })
  }
  return { bars, operations, model: nameOf(lab), initial: null }
}

/** The requests that are actions, which a server answers or refuses at once. */
export function actionBars(
  lab: Pick<LabView<unknown>, 'requestIn'>,
  view: unknown,
  lines: readonly EventLine[],
): Bar[] {
  return lines.flatMap((line, i): Bar | [] => {
    const request = lab.requestIn?.(line, view)
    if (!request) return []
    const { seq, at } = line
    const bar = { ...request, id: `#${seq}`, seq, call: at, end: at, place: null, key: null }
    const isRefused = line.kind === 'command' && lines[i + 1]?.kind === 'refusal' && lines[i + 1]?.at === at
    return isRefused ? { ...bar, told: 'not done', verdict: 'failed' } : { ...bar, verdict: 'ok' }
  })
}

const WAITING = { told: 'waiting …', verdict: 'waiting' } as const

/** An answer that the ledger has found wrong does not look like a success. */
function toldBy(lab: AnyLab, { outcome, findings }: OperationRecord, at: Micros): Pick<Bar, 'told' | 'verdict'> {
  const { text, verdict } = lab.outcomeText(outcome)
  const found = findings?.findLast((finding) => finding.at <= at)?.verdict ?? 'right'
  if (found === 'right') return { told: text, verdict }
  return { told: found === 'lost' ? 'accepted, then lost' : `${text} (${found})`, verdict: 'failed' }
}

/** The same object for the same record, so that what has not changed is not sent again. */
function operationOf(lab: AnyLab, record: OperationRecord, waits: boolean): Operation | null {
  const { history } = lab
  if (history === undefined) return null
  let whole = read.get(record)
  const named = () => ({ ...record, client: who(record.client) })
  if (whole === undefined) read.set(record, (whole = readRecord(history, named())))
  if (!waits || record.return === null) return whole
  return readRecord(history, { ...named(), return: null })
}

const nameOf = ({ history }: AnyLab): ModelName | null =>
  MODEL_NAMES.find((name) => models[name] === history?.model) ?? null

/** An imported history. Without timestamps, its events are drawn in sequence. */
export function toldByFile(history: ForeignHistory, initial: Initial | null): DrawnHistory {
  const nameOf = placeNames(history)
  const bars = history.operations.map((operation, place): Bar => {
    const { client, input, output } = operation
    const times = history.times?.[place] ?? {
      call: operation.call * 1000,
      return: operation.return === null ? null : operation.return * 1000,
    }
    const open = operation.return === null
    return {
      id: nameOf(place),
      client: /^\d/.test(String(client)) ? `p${client}` : String(client),
      call: times.call,
      end: times.return,
      text: inputText(input),
      told: open ? 'unknown' : outputText(input, output),
      verdict: open ? 'open' : output === false ? 'failed' : 'ok',
      place,
      key: (input as { key?: unknown }).key ?? null,
    }
  })
  return { bars, operations: history.operations, model: history.suggested, initial }
}

/** Clients in the order given, then others as they come. A bar takes the first row that is free. */
export function tracks(bars: readonly Bar[], clients: readonly string[]): Track[] {
  const byClient = group(bars, ({ client }) => client)
  return [...new Set([...clients, ...byClient.keys()])].map((client) => {
    const pack = rowPacker()
    const own = (byClient.get(client) ?? []).map((bar) => ({ bar, row: pack(bar.call, bar.end) }))
    return { client, rows: own.reduce((most, { row }) => Math.max(most, row + 1), 1), bars: own }
  })
}
