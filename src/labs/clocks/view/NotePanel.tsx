import { groups } from 'd3'
import { capitalize, must, plural } from '../../../kit/index.ts'
import { DataTable, type LabProps, Section } from '../../../ui/index.ts'
import { vectorText } from '../narration/labels.ts'
import { type ClocksConfig, isLastWrite } from '../protocol/config.ts'
import { compareStamps, type Version, versionId, versionsOf } from '../protocol/conflicts.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { readingOf } from '../view-model/order.ts'
import { scrollsByKeyboard } from './scrolls.ts'
import { keyOf } from '../view-model/words.ts'

/** The versions of a note, with their holders, histories and stamps. */
export function NotePanel({ view, world }: LabProps<ClocksView>) {
  const key = keyOf(view)
  const config = world.config as ClocksConfig
  const lastWrite = isLastWrite(config)
  const ids = view.friends.map(({ id }) => id)
  const clock = lastWrite ? config.stamp : 'wall'
  const held = view.friends.flatMap(({ id, notes }) => versionsOf(notes, key).map((version) => ({ id, version })))
  const rows = groups(held, ({ version }) => versionId(version))
    .map(([, copies]) => ({ version: must(copies[0], 'a holder').version, by: copies.map(({ id }) => id) }))
    .toSorted((a, b) => compareStamps(a.version, b.version, config.stamp))
  return (
    <Section title={key}>
      {rows.length === 0 && <p className="dim">Nobody has decided anything yet.</p>}
      {rows.length > 0 && (
        <div className="clocks-scroll" ref={scrollsByKeyboard}>
          <DataTable
            dense
            label={`Versions of ${key}`}
            rows={rows}
            columns={[
              { title: 'Plan', cell: ({ version }) => version.value },
              { title: 'by', cell: ({ version }) => capitalize(version.writer) },
              { title: 'held by', cell: ({ by }) => by.map(capitalize).join(', ') },
              { title: 'history', cell: ({ version }) => historyOf(version) },
              { title: 'version vector', cell: ({ version }) => vectorText(version.vector, ids) },
              {
                title: lastWrite ? `${clock} stamp` : 'wall, ms',
                cell: ({ version }) => readingOf(clock, { ...version.stamps, vector: {} }, []),
              },
            ]}
          />
        </div>
      )}
      <p className="dim clocks-small">
        {lastWrite
          ? 'The last write wins: a friend keeps the plan with the higher timestamp and drops the other.'
          : 'A plan’s history counts the plans that led to it, and itself. A plan replaces another if its history includes the other’s.'}
      </p>
    </Section>
  )
}

/** A version vector in words, because the stage's vectors count all events: `1 plan by Alice, 2 by Ben`. */
const historyOf = ({ vector }: Version): string =>
  Object.entries(vector)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, count], i) => `${i === 0 ? plural(count, 'plan') : count} by ${capitalize(name)}`)
    .join(', ')
