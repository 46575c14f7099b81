import {
  allOf,
  crashOf,
  cutOff,
  hasMistake,
  headlines,
  idsOf,
  obstacle,
  type ProcessId,
  repairs,
  subjects,
  type Suggestions,
  who,
} from '../../../../kit/index.ts'
import { chosenPartition, countdownOf, replicaOn } from '../../view-model/chosen.ts'
import { latestOf } from '../../view-model/names.ts'
import { endangered, lostRecords } from '../../view-model/predict-crash.ts'
import type { ExposedView, PartitionView } from '../../view-model/view-types.ts'
import { heldRecords } from './fate.ts'
import { troubleIn } from './partition.ts'
import { eventsOf, type KafkaHeadline, logName, type Now, quote, quotes, sendOf, unanswered } from './words.ts'
import { recordPhases } from './phases.ts'

export function replication(now: Now): KafkaHeadline {
  const partition = chosenPartition(now.view)
  const trouble = heldRecords(now, [partition]) ?? troubleIn(now, [partition])
  const told =
    (trouble?.state === 'stuck' ? null : atRisk(now, partition)) ?? trouble ?? loss(now) ?? progress(now, partition)
  return {
    ...told,
    phases: recordPhases(now, partition),
    suggestions: [...(told.suggestions ?? []), ...nextSteps(now, partition)],
  }
}

const ownRecords = ({ view }: Now) => view.producers.flatMap(({ requests }) => requests.filter(({ isPoem }) => !isPoem))

/** The poem is at risk all the time with acks=1, so only the user's own records raise the alarm. */
function atRisk({ view, world, config, last }: Now, { id, leader, replicas }: PartitionView): KafkaHeadline | null {
  if (leader === null || countdownOf(view, 'fence', leader) || obstacle(world, leader, leader)) return null
  const isDisturbed =
    world.flights.some(({ held }) => held) || replicas.some(({ broker }) => obstacle(world, leader, broker))
  if (view.controller.status !== 'up' || (last?.type === 'invoke' && !isDisturbed)) return null
  // A broker that is coming back may change who leads next.
  const { controller } = view
  if (controller.brokers.some((one) => one.fenced && obstacle(world, one.id, controller.id) === null)) return null
  // A copy that has left the leader survives its crash.
  const arriving = idsOf(world.flights.filter(({ held, endsAt, arrivesAt }) => !held && endsAt === arrivesAt))
  const copying = view.traffic.flatMap(({ id, offset, values }) =>
    offset !== null && arriving.includes(id) ? values : [],
  )
  const risks = endangered(view, leader, config.unclean).filter(
    ({ partition, value, operation }) => partition === id && operation !== null && !copying.includes(value),
  )
  const risk = risks.at(-1)
  if (risk === undefined || risk.holders.length > 1) return null
  const others = risks.filter(({ holders }) => holders.length <= 1).length - 1
  const [more, lost] = others > 0 ? [` and ${others} more`, 'they are'] : ['', `${quote(risk)} is`]
  const text = `Only ${who(leader)} has ${quote(risk)}${more}. If it ${config.crash === 'power' ? 'loses power' : 'crashes'} now, ${lost} lost.`
  return headlines.warning(text, subjects.request(risk.operation === null ? null : { id: risk.operation }), {
    why: `${ACKS[risk.acks]} The next leader would have no copy. A cut that gets the leader replaced does the same as a crash.`,
    suggestions: [{ control: 'crash', label: 'Crash the leader now' }],
  })
}

const ACKS = {
  0: 'With acks=0, the producer waits for no ack.',
  1: 'With acks=1, the leader sends the ack before any follower has a copy.',
  all: 'acks=all waits only for the replicas that are in sync, however few they are.',
}

/** A loss is told until the user sends again. */
function loss(now: Now): KafkaHeadline | null {
  const { view, config, answers } = now
  const lost = latestOf(lostRecords(view).toSorted((a, b) => a.line - b.line))
  if (lost === undefined || ownRecords(now).some(({ line }) => line > lost.line)) return null
  const alike = lostRecords(view).filter(({ acks, holders }) => acks === lost.acks && holders[0] === lost.holders[0])
  const values = alike.toSorted((a, b) => a.line - b.line).map(({ value }) => value)
  const all = lostRecords(view).filter(({ acks }) => acks !== '0').length
  const isMixed = lost.acks !== '0' && all > values.length
  const isBug = lost.acks === 'all' && hasMistake(config)
  const cure =
    lost.acks === 'all'
      ? config.minInsync < 2 && { control: 'min-insync=2', label: 'Demand two copies: min.insync=2' }
      : config.acks !== 'all' && { control: 'acks=all', label: 'Switch to acks=all' }
  return headlines.calm(
    isMixed ? `${all} acknowledged records are lost, among them ${quote(lost)}.` : lossText(now, lost, values.length),
    `${ACKS[lost.acks]} The latest leader has no copy of ${quotes(values)}, and its log is the one that counts: every other broker truncates its own to match.`,
    {
      tone: isBug ? 'bad' : 'allowed',
      tells: answers.findLast(({ operation, verdict }) => operation === lost.operation && verdict === 'lost'),
      suggestions: [cure, ...repairs(now.world, lost.holders)],
    },
  )
}

