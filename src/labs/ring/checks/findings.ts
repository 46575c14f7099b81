import { type LabFindings, type ServerFact, type World, who, nameIds } from '../../../kit/index.ts'
import { valuesOf } from '../protocol/store/versions.ts'
import { keysMovedBy } from '../scripting/predicates.ts'
import type { Ring } from '../types.ts'
import { commonView } from '../view-model/cluster.ts'
import { allKeys, viewKey, viewKeys } from '../view-model/key-view.ts'
import type { KeyView } from '../view-model/view-types.ts'

export { outcomes, traces, verbsFor } from './outcomes.ts'

export const findings: LabFindings<Ring> = (world, pattern, args) => {
  const place = (pattern.match(/[A-Z]{2,}/g) ?? ['']).indexOf('KEY')
  if (place >= 0) return [copiesOf(viewKey(world, commonView(world), args[place] as string))]
  if (!/^(all replicas|every key)|hints/.test(pattern)) return []
  return viewKeys(world, commonView(world)).filter(isUnsettled).map(copiesOf)
}

export function clusterFindings(world: World<Ring>, pattern: string, [id = '']: readonly string[]): string[] {
  if (!pattern.startsWith('the join of')) return []
  const all = allKeys(world).length
  if (all === 0) return []
  const share = ({ length }: readonly string[]) =>
    `${length} of ${all} keys (${Math.round((1000 * length) / all) / 10}%)`
  return [
    `${share(keysMovedBy(world, id))} change an owner, counting every replica, as the sentence does`,
    `${share(keysMovedBy(world, id, 1))} change their first owner`,
  ]
}

const isUnsettled = ({ agreed, owners, copies }: KeyView): boolean =>
  !agreed ||
  copies.some(({ hintFor }) => hintFor !== null) ||
  owners.some((id) => !copies.some(({ server }) => server === id))

const copiesOf =
  ({ key, owners, copies }: KeyView): ServerFact =>
  (id) => {
    const held = copies.filter(({ server }) => server === id)
    if (held.length === 0) return owners.includes(id) ? `no copy of ${key}` : null
    const texts = held.map(({ versions, hintFor }) => {
      const values = valuesOf(versions).join(' beside ')
      const writes = versions.siblings.map(({ dot }) => `${nameIds(dot.by)}:${dot.n}`).join(', ')
      const copy = `${key} ${values === '' ? 'deleted' : `= ${values}`} (version ${writes})`
      return hintFor === null ? copy : `a hint for ${who(hintFor)} with ${copy}`
    })
    return texts.join('; ')
  }
