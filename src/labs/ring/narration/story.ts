import {
  type Event,
  type EventOf,
  linesByType,
  listOf,
  nameIds,
  onPage,
  plural,
  say,
  type Sentence,
  who,
  whoAll,
  type World,
} from '../../../kit/index.ts'
import type { Note } from '../protocol/notes.ts'
import type { Outcome } from '../protocol/operations.ts'
import type { Ring } from '../types.ts'
import { commonView, diskOf, keyOfLast, serverState } from '../view-model/cluster.ts'
import { viewKey, viewKeys } from '../view-model/key-view.ts'
import { factOf } from './facts.ts'
import { operationText, values } from './labels.ts'
import { type Missed, missedBy, standsFor } from './stand-ins.ts'
import { sameDot } from '../protocol/store/versions.ts'

type Read = Extract<Outcome, { type: 'read' }>

/** This lab's stories. Generic events, such as crashes and cuts, are narrated elsewhere. */
export function story(event: Event<Ring>, world: World<Ring>): Sentence | null {
  if (event.type === 'noted') return tellNote(event, world)
  if (event.type === 'invoked') return tellRequest(event, world)
  return event.type === 'completed' ? { ...tellOutcome(event, world), details: { type: 'completed' } } : null
}

/** Gossip suspects the same servers again and again, so that is routine. */
function tellNote({ process: id, note }: EventOf<Ring, 'noted'>, world: World<Ring>): Sentence | null {
  const sentence = tell(id, note, world)
  if (sentence === null) return null
  if (note.type === 'suspects' || note.type === 'waitsFor') return { ...sentence, isRoutine: true }
  const keys = 'key' in note ? [note.key] : 'keys' in note && typeof note.keys !== 'number' ? note.keys : []
  const isTurn = sentence.tone === 'bad' || note.type === 'joined' || note.type === 'left'
  return { ...sentence, keys, isTurn, details: factOf(id, note, world) }
}

/** Describes an action, as a phrase that follows “You”. */
export function actionText(action: Ring['action'], on: string): string {
  if (action.type === 'lookup') return `let ${who(on)} look up ${action.id}`
  if (action.type === 'stabilize') return `let ${who(on)} stabilise`
  if (action.type === 'fixFingers') return `let ${who(on)} refresh its fingers`
  if (action.type === 'compareWith') return `let ${who(on)} compare its copies with ${who(action.server)}`
  if (action.type === 'repair') return `ran a repair on ${who(on)}`
  if (action.type === 'remove') return `let ${who(on)} take ${who(action.server)} out of the ring`
  return action.type === 'leave' ? `let ${who(on)} leave the ring` : `moved ${who(on)} along the ring`
}

/** Only three servers have a client beside them, so a request with `via` may have to cross a cut. */
function tellRequest({ process: id, what }: EventOf<Ring, 'invoked'>, world: World<Ring>): Sentence {
  const asks = `${who(id)} asks: ${operationText(what)}`
  if (what.via === undefined || !world.isCut(id, what.via)) return say(asks, [id])
  const fix = onPage('', `; first put it on that side with “move: ${id} to ${what.via}”`)
  return say(`${asks}, but is cut off from ${who(what.via)}${fix}`, [id])
}

function tellOutcome({ process: id, operation, outcome }: EventOf<Ring, 'completed'>, world: World<Ring>): Sentence {
  const key = keyOfLast(world, id, operation)
  switch (outcome.type) {
    case 'read':
      return tellRead(id, outcome, key === null ? null : missedBy(world, key, outcome.versions))
    case 'written': {
      const stood = (server: string): string[] => (key === null ? [] : standsFor(world, key, server))
      const acks = outcome.acks.map((server) => `${who(server)}${inPlaceOf(stood(server))}`)
      const text = `${who(id)}’s write${key === null ? '' : ` of ${key}`} succeeds: ${list(acks)} ${acks.length === 1 ? 'has' : 'have'} confirmed`
      return say(text, [id, ...outcome.acks], 'good')
    }
    case 'found':
      return say(
        `${who(id)} has searched ${serversText(outcome.from)} and finds ${list(outcome.keys) || 'nothing'}`,
        [id],
        'good',
      )
    case 'failed': {
      const fate = outcome.unavailable ? `${who(id)} is refused` : `${who(id)}’s request fails`
      return say(`${fate}: ${nameIds(outcome.why)}${absentOwners(id, key, world)}`, [id], 'bad')
    }
    case 'unknown':
      return say(
        `${who(id)} does not know the outcome: ${nameIds(outcome.why)}${absentOwners(id, key, world)}`,
        [id],
        'bad',
      )
  }
}

