import { plural } from '../../../../kit/text.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { type Focus, isBurst, partOf } from '../focus.ts'
import { dialOf } from './Dial.tsx'
import type { Geometry } from './geometry.ts'

/** The clients, drawn as one laptop, and the count that matters now. */
export function Middle(props: { view: RingLabView; focus: Focus | null; geometry: Geometry; moved: number }) {
  const { view, focus, geometry, moved } = props
  const { client, small, ring } = geometry
  const { big, text, note, isBad } =
    geometry.onBand && focus?.key.owners.length === 1 ? hashOf(focus) : countOf(view, focus, moved)
  const [size, top] = small ? [24, 52] : [44, 96]
  return (
    <g className="ring-middle" transform={`translate(${client.x} ${client.y})`} aria-hidden="true">
      <g className="ring-client" transform={`scale(${small ? 0.66 : 1})`}>
        <rect x={-42} y={-32} width={84} height={54} rx={8} />
        <path d="M-52 30h104" />
      </g>
      <text className="title mid" y={small ? 2 : 1} style={{ fontSize: small ? 14 : 17 }}>
        client
      </text>
      {ring >= 90 && (
        <g data-bad={isBad || undefined}>
          <text className="name mid" y={top} style={{ fontSize: size }}>
            {big}
          </text>
          <text className="mid" y={top + (small ? 20 : 29)} style={{ fontSize: small ? 14 : 19 }}>
            {text}
          </text>
          <text className="note mid" y={top + (small ? 38 : 53)} style={{ fontSize: small ? 14 : 16 }}>
            {note}
          </text>
        </g>
      )}
    </g>
  )
}

interface Count {
  big: string
  text: string
  note?: string
  isBad?: boolean
}

const hashOf = ({ key: { key, place } }: Focus): Count => ({
  big: String(dialOf(place)),
  text: `is the hash of ${key.length > 6 ? 'the key' : `“${key}”`}`,
})

function countOf(view: RingLabView, focus: Focus | null, moved: number): Count {
  const { keyCount, disputed, stranded, needs } = view
  if (focus === null && view.search !== null) {
    const { value, asked, answers } = view.search
    const big = `${Object.keys(answers).length} of ${asked.length}`
    return { big, text: 'have searched', note: `for ${value.slice(0, 12)}` }
  }
  if (focus?.request) {
    const { type, answered, asked } = focus.request
    const needed = type === 'read' ? needs.r : needs.w
    return {
      big: `${answered.length} of ${asked.length}`,
      text: type === 'read' ? 'answered' : 'confirmed',
      note: `${needed} ${needed === 1 ? 'is' : 'are'} ${answered.length < needed ? 'needed' : 'enough'}`,
    }
  }
  if (stranded > 0 && view.requests.length === 0)
    return { big: `${stranded} of ${keyCount}`, text: 'keys are on', note: 'the wrong server', isBad: true }
  if (focus === null && moved > 0) return { big: `${moved} of ${view.keys.length}`, text: 'keys change owner' }
  if (focus !== null && focus.key.owners.length > 1) {
    const { owners, key } = focus.key
    const current = owners.filter((id) => partOf(focus, id, view)?.sign === 'done').length
    return { big: `${current} of ${owners.length}`, text: `copies of ${key.length > 6 ? 'the key' : `“${key}”`}` }
  }
  return { big: plural(keyCount, 'key'), text: disputed > 0 && !isBurst(view) ? `${disputed} in dispute` : '' }
}
