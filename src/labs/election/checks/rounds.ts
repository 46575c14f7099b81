import { type ProcessId, type Random, sample, seconds, simulate } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { type ElectionConfig, isLock } from '../protocol/config.ts'
import type { Election } from '../types.ts'

export interface Round {
  /** The messages sent, by type and in all. */
  sent: Partial<Record<Election['message']['type'], number>>
  total: number
  /** The time from the first exit to the next entry, in message delays. */
  delays: number
}

/** Plays one round, and counts its events without the lab's own tally. */
export function playRound(
  servers: number,
  change: Partial<ElectionConfig>,
  starters: readonly ProcessId[],
  down: readonly ProcessId[] = [],
): Round {
  const round: Round = { sent: {}, total: 0, delays: 0 }
  const delay = sample(lab.defaults.network.latency, 0.5)
  let leftAt: number | null = null
  const setup = { servers, config: { heartbeat: 0, ...change } }
  const simulation = simulate(lab, setup, {
    sent({ message }) {
      round.sent[message.type] = (round.sent[message.type] ?? 0) + 1
      round.total++
    },
    noted({ note, at }) {
      if (note.type === 'left') leftAt ??= at
      if (note.type === 'entered' && leftAt !== null) round.delays ||= (at - leftAt) / delay
    },
  })
  const action = { type: isLock(simulation.config.algorithm) ? 'request' : 'elect' } as const
  for (const process of down) simulation.apply({ type: 'crash', process })
  for (const process of starters) simulation.apply({ type: 'act', process, action })
  simulation.advanceTo(seconds(3))
  return round
}

/** A ring order in which every arrangement is equally likely. */
export function shuffledRing(random: Random, servers: number): string {
  const ids: number[] = []
  for (let id = 1; id <= servers; id++) ids.splice(random.int(id), 0, id)
  return ids.join(' ')
}
