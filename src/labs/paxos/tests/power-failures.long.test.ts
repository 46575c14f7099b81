import { expect, test } from 'vitest'
import { takenBack } from '../../../kit/testing/power-failures.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import type { Paxos } from '../types.ts'

const SEEDS = [1, 2, 3]

function claims({ servers, ballots, log, keys }: Paxos['view'], server: string): string[] {
  const place = servers.findIndex(({ id }) => id === server)
  const { promised, vote, acceptor } = servers[place] ?? {}
  const slots = log?.rows[place]?.slots.filter(({ kind }) => kind === 'voted') ?? []
  return [
    JSON.stringify({ promised, vote, acceptor }),
    ...ballots.flatMap(({ ballot, cells }) => (cells[place]?.kind === 'voted' ? `voted in ${ballot}` : [])),
    // Slots that it has only learned of may scroll out of view.
    ...slots.slice(-1).map(({ slot, text }) => `slot ${slot}: ${text}`),
    ...keys.map(({ key, replicas }) => `${key}: ${JSON.stringify(replicas[place])}`),
  ]
}

test.each(['value', 'log', 'keys'] as const)(
  'a power failure takes back no promise or vote that the mode %s shows',
  (mode) => {
    const { lost, tested } = takenBack(lab, plan, { seeds: SEEDS, config: { mode }, claims })
    expect(lost.slice(0, 3)).toEqual([])
    expect(tested).toBeGreaterThan(100)
  },
)
