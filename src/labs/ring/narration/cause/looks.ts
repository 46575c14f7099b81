import { type Holding, type Inquiry, MOST_LANES, type ProcessId, who } from '../../../../kit/index.ts'
import { acksNeeded, answersNeeded } from '../../protocol/config.ts'
import { levelOf } from '../../protocol/levels.ts'
import { descends, type Version, type Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'
import { clip } from '../situation/words.ts'
import { hintsOf } from '../stand-ins.ts'
import type { Exchange } from './exchange.ts'
import { includes } from './spread.ts'

export type Asked = Inquiry<Ring>

/** The colours of the write in question, of a rival, and of both as siblings. Older values are grey. */
export const HUES = { write: 1, rival: 4, both: 7 }

export const valueText = ({ value }: Version): string => (value === null ? 'tombstone' : clip(value))

export const heldText = ({ siblings }: Versions): string => siblings.map(valueText).join(' | ') || 'nothing'

/** A request on an arrow: `alice = Rome`, `delete alice`, `read alice`. */
export const requestText = ({ request: { what }, key }: Exchange): string =>
  what.type === 'put' ? `${clip(key)} = ${clip(what.value)}` : `${what.type === 'get' ? 'read' : 'delete'} ${clip(key)}`

/** A write in a sentence: `alice = Rome`, `the delete of alice`. */
export const writeText = ({ request: { what }, key }: Exchange): string =>
  what.type === 'put' ? `${key} = ${what.value}` : `the delete of ${key}`

/** `Ada’s alice = Rome` */
export const whoseWrite = (write: Exchange): string =>
  `${who(write.request.client)}’s ${writeText(write).replace(/^the delete/, 'delete')}`

/** `W = 2`, as the setting was at that time. Empty where quorums are not set. */
export function quorumText({ config, request }: Exchange): string {
  if (config.layout !== 'ring') return ''
  return request.what.type === 'get'
    ? `R = ${levelOf(config, 'r') || answersNeeded(config)}`
    : `W = ${levelOf(config, 'w') || acksNeeded(config)}`
}

export const inBrackets = (text: string): string => text && ` (${text})`

/** Clients get lanes if these servers leave room for them. */
export const hasRoom = (exchanges: readonly Exchange[], servers: readonly ProcessId[]): boolean =>
  new Set([...servers, ...exchanges.flatMap(({ request, asked }) => [request.client, ...asked.map(({ to }) => to)])])
    .size <= MOST_LANES

interface Cast {
  key: string
  /** The owners at the end of the diagram. */
  owners: readonly ProcessId[]
  exchanges: readonly Exchange[]
  write?: Version | undefined
  rival?: Version | undefined
}

/** Names each server's part in the key under its lane, and draws what it holds: its copy, or a hint. */
export function castServers({ trace, sketch }: Asked, { key, owners, exchanges, write, rival }: Cast): void {
  const roleOf = (id: ProcessId): string => {
    if (trace.world.config.layout === 'replicas') return id === owners[0] ? 'leader' : 'replica'
    const hasOwned = exchanges.map((one) => one.owners.includes(id))
    if (owners.includes(id)) return hasOwned.includes(false) ? 'new owner' : 'owner'
    if (exchanges.some(({ standIns }) => standIns.includes(id))) return 'stand-in'
    if (exchanges.some(({ coming }) => coming?.includes(id))) return 'next owner'
    return hasOwned.includes(true) ? 'former owner' : 'not an owner'
  }
  for (const id of trace.world.ids('server')) sketch.cast(id, { role: roleOf(id) })
  const hueOf = (versions: Versions) => {
    if (!includes(versions, rival)) return includes(versions, write) ? HUES.write : null
    return includes(versions, write) ? HUES.both : HUES.rival
  }
  sketch.bars((world, id): Holding | null => {
    if (!world.ids('server').includes(id)) return null
    const copy = copyOn(world, id, key)
    const hint = hintsOf(world, key).find(({ keeper }) => keeper === id)
    if (hint && !(copy && descends(copy.clock, hint.versions.clock)))
      return { label: `hint: ${heldText(hint.versions)}`, hue: hueOf(hint.versions) }
    if (copy !== null) return { label: heldText(copy), hue: hueOf(copy) }
    return roleOf(id) === 'not an owner' ? null : { label: `no ${clip(key)}`, kind: 'lacks' }
  })
}
