import { sum } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { Label, Machine, useShows } from '../../../../ui/index.ts'
import type { NodeView } from '../../view-model/view-types.ts'
import { ATTACKER, Gear, SHARED } from '../marks.tsx'
import { Poster, type PosterProps } from './Poster.tsx'

/** The weight of n1 with the nodes that have no hash power, by heads and by work. */
export function Votes(props: PosterProps) {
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
    <Poster of={props} title="Who decides which payments count?">
      {({ width, height, narrow }) => {
        const columns = narrow ? 2 : computers.length
        const step = width / columns
        const pitch = (height - 4 - 50 * counts.length) / Math.ceil(computers.length / columns)
        return (
          <>
            {computers.map((hosted, i) => (
              <g
                key={hosted[0]?.id}
                transform={`translate(${((i % columns) + 0.5) * step} ${Math.floor(i / columns) * pitch})`}
              >
                <Computer nodes={hosted} width={step - 12} height={pitch - 28} isAdas={i === 0} />
              </g>
            ))}
            {counts.map(({ text, share }, i) => (
              <g key={text} transform={`translate(0 ${height + 12 - 50 * (counts.length - i)})`}>
                <Label
                  text={`${text}, and ${share > 0.5 ? 'wins' : 'loses'}`}
                  anchor="start"
                  width={width}
                  size={18}
                  weight={700}
                />
                <rect y={14} width={width} height={20} rx={5} fill={SHARED} />
                <rect
                  y={14}
                  width={width * share}
                  height={20}
                  rx={5}
                  fill={ATTACKER}
                  stroke="var(--panel)"
                  strokeWidth={2}
                />
                <path d={`M${width / 2} 12v24`} stroke="var(--ink)" strokeWidth={3} />
              </g>
            ))}
          </>
        )
      }}
    </Poster>
  )
}

function Computer({
  nodes,
  width,
  height,
  isAdas,
}: {
  nodes: NodeView[]
  width: number
  height: number
  isAdas: boolean
}) {
  const side = Math.ceil(Math.sqrt(nodes.length))
  const size = Math.min(130, (Math.min(width, height) / side) * 0.66)
  return (
    <>
      <rect
        x={-width / 2}
        {...{ width, height }}
        rx={10}
        fill={`color-mix(in srgb, ${isAdas ? ATTACKER : SHARED} 9%, var(--panel))`}
        stroke={isAdas ? ATTACKER : SHARED}
        strokeWidth={3}
      />
      <Label text={isAdas ? 'Ada’s computer' : 'honest computer'} y={height + 13} weight={640} />
      {nodes.map(({ id, status }, i) => (
        <g
          key={id}
          transform={`translate(${(((i % side) + 0.5) / side - 0.5) * width} ${((Math.floor(i / side) + 0.56) / side) * height})`}
        >
          <Machine {...{ size, status }} text={size > 40 ? id : ''} color={isAdas ? ATTACKER : SHARED} face="calm" />
          <Gear size={size} isMasked={isAdas} isIdle />
        </g>
      ))}
    </>
  )
}
