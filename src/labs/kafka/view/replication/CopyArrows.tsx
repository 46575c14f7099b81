import type { KafkaView } from '../../view-model/view-types.ts'
import { chosenPartition, replicaOn } from '../chosen.ts'
import type { LogPlan } from '../parts/log-plan.ts'

/** An arrow from the running leader to each in-sync follower: across the gap, or around the brokers between them. */
export function CopyArrows({ view, plan: { rows } }: { view: KafkaView; plan: LogPlan }) {
  const partition = chosenPartition(view)
  const { brokers } = view.controller
  const leads = brokers.findIndex(({ id }) => id === partition.leader)
  const from = rows[leads]?.box
  if (from === undefined || replicaOn(partition, partition.leader)?.status !== 'up') return null
  return brokers.map(({ id, status }, i) => {
    const to = rows[i]?.box
    if (to === undefined || i === leads || status !== 'up' || !partition.isr.includes(id)) return null
    const way = Math.sign(i - leads)
    const gap = Math.abs(to.y - from.y) - from.height
    const [start, end] = [from.y + from.height * (0.5 + way * 0.3), to.y + to.height / 2]
    if (Math.abs(i - leads) > 1)
      return (
        <path
          key={id}
          className="kafka-copy"
          d={`M${from.x} ${start}h-14q-18 0 -18 ${18 * way}V${end - 18 * way}q0 ${18 * way} 18 ${18 * way}h10m-7 -7l7 7 -7 7`}
        />
      )
    const y = way > 0 ? from.y + from.height : from.y
    return (
      gap > 30 && (
        <g key={id} transform={`translate(${from.x + 44} ${y})`} aria-hidden="true">
          <path className="kafka-copy" d={`M0 0V${way * (gap - 5)}m-7 ${-7 * way}l7 ${7 * way}l7 ${-7 * way}`} />
          <text className="note" x={16} y={(way * gap) / 2 + 5} style={{ fontSize: 17 }}>
            is copied
          </text>
        </g>
      )
    )
  })
}
