import { mean } from 'd3'
import type { Micros } from '../../../base/units.ts'
import { findingAt, latestAnswers } from '../../../check/answers/answers.ts'
import type { Frame } from '../../../engine/messages.ts'
import { asked } from '../../../check/formats/input.ts'
import { valuesRead } from '../../../check/store-models.ts'
import { outputText, valueText } from '../../../check/words.ts'
import { compareAnswers, requestText } from '../../../files/comparison/compared-answers.ts'
import type { Pair } from '../../../files/comparison/comparison.ts'
import { shortly } from './shortly.ts'
import { recordsAt, type SideShown } from './sides-state.ts'
import { keptOf } from './use-kept.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'

/** One side's answer to a request, in the same words for every lab. */
export interface Said {
  kind: 'unasked' | 'waiting' | 'silent' | 'refused' | 'ok' | 'values'
  text: string
  /** The values that a read returned. */
  values: readonly string[]
  /** The guarantee that this answer breaks. */
  broken: 'not available' | 'not consistent' | null
  why: string
  /** The newer value that a stale answer has missed. */
  missed?: string
  /** It was acknowledged, and has since been lost. */
  isLost?: boolean
}

/** A request as data. One that is neither a read nor a write has the type `other`. */
interface Request {
  type: 'read' | 'write' | 'other'
  key: string
  value: string
}

/** A request and both answers. */
export interface Exchange {
  id: string
  /** `write x = 1`, `read x`. */
  text: string
  request: Request
  /** The second side's request, if that side is no store and was asked something else. */
  otherText: string | null
  via: string | null
  call: Micros
  said: Pair<Said>
}

function requestIn({ history }: AnyLab, what: unknown): Request {
  const input = history === undefined || what === undefined ? null : asked(history.input(what))
  const key = input !== null && 'key' in input && input.key != null ? valueText(input.key) : 'x'
  if (input?.type === 'write') return { type: 'write', key, value: valueText(input.value) }
  return { type: input?.type === 'read' ? 'read' : 'other', key, value: '' }
}

/** `write x = 1`, `read x`, or the lab's own words. */
export function plainRequest(lab: AnyLab, what: unknown): string {
  const { type, key, value } = requestIn(lab, what)
  return type === 'write' ? `write ${key} = ${value}` : requestText(lab, what)
}

/** The lab and the operation of a request, on the first side that was asked it. */
export function askedOf(sides: Pair<SideShown>, id: string): [AnyLab, unknown] {
  const [a, b] = sides.map(({ operations }) => operations.find((one) => one.id === id))
  return [sides[a ? 0 : 1].lab.engine, (a ?? b)?.what]
}

/** The key that the comparison is about: that of its first request. */
export const keyOf = ({ lab, operations }: SideShown): string => requestIn(lab.engine, operations[0]?.what).key

/** The verdicts that a lab's own stage draws. */
export const answersIn = ({ lab, frame, operations }: Pick<SideShown, 'lab' | 'operations'> & { frame: Frame }) =>
  latestAnswers(lab.engine, operations, frame.seq)

/** Both sides' answers to each request up to an instant. */
export function answersOfBoth([a, b]: Pair<SideShown>, at: Micros) {
  const answering = ({ lab, operations }: SideShown) => ({ lab: lab.engine, operations })
  return compareAnswers([answering(a), answering(b)], at)
}

/** The operations whose writes are lost by the moment on screen. */
export const lostIn = ({ frame, operations }: SideShown) =>
  operations.flatMap((record) => (findingAt(record, frame?.seq ?? 0)?.verdict === 'lost' ? record.id : []))

/** The latest request up to an instant, of any type or of this one, and other than `except`. */
export function latestExchange(
  sides: Pair<SideShown>,
  at: Micros,
  type?: Request['type'],
  except?: string,
): Exchange | undefined {
  const latest = answersOfBoth(sides, at).findLast(
    ({ id }) => id !== except && (type === undefined || requestIn(...askedOf(sides, id)).type === type),
  )
  if (latest === undefined) return undefined
  const { id, text, via, call } = latest
  return {
    id,
    text: plainRequest(...askedOf(sides, id)),
    request: requestIn(...askedOf(sides, id)),
    otherText: otherRequest(sides[1], id, text),
    via,
    call,
    said: [judged(sides[0], id, at), judged(sides[1], id, at)],
  }
}

/** The mean time of the requests that had ended by an instant; null before the first. */
export function meanWait({ operations }: Pick<SideShown, 'operations'>, at: Micros): Micros | null {
  return mean(operations, (one) => (one.return !== null && one.return <= at ? one.return - one.call : null)) ?? null
}

/** For each guarantee, how a store has broken it, or null. `lost` is a confirmed write that is gone. */
export type Breaches = Readonly<Record<'consistent' | 'available' | 'lost', string | null>>

/** Judging a read takes a search, so only this many of the latest requests count. */
const MOST_JUDGED = 24

