import { plural, type ProcessId } from '../../../../kit/index.ts'
import { requestHue, wordsOf } from '../../narration/labels.ts'
import type { Tally } from '../../view-model/progress.ts'
import type { LogView } from '../../view-model/view-types.ts'
import { valueOf } from './layout.ts'

/** One kind of vote for one proposal. */
export interface VoteRow {
  id: string
  title: string
  label: string
  voters: readonly ProcessId[]
  /** The wordings of a vote, longest first. */
  says: string[]
  /** The request's hue. A view change has none, nor has a request of an earlier view. */
  hue: number | null
  primary: ProcessId | undefined
  count: number
  score: string
}

export const primaryIn = ({ replicas }: LogView, view: number) => replicas[view % replicas.length]?.id

const NO_VOTES: Tally = { digest: '', view: -1, voters: [], confirmers: [] }

/** The prepares of each request, the commits of the leading one, and the latest view change. A split keeps only its prepares. */
export function voteRows(log: LogView, tallies: readonly Tally[]): VoteRow[] {
  const [leading = NO_VOTES] = tallies.toSorted((a, b) => b.view - a.view || b.confirmers.length - a.confirmers.length)
  const row = (title: string, noun: string, { digest, view }: Tally, voters: readonly ProcessId[]): VoteRow => {
    const words = wordsOf(digest)
    const count = voters.length
    const isOld = view < leading.view
    return {
      id: `${title} ${digest}`,
      title: isOld ? `In view ${view}` : title,
      label: `${title}: ${count > 0 ? `${words} from ${voters.join(', ')}` : 'no votes'}`,
      voters,
      says: [words, valueOf(words), '✓'],
      hue: isOld ? null : requestHue(digest),
      primary: log.split ? undefined : primaryIn(log, view),
      count,
      score: count >= log.quorum ? `✓ ${plural(count, noun)}` : `has ${count}, needs ${log.quorum}`,
    }
  }
  return [
    ...(tallies.length > 0 ? tallies : [NO_VOTES]).map((one) => row('Prepare', 'vote', one, one.voters)),
    ...(log.split ? [] : [row('Commit', 'confirm', leading, leading.confirmers)]),
    ...viewChangeRow(log),
  ]
}

function viewChangeRow({ view: present, viewChange, quorum }: LogView): VoteRow[] {
  if (viewChange === null) return []
  const { view, primary, voters, received: count } = viewChange
  const score = view === present ? `✓ ${plural(count, 'vote')}` : `${primary} has ${count} of ${quorum}`
  const label = `Votes for view ${view} from ${voters.join(', ')}: ${score}`
  const says = [`view ${view}, led by ${primary}`, `view ${view}`, `${view}`, '✓']
  return [{ id: 'view', title: 'View change', label, voters, says, hue: null, primary, count, score }]
}
