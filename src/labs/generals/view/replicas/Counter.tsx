import { type Face, hueColor, Indoors, Label, Machine, memoByValue, Plate, Server } from '../../../../ui/index.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { MachineMask } from '../figures/Mask.tsx'
import { INK, paint, PAPER } from '../figures/paint.ts'
import type { Office } from './layout.ts'

const SLATE = '#474d63'

export const Awning = memoByValue(function Awning({ width, scale }: Pick<Office, 'width' | 'scale'>) {
  const stripes = 2 * Math.round(width / 120 / scale) + 1
  const stripe = width / stripes
  return (
    <g aria-hidden="true">
      {Array.from({ length: stripes }, (_, i) => (
        <path
          key={i}
          d={`M${i * stripe} 0v${16 * scale}a${stripe / 2} ${14 * scale} 0 0 0 ${stripe} 0V0z`}
          style={paint(i % 2 === 0 ? 'awning' : 'awning-light')}
        />
      ))}
    </g>
  )
})

/** The hall of the box office, and the counter on which the replicas stand. */
export const Counter = memoByValue(function Counter({ office }: { office: Office }) {
  const { width, height, ids, left, step, counterY, floor, scale, narrow } = office
  const length = step * ids.length
  const lip = narrow ? 4 : 14 * scale
  const span = (overhang: number) => ({ x: left - overhang, width: length + 2 * overhang })
  return (
    <g aria-hidden="true">
      <Indoors {...{ width, height }} floor={floor - 14 * scale} panels={120 * scale} />
      <rect {...span(lip)} y={floor - 5} height={10} rx={5} style={paint('shade')} />
      <rect {...span(lip / 2)} y={counterY} height={floor - counterY} rx={4} style={paint('counter')} />
      <rect {...span(lip)} y={counterY} height={13 * scale} rx={6} style={paint('wood-shade')} />
    </g>
  )
})

const PHASES = [
  ['1. Propose', 'pre-prepare'],
  ['2. Vote', 'prepare'],
  ['3. Confirm', 'commit'],
] as const

interface SignsProps {
  office: Office
  phase: number
  /** The number in focus. With null, the signs leave out the textbook's terms too. */
  line: number | null
}

/** A sign for each phase hangs from the awning. The current one is lit, and names the line in focus. */
export const Signs = memoByValue(function Signs({ office, phase, line }: SignsProps) {
  const { left, step, ids, scale, narrow } = office
  const isLarge = scale > 0.85
  const hasTerm = !narrow && line !== null
  const [wide, tall, top] = isLarge
    ? [190, hasTerm ? 56 : 42, 42 * scale]
    : narrow
      ? [112, 26, 22]
      : [160, hasTerm ? 42 : 28, 28]
  return PHASES.map(([title, term], i) => (
    <g key={title} transform={`translate(${left + (step * ids.length) / 2 + (i - 1) * wide * 1.07} ${top})`}>
      <path d={`M${-wide * 0.3} ${-top}V0M${wide * 0.3} ${-top}V0`} strokeWidth={2} stroke="#a9773f" />
      <rect x={-wide / 2} width={wide} height={tall} rx={9} style={i === phase ? { fill: SLATE } : paint('floor')} />
      <Label
        text={title}
        y={i === phase && hasTerm ? tall * 0.33 : tall / 2}
        size={isLarge ? 21 : 15}
        weight={700}
        color={i === phase ? PAPER : undefined}
      />
      {i === phase && hasTerm && (
        <Label text={`line ${line} · ${term}`} y={tall * 0.73} size={isLarge ? 15 : 14} color={PAPER} />
      )}
    </g>
  ))
})

interface ReplicaProps extends Pick<PersonView, 'id' | 'traitor'> {
  office: Office
  role: string
  /** The view that it asks for. */
  wanted: number | null
  label: string
  face: Face
}

/** A replica. The primary wears a crown. One that wants a new view, or still leads an old one, has a card. */
export const Replica = memoByValue(function Replica(props: ReplicaProps) {
  const { office, id, traitor, role, wanted, label, face } = props
  const { size, isStory, step } = office
  const isOld = role === 'old primary'
  const half = isOld || (isStory && step > 110) ? 52 : 34
  const wish = wanted !== null && `${half > 40 ? 'new leader' : `view ${wanted}`}?`
  const card = isOld ? `old ${isStory ? 'leader' : 'primary'}` : wish
  const color = hueColor(traitor === null ? 6 : 0)
  return (
    <Server id={id} label={label} data={{ 'data-role': role }}>
      <Machine {...{ size, face, color }} text={id} crowned={role === 'primary'} filled={traitor !== null} />
      {traitor !== null && <MachineMask size={size} />}
      {card && size > 56 && (
        <Plate text={card} y={-size * 0.64} width={2 * half} rx={5} fill={PAPER} size={14} color={INK} />
      )}
    </Server>
  )
})
