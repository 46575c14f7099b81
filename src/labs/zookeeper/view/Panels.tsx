import { who } from '../../../kit/index.ts'
import { type Column, DataTable, type LabProps, Section } from '../../../ui/index.ts'
import { zxidText } from '../protocol/data/zxid.ts'
import type { Entry, Row, Ticket, ZooView } from '../view-model/view-types.ts'

type Write = NonNullable<ZooView['store']>['writes'][number]

export function TreePanel({ view: { rows, servers, moreRows } }: LabProps<ZooView>) {
  const columns: Column<Row>[] = [
    { title: 'Znode', cell: ({ path }) => path },
    { title: 'Kind', cell: ({ mode, owner }) => (owner === null ? mode : `ephemeral, ${who(owner)}`) },
    ...servers.map(
      ({ id }, i): Column<Row> => ({
        title: id,
        cell: ({ copies }) => (copies[i] ? `${copies[i].data || '–'} (v${copies[i].version})` : 'missing'),
      }),
    ),
    { title: 'ACL', cell: ({ acl }) => acl ?? 'open' },
  ]
  return (
    <Section title="The tree on each server">
      <DataTable columns={columns} rows={rows} dense />
      {moreRows > 0 && <p>{moreRows} more znodes. The console lists them all with ls -R /.</p>}
    </Section>
  )
}

export function LogPanel({ view: { servers } }: LabProps<ZooView>) {
  const entries = new Map(servers.flatMap(({ log }) => log.map((entry) => [entry.zxid, entry] as const)))
  const columns: Column<Entry>[] = [
    { title: 'zxid', cell: ({ zxid }) => zxidText(zxid) },
    { title: 'Transaction', cell: ({ text }) => text },
    ...servers.map(
      ({ id, log, snapshot }): Column<Entry> => ({
        title: id,
        cell({ zxid }) {
          const own = log.find((entry) => entry.zxid === zxid)
          return own === undefined ? (zxid <= snapshot ? 'older' : '–') : own.committed ? 'committed' : 'logged'
        },
      }),
    ),
  ]
  return (
    <Section title="The end of each log">
      <DataTable columns={columns} rows={[...entries.values()].toSorted((a, b) => a.zxid - b.zxid)} dense />
    </Section>
  )
}

const TICKETS: readonly Column<Ticket>[] = [
  { title: 'Znode', cell: ({ path }) => path },
  { title: 'Owner', cell: ({ owner, deleted }) => `${who(owner ?? 'nobody')}${deleted ? ', deleted' : ''}` },
]

const WRITES: readonly Column<Write>[] = [
  { title: 'Writer', cell: ({ by }) => who(by) },
  { title: 'Token', cell: ({ number }) => number },
  {
    title: 'Writes',
    cell: ({ count, verdict }) => `${count} ${verdict === 'stale' ? 'accepted out of turn' : verdict}`,
  },
]

export function QueuePanel({ view: { queue, store } }: LabProps<ZooView>) {
  return (
    <Section title={`The children of ${queue.path}`}>
      <DataTable columns={TICKETS} rows={queue.tickets} dense />
      {store !== null && <h3 className="section-title">The shared store’s latest writes</h3>}
      {store !== null && <DataTable columns={WRITES} rows={store.writes} dense />}
    </Section>
  )
}
