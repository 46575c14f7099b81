import {
  grounds,
  names,
  type ProcessId,
  type Subject,
  type Target,
  valueRow,
  verb,
  who,
} from '../../../../kit/index.ts'
import { isLastWrite } from '../../protocol/config.ts'
import { keyPlace } from '../../protocol/placement.ts'
import type { ServerState } from '../../protocol/state.ts'
import { positionOf, ringSize } from '../../protocol/store/positions.ts'
import { items } from '../../protocol/store/shelf.ts'
import { merge, mergeLast, NOTHING, type Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { commonView } from '../../view-model/cluster.ts'
import {
  copyOf,
  heldText,
  hint,
  hintsIn,
  includes,
  moving,
  ownersOf,
  type RingScene,
  type RingStanding,
  version,
} from './facts.ts'
import { waitingRequest } from './requests.ts'

const { has, lacks, away } = grounds

/** Questions are offered for this many keys. */
const MOST_KEYS = 16

const statesIn = (scene: RingScene) =>
  scene.world.ids('server').flatMap((id) => {
    const state = scene.stateOf(id)
    return state === null ? [] : { id, state }
  })

function keysIn(scene: RingScene): string[] {
  const shelves = statesIn(scene).flatMap(({ state: { disk } }) => [disk.shelf, ...Object.values(disk.hints)])
  return [...new Set(shelves.flatMap((shelf) => [...items(shelf)].slice(0, MOST_KEYS).map(({ key }) => key)))].slice(
    0,
    MOST_KEYS,
  )
}

/** What a read of all copies and hints would return. */
function newestOf(key: string, scene: RingScene): Versions {
  const { world } = scene
  const all = statesIn(scene).flatMap(({ state }) => [
    copyOf(world.config, state, key) ?? NOTHING,
    ...hintsIn(world.config, state, key).map(({ versions }) => versions),
  ])
  return all.reduce((a, b) => (isLastWrite(world.config) ? mergeLast(a, b, world) : merge(a, b)), NOTHING)
}

function behind(id: ProcessId, key: string, scene: RingScene): RingStanding | false {
  const { config } = scene.world
  const state = scene.stateOf(id)
  const own = state && copyOf(config, state, key)
  const it = newestOf(key, scene).siblings.find((one) => !includes(own, one))
  if (it === undefined || !ownersOf(scene.world, key).includes(id)) return false
  const fact = version(config, key, it)
  const keeper = statesIn(scene).find((other) =>
    hintsIn(config, other.state, key).some(({ owner }) => owner === id),
  )?.id
  const isStranded = keeper !== undefined && scene.world.status(keeper) !== 'up'
  const hinted =
    keeper === undefined
      ? 'No read or anti-entropy has repaired it so far.'
      : `${who(keeper)} has the hint for it${isStranded ? `, but is ${scene.world.status(keeper)}` : ', and has not delivered it'}.`
  return {
    on: id,
    question: `Why does ${who(id)} lack ${fact.name}?`,
    label: `has ${heldText(own)}`,
    says: `${who(id)} still has ${heldText(own) === fact.label ? 'an older write of ' : ''}${heldText(own)}. ${hinted}`,
    grounds: [
      lacks(fact),
      keeper !== undefined && away(keeper),
      keeper !== undefined && has(hint(config, key, id), keeper),
    ],
    key,
  }
}

function siblings(id: ProcessId, key: string, scene: RingScene): RingStanding | false {
  const { config } = scene.world
  const state = scene.stateOf(id)
  const own = state && copyOf(config, state, key)
  if (!own?.siblings[1]) return false
  return {
    on: id,
    question: `Why does ${key} have ${own.siblings.length} values?`,
    label: 'keeps all',
    says: `No writer had seen the other’s value, so no write replaces another. ${who(id)} keeps all as siblings.`,
    grounds: own.siblings.slice(0, 3).map((it) => has(version(config, key, it))),
    card: [valueRow(key, heldText(own), 'decides')],
    key,
  }
}

/** Where a key belongs is no question of order, so the answer is in words, beside the ring. */
function placed(key: string, { world }: RingScene): RingStanding | false {
  const { config } = world
  const owners = ownersOf(world, key)
  const [on] = owners
  if (on === undefined) return false
  const common = {
    on,
    question: `Why ${owners[1] ? 'do' : 'does'} ${names(owners)} own ${key}?`,
    label: '',
    key,
    about: owners,
    series: 'owners',
    words: [],
  }
  if (config.layout === 'ranges')
    return { ...common, says: `A key’s first letter picks its server, and ${who(on)} has the range of ${key}.` }
  if (config.layout !== 'ring') return { ...common, says: `${verb(owners, 'stores', 'store')} every key.` }
  if (config.mistakes.moduloPlacement)
    return { ...common, says: `The hash of ${key} modulo the number of servers picks ${names(owners)}.` }
  const place = keyPlace(config, key)
  const view = commonView(world)
  const position = (of: number) => positionOf(of, ringSize(config))
  const next = (id: ProcessId) =>
    position((view[id]?.tokens ?? []).toSorted((a, b) => ((a - place) >>> 0) - ((b - place) >>> 0))[0] ?? 0)
  const newcomer = world.ids('server').findLast((id) => view[id]?.host !== undefined && view[id].status === 'normal')
  const skips = config.copies ? ', skipping those whose site has enough copies' : ''
  const reached = `It belongs on the next ${owners[1] ? `${owners.length} servers` : 'server'} clockwise${skips}: ${owners.map((id) => `${who(id)} at ${next(id)}`).join(', ')}.`
  const words = [`${key} hashes to position ${position(place)} on the ring.`]
  if (newcomer === undefined) return { ...common, words, says: reached }
  const { [newcomer]: _, ...without } = view
  const former = ownersOf(world, key, without).filter((id) => !owners.includes(id))
  const fate = owners.includes(newcomer)
    ? `${who(newcomer)} has joined at that place, so ${key} moved to it${former[0] ? ` from ${names(former)}` : ''}.`
    : `The new ${who(newcomer)} comes only after that, at ${next(newcomer)}, so ${key} stayed.`
  return { ...common, words: [...words, reached], says: fate }
}

function changing(on: ProcessId, { moving: change }: ServerState, { world }: RingScene): RingStanding | null {
  if (change === null) return null
  const { type, waitsFor, sends } = change
  const isTransfer = (message: Ring['message']) => message.type === (sends ? 'HandOff' : 'StreamRequest')
  const quorum = { members: waitsFor, counted: [], isMet: false, since: moving, asks: isTransfer, answers: () => false }
  const rule = sends
    ? 'it goes on only when the next owners have its keys'
    : 'any member may have the only copy of one of its keys'
  const says = waitsFor[0]
    ? `${who(on)} still waits for ${names(waitsFor)}: ${rule}.`
    : `${who(on)} first lets the news of the change spread to the others.`
  const alone = world.ids('server').filter((id) => id !== on)
  return {
    on,
    question: `Why has ${who(on)} not ${{ join: 'joined', leave: 'left', move: 'moved' }[type]} yet?`,
    label: 'still waits',
    says,
    grounds: waitsFor[0] ? [grounds.quorum(quorum)] : [has(moving), change.settled && away(...alone)],
  }
}

export function standing(id: ProcessId, scene: RingScene): (RingStanding | false | null)[] {
  const state = scene.stateOf(id)
  if (state === null) return []
  const { config } = scene.world
  const keys = keysIn(scene)
  const isUp = scene.world.status(id) !== 'down'
  const own = keys.filter((key) => ownersOf(scene.world, key)[0] === id)
  return [
    isUp && changing(id, state, scene),
    ...[...state.open].map(([request, open]) => isUp && !open.replied && waitingRequest(id, config, request, open)),
    ...keys.map((key) => behind(id, key, scene)),
    ...keys.map((key) => siblings(id, key, scene)),
    ...own.map((key) => placed(key, scene)),
  ]
}

function ofKey(key: string, server: ProcessId | undefined, scene: RingScene): Target<Ring, ServerState> | false {
  const { config } = scene.world
  const owners = ownersOf(scene.world, key)
  const asked = server ? [server] : owners
  const state = server ? scene.stateOf(server) : null
  const [kept] = state ? hintsIn(config, state, key) : []
  const claim = [...asked.map((id) => behind(id, key, scene)), ...asked.map((id) => siblings(id, key, scene))].find(
    Boolean,
  )
  if (claim) return claim
  if (server && kept) return { on: server, got: hint(config, key, kept.owner) }
  const [it] = newestOf(key, scene).siblings
  const [on] = asked.slice(-1)
  if (!it || !on || owners.length === 1 || !owners.includes(on)) return placed(key, scene)
  const fact = version(config, key, it)
  return {
    on,
    question: `Why does ${who(on)} have ${fact.name}?`,
    label: '',
    says: `${who(on)} is one of the owners of ${key}, and has stored it.`,
    grounds: [has(fact)],
  }
}

export function target(subject: Subject, scene: RingScene): Target<Ring, ServerState> | false | null {
  if (subject.type === 'item') return ofKey(subject.name, subject.process, scene)
  if (subject.type !== 'headline') return false
  if (subject.id === 'copies') return ofKey(subject.key ?? '', undefined, scene)
  const [on = ''] = subject.about ?? []
  const state = scene.world.has(on) ? scene.stateOf(on) : null
  const isDone = { name: 'its change', holds: (one: ServerState) => one.moving === null }
  return state !== null && (changing(on, state, scene) ?? { on, got: isDone })
}
