import { expect, it } from 'vitest'
import { Log } from '../base/log.ts'
import type { LabTypes } from '../kernel/types.ts'
import { monitor } from './monitor.ts'

const ABOUT = { name: 'Test', says: '', source: '', on: [], watch: () => null }

it('has no memory by default', () => {
  const plain = monitor<LabTypes>(ABOUT)
  expect(plain.copy(plain.begin())).toBeNull()
})

it('copies a memory that is a map', () => {
  const memory = new Map([['n1', 1]])
  const copy = monitor<LabTypes, typeof memory>({ ...ABOUT, begin: () => memory }).copy(memory)
  memory.set('n1', 2)
  expect(copy).toEqual(new Map([['n1', 1]]))
})

it('copies the fields of a memory, and the maps, sets and logs in them', () => {
  const memory = { count: 0, terms: new Map<string, number>(), seen: new Set<string>(), log: new Log<number>() }
  const copy = monitor<LabTypes, typeof memory>({ ...ABOUT, begin: () => memory }).copy(memory) as typeof memory
  memory.count++
  memory.terms.set('n1', 1)
  memory.seen.add('n1')
  memory.log.append(1)
  expect([copy.count, copy.terms.size, copy.seen.size, copy.log.length]).toEqual([0, 0, 0, 0])
})
