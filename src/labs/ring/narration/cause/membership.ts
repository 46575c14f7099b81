import {
  type Event,
  isLostTrip,
  listOf,
  names,
  type Noted,
  plural,
  type ProcessId,
  serverRow,
  type StateCell,
  type StateRow,
  type Trip,
  verb,
  who,
  type World,
} from '../../../../kit/index.ts'
import { UNDER_WAY } from '../../protocol/membership.ts'
import { keyPlace } from '../../protocol/placement.ts'
import { distinct } from '../../protocol/quorum.ts'
import { givenRing, hashAt, positionOf, ringSize } from '../../protocol/store/positions.ts'
import { presentCircle } from '../../protocol/store/view.ts'
import type { Ring } from '../../types.ts'
import { commonView, diskOf, serverState } from '../../view-model/cluster.ts'
import { allKeys } from '../../view-model/key-view.ts'
import { clip, keysText } from '../situation/words.ts'
import { placementIn } from './exchange.ts'
import { type Asked, HUES } from './looks.ts'

type Ending = Noted<Ring, 'joined' | 'left' | 'moved'>
type Parcel = Trip<Ring, 'HandOff'>

const keysIn = (parcels: readonly Parcel[]): string =>
  keysText(distinct(parcels.flatMap(({ message }) => message.items.map(({ key }) => key))).map((key) => ({ key })))

/** The announcement of a server's latest change, and the parcels of keys that have been sent for it. */
function changeOf({ trace }: Asked, server: ProcessId, until: number) {
  const begun = trace.lastNote(['joining', 'leaving', 'movedToken'], { process: server, until })
  const parcels = trace
    .trips('HandOff', { sentAfter: begun, sentUntil: until })
    .filter(({ from, to, message: { why } }) => (why === 'join' ? to === server : why !== 'copies' && from === server))
  return { begun, parcels }
}

function drawParcels({ sketch }: Asked, parcels: readonly Parcel[]): void {
  for (const link of distinct(parcels.map(({ from, to }) => `${from} ${to}`))) {
    const own = parcels.filter(({ from, to }) => `${from} ${to}` === link)
    sketch.arrow(own.find(({ fate }) => fate === 'arrived') ?? own[0], keysIn(own), { hue: HUES.write })
  }
}

/** A join waits for every member's answer, and a leave for the next owners of its keys. */
export function drawBlockedChange(asked: Asked, server: ProcessId): void {
  const { trace, sketch } = asked
  const { world, end } = trace
  const moving = serverState(world, server)?.moving
  if (!moving) return
  const { begun, parcels } = changeOf(asked, server, end.seq)
  const full = parcels.filter(({ message }) => message.items.length > 0)
  const others = world.ids('server').filter((id) => id !== server)
  const awaited = moving.waitsFor[0] ? moving.waitsFor : others
  const silent = awaited.filter((id) => trace.faultsAround(world, server, [id])[0])
  const name = who(server)
  sketch.ask(`Why ${silent[0] ? 'can' : 'is'} ${name} ${silent[0] ? 'not finish' : 'still'} ${UNDER_WAY[moving.type]}?`)
  sketch.show(server, ...silent)
  sketch.cast(server, { role: UNDER_WAY[moving.type] })
  sketch.fault(trace.faultsAround(world, server, silent))
  const rule = moving.sends
    ? `${name} must hand ${moving.passesHints ? 'its hints to another member' : 'each key to its next owner'} before it is done.`
    : `${name} asks every member for keys. It cannot know who has some for it, so it waits for all answers.`
  if (!moving.waitsFor[0] || !begun) {
    const wait = moving.waitsFor[0] ? `It waits for ${names(awaited)}.` : 'First it lets the news of the change spread.'
    sketch.say(rule)
    return sketch.say(silent[0] ? `It cannot reach ${names(silent)}.` : wait)
  }
  const requests = trace.trips('StreamRequest', { from: server, sentAfter: begun })
  const arrived = full.filter(({ fate }) => fate === 'arrived')
  const sources = distinct(arrived.map(({ from }) => from))
  for (const id of moving.sends ? [] : [...silent, ...sources]) {
    const own = requests.filter(({ to }) => to === id)
    sketch.arrow((silent.includes(id) && own.find(isLostTrip)) || own[0], 'keys for me?')
  }
  drawParcels(asked, full)
  sketch.mark(requests[0]?.sent ?? begun, moving.sends ? 'hands over its keys' : 'asks every member', { tell: rule })
  const last = arrived.at(-1)?.end
  if (last && !moving.sends) sketch.mark(last, '', { tell: `${verb(sources, 'sends', 'send')} ${keysIn(arrived)}.` })
  const done = parcels.flatMap(({ from, to, fate }) => (fate !== 'arrived' ? [] : from === server ? to : from))
  const answered = distinct(done).filter((id) => !awaited.includes(id))
  sketch.mark(end, moving.sends ? 'waits for the next owner' : 'waits for every member', {
    on: server,
    shows: [serverRow('answered', answered), serverRow('missing', awaited, 'lacks')],
    ...(silent[0] && { verdict: 'allowed' }),
    tell: `${verb(awaited, 'has', 'have')} not answered, so ${name} keeps waiting.`,
  })
}

