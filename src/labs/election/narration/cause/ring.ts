import { type Inquiry, type ProcessId, who } from '../../../../kit/index.ts'
import type { Election } from '../../types.ts'
import { serversThatAre } from '../../view-model/states.ts'

/** The messages that are drawn before the lost one. Each takes a lane. */
const MOST_HOPS = 3

/** The last steps of an id or the token, if it was lost and nothing else travels around the ring. */
export function drawBrokenRing({ trace, sketch }: Inquiry<Election>, server: ProcessId | undefined): void {
  const trips = trace.trips('Election', 'Elected', 'Token')
  const lost = trips.at(-1)
  const obstacle = sketch.obstacle(lost)
  if (!lost?.end || obstacle === '' || trips.some(({ fate }) => fate === 'flying')) return
  const { message } = lost
  if (message.type === 'Token' && trace.notes('madeToken').length > 0) return
  const hops = trips.filter((trip) => trip.message.type === message.type).slice(-1 - MOST_HOPS)
  const gap = hops.findLastIndex((hop, i) => i > 0 && hops[i - 1]?.to !== hop.from)
  const path = hops.slice(Math.max(0, gap))
  const waiter = serversThatAre(trace.world, 'waiting').find((id) => id === server)
  const wordsOf = ({ message: one }: typeof lost) =>
    one.type === 'Token' ? 'token' : one.type === 'Election' ? `highest id: ${one.id}` : `${one.id} has won`
  for (const hop of path) sketch.arrow(hop, wordsOf(hop))
  sketch.fault(lost)
  const thing = message.type === 'Token' ? 'token' : 'message'
  sketch.mark(lost.end, '', {
    on: lost.to,
    tell: `${who(lost.from)} passes the ${thing} to ${who(lost.to)}, but ${obstacle}. Nobody sends it again.`,
  })
  if (message.type === 'Elected') return sketch.ask(`Why does ${who(lost.to)} not learn who has won?`)
  if (message.type === 'Election') {
    sketch.ask('Why does nobody win the election?')
    const tell = 'A server wins only when its id has gone all the way around.'
    return sketch.mark(lost.end, 'the ring ends here', { on: lost.to, tell })
  }
  sketch.ask(waiter ? `Why does ${who(waiter)} never get the lock?` : 'Why can nobody get the lock?')
  sketch.mark(lost.end, 'the only token is lost', { on: lost.to, tell: 'Only the holder of the token may enter.' })
  sketch.bars((world, id) =>
    serversThatAre(world, 'waiting').includes(id) ? { label: 'waits for the token', kind: 'lacks' } : null,
  )
  const asked = trace.lastNote('requested', { process: waiter })
  if (asked !== undefined && (path.length < MOST_HOPS + 1 || path.some(({ from }) => from === waiter)))
    sketch.mark(asked, 'wants the lock')
}
