import type { Edn } from '../formats/edn.ts'
import { checkHistory, type HistoryVerdict } from '../linearizability/linearizability.ts'
import { models } from '../models.ts'
import type { Operation } from '../operation.ts'
import { same } from '../plain.ts'
import type { Finding } from '../transactions/finding.ts'
import type { IsolationLevel } from '../transactions/graph.ts'
import { judgeTransactions } from '../transactions/judge.ts'
import type { Step, Transaction } from '../transactions/transaction.ts'
import { type Call, isOperation, succeeded, type Wrong } from './history.ts'
import { brief, listIn } from './json.ts'

// The checkers of lin-kv and of transactions.

const NO_SUCH_KEY = 20

/** A read that is told “no such key” has read that the key is empty. */
export const readsNothing = ({ type, answer }: Call): boolean => type === 'read' && answer['code'] === NO_SUCH_KEY

const counts = (call: Call): boolean =>
  call.type === 'read'
    ? call.status === 'ok' || readsNothing(call)
    : (call.type === 'write' || call.type === 'cas') && call.status !== 'fail'

function operationOf(call: Call): Operation {
  const { client, type, request, answer, status, begin, end } = call
  const { key, value, from, to } = request
  const input = type === 'cas' ? { type, key, expected: from, value: to } : { type, key, value }
  if (status === 'info') return { client, call: begin, return: null, input }
  const output = type === 'read' ? { value: answer['value'] ?? null } : type === 'cas' ? true : undefined
  return { client, call: begin, return: end, input, output }
}

export const linearizability = (calls: readonly Call[]): HistoryVerdict =>
  checkHistory(models.casRegister, calls.filter(counts).map(operationOf))

const OTHER_VALUE = 22

/** A read or a cas that was refused for what the key holds. */
export const isRefusal = ({ type, answer: { code } }: Call): boolean =>
  type === 'cas' ? code === NO_SUCH_KEY || code === OTHER_VALUE : type === 'read' && code === NO_SUCH_KEY

/** Whether the history is linearizable even if each refused cas counts as a look at its key. */
export function areRefusalsRight(calls: readonly Call[]): boolean {
  const operations = calls.flatMap((call): Operation[] => {
    if (counts(call)) return [operationOf(call)]
    if (!isRefusal(call)) return []
    const isEmpty = call.answer['code'] === NO_SUCH_KEY
    return [isEmpty ? operationOf({ ...call, type: 'read', answer: {} }) : { ...operationOf(call), output: false }]
  })
  return checkHistory(models.casRegister, operations).verdict !== 'illegal'
}

export function checkLinKv(calls: readonly Call[]): Wrong | null {
  const illegal = linearizability(calls).partitions.find((partition) => partition.verdict === 'illegal')
  const stuck = illegal === undefined ? undefined : calls.filter(counts)[illegal.stuck]
  if (stuck === undefined) return null
  const { node, type, request, answer } = stuck
  const key = `key ${brief(request['key'])}`
  const did =
    type === 'read'
      ? `read ${brief(answer['value'])} from ${key}`
      : `acknowledged a ${type} of ${key}${type === 'cas' ? ` from ${brief(request['from'])}` : ''}`
  return { text: `${node} ${did}. No order of the operations on that key explains this, so it is not linearizable.` }
}

const stepsIn = (txn: unknown): (readonly unknown[])[] => listIn(txn).map(listIn)

/** An answer must repeat the request's steps, with the reads filled in. */
function changedSteps(calls: readonly Call[], isLists: boolean): Wrong | null {
  const changed = succeeded(calls, 'txn').find(({ request, answer }) => {
    const asked = stepsIn(request['txn'])
    const told = stepsIn(answer['txn'])
    const fits = ([does, key, value]: readonly unknown[], step: readonly unknown[] = []): boolean =>
      does === 'r'
        ? same(step.slice(0, -1), [does, key]) && (step[2] === null || Array.isArray(step[2]) === isLists)
        : same(step, [does, key, value])
    return asked.length !== told.length || !asked.every((step, i) => fits(step, told[i]))
  })
  if (changed === undefined) return null
  const { node, request, answer } = changed
  const reads = isLists ? 'a list' : 'a value'
  return {
    text: `${node} answered ${brief(request['txn'])} with ${brief(answer['txn'])}; expected the same steps, with ${reads} or null in each read.`,
  }
}

const OUTCOMES = { ok: 'committed', fail: 'aborted', info: 'unknown' } as const

/** Line numbers are those of history.edn, which leaves out `init`. */
function transactionsOf(calls: readonly Call[]): Transaction[] {
  const skipped = calls.filter((call) => !isOperation(call)).flatMap(({ begin, end }) => [begin, end])
  const lineOf = (index: number): number => index + 1 - skipped.filter((other) => other < index).length
  // After an unknown outcome a client starts a new session, as in Jepsen.
  const sessions = new Map<string, number>()
  return calls
    .filter(({ type }) => type === 'txn')
    .map(({ client, request, answer, status, begin, end }) => {
      const session = sessions.get(client) ?? 0
      if (status === 'info') sessions.set(client, session + 1)
      return {
        process: session === 0 ? client : `${client}.${session}`,
        steps: stepsIn((status === 'ok' ? answer : request)['txn']).map(stepOf),
        outcome: OUTCOMES[status],
        call: begin,
        return: status === 'info' ? Infinity : end,
        lines: [lineOf(begin), end === Infinity ? null : lineOf(end)],
      }
    })
}

const stepOf = ([does, key, value = null]: readonly unknown[]): Step => ({
  does: does === 'r' ? 'read' : does === 'w' ? 'write' : 'append',
  key: brief(key),
  value: value as Edn,
})

export function checkTransactions(
  calls: readonly Call[],
  isLists: boolean,
  levels: readonly IsolationLevel[],
): Wrong | null {
  const changed = changedSteps(calls, isLists)
  if (changed !== null) return changed
  for (const finding of judgeTransactions(transactionsOf(calls), () => null).findings) {
    const level = levels.find((one) => finding.excludedBy.includes(one))
    if (level !== undefined) return { text: `Not ${level}: ${findingText(finding)}` }
  }
  return null
}

function findingText({ name, common, why, edges, transactions }: Finding): string {
  const reasons = why ?? `${edges.map((edge) => edge.why).join('; ')}.`
  const who = transactions.map((one) => `${one.name} is ${one.process}’s “${one.steps.join(', ')}”.`)
  return [`${common} (${name}).`, reasons, ...who].join(' ')
}
