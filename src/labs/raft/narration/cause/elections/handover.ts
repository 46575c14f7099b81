import { type Inquiry, type Noted, who } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { obstacleOf, opening } from '../faults.ts'

/** A handover after which the successor has not campaigned. */
export function drawOpenHandover(inquiry: Inquiry<Raft>, begun: Noted<Raft, 'transferBegun'>): void {
  const { trace, sketch } = inquiry
  const { process: leader, note } = begun
  const ended = trace.firstNote(['transferAborted', 'transferGivenUp'], { process: leader, after: begun })
  const end = ended ?? trace.end
  const sent = trace.trips(['TimeoutNow', 'AppendEntries'], {
    from: leader,
    to: note.to,
    sentAfter: begun,
    sentUntil: end,
  })
  const order = sent.find(({ message }) => message.type === 'TimeoutNow')
  const { causes, clause } = obstacleOf(inquiry, order ? [order] : sent, trace.worldAfter(end))
  sketch.ask(`Why has ${who(note.to)} not taken over?`)
  sketch.show(leader, note.to)
  sketch.fault(causes)
  sketch.arrow(order ?? sent, order ? 'take over' : 'missing entries')
  sketch.mark(begun, 'hands over', {
    tell: `${who(leader)} begins to hand over. ${who(note.to)} needs its whole log, and then the order to campaign.`,
  })
  sketch.mark(end, ended ? 'stays leader' : 'still waits', {
    on: leader,
    tell: `${opening(clause)}${who(leader)} ${ended ? 'gives the handover up' : 'is still waiting'}.`,
  })
}
