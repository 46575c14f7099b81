import { acts, crashOf, formatDuration, listOf, obstacle, plural, repairs, who } from '../../../../kit/index.ts'
import { countdownOf } from '../../view-model/chosen.ts'
import { afterCrash, type Share, sharesOf } from '../../view-model/shares.ts'
import type { GroupView } from '../../view-model/view-types.ts'
import { processOf } from '../member-name.ts'
import { heldRecords } from './fate.ts'
import { troubleIn } from './partition.ts'
import { type Now, stuck, type KafkaHeadline, unanswered } from './words.ts'

export function group(now: Now): KafkaHeadline {
  const own = now.view.groups[0] as GroupView
  const shares = sharesOf(now.view, own)
  const told =
    heldRecords(now, now.view.partitions) ??
    troubleIn(now, now.view.partitions) ??
    absence(now, own, shares) ??
    rebalance(own, shares) ??
    atWork(now, own, shares) ??
    result(now, own, shares)
  return { ...told, suggestions: [...(told.suggestions ?? []), ...nextSteps(now, own, shares)] }
}

/** “Partitions 1 and 2”. */
const partitionsText = (ids: readonly string[]): string =>
  `Partition${ids.length === 1 ? '' : 's'} ${listOf(
    ids.map((id) => id.slice(1)),
    { max: 4 },
  )}`

const unread = (shares: readonly Share[]): number =>
  shares.reduce((sum, { partition, read }) => sum + Math.max(0, partition.highWatermark - read), 0)

/** A member that is silent or cannot fetch, or a group without members. */
function absence(now: Now, { members, coordinator }: GroupView, shares: readonly Share[]): KafkaHeadline | null {
  const { view, world, config } = now
  const faultOf = (id: string) =>
    obstacle(world, id, id) ?? (obstacle(world, id, coordinator ?? id) && `${who(id)} is cut off`)
  const timer = members.map(({ id }) => countdownOf(view, 'expel', processOf(id))).find((one) => one !== undefined)
  const owned = members.find(({ id }) => processOf(id) === timer?.of)?.owns ?? []
  const left = unread(shares.filter(({ partition }) => owned.includes(partition.id)))
  const lead = left === 0 ? '' : `${plural(left, 'record')} ${left === 1 ? 'waits' : 'wait'}: `
  if (timer !== undefined)
    return {
      state: 'waiting',
      text: `${lead}${faultOf(timer.of) ?? `${who(timer.of)} has restarted`}, but stays a member until the session times out.`,
      why: `The coordinator cannot tell a crash from a delay. After ${formatDuration(config.memberTimeout)} without a heartbeat, it gives the member’s partitions to the others, who go on from the committed offsets.`,
      waitsUntil: timer.dueAt,
      about: [timer.of],
    }
  const willing = view.consumers.filter(({ state, status }) => state !== 'outside' || status === 'down')
  if (willing.every(({ id }) => faultOf(id) !== null)) {
    const causes = willing.map(({ id }) => faultOf(id)).join(', and ') || 'No consumer has joined'
    const why = `${causes}. A consumer reads only as a member, and needs the coordinator for that: ${who(coordinator ?? '')}. The records stay in the log.`
    const told = stuck(now, 'Nobody reads: no consumer is in touch with the group’s coordinator.', why, [])
    return { ...told, suggestions: [...repairs(world), { control: 'add-consumer' }] }
  }
  for (const { partition, readers, read } of shares) {
    const cause = readers.map((id) => obstacle(world, id, partition.leader ?? id))
    if (read >= partition.highWatermark || cause.length === 0 || cause.includes(null)) continue
    if (!members.some(({ id }) => readers.includes(id))) continue
    const why = 'Its reader still sends heartbeats to the coordinator, so the partition goes to nobody else.'
    return stuck(now, `Nobody reads ${who(partition.id)}: ${cause[0]}.`, why, readers)
  }
  return null
}

const PROTOCOLS = {
  classic: 'In an eager rebalance, every member gives up all its partitions, and waits for its new share.',
  consumer: 'In an incremental rebalance, a partition pauses only while it moves from one member to another.',
}

function rebalance({ protocol, state, moves, members }: GroupView, shares: readonly Share[]): KafkaHeadline | null {
  const busy = (what: string): KafkaHeadline => ({
    state: 'busy',
    text: `Rebalancing: ${what}.`,
    why: PROTOCOLS[protocol],
  })
  const paused = shares.filter(({ readers }) => !members.some(({ id }) => readers.includes(id)))
  const ids = paused.map(({ partition }) => partition.id)
  if (ids.length === shares.length || state === 'joining' || state === 'syncing')
    return busy('everyone stops until the partitions are shared out')
  const [heir, ...others] = members.filter(({ target }) => target.some((id) => ids.includes(id)))
  const until = heir && others.length === 0 ? `, until ${who(processOf(heir.id))} takes over` : ''
  if (ids.length > 0)
    return busy(
      `${protocol === 'consumer' ? 'only ' : ''}${partitionsText(ids)} ${ids.length === 1 ? 'is' : 'are'} paused${until}`,
    )
  return state === 'reconciling' ? busy(movesText(moves, 'will move') || 'the members follow') : null
}

