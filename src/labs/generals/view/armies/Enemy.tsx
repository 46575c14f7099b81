import type { Status } from '../../../../kit/index.ts'
import {
  Appear,
  Label,
  memoByValue,
  Plate,
  Presence,
  Server,
  StatusBadge,
  Stroke,
  useScene,
} from '../../../../ui/index.ts'
import type { ArmiesView } from '../../view-model/view-types.ts'
import { Castle } from '../figures/Buildings.tsx'
import { paint, RED } from '../figures/paint.ts'
import { Warrior } from '../figures/Warrior.tsx'
import { roadAt, type Terrain } from './terrain.ts'

/** `status` is null if the enemy is only scenery, because the network loses the messengers. */
export const Enemy = memoByValue(function Enemy(props: { terrain: Terrain; status: Status | null; label: string }) {
  const { terrain, status, label } = props
  const { x = 0, y = 0 } = useScene().layout.spots.get('B') ?? {}
  const { size, narrow } = terrain
  const scale = size * (narrow ? 0.8 : 1.05)
  const fontSize = size > 0.85 ? 18 : 14
  const castle = (
    <g transform={`translate(0 ${118 * size})`}>
      <Castle size={scale} />
      <g transform={`translate(0 ${-166 * scale})`}>
        <path transform={`scale(${fontSize / 18})`} d="M-58 -13H58L49 1 58 15H-58L-49 1z" style={paint('roof-shade')} />
        <Label text="Enemy" y={1} size={fontSize} weight={640} color="#fff" />
      </g>
    </g>
  )
  if (status === null) return <g transform={`translate(${x} ${y})`}>{castle}</g>
  return (
    <Server id="B" label={label}>
      {castle}
      <StatusBadge x={70 * size} y={-90 * size} />
    </Server>
  )
})

/** The messenger in the enemy's cage. */
export const Capture = memoByValue(function Capture(
  props: { terrain: Terrain } & Pick<ArmiesView, 'lost' | 'captives'>,
) {
  const { terrain, lost, captives } = props
  const { width, size } = terrain
  const text = captives > 1 || lost === null ? `${captives} captured` : 'captured'
  const fontSize = size > 0.85 ? 17 : 14
  const [side, facing] = (lost ?? 0) % 2 === 1 ? ([1, 'left'] as const) : ([-1, 'right'] as const)
  return (
    <Presence>
      {(lost !== null || captives > 0) && (
        <Appear x={width / 2} y={roadAt(terrain, width / 2)}>
          <Cage hue={lost === null ? null : 2 - (lost % 2)} size={size} />
          <Warrior rank="soldier" x={side * 92 * size} y={-4 * size} size={88 * size} hue={0} facing={facing} />
          <Plate text={text} y={fontSize * 0.2} width={fontSize * 7.4} size={fontSize} rx={6} fill={RED} color="#fff" />
        </Appear>
      )}
    </Presence>
  )
})

const DOME = 'M-52 0v-88a52 48 0 0 1 104 0V0z'

/** It is 140 high at size 1. */
export const Cage = ({ hue, size }: { hue: number | null; size: number }) => (
  <g transform={`scale(${size})`}>
    <path d={DOME} fill="#fff1ec" />
    <Warrior rank="messenger" y={-8} size={104} hue={hue} mood="worried" facing="front" />
    <Stroke d={`${DOME}M-26 0v-88q0 -36 26 -48q26 12 26 48V0M-52 -30H52M0 -136a6 6 0 1 1 .1 0`} color={RED} width={4} />
  </g>
)
