import { listOf } from '../../../../kit/text.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { dialOf } from './Dial.tsx'

/** How the ring's only key finds its servers, in words. */
export function Steps({ box, of: { key, place, owners, copies }, color }: { box: Box; of: KeyView; color: string }) {
  const [owner, ...others] = owners
  const steps = [
    ['Hash the key', `${key.length > 8 ? 'It' : `“${key}”`} lands at ${dialOf(place)} on the ring.`],
    ['Walk clockwise', `The first server, ${owner}, owns it.`],
    ['Keep walking', `${listOf(others, { max: 3 })} ${others.length > 1 ? 'keep copies' : 'keeps a copy'}.`],
  ].slice(0, copies.length === 0 ? 1 : others.length === 0 ? 2 : 3)
  const pitch = Math.min(112, box.height / 3)
  const scale = Math.min(1, Math.max(0.7, Math.min(pitch / 70, box.width / 350)))
  return (
    <Presence>
      {steps.map(([title, text], i) => (
        <Appear key={title} x={box.x + 22} y={box.y + box.height / 2 + (i - 1) * pitch}>
          <g transform={`scale(${scale})`}>
            <circle r={22} fill={color} />
            <text className="name mid on" y={8}>
              {i + 1}
            </text>
            <text className="name" x={40} y={-5} style={{ fontSize: 26 }}>
              {title}
            </text>
            <text x={40} y={23} style={{ fontSize: 20 }}>
              {text}
            </text>
          </g>
        </Appear>
      ))}
    </Presence>
  )
}
