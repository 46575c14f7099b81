import type { WorldView } from '../../../../lab/narration/world-view.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { lostRecords } from '../answers/predict-crash.ts'
import { describe } from '../describe.ts'
import { nameOf } from '../names.ts'
import type { LogPlan } from './log-plan.ts'
import { readBy, receiptsOf } from './paper-lines.ts'
import { Paper, type PaperLine } from './Paper.tsx'

const RECEIPTS = {
  0: ['acks=0', 'no receipt: the producer', 'does not wait at all'],
  1: ['acks=1', 'a receipt as soon as', 'the leader has it'],
  all: ['acks=all', 'a receipt once every', 'in-sync replica has it'],
}

/** The producers and the consumers. While the network is cut, each says whose side it is on. */
export function Clients(props: { view: KafkaView; world: WorldView; plan: LogPlan; explainsAcks?: true }) {
  const { view, world, plan, explainsAcks } = props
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
          footnote={explainsAcks && 'requests' in client ? RECEIPTS[(world.config as KafkaConfig).acks] : []}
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
