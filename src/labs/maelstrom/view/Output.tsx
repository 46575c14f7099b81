import { shorten } from '../../../kit/index.ts'
import { type Box, Card, textWidth, useScene } from '../../../ui/index.ts'
import type { NodeView } from '../view-model/view-types.ts'

const ROW = 22
const MONO = { fontSize: 14 }

/** A node's last messages, and the end of its log. */
export function Output({ node: { id, lines, log }, box }: { node: NodeView; box: Box }) {
  const isDown = useScene().stopped.get(id) === 'down'
  const room = Math.max(2, Math.floor((box.height - 42) / ROW))
  const logged = log.slice(-Math.floor(room / 3) || log.length).map((line) => `log: ${line}`)
  const letters = Math.floor((box.width - 32) / textWidth('0', 14, 'mono'))
  const messages = lines.slice(logged.length - room).map(({ way, peer, text }) => `${way} ${peer}: ${text}`)
  const rows = messages.length === 0 ? [isDown ? 'It is down.' : 'None yet.', ...logged] : [...messages, ...logged]
  return (
    <g>
      <Card {...box} rx={14} />
      <text className="title" x={box.x + 16} y={box.y + 26}>
        Last messages of {id}
      </text>
      {[...rows.entries()].map(([row, text]) => (
        <text key={row} className="mono" x={box.x + 16} y={box.y + 28 + (row + 1) * ROW} style={MONO}>
          {shorten(text, letters)}
        </text>
      ))}
    </g>
  )
}
