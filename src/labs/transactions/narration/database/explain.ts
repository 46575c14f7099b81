import {
  capitalize,
  type Event,
  type Inquiry,
  isLostTrip,
  listOf,
  type Noted,
  type ProcessId,
  who,
} from '../../../../kit/index.ts'
import type { Dependency } from '../../protocol/database/history.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import type { Abort } from '../../protocol/database/statements/statement.ts'
import { waitsFor } from '../../protocol/database/store/locks.ts'
import type { Obstacle, Store, TransactionEvent, TransactionId } from '../../protocol/database/store/types.ts'
import type { Database } from '../../types.ts'
import { exampleOf } from '../../view-model/database/examples.ts'
import { anomalyIn } from '../../view-model/database/graph-view.ts'
import { databaseState, sessionState } from '../../view-model/database/states.ts'
import { edgeText } from './cycle-words.ts'
import { rowText, shownText } from './words.ts'

type Asked = Inquiry<Database>

/** *Why?* in the database: why a transaction waits or was aborted, and which reads and writes form an anomaly. */
export function draw(inquiry: Asked): void {
  const { trace, event, request, process, headline, violation } = inquiry
  const about = headline?.about ?? []
  const end = trace.event(request?.wrong?.seq) ?? request?.completed ?? event ?? trace.end
  const note = trace.notes('aborts', 'waits').find((one) => one === event)?.note
  const session = request?.client ?? process ?? (note && sessionOf(note.by))
  if (headline?.id === 'anomaly' || violation !== null || request?.wrong?.verdict === 'wrong') drawAnomaly(inquiry, end)
  else if (headline?.id === 'waits') tellWaits(inquiry, about, end)
  else if (headline?.id === 'rolled back') drawRollback(inquiry, about, end)
  else if (session && !request?.wrong && trace.world.has(session))
    drawSession(inquiry, session, end, note?.type === 'aborts')
}

function drawSession(inquiry: Asked, id: ProcessId, end: Event<Database>, isAborting: boolean): void {
  const { trace, sketch } = inquiry
  const world = trace.worldAfter(end)
  const { current, lines = [] } = sessionState(world, id) ?? {}
  const transaction = lines.at(-1)?.transaction
  const isWaiting = databaseState(world)?.store.waits.some(({ by }) => by === transaction)
  const abort = trace.firstNote('aborts', { note: { by: transaction }, until: end })
  const isLost = lines.some(
    ({ transaction: one, outcome }) => one === transaction && outcome?.type === 'aborted' && outcome.why === 'lost',
  )
  if (isWaiting && !isAborting) tellWaits(inquiry, [id], end)
  else if (abort !== undefined && abort.note.why !== 'lost') tellAbort(inquiry, abort, end)
  else if (isLost || abort !== undefined || sessionState(world, id)?.open?.over) drawRollback(inquiry, [id], end)
  else if (current && sketch.faultBetween(id, 'db', world))
    sketch.answer(
      `Why does ${who(id)} get no answer?`,
      ['A session sends one statement at a time, and has no timeout.'],
      end,
    )
}

function tellWaits({ trace, sketch }: Asked, ids: readonly ProcessId[], end: Event<Database>): void {
  const store = databaseState(trace.worldAfter(end))?.store
  const waits = store?.waits.filter(({ by }) => ids.includes(sessionOf(by))) ?? []
  const [first] = waits
  if (store === undefined || first === undefined) return
  const reasons = waits.flatMap(({ by, obstacle }) =>
    waitsFor(store, by).map(
      (other) => `${who(by)} waits for ${who(other)}. ${blockerText(store, other, obstacle as Obstacle)}`,
    ),
  )
  const isCycle = waits.length > 1
  const question = isCycle
    ? 'Why is this a deadlock?'
    : `Why does ${who(first.by)} wait with “${shownText(first.statement)}”?`
  sketch.answer(
    question,
    [...reasons, isCycle ? 'None of them can end, so one must be aborted.' : 'The wait has no timeout.'],
    end,
  )
}

function blockerText(store: Store, other: TransactionId, obstacle: Obstacle): string {
  const { key } = obstacle
  const why = obstacle.type === 'transaction' ? obstacle.why : obstacle.type
  if (why === 'condition')
    return `${who(other)} has run a search that row ${key} would match. At serializable, no new row may match a search before its transaction ends.`
  if (why === 'unique')
    return `${who(other)} has written row ${key}, which has the same unique key. Whether the key is free depends on whether ${who(other)} commits.`
  const isWriter = store.tuples.some(
    (one) => one.key === key && [one.xmin, one.xmax].some((stamp) => stamp?.by === other),
  )
  if (isWriter)
    return `${who(other)} has changed row ${key} and keeps it locked until it commits or rolls back. Writers do this at every level.`
  return store.locks.some((lock) => lock.by === other && lock.key === key)
    ? `${who(other)} has read row ${key} under a lock, and keeps others from changing it until it ends.`
    : `${who(other)} asked for row ${key} first.`
}

function tellAbort({ sketch }: Asked, abort: Noted<Database, 'aborts'>, end: Event<Database>): void {
  const { by, why, because: other } = abort.note
  const reasons: Partial<Record<Abort, string>> = {
    deadlock: `${who(by)} needed a lock held by a transaction that was waiting for ${who(by)}. The database breaks a deadlock by aborting the transaction that closed the cycle.`,
    changed: `${who(other ?? 'another')} changed the row and committed after ${who(by)} took its snapshot. ${who(by)} would have overwritten a value it never saw.`,
    dangerous: `${who(by)} is part of two rw dependencies in a row, and ${who(other ?? 'another')} committed first. Every anomaly that snapshots allow has this pattern, so serializable aborts a transaction when it appears. As in PostgreSQL, SQL counts as reading all of a table or an index that it scans, so the pattern can appear without an anomaly.`,
    error: 'A statement failed. As in PostgreSQL, any error aborts the whole transaction and frees its locks.',
  }
  sketch.say(reasons[why] ?? 'An earlier statement aborted the transaction.', abort)
  sketch.answer(`Why was ${who(by)} aborted?`, [`${who(by)} must roll back, and start again.`], end)
}

