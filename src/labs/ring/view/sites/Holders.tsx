import { fitLine, Label, type SiteLayout, tagWidth } from '../../../../ui/index.ts'
import type { Cell } from '../../view-model/table/cells.ts'
import { ownerColor } from '../colours.ts'
import { holderOf, type Subject } from '../picture/subject.ts'
import { NAMED, Robot } from '../stage/Robot.tsx'
import { cellWordings, KINDS } from '../table/cell-words.ts'

type Detail = SiteLayout['detail']

/** The servers, each with its copy of the key on stage. */
export function Holders({ subject, detail }: { subject: Subject; detail: Detail }) {
  const { view, chosen } = subject
  const size = Math.max(NAMED, detail.size)
  return view.servers.map((server, i) => {
    const { cell, ...holder } = holderOf(subject, server.id)
    return (
      <Robot key={server.id} {...{ view, server }} {...holder} size={size} color={ownerColor(i)}>
        {chosen && cell && <Copy cell={cell} name={chosen.key} detail={detail} />}
      </Robot>
    )
  })
}

/** Below its server, or without room there, on its head. */
function Copy({ cell, name, detail: { size, step, words } }: { cell: Cell; name: string; detail: Detail }) {
  const text = fitLine([...cellWordings(cell), KINDS[cell.kind][0]], step - 8, 14)
  const width = Math.min(step - 2, tagWidth(text))
  const height = words > 0 ? 19 : 17
  return (
    <g className="ring-cards" transform={`translate(0 ${words > 0 ? size / 2 + 10.5 : -size / 2 - 2})`}>
      <g className="ring-cell" data-kind={cell.kind} data-lit>
        <rect x={-width / 2} y={-height / 2} rx={height / 2} {...{ width, height }} />
        <Label text={text} size={14} weight={640} />
      </g>
      {words > 0 && <Label text={name} className="note" y={19} size={14} width={step - 2} />}
    </g>
  )
}
