import { castName, plural } from '../../../../kit/index.ts'
import { Arrow, hueColor, Label, pathThrough, type Room } from '../../../../ui/index.ts'
import type { Sent } from '../../view-model/view-types.ts'
import { Pane, Played, type SheetProps } from './Sheet.tsx'

const PHASES = [
  { type: 'Request', plain: 'Ask', term: 'request' },
  { type: 'PrePrepare', plain: 'Propose', term: 'pre-prepare' },
  { type: 'Prepare', plain: 'Vote', term: 'prepare' },
  { type: 'Commit', plain: 'Confirm', term: 'commit' },
  { type: 'Reply', plain: 'Answer', term: 'reply' },
]

/** Every message of one request in PBFT, phase by phase. */
export const Phases = (props: SheetProps) => (
  <Played of={props} title="Every message of one sale, when nobody lies" name="sale" request={{}}>
    {([sent = []], room) => <Lanes sent={sent} {...room} />}
  </Played>
)

/** Time runs to the right, or downwards on a phone. */
function Lanes({ sent, width, height, narrow }: Room & { sent: Sent[] }) {
  const ids = [...new Set(sent.map(({ from }) => from))].toSorted()
  const [start, nameSize] = narrow ? [26, 15] : [56, 20]
  const step = ((narrow ? height : width) - start) / PHASES.length
  const at = (id: string, phase: number) => {
    const share = ids.indexOf(id) / (ids.length - 1)
    const time = start + phase * step
    return narrow ? { x: 112 + (width - 126) * share, y: time } : { x: time, y: 58 + (height - 98) * share }
  }
  return (
    <>
      {PHASES.map(({ type, plain, term }, i) => {
        const box = narrow
          ? { x: 0, y: start + i * step, width, height: step - 3 }
          : { x: start + i * step, y: 0, width: step - 4, height }
        const count = sent.filter((one) => one.type === type).length
        const words = narrow ? { x: 52, size: 13 } : { x: step / 2, size: 17 }
        return (
          <Pane key={type} box={box}>
            <Label {...words} text={plain} y={narrow ? 13 : 16} weight={700} />
            <Label {...words} text={`(${term})`} y={narrow ? 30 : 38} />
            <Label {...words} text={plural(count, 'message')} y={narrow ? 47 : height - 17} weight={640} />
          </Pane>
        )
      })}
      {ids.map((id) => (
        <g key={id}>
          <path d={pathThrough([at(id, 0), at(id, PHASES.length)])} stroke="var(--line-strong)" strokeWidth={3} />
          <Label text={id === 'c1' ? castName(id) : id} {...at(id, -start / step / 2)} size={nameSize} weight={700} />
        </g>
      ))}
      {sent.map(({ type, from, to }) => {
        const phase = PHASES.findIndex((one) => one.type === type)
        const way = { from: at(from, phase + 0.06), to: at(to, phase + 0.92) }
        return (
          <Arrow key={type + from + to} {...way} gap={8} head={8} color={hueColor([from, to].includes('c1') ? 4 : 6)} />
        )
      })}
    </>
  )
}
