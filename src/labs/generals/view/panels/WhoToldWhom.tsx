import { DataTable } from '../../../../ui/index.ts'
import type { CouncilView } from '../../view-model/view-types.ts'

/** The commander's order as each general passed it on. A row with two different orders exposes its sender. */
export function WhoToldWhom({ ids, told }: { ids: readonly string[]; told: CouncilView['told'] }) {
  const order = (from: string, to: string) => told.find((one) => one.from === from && one.to === to)?.value ?? '–'
  const differs = (from: string) => new Set(told.filter((one) => one.from === from).map(({ value }) => value)).size > 1
  return (
    <>
      <h3 className="section-title">Who told whom</h3>
      <DataTable
        dense
        className="generals-told"
        rows={ids}
        rowMarks={(from) => ({ 'data-differs': differs(from) || undefined })}
        columns={[
          {
            title: 'From',
            cell: (from) => (
              <>
                {from}
                {differs(from) && <small> differs</small>}
              </>
            ),
          },
          ...ids.slice(1).map((to) => ({
            title: `to ${to}`,
            cell: (from: string) => (ids.length > 5 ? order(from, to)[0] : order(from, to)),
            marks: (from: string) => ({ 'aria-label': order(from, to) }),
          })),
        ]}
      />
    </>
  )
}
