import type { ConsistencyModel, ModelVerdict } from './judge.ts'
import type { Conflict } from './legal-order.ts'
import type { Edge } from './precedence.ts'
import {
  firstValue,
  operationText,
  type TextbookHistory,
  type TextbookOperation,
  valueRead,
} from './textbook-history.ts'

export const MODEL_WORDS: Record<ConsistencyModel, { name: string; rule: string }> = {
  linearizable: {
    name: 'Linearizable',
    rule: 'One order for all, in which each operation takes effect between its start and its end.',
  },
  sequential: {
    name: 'Sequentially consistent',
    rule: 'One order for all, which keeps each process’s own order. Real time plays no part.',
  },
  causal: {
    name: 'Causally consistent',
    rule: 'For each process, an order of all writes and its own reads, with causes first. Real time plays no part.',
  },
}

export const VERDICT_WORDS = { yes: 'yes', no: 'no', unknown: 'unknown', inapplicable: 'not judged' } as const

export function firstValuesText(history: TextbookHistory): string {
  const keys = [...new Set(history.operations.map(({ key }) => key))]
  return keys.length === 0 ? '' : `At first, ${keys.map((key) => `${key} = ${firstValue(history, key)}`).join(', ')}.`
}

/** The witness or the conflict, in sentences. */
export function verdictLines(history: TextbookHistory, model: ConsistencyModel, found: ModelVerdict): string[] {
  switch (found.verdict) {
    case 'inapplicable':
      return model === 'causal'
        ? ['Causal consistency is defined for reads and writes, and this history has a compare-and-set.']
        : ['Linearizability needs the start and the end of each operation, as in W(x)1 @10-20.']
    case 'unknown':
      return ['There are too many orders to try. Shorten the history, or let each write have its own value.']
    case 'yes':
      return found.orders.map(({ process, order }) =>
        process === null
          ? `This order explains every answer: ${namesOf(history, order)}.`
          : `${process} sees ${order.map((i) => operationText(at(history, i))).join(', ')}.`,
      )
    case 'no':
      return [
        ...(found.process === null ? [] : [`No order explains what ${found.process} sees.`]),
        ...conflictLines(history, found.conflict),
      ]
  }
}

const at = ({ operations }: TextbookHistory, i: number) => operations[i] as TextbookOperation

/** `P1’s R(x)1`, with its position if the process has another like it. */
function nameOf(history: TextbookHistory, i: number): string {
  const one = at(history, i)
  const own = history.operations.filter(({ process }) => process === one.process)
  const isRepeated = own.some((other) => other !== one && operationText(other) === operationText(one))
  return `${one.process}’s ${operationText(one)}${isRepeated ? ` (its operation ${own.indexOf(one) + 1})` : ''}`
}

const namesOf = (history: TextbookHistory, some: readonly number[]) => some.map((i) => nameOf(history, i)).join(', ')

function conflictLines(history: TextbookHistory, conflict: Conflict): string[] {
  const steps = 'chain' in conflict ? conflict.chain.map((edge) => edgeText(history, edge)) : []
  switch (conflict.type) {
    case 'unwritten':
      return [`${nameOf(history, conflict.read)} sees a value that nobody writes, and that is not the first value.`]
    case 'overwritten': {
      const read = at(history, conflict.read)
      const value = `${conflict.source === null ? 'the first value ' : ''}${valueRead(read)}`
      return [
        ...steps,
        `So ${nameOf(history, conflict.read)} cannot see ${value}: by then, ${at(history, conflict.by).value} has replaced it.`,
      ]
    }
    case 'cycle':
      return [...steps, 'That is a cycle, so no order fits.']
    case 'exhausted':
      return [
        `Every order fails. ${conflict.longest.length > 0 ? `The search got as far as ${namesOf(history, conflict.longest)}.` : ''}`.trim(),
        `Each operation that may come next would get another answer: ${namesOf(history, conflict.stuck)}.`,
      ]
    case 'sources':
      return [
        `Several writes have the value of ${namesOf(history, conflict.reads)}. Whichever is the source, some process sees an effect before its cause.`,
      ]
  }
}

function edgeText(history: TextbookHistory, edge: Edge): string {
  const from = nameOf(history, edge.from)
  const to = nameOf(history, edge.to)
  switch (edge.type) {
    case 'program':
      return `${from} comes before ${to}, in program order.`
    case 'time':
      return `${from} ends before ${to} starts.`
    case 'readsFrom':
      return `${from} comes before ${to}, which sees its value.`
    case 'replaces':
      return `${from} comes before ${to}, because it still sees an older value.`
    case 'seenLater':
      return `${from} comes before ${to}, because ${nameOf(history, edge.read)} follows both and sees ${at(history, edge.to).value}.`
  }
}