/** What each side has broken up to an instant; null if neither has broken anything. */
export function breachesOf(sides: Pair<SideShown>, at: Micros): Pair<Breaches> | null {
  const of = (side: SideShown): Breaches => {
    const answers = side.operations
      .filter(({ call }) => call <= at)
      .slice(-MOST_JUDGED)
      .map(({ id }) => judged(side, id, at))
    const wrong = answers.findLast(({ broken }) => broken === 'not consistent')
    const missed = wrong?.missed
    const shown = (value: string) => withUnit(keyOf(side), value)
    const lost = requestIn(side.lab.engine, side.operations.findLast(({ id }) => lostIn(side).includes(id))?.what)
    return {
      lost: lost.type === 'write' ? shortValue(lost.key, [lost.value]) : null,
      consistent:
        wrong === undefined
          ? null
          : missed === undefined
            ? wrong.why
            : `said ${wrong.values.map(shown).join(', ') || 'nothing'}, not ${shown(missed)}`,
      available: answers.some(({ broken }) => broken === 'not available') ? 'failed to answer' : null,
    }
  }
  const both = [of(sides[0]), of(sides[1])] as const
  return both.some(({ consistent, available }) => (consistent ?? available) !== null) ? both : null
}

function otherRequest({ lab, operations }: SideShown, id: string, first: string): string | null {
  const record = operations.find((one) => one.id === id)
  const text = record === undefined || lab.engine.history !== undefined ? first : requestText(lab.engine, record.what)
  return text === first ? null : text
}

const said = (kind: Said['kind'], text: string, why = ''): Said => ({ kind, text, why, values: [], broken: null })

export function answerOf(side: SideShown, id: string, at: Micros = Number.POSITIVE_INFINITY): Said {
  const { history, outcomeText } = side.lab.engine
  const record = side.operations.find((one) => one.id === id)
  if (record === undefined) return said('unasked', 'not asked')
  if (record.return === null || record.return > at) return said('waiting', 'waiting…')
  const took = `after ${shortly(record.return - record.call)}`
  const { text, verdict, headline = text } = outcomeText(record.outcome)
  if (verdict === 'open') return { ...said('silent', 'no answer', 'timed out'), broken: 'not available' }
  const answer = history?.answer(record.outcome, record.what)
  if (history === undefined || answer === undefined) return said(verdict === 'ok' ? 'ok' : 'refused', headline, took)
  if (answer.type !== 'returned') return { ...said('refused', 'refused', took), broken: 'not available' }
  const input = history.input(record.what)
  const request = asked(input)
  if (request.type !== 'read') return said('ok', outputText(input, answer.output), took)
  const values = valuesRead(answer.output)
    .filter((value) => value != null)
    .map(valueText)
  const key = 'key' in request && request.key != null ? `${valueText(request.key)} = ` : ''
  return { ...said('values', values.length === 0 ? 'nothing' : `${key}${values.join(' and ')}`, took), values }
}

/** A read is inconsistent if no order of the writes explains it, whatever other reads returned. */
function judged(side: SideShown, id: string, at: Micros): Said {
  const answer = answerOf(side, id, at)
  const { engine } = side.lab
  const { history } = engine
  if (answer.kind !== 'values' || history === undefined) return { ...answer, isLost: lostIn(side).includes(id) }
  const records = recordsAt(side.operations, at).filter(
    (one) => one.id === id || asked(history.input(one.what)).type !== 'read',
  )
  const { stuck } = keptOf(engine, records)
  if (stuck === null) return answer
  const stale = stuck.despite === null ? 'no single copy says so' : `stale: misses ${stuck.despite}`
  if (answer.values.length > 1) return { ...answer, broken: 'not consistent', why: 'a conflict to merge' }
  const missed = requestIn(engine, stuck.write).value || stuck.despite
  return { ...answer, broken: 'not consistent', why: stale, ...(missed !== null && { missed }) }
}

/** Blue, green, violet and gold. Red and its neighbours would read as a failure. */
const HUES = [1, 3, 7, 5]

/** A value has the same hue on both sides. */
export function hueOf(value: string | undefined): number | null {
  if (value === undefined) return null
  const number = /^\d{1,9}$/.test(value) ? Number(value) : value.length + value.charCodeAt(0)
  return HUES[number % HUES.length] ?? null
}

/** A price is written in dollars, so that it cannot be taken for a server's number. */
export const currencyOf = (key: string): string | undefined => (key === 'price' ? '$' : undefined)

export const withUnit = (key: string, value: string): string => (currencyOf(key) ?? '') + value

/** `price = 4` as `$4`. Any other key stays in the text. */
export const shortValue = (key: string, values: readonly string[]): string =>
  values.length === 0 ? 'nothing' : `${(values.length === 1 && currencyOf(key)) || `${key} = `}${values.join(' and ')}`
