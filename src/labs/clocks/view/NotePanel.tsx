import { DataTable } from '../../../ui/controls/DataTable.tsx'
import type { LabProps } from '../../../ui/lab-view.ts'
import { type ClocksConfig, isLastWrite } from '../protocol/config.ts'
import { compareStamps, type Version, versionId, versionsOf } from '../protocol/conflicts.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { readingOf } from './order.ts'
import { scrollsByKeyboard } from './scrolls.ts'
import { keyOf, vectorText } from './words.ts'

/** The versions of a note, with their holders, vectors and stamps. */
export function NotePanel({ view, world }: LabProps<ClocksView>) {
  const key = keyOf(view)
  const config = world.config as ClocksConfig
  const lastWrite = isLastWrite(config)
  const friends = view.friends.map(({ id }) => id).join(', ')
  const versions = new Map<string, { version: Version; by: string[] }>()
  for (const { id, notes } of view.friends) {
    for (const version of versionsOf(notes, key)) {
      const known = versions.get(versionId(version))
      if (known === undefined) versions.set(versionId(version), { version, by: [id] })
      else known.by.push(id)
    }
  }
  const rows = [...versions.values()].toSorted((a, b) => compareStamps(a.version, b.version, config.stamp))
  return (
    <section className="section">
      <h3 className="section-title">{key}</h3>
      {rows.length === 0 && <p className="dim">Nobody has decided anything yet.</p>}
      {rows.length > 0 && (
        <div className="clocks-scroll" ref={scrollsByKeyboard}>
          <DataTable
            dense
            className="clocks-table"
            label={`Versions of ${key}`}
            rows={rows}
            rowKey={({ version }) => versionId(version)}
            columns={[
              { title: 'Plan', cell: ({ version }) => version.value },
              { title: 'by', cell: ({ version }) => version.writer },
              { title: 'held by', cell: ({ by }) => by.join(', ') },
              { title: 'vector', cell: ({ version }) => vectorText(version.vector) },
              {
                title: lastWrite ? `${config.stamp} stamp` : 'wall, ms',
                cell: ({ version }) =>
                  readingOf(lastWrite ? config.stamp : 'wall', { ...version.stamps, vector: {} }, []),
              },
            ]}
          />
        </div>
      )}
      <p className="dim clocks-small">
        {lastWrite
          ? 'The last write wins: a friend keeps the plan with the higher timestamp and drops the other.'
          : 'A1 B2 means: this plan builds on one decision by Alice and two by Ben. A plan replaces another if it has seen every decision that the other has.'}
      </p>
      <p className="dim clocks-small">
        These vectors count decisions. “Vector” in the diagram counts all events, in this order: {friends}.
      </p>
    </section>
  )
}
