import {
  type Event,
  type EventOf,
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
  switch (event.type) {
    case 'noted':
      return tellNote(event, world)
    case 'invoked':
      return tellRequest(event, world)
    case 'completed':
      return { ...tellOutcome(event, world), details: { type: 'completed' } }
    default:
      return null
  }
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
      return say(
        `${who(id)}’s write${key === null ? '' : ` of ${key}`} succeeds: ${list(acks)} ${acks.length === 1 ? 'has' : 'have'} confirmed`,
        [id, ...outcome.acks],
        'good',
      )
    }
    case 'found':
      return say(
        `${who(id)} has searched ${serversText(outcome.from)} and finds ${list(outcome.keys) || 'nothing'}`,
        [id],
        'good',
      )
    case 'failed':
      return say(`${who(id)} is refused: ${nameIds(outcome.why)}${absentOwners(id, key, world)}`, [id], 'bad')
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

function tell(id: string, note: Ring['note'], world: World<Ring>): Sentence | null {
  switch (note.type) {
    case 'wrote':
      return tellWrote(id, note, world)
    case 'replanned':
      return say(
        `${who(id)} learns of a newer ring, and sends its write of ${note.key} to ${serversText(note.servers)}`,
        [id, ...note.servers],
      )
    case 'passedOn':
      return say(`${who(id)} does not hold ${note.key} and passes the write on to ${who(note.to)}`, [id, note.to])
    case 'repairDone':
      return say(`${who(id)} has finished its repair: it has compared its keys with all their owners`, [id], 'good')
    case 'repairFailed':
      return say(`${who(id)}’s repair fails, because ${who(note.server)} does not answer`, [id, note.server], 'bad')
    case 'suspects':
      if (serverState(world, id)?.stillSilent.includes(note.server)) return null
      return say(`${who(id)} has no answer from ${who(note.server)} and marks it unreachable`, [id, note.server])
    case 'keepsHint':
      return say(`${who(id)} keeps ${note.key} as a hint for ${who(note.server)}, which cannot be reached`, [
        id,
        note.server,
      ])
    case 'handedBack':
      return say(`${who(id)} hands ${list(note.keys)} back to ${who(note.to)}`, [id, note.to], 'good')
    case 'streamed':
      if (note.why === 'copies') return say(`${who(id)} copies ${list(note.keys)} to ${who(note.to)}`, [id, note.to])
      return say(`${who(id)} hears that ${who(note.to)} has received ${list(note.keys)}`, [id, note.to])
    case 'repaired':
      return say(
        `${who(id)} repairs ${note.key} on ${serversText(note.servers)}, where a version was missing`,
        [id, ...note.servers],
        'good',
      )
    case 'healed':
      return say(
        `${who(id)} gets missing versions of ${list(note.keys)} from ${who(note.from)} by anti-entropy`,
        [id, note.from],
        'good',
      )
    case 'overruled':
      return tellOverruled(id, note)
    default:
      return tellMembership(id, note, world)
  }
}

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

function tellMembership(id: string, note: Ring['note'], world: World<Ring>): Sentence | null {
  switch (note.type) {
    case 'joining':
      return say(`${who(id)} asks to join the ring`, [id])
    case 'joined':
      return tellJoined(id, note.keys, world)
    case 'droppedCopies':
      return say(`${who(id)} drops ${list(note.keys)}: it is no longer an owner, and every owner has a copy`, [id])
    case 'waitsFor':
      return say(`${who(id)} still waits for ${serversText(note.servers)}`, [id, ...note.servers])
    case 'leaving':
      return say(`${who(id)} begins to leave and hands over its ranges`, [id])
    case 'left':
      return say(`${who(id)} has left the ring`, [id])
    case 'removed':
      return say(`${who(id)} takes ${who(note.server)} out of the ring`, [id, note.server])
    case 'shutOut':
      return say(`${who(id)} hears that it was removed, and stays out of the ring`, [id])
    case 'refusesToStart':
      return say(
        `${who(id)} refuses to start: its disk is empty, and ${who(note.by)} still knows it as a member`,
        [id, note.by],
        'bad',
      )
    case 'passedHints':
      return say(`${who(id)} passes its hints for ${who(note.server)} on to ${who(note.to)}: ${list(note.keys)}`, [
        id,
        note.to,
      ])
    case 'moved':
      return say(`${who(id)} has moved, and the keys that changed owner have been handed over`, [id], 'good')
    case 'movedToken':
      if (diskOf(world, id)?.view[id]?.status === 'joining')
        return say(`${who(id)} picks its place on the ring`, [id], 'user')
      return say(
        `${who(id)} ${world.config.tokens > 1 ? 'moves one of its places' : 'moves'} along the ring, so keys near the old and the new place can change owner`,
        [id],
        'user',
      )
    default:
      return null
  }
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
  return say(
    `${who(id)} has joined: it takes over ${first} of ${plural(keys.length, 'key')}${names}${more}`,
    [id],
    'good',
  )
}

function tellWrote(
  id: string,
  { key, version, beside, owners }: Extract<Note, { type: 'wrote' }>,
  world: World<Ring>,
): Sentence {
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
