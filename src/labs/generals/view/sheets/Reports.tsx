import { castName, plural } from '../../../../kit/index.ts'
import {
  Arrow,
  between,
  type Cell,
  hueColor,
  hueInk,
  Label,
  Machine,
  middleOf,
  Person,
  Pill,
  type Point,
  TableStage,
  useShows,
} from '../../../../ui/index.ts'
import { requestHue, wordsOf } from '../../narration/labels.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import { personOf } from '../../view-model/describe.ts'
import { MachineMask } from '../figures/Mask.tsx'
import { type Progress, progressOf } from '../../view-model/progress.ts'
import { Sheet, type SheetProps } from './Sheet.tsx'

function Robot(props: Point & { of: SheetProps; id: string; size: number; crowned?: boolean }) {
  const { id, x, y, size, crowned = false } = props
  const { status = 'up', traitor = null } = personOf(props.of.view, id) ?? {}
  const isMasked = useShows('masks') && traitor !== null
  const color = hueColor(isMasked ? 0 : 6)
  return (
    <g transform={`translate(${x} ${y})`}>
      <Machine {...{ size, color, status, crowned }} text={id} filled={isMasked} />
      {isMasked && <MachineMask size={size} />}
    </g>
  )
}

/** Number 1 across a view change: the votes that each replica has counted or reported, and its sale. */
export function ViewChange(props: SheetProps) {
  const { log } = props.view
  const hasProposal = useShows('conclusion')
  if (log === null) return null
  const all = progressOf(props.view, log, log.numbers[0]?.cells ?? [])
  const [leader] = log.replicas.filter(({ leads }) => leads).toSorted((a, b) => b.view - a.view)
  const proposal = hasProposal && wordsOf(all.find(({ id }) => id === leader?.id)?.told ?? '')
  const title = leader
    ? `View ${leader.view}: ${leader.id} leads${proposal ? `, and proposes ${proposal}` : ''}`
    : 'Nobody leads'
  const isReporting = log.reports.length > 0 && log.split === null
  const rows = all.map((one) => {
    const { id, isLoyal, executed } = one
    const isCutOff = all.every(
      (other) => other.id === id || props.world.cuts.some(({ from, to }) => from === id && to === other.id),
    )
    const votes = isReporting
      ? log.reports.find(({ from }) => from === id)
      : isLoyal && { digest: one.told, voters: one.voters }
    const sale = isLoyal && hasProposal ? executed : null
    const robot: Cell = {
      room: [3, 2.9],
      draw(box, size) {
        const { x, y } = middleOf(box)
        return <Robot of={props} id={id} x={x} y={y + size / 4} size={size * 2.1} crowned={id === leader?.id} />
      },
    }
    const cells = [
      robot,
      { text: isCutOff ? 'cut off' : id === leader?.id ? 'leader' : '', color: isCutOff ? 'var(--bad)' : 'var(--dim)' },
      votes ? votesCell(votes, isReporting) : { text: votes === undefined ? 'no report' : '', color: 'var(--dim)' },
      { text: !isLoyal ? 'a liar' : hasProposal ? saleText(one, props) : '?', ...plateOf(sale, 'solid') },
    ]
    return { cells, lit: log.split !== null && Boolean(sale) && 'var(--bad)' }
  })
  const votes = `${isReporting ? 'Reports' : 'Has counted'} (a quorum is ${log.quorum})`
  const heading = log.split ? `${title}. ✕ Sold twice` : title
  return <TableStage of={props} className="generals" title={heading} heads={['', '', votes, 'Sale']} rows={rows} />
}

/** The colour of a request, or an empty place without one. */
function plateOf(digest: string | null, look: 'solid' | 'framed'): Cell {
  if (!digest) return { plate: { color: 'var(--line-strong)', look: 'dashed' }, color: 'var(--dim)' }
  const hue = requestHue(digest)
  return { plate: { color: hueColor(hue), look }, color: look === 'solid' ? hueInk(hue) : undefined }
}

const votesCell = ({ digest, voters }: { digest: string; voters: readonly string[] }, isReporting: boolean): Cell => ({
  text: digest ? `${plural(voters.length, 'vote')} for ${wordsOf(digest)}` : isReporting ? 'no quorum' : 'no votes',
  note: digest && `signed by ${voters.toSorted().join(', ')}`,
  ...plateOf(digest, 'framed'),
})

