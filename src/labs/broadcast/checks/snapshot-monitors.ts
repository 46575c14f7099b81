import { type Event, type Finding, Log, monitor, type Monitor, type ProcessId, type World } from '../../../kit/index.ts'
import { OPENING_BALANCE } from '../protocol/config.ts'
import { entryOf } from '../protocol/delivery-rule.ts'
import { hasRecorded } from '../protocol/snapshots.ts'
import type { ByServer, Recording } from '../protocol/state.ts'
import type { Broadcast } from '../types.ts'
import { bankOf, forgets } from './states.ts'
import { CONSISTENT_CUT, MONEY, WIPED } from './names.ts'

/** A snapshot, put together from the parts that the servers have recorded so far. */
export interface Photo {
  snapshot: string
  parts: ByServer<Recording>
  isComplete: boolean
  /** The real balances at its start and after each change until it was complete, up to `MOMENTS` of them. */
  moments: readonly (readonly number[])[]
  /** Its first moment in `Memory.moments`. */
  from: number
  /** Whether it is complete, and the servers never had its balances at once while it was taken. */
  neverWas: boolean
  /** What the monitor found when it was complete. */
  problem: string | null
}

interface Memory {
  /** The unfinished snapshots and the latest complete ones, oldest first. */
  photos: readonly Photo[]
  /** The real balances after each change, from the first snapshot on. */
  moments: Log<readonly number[]>
  isWiped: boolean
}

const MOMENTS = 6
/** Complete snapshots are kept for a while, because a crash may take back the last step of one. */
const KEPT = 16

export const coinsOn = ({ caught }: Recording): number => caught.reduce((sum, { amount }) => sum + amount, 0)

export const totalOf = ({ parts }: Photo): number =>
  Object.values(parts).reduce((sum, part) => sum + (part ? part.balance + coinsOn(part) : 0), 0)

const matchesNoMoment = ({ from, parts }: Photo, { moments }: Memory): boolean =>
  moments
    .slice(from)
    .every((moment) => Object.entries(parts).some(([id, part]) => moment[entryOf(id)] !== part?.balance))

const balancesIn = (world: World<Broadcast>): number[] =>
  world.ids('server').map((id) => bankOf(world, id)?.balance ?? OPENING_BALANCE)

/** Snapshots are judged when complete, because until then a crash may take back an unsynced recording. */
function snapshotMonitor(
  about: Pick<Monitor<Broadcast>, 'name' | 'says' | 'source'>,
  judge: (photo: Photo, ids: readonly ProcessId[]) => Finding | null,
) {
  return monitor<Broadcast, Memory, Photo | null>({
    ...about,
    on: ['noted', 'started', 'crashed', 'wiped'],
    begin: () => ({ photos: [], moments: new Log(), isWiped: false }),
    shows: ({ photos }) => photos.at(-1) ?? null,
    unpromised: ({ isWiped }) => (isWiped ? WIPED : null),
    watch(memory, event, world) {
      if (event.type !== 'noted') return onLife(memory, event, world)
      const { note, process: id } = event
      if (note.type === 'paid' || note.type === 'credited') addMoment(memory, id, note.balance)
      if (!('recording' in note)) return null
      const ids = world.ids('server')
      const before = photoOf(memory, note.recording.snapshot, world)
      const parts = { ...before.parts, [id]: note.recording }
      const photo = { ...before, parts, isComplete: ids.every((one) => parts[one]?.isDone) }
      const found = photo.isComplete && !before.isComplete ? judge(photo, ids) : null
      if (photo.isComplete && !before.isComplete) photo.neverWas = matchesNoMoment(photo, memory)
      photo.problem = found?.text ?? photo.problem
      memory.photos = memory.photos.map((one) => (one === before ? photo : one))
      return memory.isWiped ? null : found
    },
  })
}

function photoOf(memory: Memory, snapshot: string, world: World<Broadcast>): Photo {
  const known = memory.photos.find((photo) => photo.snapshot === snapshot)
  if (known !== undefined) return known
  if (memory.moments.length === 0) memory.moments.append(balancesIn(world))
  const from = memory.moments.length - 1
  const photo = {
    snapshot,
    parts: {},
    isComplete: false,
    moments: memory.moments.slice(from),
    from,
    neverWas: false,
    problem: null,
  }
  memory.photos = [...memory.photos.filter(({ isComplete }, i, all) => !isComplete || i >= all.length - KEPT), photo]
  return photo
}

function addMoment(memory: Memory, id: ProcessId, balance: number): void {
  const before = memory.moments.last()
  if (before === undefined || before[entryOf(id)] === balance) return
  const moment = before.with(entryOf(id), balance)
  memory.moments.append(moment)
  const latest = memory.photos.at(-1)
  if (latest === undefined || latest.isComplete || latest.moments.length >= MOMENTS) return
  memory.photos = memory.photos.with(memory.photos.length - 1, { ...latest, moments: [...latest.moments, moment] })
}

/** After a crash, a server's parts are what its disk has kept. That can reopen a complete snapshot. */
function onLife(memory: Memory, event: Event<Broadcast>, world: World<Broadcast>): null {
  memory.isWiped ||= forgets(event, world)
  if (event.type !== 'started' && event.type !== 'crashed') return null
  const id = event.process
  const bank = bankOf(world, id)
  if (bank === null) return null
  memory.photos = memory.photos.flatMap((photo) => {
    const kept = bank.recordings.find(({ snapshot }) => snapshot === photo.snapshot)
    const isLost = photo.parts[id] !== undefined && !hasRecorded(bank, photo.snapshot) && !memory.isWiped
    if (!isLost && (kept ?? photo.parts[id])?.isDone !== false) return photo
    const parts = { ...photo.parts, [id]: kept }
    return Object.values(parts).some(Boolean)
      ? { ...photo, parts, isComplete: false, neverWas: false, problem: null }
      : []
  })
  addMoment(memory, id, bank.balance)
  return null
}

/** Whether the receiver has recorded a payment, in its balance or on the link, that was made after its payer recorded. */
export function hasUnsent(parts: Photo['parts'], from: ProcessId, to: ProcessId): boolean {
  const sent = parts[from]?.sent[to] ?? Infinity
  const { credited = {}, caught = [] } = parts[to] ?? {}
  return (credited[from] ?? 0) > sent || caught.some((one) => one.from === from && one.seq > sent)
}

export const consistentCut = snapshotMonitor(
  {
    name: CONSISTENT_CUT,
    says: 'No snapshot records a payment as received or under way, but not as sent.',
    source: 'Chandy and Lamport 1985',
  },
  ({ parts }, ids) => {
    for (const to of ids) {
      const from = ids.find((one) => hasUnsent(parts, one, to))
      if (from !== undefined)
        return { text: `the snapshot has a payment to ${to} that ${from} has not made yet`, nodes: [from, to] }
    }
    return null
  },
)

export const moneyAddsUp = snapshotMonitor(
  {
    name: MONEY,
    says: 'The balances and the payments under way in a complete snapshot add up to all coins.',
    source: 'Chandy and Lamport 1985',
  },
  (photo, ids) => {
    const counted = totalOf(photo)
    const all = OPENING_BALANCE * ids.length
    return counted === all ? null : { text: `the snapshot counts ${counted} coins, but there are ${all}`, nodes: ids }
  },
)

export const snapshotMonitors = [consistentCut, moneyAddsUp]
