import { Card, Label, memoByValue, Plate, type Size } from '../../../../ui/index.ts'
import { counterOf, epochOf, zxidText } from '../../protocol/data/zxid.ts'
import type { Vote } from '../../protocol/messages.ts'
import type { ServerView } from '../../view-model/view-types.ts'

/** The history that a vote stands for. The epoch counts first, so it is named where the log does not show it. */
function historyOf({ zxid, peerEpoch }: Vote): string[] {
  if (counterOf(zxid) === 0)
    return zxid === 0 ? ['empty log', '–'] : [`start of epoch ${epochOf(zxid)}`, zxidText(zxid)]
  const text = zxidText(zxid)
  return peerEpoch > epochOf(zxid) ? [`epoch ${peerEpoch}, ${text}`, text] : [text, text.replace(' ', '')]
}

const DROPPED = { stroke: 'var(--dim)', strokeWidth: 1, dashed: true, size: 16, weight: 600, color: 'var(--dim)' }

interface BallotProps extends Size {
  ballot: NonNullable<ServerView['ballot']>
  /** Whether the vote that the server gave up has room above the card. */
  isRoomy: boolean
}

/** A server's vote, with its top left corner at the origin: the candidate, and where that candidate's log ends. */
export const Ballot = memoByValue(function Ballot({ ballot: { vote, dropped }, width, height, isRoomy }: BallotProps) {
  const text = { x: width / 2, width: width - 6, weight: 700 }
  const was = dropped && [`was ${dropped.leader}: ${historyOf(dropped)[0]}`, `was ${dropped.leader}`]
  const choice = [`I vote for ${vote.leader}`, vote.leader]
  return (
    <g data-ballot={vote.leader}>
      {was && isRoomy && <Plate text={was} x={width / 2} y={-19} width={width - 8} height={26} {...DROPPED} />}
      <Card x={0} y={0} {...{ width, height }} rx={10} />
      <rect {...{ width, height }} rx={10} fill="none" stroke="var(--ink)" strokeWidth={2} />
      <Label {...text} text={choice} y={height * 0.26} size={height > 60 ? 19 : 15} weight={600} />
      {width > 44 && <Label {...text} text={historyOf(vote)} y={height * 0.68} size={height * 0.38} />}
    </g>
  )
})
