import {
  acts,
  asks,
  type ButtonControl,
  type ChoiceControl,
  configures,
  type ControlContext,
  type Controls,
  crashButton,
  deciding,
  type Inputs,
  labelledOptions,
  numberOptions,
  pairsAcross,
  replays,
  restartButton,
} from '../../../kit/index.ts'
import { ACKS, type KafkaConfig } from '../protocol/config.ts'
import { chosenPartition, topicOf } from './chosen.ts'
import { firstNameOf, nameOf } from './names.ts'
import { nextRecord } from './next-record.ts'
import { modeOf } from './stage-mode.ts'
import type { KafkaView } from './view-types.ts'

/** The controls of the picture on the stage. */
export const controls = (view: KafkaView, context: ControlContext): Controls =>
  ({ copies, group, transactions })[modeOf(view, context.inputs['mode'])](view, context)

function copies(view: KafkaView, { world, inputs }: ControlContext): Controls {
  const { brokers } = view.controller
  const partition = chosenPartition(view)
  const leader = brokers.find(({ id, status }) => id === partition.leader && status !== 'down')
  const down = brokers.find(({ status }) => status === 'down')
  const { acks, minInsync } = world.config as KafkaConfig
  const links = partition.replicas.flatMap(({ broker }) =>
    leader === undefined || broker === leader.id ? [] : pairsAcross([[leader.id], [broker]]),
  )
  const isCut = world.cuts.length > 0
  return [
    { ...send(view, inputs), primary: true },
    !isCut &&
      down === undefined && {
        id: 'stop-copying',
        label: 'Stop copying',
        place: 'cut',
        title: 'Cuts the links between the leader and its followers',
        disabled: links.length === 0 ? 'No follower copies from a leader' : null,
        commands: [{ type: 'cut', links }],
      },
    { ...crashButton(leader?.id ?? '', 'Crash leader'), disabled: leader ? null : 'No leader is running' },
    down && restartButton(down.id, `Restart ${nameOf(down.id)}`),
    {
      ...deciding('select', 'acks', 'The producer waits for'),
      title: 'The ack waits for nobody (0), for the leader (1), or for every in-sync replica (all)',
      value: acks,
      options: ACKS.toSorted().map((value) => ({ value, label: `acks=${value}`, ...configures({ acks: value }) })),
    },
    {
      ...deciding('select', 'min-insync', 'min.insync.replicas'),
      title: 'With fewer replicas in sync, writes with acks=all are refused',
      value: String(minInsync),
      options: numberOptions(1, Math.max(minInsync, partition.replicas.length), (n) => ({
        ...configures({ minInsync: n }),
        label: `min.insync=${n}`,
      })),
    },
  ]
}

function group(view: KafkaView, { world, inputs, mayBegin }: ControlContext): Controls {
  const config = world.config as KafkaConfig
  const running = view.consumers.filter(({ status }) => status === 'up')
  const newcomer = running.find(({ state }) => state === 'outside')
  const member = running.findLast(({ state }) => state !== 'outside')
  const isQuiet = world.workload === null
  return [
    isQuiet && (config.workTime > 0 ? sendBatch(view) : send(view, inputs)),
    {
      id: 'add-consumer',
      label: 'Add a consumer',
      short: 'Add one',
      primary: true,
      disabled: newcomer ? null : 'Every running consumer is a member. Settings can add more',
      ...acts(newcomer?.id ?? '', { type: 'subscribe' }),
    },
    {
      id: 'add-partition',
      label: 'Add a partition',
      place: 'more',
      disabled: view.controller.status === 'up' ? null : 'The controller is not running',
      ...acts(view.controller.id, { type: 'addPartition' }),
    },
    !isQuiet && {
      id: 'remove-consumer',
      label: 'Remove one',
      disabled: member ? null : 'The group is empty',
      ...acts(member?.id ?? '', { type: 'unsubscribe' }),
    },
    consumerFault(view),
    commitSetting(config, mayBegin),
    mayBegin && {
      ...deciding('select', 'rebalance', 'Rebalance protocol'),
      title: 'An eager rebalance pauses all partitions; an incremental one pauses only those that move',
      value: config.group,
      options: labelledOptions({ classic: 'Eager', consumer: 'Incremental' }, (value) => replays({ group: value })),
    },
  ]
}

