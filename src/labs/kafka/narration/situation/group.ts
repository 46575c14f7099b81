import {
  acts,
  blockerOf,
  crashOf,
  cutOffServers,
  formatDuration,
  headlines,
  listOf,
  obstacle,
  plural,
  repairs,
  type Subject,
  subjects,
  who,
} from '../../../../kit/index.ts'
import { countdownOf } from '../../view-model/chosen.ts'
import { afterCrash, isJoining, type Share, sharesOf } from '../../view-model/shares.ts'
import type { GroupView } from '../../view-model/view-types.ts'
import { processOf } from '../member-name.ts'
import { heldRecords } from './fate.ts'
import { troubleIn } from './partition.ts'
import {
  eventsOf,
  faultOf,
  hindrance,
  isGivenUp,
  justSent,
  type KafkaHeadline,
  type Now,
  quote,
  quotes,
  unanswered,
} from './words.ts'
import { batchPhases, rebalancePhases } from './phases.ts'

export function group(now: Now): KafkaHeadline {
  const own = now.view.groups[0] as GroupView
  const shares = sharesOf(now.view, own)
  const trouble =
    heldRecords(now, now.view.partitions) ?? troubleIn(now, now.view.partitions) ?? absence(now, own, shares)
  const moving = rebalance(now, own, shares)
  const told = trouble ?? moving ?? atWork(now, own, shares) ?? result(now, own, shares)
  const phases =
    batchPhases(now, own, shares, trouble === null) ??
    (told.state === 'stuck' ? undefined : rebalancePhases(now, moving !== null, handOverText(own)))
  return { ...told, phases, suggestions: [...(told.suggestions ?? []), ...nextSteps(now, own, shares)] }
}

/** “Partitions 1 and 2”. */
function partitionsText(ids: readonly string[]): string {
  const numbers = ids.map((id) => id.slice(1))
  return `Partition${ids.length === 1 ? '' : 's'} ${listOf(numbers, { max: 4 })}`
}

const unread = (shares: readonly Share[]): number =>
  shares.reduce((sum, { partition, read }) => sum + Math.max(0, partition.highWatermark - read), 0)

/** A consumer stands in a broker's rack, and is cut off with it. */
function absenceText(now: Now, id: string, coordinator: string | null): string | null {
  const fault = faultOf(now, id, coordinator ?? id)
  const host = now.view.consumers.find((one) => one.id === id)?.beside
  const isWithHost = fault === 'cut off' && host && blockerOf(now.world, id, host) === null
  if (!isWithHost) return fault && `${who(id)} is ${fault}`
  const where = cutOffServers(now.world).includes(host) ? `in ${who(host)}’s rack` : `from ${who(coordinator ?? id)}`
  return `${who(id)} is cut off ${where}`
}

/** A member that is silent or cannot fetch, or a group without members. */
export function absence(now: Now, own: GroupView, shares: readonly Share[]): KafkaHeadline | null {
  const { view, world, config } = now
  const { members, coordinator } = own
  const absenceOf = (id: string) => absenceText(now, id, coordinator)
  const timer = members.map(({ id }) => countdownOf(view, 'expel', processOf(id))).find((one) => one !== undefined)
  const owned = members.find(({ id }) => processOf(id) === timer?.of)?.owns ?? []
  const left = unread(shares.filter(({ partition, readers }) => owned.includes(partition.id) && readers.length === 0))
  const lead = left === 0 ? '' : `${plural(left, 'record')} ${left === 1 ? 'waits' : 'wait'}: `
  if (timer !== undefined)
    return headlines.waiting(
      repeatText(now, own, shares, timer.of) ??
        `${lead}${absenceOf(timer.of) ?? `${who(timer.of)} has restarted`}, but stays a member until the session times out.`,
      `The coordinator cannot tell a crash from a delay. After ${formatDuration(config.memberTimeout)} without a heartbeat, it gives the member’s partitions to the others, who go on from the committed offsets.`,
      { waitsUntil: timer.dueAt, about: [timer.of] },
    )
  const willing = view.consumers.filter(({ state, status }) => state !== 'outside' || status === 'down')
  if (willing.every(({ id }) => absenceOf(id) !== null)) {
    const causes = willing.map(({ id }) => absenceOf(id)).join(', and ') || 'No consumer has joined'
    const why = `${causes}. To get partitions and to commit offsets, a consumer needs the coordinator: ${who(coordinator ?? '')}. The records stay in the log.`
    const suggestions = [...repairs(world), { control: 'add-consumer' }]
    return headlines.stuck('No consumer is in touch with the group’s coordinator.', why, { suggestions })
  }
  for (const { partition, readers, read } of shares) {
    const cause = readers.map((id) => hindrance(now, id, partition.leader ?? id))
    if (read >= partition.highWatermark || cause.length === 0 || cause.includes(null)) continue
    if (!members.some(({ id }) => readers.includes(id))) continue
    const why = 'Its reader still sends heartbeats to the coordinator, so the partition goes to nobody else.'
    return headlines.stuckOn(now, `Nobody fetches from ${who(partition.id)}: ${cause[0]}.`, why, readers)
  }
  return null
}