/** The crash of the database, or the fault that broke a session's connection. */
function drawRollback({ trace, sketch }: Asked, ids: readonly ProcessId[], end: Event<Database>): void {
  const [first] = ids
  if (first === undefined) return
  const names = listOf(ids.map((id) => who(id)))
  sketch.ask(`Why must ${names} start again?`)
  sketch.show(...ids, 'db')
  for (const id of ids) {
    const queries = trace.trips('Query', { from: id, sentUntil: end })
    const own = queries.filter(({ message }) => message.transaction === queries.at(-1)?.message.transaction)
    const [begin] = own
    const cause = trace
      .events(['crashed', 'broke'], { after: begin?.sent })
      .find((one) => (one.type === 'crashed' ? one.process === 'db' : [one.process, one.peer].includes(id)))
    for (const query of new Set([begin, own.find((trip) => isLostTrip(trip))]))
      if (query) sketch.arrow(query, shownText(query.message.statement).split(' ')[0] ?? '')
    if (cause?.type === 'crashed') sketch.fault(cause, { tell: 'Open transactions were only in its memory.' })
    else if (cause !== undefined) {
      sketch.faultBetween('db', id, trace.worldAfter(cause))
      sketch.mark(cause, 'connection breaks', { tell: `The connection between ${who(id)} and the database breaks.` })
    }
  }
  const tell = 'A transaction ends with its connection, and nothing of it is saved.'
  sketch.mark(end, 'rolled back', { on: first, verdict: 'allowed', tell })
}

/** The two reads or writes of a dependency, on the lanes of their sessions. */
function drawDependency({ trace, sketch }: Asked, edge: Dependency, end: Event<Database>): Event<Database> | undefined {
  const { from, to, kind, key = '' } = edge
  // A doctor’s row has the doctor’s name as its key.
  const row = exampleOf(trace.world.config)?.doctors ? `${key}’s row` : key
  const mark = (by: TransactionId, type: 'read' | 'wrote', tell?: string) => {
    const isOwn = (deed: TransactionEvent) => deed.by === by && deed.type === type
    const isOfRow = (deed: TransactionEvent) =>
      deed.type === 'read' ? deed.saw.some((seen) => seen.row === key) : deed.type === 'wrote' && deed.row === key
    const notes = trace.notes('did').filter(({ seq, note }) => seq <= end.seq && note.deeds.some((deed) => isOwn(deed)))
    const ofRow = notes.filter(({ note }) => note.deeds.some((deed) => isOwn(deed) && isOfRow(deed)))
    const did = (kind === 'wr' && type === 'read' ? ofRow.at(-1) : ofRow[0]) ?? notes[0]
    sketch.mark(did, `${type === 'read' ? 'reads' : 'writes'} ${rowText(row)}`, { on: sessionOf(by), tell })
    return did
  }
  mark(from, kind === 'rw' ? 'read' : 'wrote')
  return mark(to, kind === 'wr' ? 'read' : 'wrote', `${capitalize(edgeText({ ...edge, key: row }))}.`)
}

function drawAnomaly(inquiry: Asked, end: Event<Database>): void {
  const { trace, sketch } = inquiry
  const world = trace.worldAfter(end)
  const history = databaseState(world)?.history
  const { cycle, anomaly } = history ? anomalyIn(history, world.config.method) : {}
  if (!history || !anomaly) return
  const { name, says, excludedFrom } = anomaly
  sketch.ask(`Why is there ${/^[aeiou]/.test(name) ? 'an' : 'a'} ${name}?`)
  if (!cycle) return sketch.say(`${says}. At this level, a session reads without waiting for commits.`, end)
  const last = history.transactions.findLast(({ id }) => cycle.edges.some(({ from }) => from === id))
  const { snapshotForSerializable, retryWritesOnly } = world.config.mistakes
  const hasSnapshot =
    world.config.method === 'versions' && (last?.level === 'repeatable read' || last?.level === 'serializable')
  const isOverwritten = retryWritesOnly && hasSnapshot && cycle.edges.some(({ kind }) => kind === 'ww')
  for (const edge of cycle.edges) {
    const second = drawDependency(inquiry, edge, end)
    const tell = `The row has changed since the snapshot of ${who(edge.to)}, so the database should abort it. That rule is off.`
    if (second && isOverwritten && edge.kind === 'ww')
      sketch.mark(second, 'should abort', { on: sessionOf(edge.to), mistake: 'retryWritesOnly', tell })
  }
  const isUntracked = snapshotForSerializable && hasSnapshot && last?.level === 'serializable' && !isOverwritten
  const cure = excludedFrom === null ? '' : ` The weakest level that prevents it is ${excludedFrom}.`
  const verdict = isUntracked
    ? ' Serializable should abort one, but does not track these conflicts: that rule is off.'
    : isOverwritten
      ? ''
      : cure
  sketch.mark(end, name, {
    on: sessionOf(last?.id ?? ''),
    verdict: isUntracked || isOverwritten ? 'broken' : 'allowed',
    tell: `No order of turns gives this result.${verdict}`,
    mistake: isUntracked && 'snapshotForSerializable',
  })
}