/** Crashes the consumer that is at work. While none is, it restarts one that has crashed. */
function consumerFault({ consumers }: KafkaView): ButtonControl {
  const members = consumers.filter(({ status, state }) => status === 'up' && state !== 'outside')
  const busy = members.find(({ waiting }) => waiting > 0)
  const down = consumers.find(({ status }) => status === 'down')
  if (busy === undefined && down !== undefined) return restartButton(down.id, `Restart ${firstNameOf(down.id)}`)
  const id = (busy ?? members[0])?.id
  const label = id === undefined ? 'Crash a consumer' : `Crash ${firstNameOf(id)}`
  return { ...crashButton(id ?? '', label), disabled: id === undefined ? 'The group is empty' : null }
}

const COMMITS = {
  before: 'Commit before work',
  after: 'Commit after work',
  auto: 'Commit on a timer',
  transaction: 'Commit in a transaction',
}

/** Transactions cannot be switched on during a run. */
function commitSetting({ saves, transactions: isPossible }: KafkaConfig, mayBegin: boolean): ChoiceControl {
  const exactlyOnce = { saves: 'transaction', transactions: true, isolation: 'read_committed' }
  const options = labelledOptions(COMMITS, (value) =>
    value === 'transaction' && !isPossible ? replays(exactlyOnce) : configures({ saves: value }),
  )
  return {
    ...deciding('select', 'commit-offset', 'When a consumer commits its offset'),
    value: saves,
    options: options.filter((option) => mayBegin || !('begin' in option)),
  }
}

const BATCH = 5

/** The partitions take turns. */
function sendBatch(view: KafkaView): ButtonControl {
  const [producer] = view.producers
  const topic = topicOf(view)
  const sent = producer?.requests.at(-1)?.line ?? 0
  const commands = Array.from({ length: BATCH }, (_, i) => {
    const operation = {
      type: 'send',
      key: null,
      value: `m${sent + i + 1}`,
      partition: topic[(sent + i) % topic.length]?.id,
    }
    return { type: 'invoke', client: producer?.id ?? '', operation } as const
  })
  return { id: 'send-batch', label: `Send ${BATCH} records`, short: `Send ${BATCH}`, commands }
}

/** Begin, Commit and Restart share a place, so that it keeps the focus. Only a restart helps a fenced producer. */
function transactions(view: KafkaView, { world, inputs, mayBegin }: ControlContext): Controls {
  const [producer] = view.producers
  if (producer === undefined) return []
  const { id, isFenced, status } = producer
  const isOpen = view.transactions?.latest.some(
    ({ client, state }) => client === id && (state === 'open' || state === 'failed'),
  )
  const ask = (type: string, label: string) => ({ id: type, label, ...asks(id, { type }) })
  const restart = restartButton(id, 'Restart producer')
  const reboot = { ...restart, commands: (['crash', 'restart'] as const).map((type) => ({ type, process: id })) }
  const next =
    status === 'down' ? restart : isFenced ? reboot : isOpen ? ask('commit', 'Commit') : ask('begin', 'Begin')
  return [
    { ...next, place: undefined, primary: true },
    { ...ask('abort', 'Abort'), disabled: isOpen ? null : 'No transaction is open' },
    { ...send(view, inputs), label: 'Send', title: `Sends “${nextRecord(view).value}”` },
    mayBegin && {
      ...deciding('select', 'isolation', 'The consumer’s isolation level'),
      value: (world.config as KafkaConfig).isolation,
      options: ['read_uncommitted', 'read_committed'].map((value) => ({
        value,
        label: value,
        ...replays({ isolation: value }),
      })),
    },
  ]
}

/** Sends the next record. Its options send any record, with a key or without one. */
function send(view: KafkaView, inputs: Inputs): ButtonControl {
  const next = nextRecord(view)
  const producer = view.producers[0]?.id ?? ''
  const { record = next.value, key = '' } = inputs
  const options: Controls = [
    { type: 'field', id: 'record', label: 'Record', value: record, maxLength: 200 },
    { type: 'field', id: 'key', label: 'Key', value: key, maxLength: 40, placeholder: 'none' },
    { type: 'note', id: 'about-keys', label: 'Records with the same key go to the same partition.' },
    {
      id: 'send-typed',
      label: 'Send it',
      primary: true,
      disabled: record.trim() === '' ? 'Type a record to send, such as m1' : null,
      ...asks(producer, { type: 'send', key: key.trim() || null, value: record.trim() }),
      inputs: { record: undefined, key: undefined },
    },
  ]
  return {
    id: 'send',
    label: `Send “${next.value}”`,
    short: 'Send',
    ...asks(producer, next),
    popover: { label: 'Write your own record', controls: options },
  }
}
