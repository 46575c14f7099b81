import { listOf } from '../../../../kit/index.ts'
import { label, proposalText } from '../../narration/labels.ts'
import { ballotText, NO_BALLOT } from '../../protocol/ballot.ts'
import type { Message } from '../../protocol/messages.ts'
import type { Comparison } from '../../protocol/state.ts'
import { winnersOf } from '../../view-model/ballots.ts'
import type { PaxosView } from '../../view-model/view-types.ts'

/* Each text is a list of wordings, the longest first. */

export function messageWords(message: Message, from: string): string[] {
  const brief = 'ballot' in message ? `${message.type} ${ballotText(message.ballot)}` : message.type
  switch (message.type) {
    case 'Prepare':
      return [`${from}: ${brief}`, brief]
    case 'Promise': {
      const vote = message.votes[0]?.vote
      const report = vote ? proposalText(vote) : 'nothing'
      return [`${from}: ${brief}, reports ${report}`, `${from} reports ${report}`, `${from}: ${brief}`, brief]
    }
    case 'Accept':
      return [`${from}: Accept ${proposalText(message)}`, `Accept ${proposalText(message)}`, brief]
    case 'Accepted':
      return [`${from}: Accepted ${proposalText(message)}`, `${from}: ${brief}`, brief]
    case 'Reject':
      return [`${from}: ${brief}, promised ${ballotText(message.promised)}`, `${from}: ${brief}`, brief]
    default:
      return [`${from}: ${label(message)}`, brief]
  }
}

export function comparisonWords({ ballot, value, promised, isRefused }: Comparison, isSaving: boolean) {
  const theirs = ballotText(ballot)
  const mine = ballotText(promised)
  const sign = ballot < promised ? '<' : ballot > promised ? '>' : '='
  const agreed = isSaving ? 'saving…' : value === null ? '✓ promised' : '✓ accepted'
  const result = isRefused ? '✕ refused' : agreed
  const brief = `${theirs} ${sign} ${mine} ${result}`
  return {
    request: value === null ? `Prepare ${theirs}` : `Accept ${proposalText({ ballot, value })}`,
    verdict: [`${promised === NO_BALLOT ? 'had no promise' : `${theirs} ${sign} promise ${mine}`}: ${result}`, brief],
  }
}

/** How far the highest open ballot has come, or else the highest of all. */
export function phaseWords({ ballots, servers, prepareQuorum, acceptQuorum }: PaxosView) {
  const row = ballots.find((one) => one.isOpen) ?? ballots[0]
  const { ballot = '', owner = '', wanted, value = null, reports = [], cells = [], isOpen = false } = row ?? {}
  const heard = reports
    .map(({ from, vote }) => `${from}: ${vote ? `(${vote.ballot}, ${vote.value.text})` : 'nothing'}`)
    .join(', ')
  const promises = `${reports.length} of ${prepareQuorum} promises`
  const voters = servers.flatMap(({ id }, i) => (cells[i]?.kind === 'voted' ? id : []))
  const prepare = `Prepare ${ballot}`.trim()
  const accept = value ? `Accept (${ballot}, ${value.text})` : 'Accept'
  return [
    {
      isActive: isOpen && value === null,
      title: [
        ...(wanted ? [`Phase 1: ${owner} wants ${wanted.text}. ${prepare} → Promise`] : []),
        `Phase 1: ${prepare} → Promise`,
      ],
      progress:
        reports.length === 0
          ? [`needs ${prepareQuorum} promises`]
          : [`${promises}. Reports: ${heard}`, heard, promises],
    },
    {
      isActive: isOpen && value !== null,
      title: [`Phase 2: ${accept} → Accepted`, accept],
      progress:
        voters.length === 0
          ? [`needs ${acceptQuorum} acceptors`]
          : [`accepted by ${listOf(voters)}; needs ${acceptQuorum}`, `accepted by ${voters.length}`],
    },
  ]
}

export const RULE_WORDS: ReturnType<typeof phaseWords> = [
  ['Prepare', 'Otherwise promise it, and report what I accepted', 'Else promise and report'],
  ['Accept', 'Otherwise promise it, and accept the proposal', 'Else promise and accept'],
].map(([type, ...progress]) => ({
  isActive: true,
  title: [`On ${type}: refuse a ballot below my promise`, `${type}: refuse a lower ballot`],
  progress,
}))

export function choiceWords(view: PaxosView): { text: string; color: string } {
  const winners = winnersOf(view).map(({ text }) => text)
  if (winners.length > 1) return { text: `✕ Chosen: ${listOf(winners)}`, color: 'var(--bad)' }
  return view.chosen === null
    ? { text: 'Nothing is chosen yet', color: 'var(--ink)' }
    : { text: `✓ Chosen: ${view.chosen.text}`, color: 'var(--ok)' }
}
