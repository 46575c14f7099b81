import { range } from 'd3'
import { plural } from '../../../../kit/index.ts'
import { type Box, Card, Label, type LabProps, Mark, useForbidden, usePicture, useShows } from '../../../../ui/index.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { READ, WRITE } from '../stage/messages.ts'
import { settingsText } from '../describe.ts'
import { poolOf } from './reach.ts'

interface BoardProps extends Pick<LabProps<RingLabView>, 'view' | 'dispatch'> {
  box: Box
}

/** What R and W promise, the longest wording first. Free play also says if two writes need not meet. */
function promisesOf(view: RingLabView, isFree: boolean): string[] {
  const { n, needs } = view
  if (needs.r + needs.w <= n) return ['A read can miss a write.']
  if (poolOf(view) > n) return ['A read can still miss a write.']
  return isFree && 2 * needs.w <= n
    ? ['Reads meet writes, but two writes may not.', 'Two writes may not meet.']
    : ['The two must overlap.']
}

const copiesText = ({ n, servers: { length } }: RingLabView): string =>
  n > length ? `but ${plural(length, 'server')}` : n === 1 ? 'copy' : 'copies'

/** N, W and R, and what their sum promises. */
export function QuorumBoard({ box, view, dispatch }: BoardProps) {
  const { n, needs, sloppy } = view
  const { r, w } = needs
  const isFree = usePicture() === undefined
  const hasPromise = useShows('promise')
  const overlap = r + w > n
  const sum = `R + W = ${r + w} ${overlap ? '>' : '≤'} N`
  const promises = promisesOf(view, isFree)
  const color = overlap && poolOf(view) === n ? 'var(--ok)' : 'var(--notice)'
  const line = { x: box.x + box.width / 2, width: box.width - 16 }
  const brief = hasPromise ? [`${sum}. ${promises[0]}`, ...promises] : 'W must confirm, and R must answer.'
  if (box.height < 100)
    return (
      <g className="ring-settings">
        <Card {...box} rx={14} />
        <Label {...line} text={settingsText(view)} y={box.y + 20} size={17} weight={700} />
        <Label {...line} text={brief} y={box.y + 44} size={14} weight={640} color={color} />
      </g>
    )
  const step = Math.min(isFree ? 88 : 104, (box.height - (isFree ? 112 : 72)) / 3)
  const foot = box.y + step * 3
  return (
    <g className="ring-settings">
      <Card {...box} />
      <QuorumBars {...{ box, step, view, dispatch, hasPromise }} />
      {hasPromise && <Label {...line} text={sum} y={foot + 18} size={21} least={14} weight={700} color={color} />}
      {hasPromise && <Label {...line} text={promises} y={foot + 44} least={14} color={color} />}
      {(isFree || sloppy) && <SloppySwitch {...{ box, view, dispatch }} />}
    </g>
  )
}

/** A bar each for N, W and R. W fills its bar from the left and R from the right, so the marked cells always overlap. */
export function QuorumBars(props: BoardProps & { step: number; hasPromise: boolean }) {
  const { box, step, view, dispatch, hasPromise } = props
  const { n } = view
  const { r, w } = view.needs
  const pool = poolOf(view)
  const isFixed = useForbidden('setting') !== null
  const setter = (key: 'r' | 'w') =>
    isFixed ? undefined : (to: number) => dispatch({ type: 'configure', config: { [key]: to } })
  const bar = { of: pool, most: n, x: box.x + 16, width: box.width - 32 }
  const isSloppy = pool > n
  const pitch = Math.min(64, bar.width / pool)
  const rows = [
    { name: 'N', value: n, says: copiesText(view), color: 'var(--teal)' },
    { name: 'W', value: w, says: 'must confirm', color: WRITE, onSet: setter('w'), isMirrored: isSloppy },
    { name: 'R', value: r, says: 'must answer', color: READ, onSet: setter('r'), isMirrored: !isSloppy },
  ]
  const both = { x: bar.x - 2 + (n - r) * pitch, y: box.y + step * 1.42 + 17, width: (r + w - n) * pitch }
  return (
    <>
      {hasPromise && r + w > n && !isSloppy && (
        <rect data-in="both" {...both} height={step + 22} rx={8} opacity={0.18} style={{ fill: 'var(--ok)' }} />
      )}
      {rows.map((one, i) => (
        <Row key={one.name} {...one} {...bar} pitch={pitch} y={box.y + step * (i + 0.42) + 4} />
      ))}
    </>
  )
}

interface RowProps
  extends Record<'name' | 'says' | 'color', string>,
    Record<'value' | 'of' | 'most' | 'x' | 'y' | 'width' | 'pitch', number> {
  isMirrored?: boolean | undefined
  /** A click on the bar sets the value. The keyboard has the dock's slider. */
  onSet?: ((value: number) => void) | undefined
}

function Row({ name, value, says, color, of, most, x, y, width, pitch, isMirrored, onSet }: RowProps) {
  const cell = { y: 18, width: pitch - 4, height: 12, rx: 6, stroke: 'transparent', strokeWidth: 4 }
  const pressOf = (to: number) =>
    onSet && to <= most && { className: 'mark', 'data-sets': `${name}=${to}`, onClick: () => to !== value && onSet(to) }
  return (
    <g transform={`translate(${x} ${y})`}>
      <Label text={`${name} = ${value}`} anchor="start" size={22} weight={700} color={color} />
      <Label text={says} x={width} y={2} anchor="end" />
      {range(of).map((i) => (
        <rect
          key={i}
          {...cell}
          {...pressOf(i + 1)}
          x={(isMirrored ? of - 1 - i : i) * pitch}
          fill={i < value ? color : 'var(--track)'}
        />
      ))}
    </g>
  )
}

function SloppySwitch({ box, view: { sloppy }, dispatch }: BoardProps) {
  const isFixed = useForbidden('setting') !== null
  const press = () =>
    !isFixed &&
    dispatch({ type: 'configure', config: sloppy ? { sloppyQuorum: false } : { sloppyQuorum: true, hints: 'next' } })
  const at = { x: box.x + 16, y: box.y + box.height - 26 }
  return (
    <Mark id="sloppy" label="Sloppy quorum" selected={sloppy} at={at} onPress={press}>
      <rect y={-18} width={box.width - 32} height={36} fill="transparent" />
      <rect y={-10} width={36} height={20} rx={10} style={{ fill: sloppy ? 'var(--violet)' : 'var(--field)' }} />
      <circle cx={sloppy ? 26 : 10} r={7} style={{ fill: 'var(--panel)' }} />
      <Label text={`Sloppy quorum: ${sloppy ? 'on' : 'off'}`} x={44} anchor="start" />
    </Mark>
  )
}