/** Whether a replica has sold, and on how many confirms. */
function saleText({ executed, ready }: Progress, { world }: SheetProps): string | string[] {
  const sale = executed ? `sold to ${wordsOf(executed)}` : 'not sold'
  if (ready.length === 0 || (world.config as GeneralsConfig).mistakes.executeWhenPrepared) return sale
  const confirms = plural(ready.length, 'confirm')
  return [`${confirms}: ${sale}`, executed ? sale : confirms]
}

/** The replies that a client has received. */
export function Replies(props: SheetProps) {
  const { inbox, clients = [], replicas = [] } = props.view.log ?? {}
  const { client = 'c1', replies = {} } = inbox ?? {}
  const isDone = clients.find(({ id }) => id === client)?.waitsFor === null
  const title = isDone ? `✓ ${castName(client)} has enough matching replies` : `${castName(client)} collects replies`
  return (
    <Sheet of={props} title={title}>
      {({ width, height }) => {
        const size = Math.min(height * 0.27, (width * 0.7) / replicas.length)
        const tall = height * 0.4
        const silence = { text: ['no reply yet', 'not yet'], size: 18, color: 'var(--dim)' }
        return (
          <>
            <Person who={client} x={width / 2} y={height - 4} size={tall} mood={isDone ? 'happy' : 'worried'} />
            {replicas.map(({ id, leads }, i) => {
              const side = (i + 0.5) / replicas.length - 0.5
              const reply = replies[id]
              const from = { x: width * (0.5 + side), y: size * 1.3 + 10 }
              const to = { x: width / 2 + side * tall * 1.3, y: height - tall * (1.2 - 1.6 * Math.abs(side)) }
              const [text, color] = reply === 'done' ? ['sold', hueColor(4)] : ['other reply', hueColor(1)]
              return (
                <g key={id}>
                  <Robot of={props} {...{ id, size }} x={from.x} y={size * 0.8} crowned={leads} />
                  {reply === undefined ? (
                    <Label {...silence} x={from.x} y={from.y + 10} width={size * 1.2} />
                  ) : (
                    <>
                      <Arrow {...{ from, to, color }} width={4} />
                      <Pill {...between(from, to, 0.4)} text={text} color={color} />
                    </>
                  )}
                </g>
              )
            })}
          </>
        )
      }}
    </Sheet>
  )
}

/** Two quorums that overlap as little as they can, with the liars among the replicas that they share. */
export function Overlap(props: SheetProps) {
  const { replicas = [], quorum = 0, reports = [] } = props.view.log ?? {}
  const ids = replicas.map(({ id }) => id)
  const rest = replicas.length - quorum
  const names = reports.length > 0 ? ['Reported', 'Confirmed'] : ['One quorum', 'Another quorum']
  const liars = ids.filter((id) => personOf(props.view, id)?.traitor)
  const order = ids.filter((id) => !liars.includes(id)).toSpliced(rest, 0, ...liars)
  const title = `Two quorums share at least ${quorum} + ${quorum} − ${ids.length} = ${quorum - rest} servers`
  return (
    <Sheet of={props} title={title}>
      {({ width, height, narrow }) => {
        const step = width / ids.length
        const size = Math.min(step * (narrow ? 0.84 : 0.68), height * 0.32)
        const frame = { width: quorum * step, height: height * 0.8, rx: 16, fillOpacity: 0.13, strokeWidth: 2.5 }
        const words = { x: frame.width / 2, size: narrow ? 15 : 22, weight: 700 }
        const note = { y: size / 2 + 22, size: narrow ? 13 : 20, weight: 640 }
        return (
          <>
            {names.map((name, i) => (
              <g key={name} transform={`translate(${i * rest * step} ${i * height * 0.2})`}>
                <rect {...frame} fill={hueColor(i ? 3 : 1)} stroke={hueColor(i ? 3 : 1)} />
                <Label {...words} text={`${name}: ${quorum} servers`} y={height * (0.1 + 0.6 * i)} />
              </g>
            ))}
            {order.map((id, i) => (
              <g key={id} transform={`translate(${(i + 0.5) * step} ${height * 0.47})`}>
                <Robot of={props} {...{ id, size }} x={0} y={0} />
                {i >= rest && i < quorum && <Label {...note} text={liars.includes(id) ? 'liar' : 'honest'} />}
              </g>
            ))}
          </>
        )
      }}
    </Sheet>
  )
}
