import { expect, test } from 'vitest'
import {
  bySides,
  cutsOfNewcomer,
  divide,
  keyOf,
  linksAround,
  linksToMend,
  pairsAcross,
  serversOf,
  sidesOf,
  withClients,
} from '../sides.ts'

const both = (a: string, b: string) => [
  { from: a, to: b },
  { from: b, to: a },
]

const process = (id: string, beside: string | null) => ({
  id,
  role: beside === null ? 'server' : 'client',
  beside,
})
const cluster = [
  ...['n1', 'n2', 'n3'].map((id) => process(id, null)),
  ...[1, 2, 3].map((i) => process(`c${i}`, `n${i}`)),
]
const keys = (links: Parameters<typeof keyOf>[0][]) => links.map(keyOf).toSorted()

test('one cut link among three servers leaves them in one group', () => {
  const { groups, within, between } = divide(['n1', 'n2', 'n3'], both('n1', 'n2'))
  expect(groups).toEqual([['n1', 'n2', 'n3']])
  expect(within).toEqual([{ a: 'n1', b: 'n2', ab: true, ba: true }])
  expect(between).toEqual([])
})

test('a server that cannot answer is not in the group of those that it hears', () => {
  const { groups, between } = divide(['n1', 'n2'], [{ from: 'n1', to: 'n2' }])
  expect(groups).toEqual([['n1'], ['n2']])
  expect(between).toEqual([{ a: 'n1', b: 'n2', ab: true, ba: false }])
})

test('a cut between servers is healed together with that of their clients', () => {
  const cuts = [...both('n1', 'n2'), ...both('c1', 'n2'), ...both('n1', 'n3')]
  expect(linksToMend({ processes: cluster, cuts }, both('n1', 'n2'))).toEqual([
    ...both('n1', 'n2'),
    ...both('c1', 'n2'),
  ])
})

test('a client with links of its own does not join two sides', () => {
  const { groups, within } = divide(['w1', 'w2', 'w3'], pairsAcross([['w2'], ['w1', 'w3']]), ['c1'])
  expect(groups).toEqual([['w1', 'w3', 'c1'], ['w2']])
  expect(within).toEqual([])
})

test('sides stand together, and as few servers as possible change places', () => {
  const row = ['n1', 'n2', 'n3', 'n4', 'n5']
  const without = (id: string) => ({ cuts: pairsAcross([[id], row.filter((other) => other !== id)]) })
  expect(bySides(row, without('n2'))).toEqual(['n2', 'n1', 'n3', 'n4', 'n5'])
  expect(bySides(row, without('n4'))).toEqual(['n1', 'n2', 'n3', 'n5', 'n4'])
  expect(sidesOf({ processes: cluster, ...without('n2') })).toEqual([['n1', 'n3'], ['n2']])
})

test('clients are not servers', () => {
  expect(serversOf(cluster)).toEqual(['n1', 'n2', 'n3'])
})

test('a cut one way takes the requests and the answers of clients that go the same way', () => {
  expect(keys(withClients(cluster, [{ from: 'n1', to: 'n2' }]))).toEqual(['c1>n2', 'n1>c2', 'n1>n2'])
})

test('a client keeps its own server when that one is isolated', () => {
  const around = keys(linksAround(cluster, 'n1'))
  expect(around).not.toContain('c1>n1')
  expect(around).not.toContain('n1>c1')
  expect(around).toContain('c1>n2')
  expect(around).toContain('c3>n1')
})

test('a client that is isolated loses every server', () => {
  expect(keys(linksAround(cluster, 'c1'))).toEqual(['c1>n1', 'c1>n2', 'c1>n3', 'n1>c1', 'n2>c1', 'n3>c1'])
})

test('groups are cut from each other and whole inside', () => {
  const across = keys(withClients(cluster, pairsAcross([['n1', 'n2'], ['n3']])))
  expect(across.filter((key) => /^n\d>n\d$/.test(key))).toEqual(['n1>n3', 'n2>n3', 'n3>n1', 'n3>n2'])
})

test('also cuts a server off from a client that is beside no server', () => {
  const processes = [{ id: 'n1' }, { id: 'c1', role: 'client' }]
  expect(keys(linksAround(processes, 'n1'))).toEqual(['c1>n1', 'n1>c1'])
})

test('a new server and its client get the cuts that they would have had from the start', () => {
  const server = process('n4', null)
  const client = process('c4', 'n4')
  const cuts = withClients(cluster, pairsAcross([['n1'], ['n2', 'n3']]))
  cuts.push(...cutsOfNewcomer({ processes: cluster, cuts }, server, 'n3'))
  cuts.push(...cutsOfNewcomer({ processes: [...cluster, server], cuts }, client, 'n3'))
  expect(keys(cuts)).toEqual(keys(withClients([...cluster, server, client], pairsAcross([['n1'], ['n2', 'n3', 'n4']]))))
})
