import { PanelDrawing, Table, type TableData } from '../../../../ui/index.ts'

/** The stage's table in a panel, for rows that have bars. */
export function PanelTable(table: TableData) {
  const height = 28 * (table.rows.length + (table.heads ? 1 : 0)) + 12
  return (
    <PanelDrawing height={height}>
      {(width) => (
        <g className="drawing">
          <Table {...table} box={{ x: 0, y: 0, width, height }} size={14} />
        </g>
      )}
    </PanelDrawing>
  )
}