/** Whether the user sent this record after the controller had replaced the leader that acknowledged it. */
function wentToZombie(now: Now, { operation, partition, line }: ExposedView): boolean {
  const { request } = now
  const epoch = ownRecords(now).find((one) => one.line === line)?.epoch ?? Infinity
  const replaced = eventsOf(now, 'elected').find(
    ({ details }) => details.partition === partition && details.epoch > epoch,
  )
  return replaced !== undefined && request?.id === operation && replaced.seq < request.cause.seq
}

function lossText(now: Now, lost: ExposedView, count: number): string {
  const holder = now.view.controller.brokers.find(({ id }) => id === lost.holders[0])
  const [subject, is, was, it, them] =
    count > 1 ? [`${count} records`, 'are', 'were', 'they', 'them'] : [quote(lost), 'is', 'was', 'it', 'it']
  if (lost.acks === '0') return `${subject} ${is} lost, and with acks=0 the producer never finds out.`
  if (holder === undefined) return `${subject} ${was} acknowledged and ${is} lost: no broker has ${them} any more.`
  if (wentToZombie(now, lost))
    return `${subject} ${is} lost: ${who(holder.id)}, a zombie leader, acknowledged ${count > 1 ? quote(lost) : 'it'} after it was replaced.`
  const fate = holder.status === 'down' ? 'then crashed' : 'but was replaced'
  return `${subject} ${is} lost: ${who(holder.id)} acknowledged ${them}, ${fate} before ${it} ${was} copied.`
}

const sending = (record: { value: string }): string =>
  `The producer sends ${quote(record)}. It can be read once every in-sync replica has it.`

function progress(now: Now, partition: PartitionView): KafkaHeadline {
  const { id, isr, replicas, highWatermark } = partition
  const leader = partition.leader as ProcessId
  const [open] = unanswered(now.view)
  if (open !== undefined) return headlines.busy(sending(open), sendOf(now, open), { why: ACKS[open.acks] })
  const last = now.last?.type === 'invoke' ? ownRecords(now).findLast((one) => one.partition === id) : undefined
  if (last?.state === 'failed' || last?.state === 'unknown') {
    const fate = last.state === 'failed' ? 'It is in no log.' : 'It may be in the log, or not.'
    return headlines.warning(`The producer has given up on ${quote(last)}. ${fate}`)
  }
  const why = 'A record is committed when every in-sync replica has it. Consumers get only committed records.'
  const all = isr.length === 1 ? 'the only in-sync replica has' : `${allOf(isr.length)} in-sync replicas have`
  if (last !== undefined && last.offset !== null)
    return last.offset < highWatermark
      ? headlines.good(`${quote(last)} is committed: ${all} it.`, sendOf(now, last), { why })
      : headlines.calm(sending(last), why)
  const leads = `${who(leader)} leads ${logName(id)}`
  const remark = remarkOn(now, partition, leader)
  const text = remark ? `${leads}. ${remark}` : `${leads}, with ${isr.length} of ${replicas.length} replicas in sync.`
  const subject = remark ? null : subjects.headline('leader', { key: id })
  return headlines.calm(text, subject, {
    why: `Only the controller changes the leader and the in-sync replicas. ${why}`,
  })
}

/** A fault that holds nothing up yet. */
function remarkOn({ view, world }: Now, { replicas, isr }: PartitionView, leader: ProcessId): string | undefined {
  const { controller, producers, consumers } = view
  const old = replicas.find(({ broker, role, status }) => role === 'leader' && status === 'up' && broker !== leader)
  if (old !== undefined) return `${who(old.broker)} has not heard of that, and still takes writes.`
  if (controller.status !== 'up') return `The controller is ${controller.status}, so nobody could replace it.`
  if (isr.some((id) => obstacle(world, leader, id))) return 'A follower that is cut off stays in sync until it lags.'
  const apart = [...producers, ...consumers].find(({ id }) => obstacle(world, id, leader))
  return apart && `${who(apart.id)} cannot reach it.`
}

function nextSteps({ view, world, config, last }: Now, partition: PartitionView): Suggestions {
  const { leader, replicas } = partition
  const follower = replicas.find(({ broker, status }) => broker !== leader && status === 'up')?.broker
  const send = unanswered(view).length === 0 && view.producers[0]?.status === 'up' && { control: 'send' }
  const isLeading = leader !== null && replicaOn(partition, leader)?.status === 'up'
  const isAlone = isLeading && replicas.every(({ broker }) => broker === leader || obstacle(world, leader, broker))
  if (world.cuts.length > 0 && isAlone)
    return [
      last?.type === 'invoke' && send && { control: 'crash', label: 'Crash the leader now' },
      send && { ...send, label: 'Send a word that nobody copies' },
      ...repairs(world),
    ]
  const mends = repairs(world)
  return [
    last?.type !== 'invoke' && send,
    ...mends,
    { control: 'stop-copying' },
    { control: 'crash' },
    send,
    config.acks === 'all' && follower !== undefined && crashOf(follower, 'Crash a follower'),
    isLeading && mends.length === 0 && cutOff([leader], world, 'Cut the leader off'),
    view.controller.status === 'up' && crashOf(view.controller.id, 'Crash the controller'),
  ]
}