const SAVES = {
  before: 'The consumers commit their offset before the work. After a crash, the next reader skips what was left.',
  after:
    'The consumers commit their offset after the work. After a crash, the next reader repeats what was done since.',
  auto: 'The consumers commit their offset on a timer. After a crash, the next reader repeats what was done since.',
  transaction: 'A consumer commits its offset and its output in one transaction, so each result counts once.',
}

/** What the crash of a consumer would do to the batch that it works on. */
function atWork(
  { view, world, config }: Now,
  { saves, members }: GroupView,
  shares: readonly Share[],
): KafkaHeadline | null {
  const busy = view.consumers.find(({ id, waiting }) => waiting > 0 && members.some((one) => one.id === id))
  const { twice = 0, never = 0 } = busy && (saves === 'before' || saves === 'after') ? afterCrash(busy) : {}
  const risk = (text: string): KafkaHeadline => ({ state: 'busy', tone: 'allowed', text, why: SAVES[saves] })
  const [name, them] = [who(busy?.id ?? ''), (never || twice) === 1 ? 'it' : 'them']
  if (never > 0)
    return risk(`${name} has committed ${plural(never, 'record')} before the work. A crash now skips ${them}.`)
  if (twice > 0)
    return risk(`${name} has processed ${plural(twice, 'record')} without a commit. A crash now repeats ${them}.`)
  if (config.poem || world.workload !== null) return null
  const left = unread(shares)
  if (left > 0)
    return { state: 'busy', text: `The group has ${plural(left, 'record')} left to process.`, why: SAVES[saves] }
  return unanswered(view).length > 0 ? { state: 'busy', text: 'The records are on their way to the partitions.' } : null
}

function result(
  now: Now,
  { protocol, members, moves, processed, saves }: GroupView,
  shares: readonly Share[],
): KafkaHeadline {
  const { last, answers, actedAt, view } = now
  const tells = answers.findLast(({ at, verdict }) => at >= actedAt && (verdict === 'wrong' || verdict === 'lost'))
  const faults = [
    ...(processed.twice > 0 ? [`${plural(processed.twice, 'record')} twice`] : []),
    ...(processed.never > 0 ? [`${plural(processed.never, 'record')} never`] : []),
  ]
  if (faults.length > 0 && (tells !== undefined || last?.type !== 'act')) {
    const text = `So far, the group has processed ${listOf(faults)}.`
    return { state: 'calm', tone: 'allowed', text, why: SAVES[saves], tells }
  }
  const owners = members
    .map(
      ({ id, owns }) =>
        `${who(processOf(id))} reads ${owns.length > 0 ? partitionsText(owns.toSorted()) : 'nothing'}. `,
    )
    .join('')
  const why = `${owners}A partition has one reader in the group, which keeps its records in order. ${PROTOCOLS[protocol]}`
  const calm = (text: string): KafkaHeadline => ({ state: 'calm', text, why })
  const out = view.consumers.find(({ id, readings }) => readings.length > 0 && !members.some((one) => one.id === id))
  if (out !== undefined)
    return calm(`${who(out.id)} is out of the group, but has not heard of that. Others have taken over.`)
  if (last?.type === 'invoke' && now.request?.verdict === 'ok') {
    const luck = saves === 'before' ? 'None was skipped this time.' : 'None was repeated this time.'
    const text = `Every record is processed. ${saves === 'transaction' ? 'Each result counts once.' : luck}`
    return { state: 'calm', tone: 'good', text, why: owners + SAVES[saves] }
  }
  if (members.length > shares.length) return calm('With more consumers than partitions, some stay idle.')
  if (moves.length === 0 || last === undefined) return calm('Each partition has exactly one reader in the group.')
  const count =
    protocol === 'classic' || moves.length === shares.length ? 'all' : `only ${moves.length} of ${shares.length}`
  return { ...calm(`The rebalance paused ${count} partitions: ${movesText(moves, 'moved')}.`), tone: 'good' }
}

/** “Partition 2 moved to Ben; Partitions 4 and 5 to Cleo”. */
function movesText(moves: GroupView['moves'], verb: string): string {
  const owners = [...new Set(moves.map(({ to }) => to))].toSorted()
  if (owners.length > 2) return `${moves.length} partitions ${verb} to other consumers`
  return owners
    .map((owner, i) => {
      const ids = moves.filter(({ to }) => to === owner).map(({ partition }) => partition)
      return `${partitionsText(ids.toSorted())} ${i === 0 ? `${verb} ` : ''}to ${who(processOf(owner))}`
    })
    .join('; ')
}

function nextSteps({ view, world }: Now, { processed, saves }: GroupView, shares: readonly Share[]) {
  const members = view.consumers.filter(({ status, state }) => status === 'up' && state !== 'outside')
  const busy = members.find(({ waiting }) => waiting > 0)
  const leaver = members.length > 1 ? members.at(-1)?.id : undefined
  return [
    busy && members.length > 1 && crashOf(busy.id, `Crash ${who(busy.id)} halfway`),
    !busy &&
      processed.twice > 0 &&
      saves === 'after' && { control: 'commit-offset=before', label: 'Commit before the work' },
    members.length > shares.length && { control: 'add-partition' },
    !busy && view.producers[0]?.status === 'up' && { control: 'send-batch' },
    ...repairs(world),
    { control: 'add-consumer' },
    leaver !== undefined && { label: `Let ${who(leaver)} leave`, ...acts(leaver, { type: 'unsubscribe' }) },
  ]
}
