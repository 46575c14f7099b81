import { type Box, Label, memoByValue, Plate } from '../../../../ui/index.ts'

/** The shared file that the room guards. */
const FILE = 'M-24 -32h32l16 16v48h-48zM8 -32v16h16M-13 -4h26M-13 7h26M-13 18h16'

const PAPER = { fill: 'var(--panel)', stroke: 'var(--dim)', strokeWidth: 2, strokeLinejoin: 'round' } as const

/** The critical section: a room with one door, which is lit while somebody is inside. */
export const Door = memoByValue(function Door({ x, y, width, height, inside }: Box & { inside: number }) {
  const isTall = height > 150
  const sign = isTall ? 40 : 28
  const middle = { x: x + width / 2, y: y + (height + sign) / 2 }
  const arch = (edge: number, top: number, r: number) =>
    `M${x + edge} ${y + height}V${y + top + r}q0 ${-r} ${r} ${-r}H${x + width - edge - r}q${r} 0 ${r} ${r}V${y + height}z`
  const [text, alarm] = inside > 1 ? [`✕ ${inside} inside!`, 'var(--bad)'] : ['critical section', undefined]
  const light = ['var(--grey-soft)', 'var(--gold-soft)'][inside] ?? 'var(--bad-soft)'
  return (
    <g data-inside={Math.min(2, inside)}>
      <path d={arch(0, 0, 12)} fill={alarm ?? 'var(--scene-wood)'} />
      <path
        className="election-doorway"
        d={arch(10, sign, 22)}
        fill={light}
        stroke="var(--scene-wood-shade)"
        strokeWidth={3}
      />
      <Plate x={middle.x} y={y + sign / 2} width={width - 12} height={sign - 8} />
      <Label text={text} x={middle.x} y={y + sign / 2} width={width - 20} size={18} weight={640} color={alarm} />
      {inside === 0 && isTall && <path d={FILE} transform={`translate(${middle.x} ${middle.y - 12})`} {...PAPER} />}
      {inside === 0 && <Label text="free" x={middle.x} y={middle.y + (isTall ? 42 : 0)} size={20} color="var(--dim)" />}
    </g>
  )
})
