import type { Command, LabTypes, ProcessId } from '../../../kit/index.ts'
import type { Action, Offers } from '../../../ui/index.ts'
import type { Action as KafkaAction } from '../types.ts'
import type { BrokerView, ConsumerView, KafkaView, PartitionView } from '../view-model/view-types.ts'
import { chosenPartition, replicaOn } from '../view-model/chosen.ts'

/** The lab's own menu items for brokers, consumers and the controller. */
export const kafkaActions: Offers<KafkaView> = (view, id) => {
  const broker = view.controller.brokers.find((one) => one.id === id)
  const consumer = view.consumers.find((one) => one.id === id)
  if (broker !== undefined) return [[handOver(view, chosenPartition(view), id), shutDown(broker)]]
  if (consumer !== undefined) return [consumerActions(consumer)]
  return id === view.controller.id ? [controllerActions(view)] : []
}

const shutDown = ({ id, status, stopping }: BrokerView): Action => ({
  id: 'stop',
  label: 'Shut down cleanly: hand over first',
  disabled: status === 'up' ? (stopping ? 'it is being shut down' : null) : `${id} is ${status}`,
  command: act(id, { type: 'stop' }),
})

function controllerActions({ controller: { id, status }, partitions }: KafkaView): Action[] {
  const offer = (name: string, label: string, action: KafkaAction, why: string | null): Action => ({
    id: name,
    label,
    disabled: status === 'up' ? why : `${id} is ${status}`,
    command: act(id, action),
  })
  const elect = (election: 'preferred' | 'unclean') => ({ type: 'elect', election, partition: 'all' }) as const
  const mayReturn = partitions.some(
    ({ replicas: [first], leader }) => first?.isInSync === true && first.broker !== leader,
  )
  const noReturn = mayReturn ? null : 'no preferred replica waits to lead'
  const noNeed = partitions.some(({ leader }) => leader === null) ? null : 'every partition has a leader'
  return [
    offer('addPartition', 'Add a partition', { type: 'addPartition' }, null),
    offer('electPreferred', 'Elect preferred leaders', elect('preferred'), noReturn),
    offer('electUnclean', 'Force an unclean election', elect('unclean'), noNeed),
  ]
}

function consumerActions({ id, status, group, state }: ConsumerView): Action[] {
  const offer = (type: 'poll' | 'save' | 'subscribe' | 'unsubscribe', label: string): Action => ({
    id: type,
    label,
    disabled: status === 'up' ? null : `${id} is ${status}`,
    command: act(id, { type }),
  })
  if (state === 'outside') return [offer('subscribe', 'Join the group')]
  const ofGroup = group === null ? [] : [offer('save', 'Commit its offsets'), offer('unsubscribe', 'Leave the group')]
  return [offer('poll', 'Poll now'), ...ofGroup]
}

function handOver({ controller }: KafkaView, partition: PartitionView, to: ProcessId): Action {
  const replica = replicaOn(partition, to)
  const disabled =
    controller.status !== 'up'
      ? `the controller is ${controller.status}`
      : partition.leader === to
        ? `${to} leads it already`
        : replica?.isInSync !== true
          ? `${to} is not in sync, and records would be lost`
          : null
  return {
    id: 'hand',
    label: `Let ${to} lead ${partition.id}`,
    disabled,
    command: act(controller.id, { type: 'hand', partition: partition.id, to }),
  }
}

const act = (process: ProcessId, action: KafkaAction): Command<LabTypes> => ({ type: 'act', process, action })
