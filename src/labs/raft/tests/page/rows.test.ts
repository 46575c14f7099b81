import { expect, it } from 'vitest'
import { observe } from '../../view-model/observe.ts'
import { looksCommitted } from '../../view/describe.ts'
import { ofDeleted, REMARKS } from '../../view/rows/remarks.ts'
import { Cluster } from '../cluster.testing.ts'

const see = ({ sim, watch }: Cluster) => observe(sim, {}, { shown: (name) => watch.shown(name) })

function shadingOf(cluster: Cluster, id: string): boolean[] {
  const view = see(cluster)
  return view.servers.flatMap((server) =>
    server.id === id ? server.recent.map((entry) => looksCommitted(entry, server, view)) : [],
  )
}

it('a crashed server’s entries stay as it last knew them', () => {
  const cluster = new Cluster(5)
  const leader = cluster.elect()
  cluster.until(() => cluster.server(leader).commitIndex === 1, 'a commit')
  const follower = cluster.servers.find((id) => id !== leader && cluster.sim.durable(id)?.log.length === 1) ?? ''
  for (const process of [leader, follower]) cluster.sim.apply({ type: 'crash', process })
  for (const wait of [0, 2000]) {
    cluster.run(wait)
    expect([shadingOf(cluster, leader), shadingOf(cluster, follower)]).toEqual([[true], [false]])
  }
  expect(see(cluster).reigns.map(({ leaders }) => leaders)).toEqual([[leader], [cluster.leader]])
})

it('a deleted write stays in view during the rest of a repair', () => {
  const deleted = [2, 3].map((index) => ({ index, term: 1 }))
  for (const latest of [deleted, []])
    expect(ofDeleted({ erased: [{ index: 2, client: 'c1', text: 'x ← 7' }] }, latest)?.short).toBe('Erased c1’s x = 7')
  expect(ofDeleted({ erased: [] }, deleted)?.short).toBe('Erased my entries 2 to 3')
  expect(ofDeleted({ erased: [] }, [])).toBeNull()
})

it('a no-op that is deleted with a write has its own tile', () => {
  const deleted = [2, 3].map((index) => ({ index, term: 3 }))
  const remark = ofDeleted({ erased: [{ index: 3, client: 'c1', text: 'x ← 8' }] }, deleted)
  expect(remark?.lost?.map(({ words }) => words[0])).toEqual(['term 3', 'c1’s x = 8'])
  expect(remark?.short).toBe('Erased c1’s x = 8')
})

it('possible winners are ranked by their last term, and then by length', () => {
  const view = see(new Cluster(3))
  const ends = [
    { lastTerm: 1, lastIndex: 9 },
    { lastTerm: 2, lastIndex: 2 },
    { lastTerm: 2, lastIndex: 3 },
  ]
  const servers = view.servers.map((server, i) => ({ ...server, ...ends[i] }))
  expect(servers.map((server) => REMARKS.winners(server, { ...view, servers }).short)).toEqual([
    '✕ Cannot win, 1 vote: n1',
    '✓ Can win, 2 votes: n1, n2',
    '✓ Can win, 3 votes: n1, n2, n3',
  ])
})

it('every copy of an entry names its request, even on a crashed server', () => {
  const cluster = new Cluster(3)
  const leader = cluster.elect()
  for (const value of ['a', 'b']) cluster.ask('c1', { type: 'put', key: 'x', value }, leader).run(500)
  cluster.sim.apply({ type: 'crash', process: leader })
  for (const { recent } of see(cluster).servers)
    expect(recent.map(({ client, serial }) => `${client}#${serial}`)).toEqual(['#0', 'c1#1', 'c1#2'])
})
