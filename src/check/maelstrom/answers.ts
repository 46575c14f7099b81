import { shorten } from '../../base/text/shorten.ts'
import { isMapping } from '../../base/formats/json.ts'
import type { Call, Entry, Wrong } from './history.ts'
import { brief, entriesIn, listIn, parseBody, typeOf } from './json.ts'

export const WORKLOADS = [
  'echo',
  'unique-ids',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'lin-kv',
  'kafka',
  'txn-rw-register',
  'txn-list-append',
] as const
export type WorkloadName = (typeof WORKLOADS)[number]

/** The field that an answer must have. */
interface Field {
  name: string
  expected: string
  fits(value: unknown): boolean
}

const isList = (value: unknown): boolean => value === null || Array.isArray(value)
const isMapOf = (value: unknown, fits: (item: unknown) => boolean): boolean =>
  value === null || (isMapping(value) && Object.values(value).every(fits))
const isPair = (pair: unknown): boolean => Array.isArray(pair) && pair.length === 2 && Number.isInteger(pair[0])

const any = (name: string): Field => ({ name, expected: 'a value', fits: (value) => value !== undefined })
const list = (name: string): Field => ({ name, expected: 'a list', fits: isList })
const whole = (name: string): Field => ({ name, expected: 'a whole number', fits: Number.isInteger })

const FIELDS: Readonly<Record<WorkloadName, Readonly<Record<string, Field>>>> = {
  echo: { echo: any('echo') },
  'unique-ids': { generate: any('id') },
  broadcast: { read: list('messages') },
  'g-set': { read: list('value') },
  'g-counter': { read: whole('value') },
  'pn-counter': { read: whole('value') },
  'lin-kv': { read: any('value') },
  kafka: {
    send: whole('offset'),
    poll: {
      name: 'msgs',
      expected: 'a list of [offset, message] pairs for each key',
      fits: (msgs) => isMapOf(msgs, (pairs) => isList(pairs) && listIn(pairs).every(isPair)),
    },
    list_committed_offsets: {
      name: 'offsets',
      expected: 'a whole number for each key',
      fits: (offsets) => isMapOf(offsets, Number.isInteger),
    },
  },
  'txn-rw-register': { txn: list('txn') },
  'txn-list-append': { txn: list('txn') },
}

export function fieldOf(workload: WorkloadName, type: string): Field | undefined {
  return Object.hasOwn(FIELDS[workload], type) ? FIELDS[workload][type] : undefined
}

/** An answer of the wrong type, or one that lacks its field. */
export function malformedAnswer(calls: readonly Call[], workload: WorkloadName): Wrong | null {
  for (const { status, node, type, answer } of calls) {
    if (status !== 'ok') continue
    if (answer['type'] !== `${type}_ok`)
      return { text: `${node} answered ${type} with the type ${brief(answer['type'])}; expected "${type}_ok".` }
    const field = fieldOf(workload, type)
    if (field === undefined || field.fits(answer[field.name])) continue
    const found = brief(answer[field.name])
    return { text: `${node}’s ${type}_ok has ${found} in "${field.name}"; expected ${field.expected}.` }
  }
  return null
}

/** One warning for each field that Maelstrom would refuse. */
export function extraFields(calls: readonly Call[], workload: WorkloadName): string[] {
  const warnings = new Set<string>()
  for (const { status, type, answer } of calls) {
    if (status !== 'ok' || type === 'init') continue
    const known = ['type', 'msg_id', 'in_reply_to', fieldOf(workload, type)?.name]
    for (const [name] of entriesIn(answer))
      if (!known.includes(name))
        warnings.add(`${typeOf(answer)} has the extra field ${brief(name)}, which Maelstrom refuses.`)
  }
  return [...warnings].slice(0, 5)
}

const TEXT = /"[^"\\]*(?:\\.[^"\\]*)*"/g
const FRACTION = /-?\d+(?:\.\d+(?:e[+-]?\d+)?|e[+-]?\d+)/i

/** Warnings for answers without the whole numbers that Maelstrom asks for. Only the printed text tells 12.0 from 12. */
export function looseNumbers(entries: readonly Entry[], calls: readonly Call[], workload: WorkloadName): string[] {
  const warnings: string[] = []
  const odd = calls.find(({ answer }) => 'msg_id' in answer && !Number.isInteger(answer['msg_id']))?.answer
  if (odd !== undefined)
    warnings.push(
      `${typeOf(odd)} has ${brief(odd['msg_id'])} in "msg_id". Maelstrom wants a whole number, or no such field.`,
    )
  // An id may be any value.
  for (const entry of workload === 'unique-ids' ? [] : entries) {
    const body = 'reply' in entry ? (entry.reply.body ?? '') : ''
    const number = /\d[.e]/i.test(body) ? FRACTION.exec(body.replaceAll(TEXT, '""'))?.[0] : undefined
    if (number === undefined) continue
    const type = typeOf(parseBody(body))
    return [
      ...warnings,
      `${type} has the number ${shorten(number, 40)}. Maelstrom wants it without a fraction or an exponent.`,
    ]
  }
  return warnings
}

/** Describes a call that did not succeed. */
export function failureText({ node, client, type, answer, isAnswered }: Call): string {
  if (!isAnswered) return `${node} did not answer ${client}’s ${type} in time.`
  const text = answer['text'] === undefined ? '' : `: ${brief(answer['text'])}`
  return `${node} answered ${client}’s ${type} with error ${brief(answer['code'])}${text}.`
}

/** The first of these calls that ended without success. */
export function firstFailure(calls: readonly Call[]): Wrong | null {
  const failed = calls.find(({ status, end }) => status !== 'ok' && end !== Infinity)
  return failed === undefined ? null : { text: failureText(failed), needsTime: true }
}
