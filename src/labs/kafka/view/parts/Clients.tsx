import type { WorldView } from '../../../../lab/narration/world-view.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { lostRecords } from '../answers/predict-crash.ts'
import { describe } from '../describe.ts'
import { nameOf } from '../names.ts'
import type { LogPlan } from './log-plan.ts'
import { readBy, receiptsOf } from './paper-lines.ts'
import { Paper, type PaperLine } from './Paper.tsx'

/** The producers and the consumers. While the network is cut, each says whose side it is on. */
export function Clients({ view, world, plan }: { view: KafkaView; world: WorldView; plan: LogPlan }) {
  const lost = lostRecords(view)
  const paper = (client: ProducerView | ConsumerView, count: number, heading: string, lines: PaperLine[]) => {
    const { id, status, beside } = client
    const box = plan.papers.get(id)
    const isCut = beside !== null && world.cuts.some(({ from }) => from === id)
    return (
      box && (
        <Paper
          key={id}
          {...{ id, status, box, lines }}
          name={count === 1 ? nameOf(id).slice(0, -2) : nameOf(id)}
          label={describe(view, world, id)}
          heading={isCut ? `with ${nameOf(beside)}` : heading}
        />
      )
    )
  }
  const reads = ({ recent }: ConsumerView) =>
    view.transactions !== null && plan.narrow
      ? (world.config as KafkaConfig).isolation
      : recent.length > 0
        ? 'has read'
        : 'nothing read'
  return (
    <>
      {view.producers.map((one) =>
        paper(one, view.producers.length, one.isFenced ? 'fenced' : 'receipts', receiptsOf(view, one, lost)),
      )}
      {view.consumers.map((one) => paper(one, view.consumers.length, reads(one), readBy(view, one, lost)))}
    </>
  )
}
