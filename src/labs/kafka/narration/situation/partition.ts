import {
  acts,
  capitalize,
  formatDuration,
  headlines,
  obstacle,
  type ProcessId,
  repairs,
  subjects,
  who,
} from '../../../../kit/index.ts'
import { countdownOf, replicaOn } from '../../view-model/chosen.ts'
import { spellBrokers } from '../../view-model/names.ts'
import { endangered, leaderAfter } from '../../view-model/predict-crash.ts'
import type { PartitionView, ReplicaView } from '../../view-model/view-types.ts'
import { faultOf, hindrance, type KafkaHeadline, logName, type Now, quote, unanswered } from './words.ts'

/** Why one of these partitions commits nothing, or why a record does not reach it. Timers come before dead ends, and of those the nearest to the producer. */
export function troubleIn(now: Now, partitions: readonly PartitionView[]): KafkaHeadline | null {
  const all = [
    ...partitions.map((one) =>
      one.leader === null ? despiteOldLeader(now, one, leaderless(now, one)) : withoutItsLeader(now, one, one.leader),
    ),
    ...partitions.map((one) => withFollowers(now, one)),
  ].filter((one) => one !== null)
  return all.find(({ state }) => state !== 'stuck') ?? strandedRecord(now) ?? all[0] ?? null
}

/** A deposed leader that hears nothing from the controller goes on. With all its followers, it even commits. */
function despiteOldLeader({ world }: Now, { id, replicas }: PartitionView, told: KafkaHeadline): KafkaHeadline {
  const old = replicas.find(({ role, status }) => role === 'leader' && status === 'up')?.broker
  if (old === undefined || told.state !== 'stuck') return told
  return {
    ...told,
    text: `${who(old)} still acts as the leader of ${logName(id)}. The controller has deposed it, and elected nobody.`,
    subject: null,
    cause: replicas.some(({ broker }) => obstacle(world, old, broker)) ? told.cause : undefined,
  }
}

function leaderless(now: Now, { id, replicas, isr, elr, lastLeader }: PartitionView): KafkaHeadline {
  const { view, world, config } = now
  const { controller } = view
  const lead = `${capitalize(logName(id))} has no leader`
  if (controller.status !== 'up') {
    const cause = `${logName(id)} has no leader, and the controller is ${controller.status}`
    return { ...headlines.stuckOn(now, `${capitalize(cause)}.`, ONLY_THE_CONTROLLER, [controller.id]), cause }
  }
  const complete = [...isr, ...elr]
  const awaited = complete.length > 0 || lastLeader === null ? complete : [lastLeader]
  const isHeard = (broker: ProcessId) => obstacle(world, controller.id, broker) === null
  const back = awaited.find(isHeard)
  if (back !== undefined) return headlines.busy(`${lead} yet. ${who(back)} is reporting to the controller.`)
  const running = replicas.map(({ broker }) => broker).filter(isHeard)
  const mayForce = controller.brokers.some((one) => running.includes(one.id) && !one.fenced)
  const force = mayForce && {
    label: 'Force an unclean election',
    ...acts(controller.id, { type: 'elect', election: 'unclean', partition: 'all' }),
  }
  const causes = awaited.map((broker) => hindrance(now, controller.id, broker)).join(', and ')
  const stateOf = (broker: ProcessId) =>
    isHeard(broker) ? 'runs, but is passed over' : `is ${faultOf(now, broker, controller.id)}`
  const passedOver = replicas.flatMap(({ broker }) =>
    awaited.includes(broker) ? [] : `${who(broker)} ${stateOf(broker)}`,
  )
  const doubt = `${passedOver.join(', and ')}. A broker that crashed or fell out of sync may lack such records. An unclean election lets it lead anyway, and what it lacks is lost.`
  const why = `A leader must have every committed record, so the controller waits for ${spellBrokers(awaited)}. ${capitalize(causes)}.${passedOver.length > 0 ? `\n${doubt}` : ''}`
  const timer = countdownOf(view, 'unclean', controller.id)
  if (timer !== undefined) {
    const every = `The controller looks for an unclean election every ${formatDuration(config.uncleanEvery)}.\n${why}`
    const more = { waitsUntil: timer.dueAt, suggestions: [force, ...repairs(world, awaited)] }
    const told = headlines.waiting(`${lead} until the controller’s next unclean election.`, every, more)
    return { ...told, cause: `${logName(id)} waits for the next unclean election` }
  }
  if (config.unclean && running.length > 0) return headlines.busy(`${lead} yet. Any replica may be elected.`)
  const [first, ...others] = repairs(world, awaited)
  const faults = new Set(awaited.map((broker) => faultOf(now, broker, controller.id)))
  const fault = `${awaited.length === 1 ? 'it is' : 'they are'} ${faults.size === 1 ? [...faults][0] : 'out of reach'}`
  const only = `only ${spellBrokers(awaited)} may lead`
  const told = headlines.stuckOn(now, `${lead}: ${only}, and ${fault}.`, why, awaited)
  const subject = subjects.headline('leader', { key: id, about: awaited })
  return { ...told, subject, cause: `${only} ${logName(id)}, and ${fault}`, suggestions: [first, force, ...others] }
}