/** A client knows only the server that it asked, which may be healthy. */
function absentOwners(client: string, key: string | null, world: World<Ring>): string {
  const owners = key === null ? [] : viewKey(world, commonView(world), key, []).owners
  const states = owners.map((id) =>
    world.status(id) === 'up' && world.isCut(client, id) ? 'cut off' : world.status(id),
  )
  if (owners.length === 0 || states.includes('up')) return ''
  return `; ${key} belongs on ${serversText(owners)}, which ${owners[1] ? 'are' : 'is'} ${[...new Set(states)].join(' or ')}`
}

/** Describes a read, and mentions any version it missed because only stand-ins have it. */
function tellRead(id: string, { values: read, from }: Read, missed: Missed | null): Sentence {
  const text = `${who(id)} reads ${values(read)} from ${serversText(from)}`
  if (missed === null) return say(text, [id, ...from], 'good')
  const { version, keepers, owners } = missed
  const what = version.value === null ? 'a deletion' : version.value
  const keep = keepers.length === 1 ? 'keeps' : 'keep'
  return say(
    `${text}, and misses ${what}, which ${serversText(keepers)} ${keep} for ${serversText(owners)}`,
    [id, ...keepers],
    'bad',
  )
}

const serversText = (ids: readonly string[]): string => list(whoAll(ids))

/** ` (for n2)` behind the name of a server that keeps a hint. */
const inPlaceOf = (owners: readonly string[]): string => (owners.length === 0 ? '' : ` (for ${serversText(owners)})`)

const tell = linesByType<Ring>({
  wrote: tellWrote,
  replanned: (id, { key, servers }) =>
    say(`${who(id)} learns of a newer ring, and sends its write of ${key} to ${serversText(servers)}`, [
      id,
      ...servers,
    ]),
  passedOn: (id, { key, to }) => say(`${who(id)} does not hold ${key} and passes the write on to ${who(to)}`, [id, to]),
  repairDone: (id) =>
    say(`${who(id)} has finished its repair: it has compared its keys with all their owners`, [id], 'good'),
  repairFailed: (id, { server }) =>
    say(`${who(id)}’s repair fails, because ${who(server)} does not answer`, [id, server], 'bad'),
  suspects: (id, { server }, world) => {
    if (serverState(world, id)?.stillSilent.includes(server)) return null
    return say(`${who(id)} has no answer from ${who(server)} and marks it unreachable`, [id, server])
  },
  keepsHint: (id, { key, server }) =>
    say(`${who(id)} keeps ${key} as a hint for ${who(server)}, which cannot be reached`, [id, server]),
  handedBack: (id, { keys, to }) => say(`${who(id)} hands ${list(keys)} back to ${who(to)}`, [id, to], 'good'),
  streamed: (id, { why, keys, to }) => {
    if (why === 'copies') return say(`${who(id)} copies ${list(keys)} to ${who(to)}`, [id, to])
    return say(`${who(id)} hears that ${who(to)} has received ${list(keys)}`, [id, to])
  },
  repaired: (id, { key, servers }) =>
    say(`${who(id)} repairs ${key} on ${serversText(servers)}, where a version was missing`, [id, ...servers], 'good'),
  healed: (id, { keys, from }) =>
    say(`${who(id)} gets missing versions of ${list(keys)} from ${who(from)} by anti-entropy`, [id, from], 'good'),
  overruled: tellOverruled,
  joining: (id) => `${who(id)} asks to join the ring`,
  joined: (id, { keys }, world) => tellJoined(id, keys, world),
  droppedCopies: (id, { keys }) =>
    `${who(id)} drops ${list(keys)}: it is no longer an owner, and every owner has a copy`,
  waitsFor: (id, { servers }) => say(`${who(id)} still waits for ${serversText(servers)}`, [id, ...servers]),
  leaving: (id) => `${who(id)} begins to leave and hands over its ranges`,
  left: (id) => `${who(id)} has left the ring`,
  removed: (id, { server }) => say(`${who(id)} takes ${who(server)} out of the ring`, [id, server]),
  shutOut: (id) => `${who(id)} hears that it was removed, and stays out of the ring`,
  refusesToStart: (id, { by }) =>
    say(`${who(id)} refuses to start: its disk is empty, and ${who(by)} still knows it as a member`, [id, by], 'bad'),
  passedHints: (id, { server, to, keys }) =>
    say(`${who(id)} passes its hints for ${who(server)} on to ${who(to)}: ${list(keys)}`, [id, to]),
  moved: (id) => say(`${who(id)} has moved, and the keys that changed owner have been handed over`, [id], 'good'),
  movedToken: (id, _note, world) => {
    if (diskOf(world, id)?.view[id]?.status === 'joining')
      return say(`${who(id)} picks its place on the ring`, [id], 'user')
    const text = `${who(id)} ${world.config.tokens > 1 ? 'moves one of its places' : 'moves'} along the ring, so keys near the old and the new place can change owner`
    return say(text, [id], 'user')
  },
  default: null,
})

