import type { GroupView } from '../../view-model/view-types.ts'
import type { SignText } from '../parts/Signs.tsx'

const COMMITS: Readonly<Record<GroupView['saves'], readonly string[]>> = {
  before: ['Commit before the work: at most once', 'Commit before the work', 'Commit before'],
  after: ['Commit after the work: at least once', 'Commit after the work', 'Commit after'],
  auto: ['Commit on a timer: at least once', 'Commit on a timer', 'Auto-commit'],
  transaction: ['Commit in a transaction: exactly once', 'Commit in a transaction', 'Exactly once'],
}

/** The setting that a picture is about, and what has gone wrong. A crash makes the commits matter in every picture. */
export function groupSigns(group: GroupView, about: 'commit' | 'rebalance', hasMany = true): SignText[] {
  const { protocol, saves, processed } = group
  const warning = (count: number, ...wordings: string[]): SignText[] =>
    count > 0 ? [{ text: wordings.map((words) => `⚠\uFE0E ${count} ${words}`), tone: 'allowed' }] : []
  const wrong = [
    ...warning(processed.twice, 'processed twice', 'twice'),
    ...warning(processed.never, 'never processed', 'never'),
  ]
  const commit = { text: COMMITS[saves].slice(wrong.length > 0 ? 0 : 1) }
  const rebalance = { text: [protocol === 'classic' ? 'Eager rebalance' : 'Incremental rebalance'] }
  const isAboutCommits = about === 'commit' || wrong.length > 0
  return [...(isAboutCommits ? [commit, ...wrong] : []), ...(about === 'commit' && !hasMany ? [] : [rebalance])]
}
