import { castName } from '../../../kit/index.ts'
import { type Column, DataTable, type LabProps, Section } from '../../../ui/index.ts'
import { idText, shortText } from '../narration/words.ts'
import { isVisible } from '../protocol/char-list.ts'
import type { CrdtView, DeviceView } from '../view-model/view-types.ts'

const tombstonesOf = ({ chars, items }: DeviceView): number =>
  chars.filter((char) => !isVisible(char)).length +
  items.flatMap(({ tags }) => tags).filter(({ removed }) => removed).length

const vectorOf = ({ seen }: DeviceView): string =>
  Object.keys(seen)
    .toSorted()
    .map((actor) => idText({ actor, counter: seen[actor] ?? 0 }))
    .join(' ') || '–'

const COLUMNS: readonly Column<DeviceView>[] = [
  { title: 'Laptop', cell: ({ id }) => castName(id) },
  { title: 'value', cell: ({ value }) => shortText(value, 600) },
  { title: 'version vector', cell: vectorOf },
  { title: 'tombstones', cell: tombstonesOf },
]

export function StoredPanel({ view }: LabProps<CrdtView>) {
  return (
    <Section title="What each laptop stores">
      <DataTable columns={COLUMNS} rows={view.devices} />
    </Section>
  )
}
