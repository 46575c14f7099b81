import { defineReasons, grounds } from '../../../../kit/index.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Ring } from '../../types.ts'
import { label, payload } from '../labels.ts'
import { clip } from '../situation/words.ts'
import { copyNotes, copyRules, mistakes } from './copies.ts'
import { copyOf, hintsIn, includes, ownersOf, version } from './facts.ts'
import { requestNotes, sends } from './requests.ts'
import { standing, target } from './standing.ts'

const WORDS: Partial<Record<Ring['message']['type'], string>> = {
  PutReply: 'saved',
  ReplicaStored: 'stored',
  Tree: 'compare',
  StreamRequest: 'my keys?',
  HandOffStored: 'stored',
}

function arrowWords(message: Ring['message']): string {
  if (message.type === 'WriteReplica' && (message.repair || message.hintFor !== null)) return label(message)
  const words = WORDS[message.type] ?? (payload(message) ?? label(message)).split(' = ').map(clip).join(' = ')
  if (message.type === 'Get' || message.type === 'ReadReplica') return `read ${clip(message.key)}`
  return message.type === 'WriteReplica' ? 'copy' : words
}

export const storeReasons = defineReasons<Ring, ServerState>({
  notes: { ...requestNotes, ...copyNotes },
  rules: copyRules,
  sends,
  standing,
  target,
  mistakes,
  answer(what, outcome, scene) {
    if (what.type === 'find' || (outcome.type !== 'read' && outcome.type !== 'written')) return null
    const { key } = what
    const { config } = scene.world
    if (outcome.type === 'read')
      return {
        fact: outcome.versions.siblings.map((it) => version(config, key, it)).at(-1),
        from: outcome.from,
        isQuorum: true,
      }
    const states = [outcome.via, ...outcome.acks].flatMap((id) => scene.stateOf(id) ?? [])
    const held = states.flatMap((state) => [
      copyOf(config, state, key),
      ...hintsIn(config, state, key).map(({ versions }) => versions),
    ])
    const all = [
      ...held.flatMap((versions) => versions?.siblings ?? []),
      ...states.flatMap(({ dropped }) => dropped?.lost ?? []),
    ]
    const it = all.find(({ dot }) => dot.by === outcome.dot.by && dot.n === outcome.dot.n)
    return { fact: it && version(config, key, it), from: outcome.acks, isQuorum: true }
  },
  broken({ item }, scene) {
    const [key = ''] = item?.split(' ') ?? []
    const { config } = scene.world
    const copies = ownersOf(scene.world, key).flatMap((id) => {
      const state = scene.stateOf(id)
      return state ? { id, copy: copyOf(config, state, key) } : []
    })
    const [it] = copies.flatMap(({ copy }) => copy?.siblings ?? [])
    return it
      ? copies.map(({ id, copy }) => (includes(copy, it) ? grounds.has : grounds.lacks)(version(config, key, it), id))
      : []
  },
  part(id, key, { world, stateOf }) {
    const state = world.has(id) ? stateOf(id) : null
    const owners = ownersOf(world, key)
    if (state === null) return null
    if (world.config.layout === 'replicas') return id === owners[0] ? 'leader' : 'replica'
    if (owners.includes(id)) return 'owner'
    return hintsIn(world.config, state, key).length > 0 ? 'stand-in' : 'not an owner'
  },
  arrow: (message) => ({ label: arrowWords(message) }),
})
