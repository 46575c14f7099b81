import { type Shape, SKETCH, type Sketch } from '../../../lab/definition/sketch.ts'
import { termHue } from './term-hue.ts'
import type { RaftView } from './view-types.ts'

const ROWS = 4

/** The servers in a row, each with the end of its log below it. */
export const sketch: Sketch<RaftView> = ({ servers, lastIndex }) => {
  const step = Math.min(40, (SKETCH.width - 12) / servers.length)
  const size = step * 0.74
  const first = Math.max(1, lastIndex - ROWS + 1)
  const floor = 18 + size + (ROWS - Math.min(ROWS, lastIndex)) * 7
  const columns = servers.flatMap(({ role, status, term, recent }, i): Shape[] => {
    const x = SKETCH.width / 2 + (i - servers.length / 2) * step + (step - size) / 2
    const look = status === 'down' ? 'down' : role === 'leader' ? 'filled' : undefined
    const entries = recent.filter(({ index }) => index >= first)
    return [
      { box: [x, floor - size - 2, size, size], hue: termHue(term), ...(look && { look }) },
      ...entries.map(
        (entry): Shape => ({
          box: [x, floor + 7 + (entry.index - first) * 15, size, 11],
          hue: termHue(entry.term),
          look: entry.committed ? 'filled' : 'dashed',
        }),
      ),
    ]
  })
  return [{ line: [6, floor + 2, SKETCH.width - 6, floor + 2] }, ...columns]
}
