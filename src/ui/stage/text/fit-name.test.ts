import { afterEach, expect, it } from 'vitest'
import { NO_LABELS, setLabels } from '../../../base/names.ts'
import { nameLines } from './fit-name.ts'
import { fitLine } from './fit.ts'
import { textWidth } from './measure.ts'

afterEach(() => setLabels(NO_LABELS))

it.each([
  ['n1', 12, 2, ['etcd-fra-001']],
  ['n1', 7, 2, ['etcd-', 'fra-001']],
  ['n1', 5, 3, ['etcd-', 'fra-', '001']],
  ['n2', 8, 2, ['postgres', 'main']],
  ['n2', 5, 2, ['pos…n']],
  ['n10', 2, 2, ['n10']],
])('fits %s into %i letters and %i lines', (id, letters, most, lines) => {
  setLabels({ ...NO_LABELS, names: { n1: 'etcd-fra-001', n2: 'postgresmain' } })
  expect(nameLines(id, textWidth('x'.repeat(letters), 14), 14, most)).toEqual(lines)
})

it.each([
  [['etcd-iad-001', 'etcd-ams-001', 'etcd-ams-002'], 11, 'for iad-001'],
  [['etcd-iad-001', 'etcd-ams-001', 'postgresmain'], 10, 'for …d-001'],
  [['database11', 'database21', 'database31'], 7, 'for …11'],
  [['eu-a-db', 'eu-ab-db', 'eu-ac-db'], 7, 'for …'],
])('never shortens one of %j to what fits another', ([n1 = '', n2 = '', n3 = ''], letters, text) => {
  setLabels({ ...NO_LABELS, names: { n1, n2, n3 } })
  expect(fitLine(`for ${n1}`, textWidth('x'.repeat(letters), 14), 14)).toBe(text)
})
