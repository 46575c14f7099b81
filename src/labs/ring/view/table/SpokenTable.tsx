import { who } from '../../../../kit/index.ts'
import { DataTable, memoByValue, sideSign } from '../../../../ui/index.ts'
import { keysInView } from '../../view-model/table/excerpt.ts'
import type { Subject } from '../picture/subject.ts'
import { describeCell, noQuorumText, quorumWordings, replyWordings } from './cell-words.ts'
import { type Column, tableColumns, tableRow } from './table-model.ts'

const MOST_ROWS = 48
const MOST_COLUMNS = 16

/** The table for screen readers, with whole values. */
export function SpokenTable({ subject }: { subject: Subject }) {
  const { view, keys, chosen, quorums } = subject
  const columns = tableColumns(subject, MOST_COLUMNS)
  const rows = keysInView(keys, MOST_ROWS, chosen, view).map((key) => tableRow(subject, key, columns))
  const isExcerpt = keys.length > MOST_ROWS || view.servers.length > MOST_COLUMNS
  const repliesOf = (id: string) =>
    quorums
      .filter(({ servers }) => servers.includes(id))
      .map((one) => {
        const [reply] = replyWordings(one, id)
        const request = quorumWordings(one).at(-1)
        return one.updated.includes(id) ? `; answered ${request}: ${reply}` : `; ${reply} ${request}`
      })
      .join('')
  const lines = rows.map(({ name, hash, lacksQuorum, loss, cells }) => [
    name,
    loss || lacksQuorum ? `${hash}; ${loss?.[0] ?? noQuorumText(view)}` : hash,
    ...cells.map((cell) => describeCell(cell) + (name === chosen?.key ? repliesOf(cell.server) : '')),
  ])
  const caption = `Who stores what${isExcerpt ? ', in part. The panel Keys lists all' : ''}`
  return <Hidden {...{ caption, lines }} heads={['Key', 'Hash', ...columns.map(describeColumn)]} />
}

const describeColumn = ({ id, position, status, hasLeft, side }: Column): string =>
  [
    position ? `${who(id)} at ${position}` : who(id),
    status !== 'up' && status,
    hasLeft && 'has left',
    side !== undefined && `on side ${sideSign(side)}`,
  ]
    .filter(Boolean)
    .join(', ')

const Hidden = memoByValue(function Hidden(props: { caption: string; heads: string[]; lines: string[][] }) {
  const columns = props.heads.map((title, i) => ({ title, cell: (line: string[]) => line[i] }))
  return (
    <div className="visually-hidden">
      <DataTable caption={props.caption} columns={columns} rows={props.lines} />
    </div>
  )
})