/** The work that a crashed member has done and not committed. */
function repeatText({ view, world }: Now, { processed, saves }: GroupView, shares: readonly Share[], id: string) {
  const isDown = view.consumers.some((one) => one.id === id && one.status === 'down')
  if (!isDown || saves !== 'after') return undefined
  // The commit of a finished batch may still be on its way.
  const isSaving = view.traffic.some(
    (one) => one.type === 'save' && world.flights.some((flight) => flight.id === one.id && flight.from === id),
  )
  const values = shares
    .filter(({ reachedBy }) => reachedBy === id)
    .flatMap(({ partition, saved }) => processed.records[partition.id]?.filter(({ offset }) => offset >= saved) ?? [])
    .map(({ value }) => value)
  if (isSaving || values.length === 0) return undefined
  const work = values.length > 2 ? `${values.length} records` : quotes(values)
  return `${who(id)} processed ${work}, but crashed before the commit. The next reader does that again.`
}

const PROTOCOLS = {
  classic: 'In an eager rebalance, every member gives up all its partitions, and waits for its new share.',
  consumer: 'In an incremental rebalance, a partition pauses only while it moves from one member to another.',
}

const REBALANCES = {
  classic: 'Rebalancing: every member gives up its partitions, and gets a new share.',
  consumer: 'Rebalancing: a partition pauses only if it moves to another reader.',
}

function rebalance({ view, world }: Now, own: GroupView, shares: readonly Share[]): KafkaHeadline | null {
  const { protocol, state, members, coordinator } = own
  const isMoving =
    state !== 'stable' ||
    shares.some(({ readers }) => !members.some(({ id }) => readers.includes(id))) ||
    view.consumers.some((one) => isJoining(one) && !obstacle(world, one.id, coordinator ?? one.id))
  return isMoving ? headlines.busy(REBALANCES[protocol], PROTOCOLS[protocol]) : null
}

function handOverText({ moves }: GroupView): string {
  if (moves.length === 0) return 'the members follow it'
  return moves.length === 1 ? movesText(moves, 'goes') : `${moves.length} partitions move`
}

const SAVES = {
  before: 'The consumers commit their offset before the work. After a crash, the next reader skips what was left.',
  after:
    'The consumers commit their offset after the work. After a crash, the next reader repeats what was done since.',
  auto: 'The consumers commit their offset on a timer. After a crash, the next reader repeats what was done since.',
  transaction: 'A consumer commits its offset and its output in one transaction, so each result counts once.',
}

const WHEN = { before: 'before the work', after: 'after the work', auto: 'on a timer', transaction: 'with the results' }

function atWork({ view, world, config }: Now, { saves }: GroupView, shares: readonly Share[]): KafkaHeadline | null {
  if (config.poem || world.workload !== null || unread(shares) + unanswered(view).length === 0) return null
  const text = `The group works through the records. Each reader commits its offset ${WHEN[saves]}.`
  return headlines.busy(text, `The committed offset says where the next reader starts. ${SAVES[saves]}`)
}

/** The latest record that was processed `twice`, or `skipped`. */
export function mishandled({ answers }: Now, code: string): Subject | null {
  const answer = answers.findLast((one) => one.code === code)
  return subjects.request(answer && { id: answer.operation })
}