const ONLY_THE_CONTROLLER =
  'Only the controller elects leaders and changes the set of in-sync replicas. Brokers never decide that among themselves.'

const sessionWhy = (now: Now, broker: ProcessId): string =>
  `The controller gets no heartbeat from ${who(broker)}, and cannot tell a crash from a delay. After ${formatDuration(now.config.sessionTimeout)} of silence it fences the broker, which then neither leads nor counts as in sync.`

function withoutItsLeader(now: Now, partition: PartitionView, leader: ProcessId): KafkaHeadline | null {
  const { view, world, config } = now
  const { controller } = view
  const log = logName(partition.id)
  const timer = countdownOf(view, 'fence', leader)
  if (timer !== undefined) {
    const fault = faultOf(now, leader, controller.id) ?? 'restarting'
    const heir = leaderAfter(view, partition, leader, config.unclean)
    const hasHeir = heir !== null && !countdownOf(view, 'fence', heir)
    const risks = hasHeir ? endangered(view, leader, config.unclean) : []
    const risk = risks.findLast((one) => one.partition === partition.id && one.writtenOn.includes(leader))
    const text = risk
      ? `${who(leader)} is ${fault}, and the next leader has no copy of ${quote(risk)}.`
      : `${who(leader)}, the leader of ${log}, is ${fault}. After a timeout, it ${hasHeir ? 'is replaced' : 'loses the lead'}.`
    const why = sessionWhy(now, leader)
    const led = view.partitions.filter((one) => one.leader === leader && logName(one.id) === who(one.id))
    const logs = led.length > 1 && log === who(partition.id) ? `${led.length} partitions` : log
    const cause = risk ? undefined : `${who(leader)} is ${fault}, and is still the leader of ${logs}`
    const told = headlines.waiting(text, why, { waitsUntil: timer.dueAt, about: [leader], tone: risk && 'allowed' })
    return { ...told, cause }
  }
  const { status, role } = replicaOn(partition, leader) ?? {}
  if (status === 'up' && role === 'leader') return null
  if (obstacle(world, controller.id, leader) === null)
    return headlines.busy(`The controller tells ${who(leader)} to lead ${log}.`)
  const fault = status === 'up' ? 'waits for orders' : `is ${status}`
  const cause = `${who(leader)} ${fault}, and the controller is ${faultOf(now, controller.id, leader)}`
  const why = `${who(leader)} is the leader of ${log}. Only the controller can elect another, or let a restarted broker lead again.`
  const old = partition.replicas.find((one) => one.status === 'up' && one.role === 'leader')?.broker
  const text =
    old === undefined
      ? `Nobody serves ${log}: ${cause}.`
      : `Only the old leader, ${who(old)}, serves ${log}. The new one, ${who(leader)}, ${fault}.`
  return { ...headlines.stuckOn(now, text, why, [controller.id, leader]), cause }
}

