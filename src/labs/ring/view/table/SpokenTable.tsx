import { who } from '../../../../kit/index.ts'
import { memoByValue, sideSign } from '../../../../ui/index.ts'
import { keysInView } from '../../view-model/table/excerpt.ts'
import type { Subject } from '../picture/subject.ts'
import { describeCell, noQuorumText, quorumWordings, REPLIES } from './cell-words.ts'
import { type Column, tableColumns, tableRow } from './table-model.ts'

const [MOST_ROWS, MOST_COLUMNS] = [48, 16]

/** The table for screen readers, with whole values. */
export function SpokenTable({ subject }: { subject: Subject }) {
  const { view, keys, chosen, quorums } = subject
  const columns = tableColumns(subject, MOST_COLUMNS)
  const rows = keysInView(keys, MOST_ROWS, chosen, view).map((key) => tableRow(subject, key, columns))
  const isExcerpt = keys.length > MOST_ROWS || view.servers.length > MOST_COLUMNS
  const repliesOf = (id: string) =>
    quorums
      .filter(({ servers }) => servers.includes(id))
      .map((one) => `; ${REPLIES[one.type]} ${quorumWordings(one).at(-1)}`)
      .join('')
  return (
    <div className="visually-hidden">
      <table>
        <caption>Who stores what{isExcerpt && ', in part. The panel Keys lists all'}</caption>
        <thead>
          <tr>
            {['Key', 'Hash', ...columns.map(describeColumn)].map((text) => (
              <th key={text} scope="col">
                {text}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, hash, lacksQuorum, loss, cells }) => (
            <SpokenRow
              key={name}
              name={name}
              hash={loss || lacksQuorum ? `${hash}; ${loss?.[0] ?? noQuorumText(view)}` : hash}
              cells={cells.map((cell) => [
                cell.server,
                describeCell(cell) + (name === chosen?.key ? repliesOf(cell.server) : ''),
              ])}
            />
          ))}
        </tbody>
      </table>
    </div>
  )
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

const SpokenRow = memoByValue(function SpokenRow(props: {
  name: string
  hash: string
  cells: [server: string, text: string][]
}) {
  return (
    <tr>
      <th scope="row">{props.name}</th>
      <td>{props.hash}</td>
      {props.cells.map(([server, text]) => (
        <td key={server}>{text}</td>
      ))}
    </tr>
  )
})