/** Names the record and its readers, if one repeat is all that went wrong. */
function onlyRepeat({ records, twice, never }: GroupView['processed']): string | undefined {
  const [record, ...more] = Object.values(records).flatMap((all) => all.filter(({ by }) => by.length > 1))
  if (twice !== 1 || never > 0 || more.length > 0 || record?.by.length !== 2) return undefined
  const [first = '', second = ''] = record.by
  return `${quote(record)} was processed twice: by ${who(first)}, and again by ${who(second)}.`
}

function result(now: Now, own: GroupView, shares: readonly Share[]): KafkaHeadline {
  const { protocol, members, moves, processed, saves, coordinator } = own
  const { last, answers, actedAt, view } = now
  const tells = answers.findLast(({ at, verdict }) => at >= actedAt && (verdict === 'wrong' || verdict === 'lost'))
  const faults = [
    ...(processed.twice > 0 ? [`processed ${plural(processed.twice, 'record')} twice`] : []),
    ...(processed.never > 0 ? [`skipped ${plural(processed.never, 'record')} for good`] : []),
  ]
  const hasMovedOn = last?.type === 'act' || (justSent(now).length > 0 && processed.never === 0)
  if (faults.length > 0 && (tells !== undefined || !hasMovedOn)) {
    const text = onlyRepeat(processed) ?? `So far, the group has ${listOf(faults)}.`
    const subject = mishandled(now, processed.never > 0 ? 'skipped' : 'twice')
    return headlines.warning(text, subject, { why: SAVES[saves], tells })
  }
  const shareText = (owns: readonly string[]) => (owns.length > 0 ? partitionsText(owns.toSorted()) : 'nothing')
  const owners = members.map(({ id, owns }) => `${who(processOf(id))} reads ${shareText(owns)}. `).join('')
  const why = `${owners}A partition has one reader in the group, which keeps its records in order. ${PROTOCOLS[protocol]}`
  const calm = (text: string): KafkaHeadline => headlines.calm(text, why)
  const out = view.consumers.find(({ id, readings }) => readings.length > 0 && !members.some((one) => one.id === id))
  const absent = out && absenceText(now, out.id, coordinator)
  if (absent) return calm(`${absent}, and out of the group. Others have taken over.`)
  if (out !== undefined)
    return calm(`${who(out.id)} is out of the group, but has not heard of that. Others have taken over.`)
  const { length: failed } = justSent(now).filter(isGivenUp)
  if (failed > 0) return { ...calm(`The producer gave up on ${plural(failed, 'record')}.`), tone: 'allowed' }
  if (last?.type === 'invoke' && now.request?.verdict === 'ok' && unread(shares) === 0) {
    const luck = saves === 'before' ? 'None was skipped this time.' : 'None was repeated this time.'
    const text = `Every record is processed. ${saves === 'transaction' ? 'Each result counts once.' : luck}`
    return headlines.good(text, owners + SAVES[saves])
  }
  if (members.length > shares.length) return calm('With more consumers than partitions, some stay idle.')
  const isNews = last?.type === 'act' || (last && eventsOf(now, 'rebalances').some(({ at }) => at >= actedAt))
  if (moves.length === 0 || !isNews) return calm('Each partition has exactly one reader in the group.')
  const count =
    protocol === 'classic' || moves.length === shares.length ? 'all' : `only ${moves.length} of ${shares.length}`
  const text = `The rebalance paused ${count} partitions: ${movesText(moves, 'moved')}.`
  const subject = subjects.headline('rebalance')
  return { ...calm(text), tone: 'good', subject }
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
  // The commit follows the last record of a batch, so with records left it cannot be on its way.
  const [halfway] = members
    .filter((one) => one.waiting > 0 && afterCrash(one)[saves === 'before' ? 'never' : 'twice'] > 0)
    .toSorted((a, b) => b.waiting - a.waiting)
  const leaver = members.length > 1 ? members.at(-1)?.id : undefined
  return [
    halfway && members.length > 1 && crashOf(halfway.id, `Crash ${who(halfway.id)} halfway`),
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