function withFollowers(now: Now, partition: PartitionView): KafkaHeadline | null {
  const { view, world, config } = now
  const leader = replicaOn(partition, partition.leader)
  if (leader?.status !== 'up' || leader.role !== 'leader') return null
  const isSilent = (id: ProcessId) =>
    obstacle(world, leader.broker, id) !== null || replicaOn(partition, id)?.role === 'idle'
  const counted = [...partition.isr, ...(leader.proposed ?? [])]
  const silent = leader.followers.filter(({ id }) => counted.includes(id) && isSilent(id))
  const doomed = silent.find(({ id }) => countdownOf(view, 'fence', id))
  const { id } = doomed ?? silent.find(({ end }) => end !== leader.end) ?? {}
  if (id === undefined) return tooFewInSync(now, partition, leader)
  const how = faultOf(now, id, leader.broker) ?? 'restarting'
  const fault = `${who(id)} ${how === 'cut off' || how === 'out of reach' ? 'cannot reach the leader' : `is ${how}`}`
  const rule = 'A record is committed when every in-sync replica has it.'
  if (obstacle(world, leader.broker, view.controller.id) !== null) {
    const text = `${capitalize(logName(partition.id))} cannot commit: ${fault}, and no controller can drop it.`
    const absent = `the controller is ${faultOf(now, view.controller.id, leader.broker)}`
    const why = `${rule} ${who(id)} is one for ${logName(partition.id)}. Only the controller can change that, and ${absent}.`
    return { ...headlines.stuckOn(now, text, why, [view.controller.id, id]), cause: `${fault}, and ${absent}` }
  }
  const timer = countdownOf(view, 'fence', id) ?? countdownOf(view, 'lag', id, partition.id)
  if (timer === undefined) return headlines.busy(`${fault}. The leader asks the controller to go on without it.`)
  const lag = `The leader drops a follower that has lagged for ${formatDuration(config.lagMax)} (replica.lag.time.max.ms), and checks twice in that time.`
  const cause = `${fault} but still counts as in sync`
  const why = `${rule} ${timer.timer === 'fence' ? sessionWhy(now, id) : lag}`
  return { ...headlines.waiting(`${cause}, so commits wait.`, why, { waitsUntil: timer.dueAt, about: [id] }), cause }
}

function tooFewInSync(now: Now, partition: PartitionView, { broker }: ReplicaView): KafkaHeadline | null {
  const { id, replicas, isr, minInsync } = partition
  if (isr.length >= minInsync) return null
  const controller = now.view.controller.id
  const out = replicas.map((one) => one.broker).filter((one) => !isr.includes(one))
  const reasonOf = (one: ProcessId) =>
    hindrance(now, broker, one) ?? hindrance(now, controller, one) ?? hindrance(now, controller, broker)
  const joining = out.find((one) => reasonOf(one) === null)
  if (joining !== undefined)
    return headlines.busy(`${who(joining)} is catching up, so that ${logName(id)} can commit again.`)
  const cause = `only ${spellBrokers(isr)} ${isr.length === 1 ? 'is' : 'are'} in sync, and min.insync.replicas is ${minInsync}`
  const writes =
    now.config.acks === 'all' ? 'refuses new records' : 'still stores new records, but does not commit them'
  const why = `No other replica of ${logName(id)} can join: ${[...new Set(out.map(reasonOf))].join(', and ')}. With acks=${now.config.acks}, the leader ${writes}.`
  const told = headlines.stuckOn(now, `${capitalize(logName(id))} cannot commit: ${cause}.`, why, [controller, ...out])
  const lower = { control: `min-insync=${isr.length}`, label: `Set min.insync=${isr.length}` }
  return { ...told, cause, suggestions: [...(told.suggestions ?? []), lower] }
}

/** A record whose producer cannot reach the leader. A replaced leader still takes it, unless acks is `all`. */
function strandedRecord(now: Now): KafkaHeadline | null {
  const { view, world, config } = now
  for (const record of unanswered(view)) {
    const { producer, acks } = record
    const partition = view.partitions.find(({ id }) => id === record.partition)
    const leader = partition && replicaOn(partition, partition.leader)
    const cause = leader?.status === 'up' && hindrance(now, producer, leader.broker)
    const old = partition?.replicas.find((one) => one.role === 'leader' && !obstacle(world, producer, one.broker))
    if (!cause || (old !== undefined && acks !== 'all')) continue
    const misled = old ? ` ${who(old.broker)} still believes that it leads, but no follower copies from it.` : ''
    const why = `Only the leader takes writes.${misled} The producer tries again and again, and gives up after ${formatDuration(config.deliveryTimeout)}.`
    return headlines.stuckOn(now, `${quote(record)} gets no ack from the leader: ${cause}.`, why, [producer])
  }
  return null
}
