import { listOf, names, type ProcessId, verb, who, type World } from '../../../../kit/index.ts'
import { keyPlace } from '../../protocol/placement.ts'
import { distinct } from '../../protocol/quorum.ts'
import { positionOf, ringSize } from '../../protocol/store/positions.ts'
import type { Ring } from '../../types.ts'
import { commonView, diskOf } from '../../view-model/cluster.ts'
import { placementIn } from './exchange.ts'
import type { Asked } from './looks.ts'

/* Where a key belongs is no question of order. These answers are words, so that the ring stays in sight. */

const isOnRing = ({ config }: World<Ring>): boolean => config.layout === 'ring' && !config.mistakes.moduloPlacement

const positionText = ({ config }: World<Ring>, place: number): string => `${positionOf(place, ringSize(config))}`

/** `n2 at 23`: a server with the first of its positions that follows the key. */
function serverAt(world: World<Ring>, key: string, id: ProcessId): string {
  const place = keyPlace(world.config, key)
  const tokens = ((world.has(id) && diskOf(world, id)?.view) || commonView(world))[id]?.tokens ?? []
  const [next] = tokens.toSorted((a, b) => ((a - place) >>> 0) - ((b - place) >>> 0))
  return next === undefined ? who(id) : `${who(id)} at ${positionText(world, next)}`
}

/** How a key's hash leads to its owners. */
export function placementSteps({ trace: { world } }: Asked, key: string): string[] {
  const { config } = world
  const owners = distinct(placementIn(world, key).owners)
  if (config.layout === 'ranges')
    return [`A key’s first letter picks its server, and ${who(owners[0])} has the range of ${key}.`]
  if (config.layout !== 'ring') return [`${verb(owners, 'stores', 'store')} every key.`]
  if (config.mistakes.moduloPlacement)
    return [`The hash of ${key} modulo the number of servers picks ${names(owners)}.`]
  const skips = config.copies ? ', skipping those whose site has enough copies' : ''
  return [
    `${key} hashes to position ${positionText(world, keyPlace(config, key))}.`,
    `It belongs on the next ${owners[1] ? `${owners.length} servers` : 'server'} clockwise${skips}: ${names(owners)}.`,
  ]
}

const DEEDS = { joining: 'joins', leaving: 'leaves', movedToken: 'moves', removed: 'is removed' }

/** Why a key has moved or stayed in the latest change of this server. */
export function explainPlace(asked: Asked, key: string, server: ProcessId): void {
  const { trace, sketch } = asked
  const { world } = trace
  const changes = trace
    .notes('joining', 'leaving', 'movedToken', 'removed')
    .filter(({ process, note }) => (note.type === 'removed' ? note.server : process) === server)
  const last = changes.at(-1)
  // A newcomer may pick its place in the step in which it asks to join.
  const begun = changes.find((one) => one.at === last?.at && one.note.type === 'joining') ?? last
  if (begun === undefined) return
  const before = trace.worldBefore(begun)
  const old = distinct(placementIn(before, key).owners)
  const { owners, coming } = placementIn(world, key, begun.process)
  const now = distinct(coming ?? owners)
  const came = now.filter((id) => !old.includes(id))
  const went = old.filter((id) => !now.includes(id))
  const isSame = came.length + went.length === 0
  const deed = DEEDS[begun.note.type]
  const shift = came[0] ? `moves ${went[0] ? `from ${names(went)} ` : ''}to ${names(came)}` : `leaves ${names(went)}`
  const result = `So ${key} ${isSame ? `stays on ${names(now)}` : shift}.`
  const question = `Why does ${key} ${isSame ? `stay on ${names(now)}` : 'move'} when ${who(server)} ${deed}?`
  if (!isOnRing(world)) return sketch.answer(question, [...placementSteps(asked, key), result])
  const next = (ids: readonly ProcessId[], then: World<Ring>) => listOf(ids.map((id) => serverAt(then, key, id)))
  const isGone = begun.note.type === 'leaving' || begun.note.type === 'removed'
  const change = `${serverAt(isGone ? before : world, key, server)} ${begun.note.type === 'movedToken' ? 'is at a new place' : deed}`
  const skips = world.config.copies ? ', skipping sites with enough copies,' : ''
  sketch.answer(question, [
    `${key} hashes to position ${positionText(world, keyPlace(world.config, key))}. The next ${old[1] ? 'servers' : 'server'} clockwise${skips} ${old[1] ? 'were' : 'was'} ${next(old, before)}.`,
    `${change}, and the next clockwise ${now[1] ? 'are' : 'is'} ${isSame ? 'still' : 'now'} ${next(now, world)}. ${result}`,
  ])
}