function tellOverruled(id: string, { key, lost, by, seen }: Extract<Note, { type: 'overruled' }>): Sentence {
  const winner = by.value ?? 'a deletion'
  const why =
    lost.stamp !== by.stamp
      ? `${winner} has the later stamp`
      : `the stamps are equal, and ${by.value === null ? 'a deletion wins' : `${winner} is the greater value`}`
  const though =
    seen === true ? `though ${lost.value ?? 'the deletion'} came after it` : 'though neither had seen the other'
  return say(`${who(id)} drops ${key} = ${lost.value ?? 'deleted'}: ${why}, ${though}`, [id], 'bad')
}

function tellJoined(id: string, received: number, world: World<Ring>): Sentence {
  const disk = diskOf(world, id)
  const keys = disk === null ? [] : viewKeys(world, disk.view)
  // Another newcomer may be about to take some of them.
  const moved = keys
    .filter(({ owners, coming }) => owners[0] === id && (coming ?? owners)[0] === id)
    .map(({ key }) => key)
  const first = moved.length
  const names = first > 0 && first <= 2 ? `, ${moved.join(' and ')}` : ''
  const stored = disk?.shelf.size ?? received
  const more = stored > first ? `, and keeps copies of ${stored - first} more` : ''
  if (stored === 0 && first === 0)
    return say(`${who(id)} has joined, and no key lies on its part of the ring yet`, [id], 'good')
  const text = `${who(id)} has joined: it takes over ${first} of ${plural(keys.length, 'key')}${names}${more}`
  return say(text, [id], 'good')
}

function tellWrote(id: string, note: Extract<Note, { type: 'wrote' }>, world: World<Ring>): Sentence {
  const { key, version, beside, owners } = note
  const what = `${who(id)} ${version.value === null ? `deletes ${key}` : `writes ${key} = ${version.value}`}`
  if (beside > 0)
    return say(`${what}, and keeps ${plural(beside, 'value')} that the writer had not seen: siblings`, [id], 'bad')
  // The note names the present owners. The request also has the stand-ins and the future owners.
  const request = [...(serverState(world, id)?.open.values() ?? [])].findLast(
    (one) => one.type === 'put' && one.key === key && sameDot(one.dot, version.dot),
  )
  const others = (request?.asked ?? []).flatMap(({ server, inSteadOf }) =>
    server === id ? [] : `${who(server)}${inPlaceOf(inSteadOf === null ? [] : [inSteadOf])}`,
  )
  if (others.length > 0 && others.length === request?.asked.length) {
    const write = version.value === null ? `the deletion of ${key}` : `${key} = ${version.value}`
    return say(`${who(id)} sends ${write} to ${list(others)}`, [id])
  }
  if (others.length > 0) return say(`${what} and sends it to ${list(others)}`, [id])
  return say(owners.length === 0 ? `${what}, and waits to learn the key’s other owners` : what, [id])
}

const list = (items: readonly string[]): string => listOf(items, { max: 4 })
