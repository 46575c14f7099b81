import { expect, it } from 'vitest'
import { briefNames, reportNamer, withNames } from '../../../base/names.ts'
import { fitName, nameLines } from './fit-name.ts'
import { fitLine } from './fit.ts'
import { textWidth } from './measure.ts'

function among<T>(names: readonly string[], write: () => T): T {
  const own = Object.fromEntries(names.map((name, i) => [`n${i + 1}`, name]))
  return withNames(reportNamer(own), write)
}

it.each([
  ['n1', 12, 2, ['etcd-fra-001']],
  ['n1', 7, 2, ['etcd-', 'fra-001']],
  ['n1', 5, 3, ['etcd-', 'fra-', '001']],
  ['n2', 8, 2, ['postgres', 'main']],
  ['n2', 5, 2, ['pos…n']],
  ['n10', 2, 2, ['n10']],
])('fits %s into %i letters and %i lines', (id, letters, most, lines) => {
  expect(
    among(['etcd-fra-001', 'postgresmain'], () => nameLines(id, textWidth('x'.repeat(letters), 14), 14, most)),
  ).toEqual(lines)
})

it.each([
  [['etcd-iad-001', 'etcd-ams-001', 'etcd-ams-002'], 11, 'for iad-001'],
  [['etcd-iad-001', 'etcd-ams-001', 'postgresmain'], 10, 'for …d-001'],
  [['database11', 'database21', 'database31'], 7, 'for 11'],
  [['eu-a-db', 'eu-ab-db', 'eu-ac-db'], 7, 'for a'],
])('never shortens one of %j to what fits another', ([n1 = '', n2 = '', n3 = ''], letters, text) => {
  expect(among([n1, n2, n3], () => fitLine(`for ${n1}`, textWidth('x'.repeat(letters), 14), 14))).toBe(text)
})

it.each([
  ['kube-cp-1 kube-cp-2 kube-cp-3', 2, '1 2 3'],
  ['kube-cp-1 kube-cp-2 witness', 2, '1 2 ws'],
  ['fra-1 fra-2 dub-1', 2, 'f1 f2 d1'],
  ['nyc-1 nyc-2 chi-1', 2, 'N1 N2 C1'],
  ['10.0.1.23 10.0.2.23 10.0.2.24', 5, '1.23 2.23 2.24'],
  ['ip-10-0-1-23 ip-10-0-2-41 ip-10-0-3-7', 2, '23 41 7'],
  ['db.eu.example.com db.us.example.com', 6, 'eu us'],
])('shortens %s to what tells them apart in %i letters', (all, letters, short) => {
  const names = all.split(' ')
  const width = textWidth('x'.repeat(letters), 14)
  expect(among(names, () => names.map((_, i) => fitName(`n${i + 1}`, width, 14))).join(' ')).toBe(short)
})

it.each([
  ['ip-10-0-1-23.ec2.internal ip-10-0-1-2.ec2.internal 10.0.1.24', 'ip-10-0-1-23 ip-10-0-1-2 10.0.1.24'],
  ['etcd.eu.internal.example.com etcd.us.internal.example.com shop', 'etcd.eu etcd.us shop'],
  ['n2.etcd.internal.example.com n1.etcd.internal.example.com', 'n2.etcd n1.etcd'],
  ['gke-production-default-pool-x7k2 gke-production-default-pool-9fq1', '…lt-pool-x7k2 …lt-pool-9fq1'],
  ['db1.example.com db2.example.com', 'db1.example.com db2.example.com'],
])('shows %s as %s', (names, brief) => {
  expect(briefNames(names.split(' ')).join(' ')).toBe(brief)
})
