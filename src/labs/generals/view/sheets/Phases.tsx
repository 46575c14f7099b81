import { castName, plural } from '../../../../kit/index.ts'
import { Arrow, hueColor, Label, type Room } from '../../../../ui/index.ts'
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
  const start = narrow ? 26 : 56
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
        const words = narrow ? { x: 52, size: 13 } : { x: step / 2, size: 17 }
        return (
          <Pane key={type} box={box}>
            <Label {...words} text={plain} y={narrow ? 13 : 16} weight={700} />
            <Label {...words} text={`(${term})`} y={narrow ? 30 : 38} />
            <Label
              {...words}
              text={plural(sent.filter((one) => one.type === type).length, 'message')}
              y={narrow ? 47 : height - 17}
              weight={640}
            />
          </Pane>
        )
      })}
      {ids.map((id) => {
        const from = at(id, 0)
        const to = at(id, PHASES.length)
        return (
          <g key={id}>
            <path d={`M${from.x} ${from.y}L${to.x} ${to.y}`} stroke="var(--line-strong)" strokeWidth={3} />
            <Label
              text={id === 'c1' ? castName(id) : id}
              {...at(id, -start / step / 2)}
              size={narrow ? 15 : 20}
              weight={700}
            />
          </g>
        )
      })}
      {sent.map(({ type, from, to }) => {
        const phase = PHASES.findIndex((one) => one.type === type)
        return (
          <Arrow
            key={type + from + to}
            from={at(from, phase + 0.06)}
            to={at(to, phase + 0.92)}
            gap={8}
            head={8}
            color={hueColor([from, to].includes('c1') ? 4 : 6)}
          />
        )
      })}
    </>
  )
}