/** Which keys a join, a leave or a token's move has moved, and why those. */
export function drawChange(asked: Asked, ended: Ending): void {
  const { trace, sketch } = asked
  const server = ended.process
  const { begun, parcels } = changeOf(asked, server, ended.seq)
  if (begun === undefined) return
  const wipe = trace.lastEvent('wiped', { process: server, before: begun })
  const isRejoin =
    ended.note.type === 'joined' && wipe && diskOf(trace.worldBefore(wipe), server)?.view[server]?.status === 'normal'
  if (isRejoin) return drawRejoin(asked, wipe, ended, parcels)
  const before = trace.worldBefore(begun)
  const after = trace.worldAfter(ended)
  const moves = allKeys(after).flatMap((key) => {
    const old = placementIn(before, key).owners
    const now = placementIn(after, key, server).owners
    const came = now.filter((id) => !old.includes(id))
    const went = old.filter((id) => !now.includes(id))
    const isForeign = (ended.note.type === 'left' ? went : came).some((id) => id !== server)
    return came[0] ? { key, old, now, came, went, isForeign } : []
  })
  const isModulo = after.config.mistakes.moduloPlacement
  const move = moves.find(({ isForeign }) => isForeign && isModulo) ?? moves[0]
  const name = who(server)
  const verbs = { joined: 'joins', left: 'leaves', moved: 'moves' }
  const deed = `${name} ${verbs[ended.note.type]}`
  const rule = 'A key moves only if its owners change, and all stored keys keep theirs.'
  if (move === undefined) return sketch.answer(`Why does no key move when ${deed}?`, [rule], ended)
  const full = parcels.filter(({ message, fate }) => message.items.length > 0 && fate === 'arrived')
  sketch.show(server, ...move.went, ...move.came)
  drawParcels(asked, full)
  const keys = moves.map(({ key }) => key)
  sketch.ask(`Why ${moves[1] ? 'do' : 'does'} ${keysText(moves)} move when ${deed}?`)
  const owners = [
    serverRow(`${clip(move.key)} before`, move.old, (id) => move.went.includes(id) && 'struck'),
    serverRow('after', move.now, (id) => move.came.includes(id) && 'decides'),
  ]
  const shift = `${move.key} goes ${move.went[0] ? `from ${names(move.went)} ` : ''}to ${names(move.came)}`
  if (isModulo)
    sketch.mark(begun, 'modulo: most remainders change', {
      mistake: 'moduloPlacement',
      shows: [remainderOf(before, move.key), remainderOf(after, move.key, server)],
      tell: `${deed}. The mistake places a key by its hash modulo the number of servers, which now changes. So ${shift}.`,
    })
  else
    sketch.mark(begun, deed, {
      shows: arcOf(ended.note.type === 'left' ? before : after, server, keys) ?? owners,
      tell: `${deed}. A key belongs on the next ${after.config.n > 1 ? 'servers' : 'server'} clockwise from its hash, so ${shift}.`,
    })
  const others = allKeys(after).length - moves.length
  const stay =
    others > 0
      ? ` ${plural(others, 'other key keeps its', 'other keys keep their')} ${after.config.n > 1 ? 'owners' : 'owner'}.`
      : ''
  const tell = `${listOf(keys, { max: 4 })} ${moves[1] ? 'have' : 'has'} a new owner.${stay}`
  sketch.mark(ended, `${plural(moves.length, 'key')} moved`, { tell })
}

/** A member with an empty disk joins like a newcomer, and gets back only what others have. */
function drawRejoin(asked: Asked, wipe: Event<Ring>, ended: Ending, parcels: readonly Parcel[]): void {
  const { sketch } = asked
  const full = parcels.filter(({ message, fate }) => message.items.length > 0 && fate === 'arrived')
  const name = who(ended.process)
  sketch.ask(`Why does ${name} join again?`)
  sketch.fault(wipe, { tell: 'That takes its keys and its place in the ring.' })
  drawParcels(asked, full)
  const got = full[0] ? `They send it ${keysIn(full)}.` : 'They have no keys for it.'
  sketch.mark(ended, 'joins as a newcomer', {
    tell: `${name} starts as a newcomer, and asks the members for keys. ${got}`,
  })
}

/** `mango mod 4`, the remainder, and the server that it picks. */
function remainderOf(world: World<Ring>, key: string, server?: ProcessId): StateRow {
  const view = (server && diskOf(world, server)?.view) || commonView(world)
  const count = presentCircle(view).servers.length
  const remainder = hashAt(keyPlace(world.config, key), givenRing(world.config)?.size) % count
  const [owner = ''] = placementIn(world, key, server).owners
  return {
    name: `${clip(key)} mod ${count}`,
    cells: [{ text: `= ${remainder}` }, { text: who(owner), hue: HUES.write }],
  }
}

/** With one copy and one position each: the keys between the previous server and this one, with their positions. */
function arcOf(world: World<Ring>, server: ProcessId, moved: readonly string[]): StateRow[] | undefined {
  const { config } = world
  const view = diskOf(world, server)?.view ?? {}
  const [own] = view[server]?.tokens ?? []
  const keys = moved.filter((key) => placementIn(world, key, server).owners[0] === server)
  if (config.n > 1 || config.tokens > 1 || own === undefined || keys.length < moved.length) return undefined
  const back = (place: number) => (own - place) >>> 0
  const others = Object.entries(view)
    .flatMap(([id, { tokens, status }]) => {
      const [place] = tokens
      return id !== server && status === 'normal' && place !== undefined ? { text: who(id), place } : []
    })
    .toSorted((a, b) => back(a.place) - back(b.place))
  const inside = keys.slice(0, 2).map((key) => ({ text: clip(key), place: keyPlace(config, key), hue: HUES.write }))
  const all: (StateCell & { place: number })[] = [
    ...others.slice(0, 1),
    ...inside.toSorted((a, b) => back(b.place) - back(a.place)),
    { text: who(server), place: own, look: 'decides' },
    ...others.slice(-1),
  ]
  return [
    { name: 'clockwise', cells: all.map(({ text, hue, look }) => ({ text, hue, look })) },
    { name: 'at', cells: all.map(({ place }) => ({ text: `${positionOf(place, ringSize(config))}` })) },
  ]
}
