import { Label, Person, Stroke } from '../../../../ui/index.ts'
import { short } from '../../narration/labels.ts'
import type { WorkbenchView } from '../../view-model/view-types.ts'
import { actorOf, clientName, diskText } from '../describe.ts'
import type { ClusterLayout, ColumnsLayout } from './cluster-layout.ts'
import { Ticket } from './Drawers.tsx'

/** Below each server: its disk, the last ids that it gave out, and the client that got them. */
export function Columns(props: { view: WorkbenchView; layout: ClusterLayout; columns: ColumnsLayout }) {
  const { view, layout, columns } = props
  const { top, bottom, floor, tall } = columns
  const given = view.clients
    .flatMap(({ exchanges }) => exchanges.filter(({ verdict }) => verdict === 'ok'))
    .toSorted((a, b) => a.at - b.at)
  const isRepeated = (id: string | null) => given.filter(({ reply }) => reply === id).length > 1
  return view.servers.map(({ id, disk }) => {
    const own = given.filter(({ server }) => server === id)
    const repeats = own.filter(({ reply }) => isRepeated(reply))
    const isBad = repeats.length > 0
    const shown = isBad ? repeats.slice(bottom - top > 110 ? -2 : -1) : own.slice(-1)
    const name = clientName(view, shown.at(-1)?.client ?? view.clients.find(({ beside }) => beside === id)?.id)
    const label = `${name} got from ${id}: ${shown.map(({ reply }) => reply).join(', ') || 'nothing'}`
    const color = isBad ? 'var(--bad)' : shown.length > 0 ? 'var(--violet)' : 'var(--field)'
    const saved = short(`saved ${disk === null ? 'nothing' : diskText(disk)}`, 15)
    const head = shown.length > 0 ? 'm-8,-10l8,10 8,-10' : ''
    return (
      <g key={id} role="img" aria-label={label} transform={`translate(${layout.spots.get(id)?.x ?? 0} 0)`}>
        <Label text={saved} className="note" y={top - 19} size={14} />
        <Stroke d={`M0,${top}V${bottom}${head}`} color={color} width={3} dash={!head && '0 9'} />
        {shown.map(({ at, reply }, n) => (
          <g key={at} transform={`translate(0 ${(top + bottom) / 2 - 5 + (n - (shown.length - 1) / 2) * 46})`}>
            <Ticket id={reply ?? ''} half={21} isRepeated={isBad} />
          </g>
        ))}
        <Person y={floor} size={tall} who={actorOf(name)} mood={isBad ? 'worried' : 'calm'} />
        <Label text={name} y={floor + 17} size={17} weight={700} />
      </g>
    )
  })
}
