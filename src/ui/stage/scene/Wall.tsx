import { pathThrough } from '../../../base/space-time/plane.ts'
import type { Line } from './cut-lines.ts'

/** The wall of a cut. `breakWalls` opens it where it would cross text. */
export function Wall({ line }: { line: Line }) {
  const d = pathThrough(line)
  return (
    <g key={d} className="cut-wall" data-line={line.flatMap(({ x, y }) => [x, y]).join(' ')}>
      <path d={d} />
      <path className="cut-dots" d={d} />
    </g>
  )
}
