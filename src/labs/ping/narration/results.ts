import { type LabResults, obstacle, type Played, resultsOf, type RunResult, subjects } from '../../../kit/index.ts'
import type { Ping } from '../types.ts'
import { missesOf } from './situation.ts'

export const results: LabResults<Ping> = (run) => [neighbours(run), missedPings(run)]

function neighbours({ view, context }: Played<Ping>): RunResult {
  const result = resultsOf({ id: 'neighbours', topic: 'who gets an answer', weight: 50 })
  const running = view.servers.filter(({ status }) => status === 'up')
  const unheard = running.filter(({ id, neighbour }) => obstacle(context.world, id, neighbour) !== null)

  if (running.length === 0) return result.stuck('none', 'no server sends pings')
  const [first] = unheard
  if (first === undefined)
    return result.fine('all', 'every running server gets answers from its neighbour', { weight: 10 })
  return result.stuck(
    unheard.map(({ id }) => id).join(),
    unheard.length === 1
      ? `${first.id} gets no answers from its neighbour ${first.neighbour}`
      : `${unheard.length} servers get no answers from their neighbours`,
    { subject: subjects.event(missesOf(context, first.id).at(-1)) },
  )
}

/** The network loses a few pings even without a fault, so this is no bad news. A stopped server counts none. */
function missedPings({ view: { servers } }: Played<Ping>): RunResult | false {
  if (servers.some(({ status }) => status !== 'up')) return false
  const missed = servers.reduce((sum, server) => sum + server.missed, 0)
  const amount = { title: 'Missed pings', value: missed, unit: '', margin: Math.max(3, missed / 2) }
  const result = resultsOf({ id: 'missed pings', topic: 'the number of missed pings', weight: 20 })
  const says = `${missed || 'no'} ${missed > 1 ? 'pings' : 'ping'} went unanswered`
  return result.measured({ says, amount }, { isPast: true })
}
