import { sum } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { type Box, Label, Machine, useShows } from '../../../../ui/index.ts'
import type { NodeView } from '../../view-model/view-types.ts'
import { ATTACKER, Gear, SHARED } from '../marks.tsx'
import { Sheet, type SheetProps } from './Sheet.tsx'

/** The weight of n1 with the nodes that have no hash power, by heads and by work. */
export function Votes(props: SheetProps) {
  const { nodes } = props.view
  const hasWork = useShows('power')
  const own = nodes.filter(({ share }, i) => i === 0 || share === 0)
  const computers = [own, ...nodes.filter((node) => !own.includes(node)).map((node) => [node])]
  const power = sum(own, ({ share }) => share)
  const counts = [
    { text: `Counting nodes: Ada has ${own.length} of ${nodes.length}`, share: own.length / nodes.length },
    ...(hasWork ? [{ text: `Counting work: Ada has ${percent(power)}`, share: power }] : []),
  ]
  return (
    <Sheet of={props} title="Who decides which payments count?">
      {({ width, height, narrow }) => {
        const columns = narrow ? 2 : computers.length
        const step = width / columns
        const pitch = (height - 4 - 50 * counts.length) / Math.ceil(computers.length / columns)
        const size = { width: step - 12, height: pitch - 28 }
        return (
          <>
            {computers.map((hosted, i) => {
              const box = { x: (i % columns) * step + 6, y: Math.floor(i / columns) * pitch, ...size }
              return <Computer key={hosted[0]?.id} nodes={hosted} box={box} isAdas={i === 0} />
            })}
            {counts.map((one, i) => (
              <Count key={one.text} {...one} width={width} y={height + 12 - 50 * (counts.length - i)} />
            ))}
          </>
        )
      }}
    </Sheet>
  )
}

function Count({ text, share, width, y }: { text: string; share: number; width: number; y: number }) {
  const bar = { y: y + 14, height: 20, rx: 5 }
  const title = `${text}, and ${share > 0.5 ? 'wins' : 'loses'}`
  return (
    <>
      <Label text={title} y={y} anchor="start" width={width} size={18} weight={700} />
      <rect {...bar} width={width} fill={SHARED} />
      <rect {...bar} width={width * share} fill={ATTACKER} stroke="var(--panel)" strokeWidth={2} />
      <path d={`M${width / 2} ${y + 12}v24`} stroke="var(--ink)" strokeWidth={3} />
    </>
  )
}

function Computer({ nodes, box, isAdas }: { nodes: NodeView[]; box: Box; isAdas: boolean }) {
  const { x, y, width, height } = box
  const side = Math.ceil(Math.sqrt(nodes.length))
  const size = Math.min(130, (Math.min(width, height) / side) * 0.66)
  const [name, color] = isAdas ? ['Ada’s computer', ATTACKER] : ['honest computer', SHARED]
  const placeOf = (i: number) =>
    `translate(${x + (((i % side) + 0.5) / side) * width} ${y + ((Math.floor(i / side) + 0.56) / side) * height})`
  return (
    <>
      <rect {...box} rx={10} fill={`color-mix(in srgb, ${color} 9%, var(--panel))`} stroke={color} strokeWidth={3} />
      <Label text={name} x={x + width / 2} y={y + height + 13} weight={640} />
      {nodes.map(({ id, status }, i) => (
        <g key={id} transform={placeOf(i)}>
          <Machine {...{ size, status, color }} text={size > 40 ? id : ''} />
          <Gear size={size} isMasked={isAdas} isIdle />
        </g>
      ))}
    </>
  )
}
