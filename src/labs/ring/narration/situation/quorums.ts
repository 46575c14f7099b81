import { plural } from '../../../../kit/index.ts'
import { copyOf } from '../../view-model/standing.ts'
import type { Teller } from './words.ts'

/** What the user's change of N, W or R means, once every owner has its copies. */
export const aboutQuorums: Teller = ({ view, last, config }) => {
  const { n, needs, keys, sloppy, circle } = view
  const isCopied = keys.every(
    (key) => key.agreed && key.owners.length === n && key.owners.every((id) => copyOf(key, id) !== null),
  )
  if (last?.type !== 'configure' || circle === null || keys.length === 0 || !isCopied) return null
  const rule = `A write waits for W = ${plural(needs.w, 'confirmation')}, and a read for R = ${plural(needs.r, 'answer')}.`
  const told = (text: string, why: string) => ({ state: 'calm' as const, text, why, suggestions: [] })
  if ('n' in last.config)
    return told(
      `Each key is now on the next ${n === 1 ? 'server' : `${n} servers`} clockwise from its hash.${'w' in last.config && 'r' in last.config ? ` Now W = ${needs.w} and R = ${needs.r}.` : ''}`,
      `${rule} A server that is no longer an owner ${config.dropMoved ? 'drops' : 'keeps'} its copy.`,
    )
  if (!('r' in last.config || 'w' in last.config)) return null
  const [sum, copies] = [`W + R = ${needs.w} + ${needs.r}`, plural(n, 'copy', 'copies')]
  if (needs.w + needs.r <= n) return told(`${sum} is not above the ${copies}, so a read can miss a saved write.`, rule)
  return sloppy
    ? told(`${sum} is above the ${copies}, but with stand-ins a read can still miss a write.`, rule)
    : told(`${sum} is above the ${copies}, so every read meets a server with the last saved write.`, rule)
}
