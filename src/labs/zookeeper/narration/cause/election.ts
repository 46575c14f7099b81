import { hasMistake, type Inquiry, type Noted, who } from '../../../../kit/index.ts'
import { zxidText } from '../../protocol/data/zxid.ts'
import type { Vote } from '../../protocol/messages.ts'
import { isServing, lastZxid } from '../../protocol/server/state.ts'
import type { Zoo } from '../../types.ts'
import { serverState } from '../../view-model/states.ts'

/** The loss of the old leader, and the comparison of histories that the new one won. */
export function drawElection({ trace, sketch }: Inquiry<Zoo>, leading: Noted<Zoo, 'leading'>): void {
  const winner = leading.process
  const elected = trace.lastNote('elected', { process: winner, before: leading })
  const looking = trace.lastNote('looking', { process: winner, before: leading })
  if (elected === undefined || looking === undefined) return
  // With a planted mistake, the votes need not follow the histories.
  if (hasMistake(trace.world.config)) return
  const { vote, voters } = elected.note
  const then = trace.worldAfter(elected)
  const votes = trace.trips('Notification', { arrivedAfter: looking, arrivedBefore: elected })
  const rivals: Vote[] = []
  for (const voter of voters.filter((id) => id !== winner)) {
    const yes = votes.find(({ from, to, message }) => from === voter && to === winner && message.leader === winner)
    const offer = yes && trace.broughtBy(yes.sent)
    const own = serverState(then, voter)?.firstVote
    if (own) rivals.push(own)
    if (offer?.message.type === 'Notification')
      sketch.arrow(offer, `${who(offer.message.leader)} has ${zxidText(offer.message.zxid)}`)
    sketch.arrow(yes, `I vote for ${who(winner)}`)
  }
  if (rivals.length === 0) return
  sketch.ask(`Why does ${who(winner)} become the leader?`)
  sketch.bars((world, id) => {
    const self = serverState(world, id)
    if (self === null) return null
    if (self.role.type === 'leader' && isServing(self)) return { label: 'leads', hue: self.currentEpoch, kind: 'leads' }
    const kind = lastZxid(self) < vote.zxid ? 'lacks' : 'holds'
    return { label: `last zxid ${zxidText(lastZxid(self))}`, kind }
  })
  const old = looking.note.leader
  if (looking.note.reason !== 'started' && old !== winner) sketch.faultBetween(winner, old, trace.worldAfter(looking))
  sketch.mark(looking, 'no leader', { tell: `${who(winner)} has no leader, so it votes for itself.` })
  sketch.mark(leading, '', {
    tell: `A quorum copies its history, and ${who(winner)} leads epoch ${leading.note.epoch}.`,
  })
  const isTie = rivals.some(({ zxid, peerEpoch }) => zxid === vote.zxid && peerEpoch === vote.peerEpoch)
  const reason = isTie ? 'highest id' : 'newest history'
  const tie = isTie ? 'Among equal histories, the' : 'The'
  const count = `${voters.length} of ${then.ids('server').length} votes`
  sketch.mark(elected, `${reason}: ${count}`, {
    verdict: 'fine',
    tell: `${tie} ${reason} wins, so ${who(winner)} gets ${count}.`,
  })
}
