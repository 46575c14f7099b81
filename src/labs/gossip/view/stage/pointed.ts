import type { ProcessId } from '../../../../kit/index.ts'
import { valueIn } from '../../protocol/stamps.ts'
import type { GossipView, Learner } from '../../view-model/view-types.ts'
import { heardText, newcomerText, serverOf } from '../describe.ts'

/** The indices of the learners through which the news last reached this server, from the first. */
export function lineTo(learners: readonly Learner[], id: ProcessId | null): number[] {
  const line: number[] = []
  for (let i = learners.findLastIndex((one) => one.id === id); i >= 0; i = learners[i]?.teller ?? -1) line.unshift(i)
  return line
}

/** The servers through which the newest news reached this one. In a crowd, the path begins at the last crashed teller. */
export function pathTo(view: GossipView, id: ProcessId | null): ProcessId[] {
  if (id === null || !serverOf(view, id)?.knows) return []
  const learners = view.record?.learners ?? []
  const path = lineTo(learners, id).flatMap((i) => learners[i]?.id ?? [])
  if (path.length > 0) return path
  for (let one = serverOf(view, id), by = Infinity; one !== undefined && !path.includes(one.id);) {
    path.unshift(one.id)
    if (one.heard === null || one.heard.at > by) break
    by = one.heard.at
    one = serverOf(view, one.heard.from)
  }
  return path
}

/** How a server came by its news. Wordings, from the longest. */
export function pointedText(view: GossipView, id: ProcessId): string[] {
  if (view.newcomer !== null) return [`${id} ${newcomerText(view.newcomer, id)}`]
  const { heard, news, knows } = serverOf(view, id) ?? {}
  const value = `“${valueIn(news ?? '')}”`
  if (!heard) return [`${id} ${knows ? 'has' : 'still has'} ${value}`]
  if (heard.from === id) return [`${value} began at ${id}`]
  const when = heardText(view, id)
  return [`${id} heard ${value} ${when}: ${pathTo(view, id).join(' → ')}`, `${heard.from} told ${id} ${when}`]
}
