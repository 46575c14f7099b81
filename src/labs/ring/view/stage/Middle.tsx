import { plural } from '../../../../kit/text.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { type Focus, isBurst, partOf } from '../focus.ts'
import { dialOf } from './Dial.tsx'
import type { Geometry } from './geometry.ts'

/** The clients, drawn as one laptop, and the count that matters now. A simple ring shows the followed key's hash. */
export function Middle(props: { view: RingLabView; focus: Focus | null; geometry: Geometry; moved: number }) {
  const { view, focus, geometry, moved } = props
  const { client, small, ring } = geometry
  const { big, text, note, isBad } = countOf(view, focus, moved)
  const [size, below] = small ? [24, 52] : [44, 96]
  const top = geometry.isSimple ? 4 : below
  if (geometry.isSimple && focus !== null) {
    const color = ownerColor(
      Math.max(
        0,
        view.servers.findIndex(({ id }) => id === focus.key.owners[0]),
      ),
    )
    return (
      <g className="ring-middle" transform={`translate(${client.x} ${client.y})`} aria-hidden="true">
        <circle className="ring-hub" r={small ? 26 : 42} style={{ color }} />
        <text className="name mid" y={size * 0.32} style={{ fontSize: size * 0.9 }}>
          {dialOf(focus.key.place)}
        </text>
      </g>
    )
  }
  return (
    <g className="ring-middle" transform={`translate(${client.x} ${client.y})`} aria-hidden="true">
      {!geometry.isSimple && (
        <>
          <g className="ring-client" transform={`scale(${small ? 0.66 : 1})`}>
            <rect x={-42} y={-32} width={84} height={54} rx={8} />
            <path d="M-52 30h104" />
          </g>
          <text className="title mid" y={small ? 2 : 1} style={{ fontSize: small ? 14 : 17 }}>
            client
          </text>
        </>
      )}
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
  if (focus === null && moved > 0) return { big: `${moved} of ${view.keys.length}`, text: 'keys move' }
  if (focus !== null && focus.key.owners.length > 1) {
    const { owners, key } = focus.key
    const current = owners.filter((id) => partOf(focus, id, view)?.sign === 'done').length
    return { big: `${current} of ${owners.length}`, text: `copies of ${key.length > 6 ? 'the key' : `“${key}”`}` }
  }
  return { big: plural(keyCount, 'key'), text: disputed > 0 && !isBurst(view) ? `${disputed} in dispute` : '' }
}
