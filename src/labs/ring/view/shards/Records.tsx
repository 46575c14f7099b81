import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, inset, Label } from '../../../../ui/index.ts'
import { copyOf, valuesText } from '../../view-model/standing.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { CARD, Line } from '../copies/Line.tsx'
import { READ } from '../stage/messages.ts'

/** What a server stores, as a stack of cards. Those that the latest search has found are framed. */
export function Records({ view, id, box }: { view: RingLabView; id: ProcessId; box: Box }) {
  const stored = view.keys.filter((key) => copyOf(key, id) !== null)
  const height = box.height > 150 ? 48 : 32
  const shown = stored.slice(0, Math.floor(box.height / height))
  const found = view.search?.answers[id] ?? []
  return shown.map((key, i) => {
    const value = valuesText(copyOf(key, id))
    const isFound = found.includes(key.key)
    const card = { x: -box.width / 2, y: 0, width: box.width, height: height - 4 }
    return (
      <g key={key.key} transform={`translate(${box.x + box.width / 2} ${box.y + box.height - (i + 1) * height})`}>
        <rect {...card} rx={9} {...CARD} {...(isFound && { stroke: READ, strokeWidth: 4 })} />
        {box.width > 130 ? (
          <Line box={{ ...card, y: 4, height: height - 12 }} name={key.key} value={value} />
        ) : (
          <Label text={[`${key.key}: ${value}`, value]} box={inset(card, 2)} size={14} />
        )}
      </g>
    )
  })
}
