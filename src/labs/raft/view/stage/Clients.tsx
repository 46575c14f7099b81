import { memo } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Person } from '../../../../ui/stage/scene/shapes.tsx'
import { plainText } from '../../narration/labels.ts'
import type { ClientView } from '../../view-model/view-types.ts'
import type { RaftPlan } from './plan.ts'

const MOST_LETTERS = 12

/** A client is drawn while it waits for an answer, and afterwards if it has read a value. */
export function Clients({
  clients,
  world,
  plan,
}: {
  clients: readonly ClientView[]
  world: WorldView
  plan: RaftPlan
}) {
  return clients.map(({ id, text, last }) => {
    const hasRead = world.workload === null && last?.text.startsWith('read ') === true
    const says = text === null ? (hasRead ? `got ${last.result}` : null) : plainText(text)
    return says === null ? null : <Client key={id} id={id} says={says} waits={text !== null} plan={plan} />
  })
}

const Client = memo(function Client(props: { id: ProcessId; says: string; waits: boolean; plan: RaftPlan }) {
  const { id, says, waits, plan } = props
  const spot = plan.spots.get(id)
  if (spot === undefined || !('r' in spot)) return null
  const text = says.length > MOST_LETTERS ? `${says.slice(0, MOST_LETTERS - 1)}…` : says
  const size = (spot.r - 8) / 20
  return (
    <g
      className="raft-client"
      data-client={id}
      data-active={waits || undefined}
      transform={`translate(${spot.x} ${spot.y})`}
    >
      <title>{`client ${id}: ${says}`}</title>
      <Person y={-6} size={size} color="currentColor" />
      {!plan.crowded && (
        <text className="mid" x={clamp(textWidth(text, 14) / 2 + 2 - spot.x, 0, 60)} y={size * 18 + 10}>
          {text}
        </text>
      )}
    </g>
  )
})
