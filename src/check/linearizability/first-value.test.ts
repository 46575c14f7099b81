import { describe, expect, it } from 'vitest'
import { inferFirstValue, readInitial, valuesIn } from './first-value.ts'
import { modelFor } from '../formats/history-file.ts'
import { judgeLevels } from '../consistency/levels.ts'
import { checkHistory } from './linearizability.ts'
import { models } from '../models.ts'
import { operationsIn } from '../formats/read-history.testing.ts'

/** `0iw1` means process 0, invoke, write, 1. A key may precede the value: `0iwx=1`. */
function history(text: string) {
  const types: Record<string, string> = { i: 'invoke', o: 'ok', f: 'fail', n: 'info' }
  const names: Record<string, string> = { r: 'read', w: 'write', c: 'cas' }
  const events = text.split(' ').map((word) => {
    const [, process, type = '', f = '', key, value = ''] = /^(\d)([iofn])([rwc])(?:(\w)=)?(.*)$/.exec(word) ?? []
    const told = f === 'c' ? `[${value.split('').join(' ')}]` : value === '' ? 'nil' : value
    const at = key === undefined ? '' : `:key "${key}" `
    return `{:process ${process} :type :${types[type]} :f :${names[f]} ${at}:value ${told}}`
  })
  return operationsIn(events.join('\n'))
}

const inferred = (text: string): unknown => {
  const { operations, failed } = history(text)
  return inferFirstValue(operations, failed)
}

describe('the first value', () => {
  it.each([
    ['0ir 0or0 1ic03 1oc03 0ir 0or3', { value: 0, place: 0 }],
    // A successful compare-and-swap also observes the value.
    ['1ic03 1oc03 0ir 0or3', { value: 0, place: 0 }],
    // Somebody writes the same value later.
    ['0ir 0or0 1iw0 1ow0', { value: 0, place: 0 }],
    ['0irx=1 0orx=7 0iry=1 0ory=7', { value: 7, place: 0 }],
  ])('%s shows it', (text, expected) => {
    expect(inferred(text)).toEqual(expected)
  })

  it.each([
    ['nobody reads', '0iw1 0ow1'],
    ['the first answer was nothing', '0ir 0or 0ir 0or5'],
    ['a write was done before', '0iw1 0ow1 1ir 1or2'],
    ['somebody was writing the value', '0iw3 1ir 1or3 0ow3'],
    ['somebody had tried to write the value', '1ir 0iw3 0fw3 1or3'],
    ['keys show different values', '0irx=1 0orx=7 0iry=1 0ory=8'],
  ])('is not inferred where %s', (_, text) => {
    expect(inferred(text)).toBeNull()
  })

  it('is what the model begins with, also for the weaker levels', () => {
    const read = history('0ir 0or0 0iw1 0ow1 1ir 1or0')
    const plain = modelFor('register', read)
    const model = modelFor('register', read, { value: 0 })
    if (!model.ok || !plain.ok) throw new Error('expected a model')
    const found = checkHistory(model.value, read.operations)
    // Only the last read is stale.
    expect(found.partitions).toMatchObject([{ verdict: 'illegal', longest: [0, 1], stuck: 2 }])
    expect(judgeLevels(model.value, read.operations, found)?.strongest).toEqual(['causal'])
    expect(judgeLevels(plain.value, read.operations, found)?.strongest).toEqual([])
    expect(checkHistory({ ...models.register, init: () => 0 }, read.operations.slice(0, 1)).verdict).toBe('ok')
  })

  it('is typed as the history writes its values, with or without quotes', () => {
    const numbers = valuesIn(history('0ir 0or1').operations)
    const texts = valuesIn(history('0ir 0or"1"').operations)
    expect(['1', 'nil', '"a"', 'a', 'two words', '[1 2]'].map((text) => readInitial(text, numbers))).toEqual([
      1,
      null,
      'a',
      'a',
      'two words',
      [1, 2],
    ])
    expect(readInitial('1', texts)).toBe('1')
  })
})
