import type { LabFindings, World } from '../../../kit/index.ts'
import { lastIndex } from '../protocol/log/entry.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'
import { conflicts, disagreement } from './agreement.ts'

export { outcomes, summary, traces } from './outcomes.ts'
export { takesWrites } from './takes-writes.ts'

const SHOWN_TERMS = 12

export function clusterFindings(world: World<Raft>, pattern: string): string[] {
  const reason = pattern === 'all logs agree' ? disagreement(world) : null
  return reason === null ? [] : [...new Set([...conflicts(world), reason])]
}

export const findings: LabFindings<Raft> = (world, pattern, [key = '']) => {
  const fact = (text: (state: ServerState) => string) => (id: string) => {
    const state = serverState(world, id)
    return state && text(state)
  }
  if (pattern.startsWith('key ')) return [fact(({ store }) => `${key} is ${store.values.get(key) ?? 'nothing'}`)]
  if (/log|entr|Index/.test(pattern)) return [fact(logText)]
  return [fact(({ role, currentTerm }) => `${role} in term ${currentTerm}`)]
}

function logText({ log, commitIndex }: ServerState): string {
  const length = lastIndex(log)
  if (length === 0) return 'an empty log'
  const from = Math.max(log.first, length - SHOWN_TERMS)
  const terms = [...(from > 0 ? ['…'] : []), ...log.slice(from).map(({ term }) => term)]
  return `${length} ${length === 1 ? 'entry' : 'entries'} (terms ${terms.join(' ')}), ${commitIndex} committed`
}
