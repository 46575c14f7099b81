import { expect, test } from 'vitest'
import { takenBack } from '../../../kit/testing/power-failures.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import type { Generals } from '../types.ts'

const SEEDS = [1, 2, 3, 4]

function claims({ log }: Generals['view'], server: string): string[] {
  const place = log?.replicas.findIndex(({ id }) => id === server) ?? -1
  const { active, view } = log?.replicas[place] ?? {}
  const asks = log?.viewChange?.voters.includes(server) && !active ? [`asks for view ${log.viewChange.view}`] : []
  const votes = (log?.numbers ?? []).flatMap(({ number, cells }) => {
    const cell = cells[place]
    // A restarted replica counts its votes again only for the requests that are still open.
    if (!active || cell === undefined || cell.view !== view || !['proposed', 'prepared'].includes(cell.state)) return []
    const own = cell.votes.filter(({ by, digest }) => by.includes(server) && digest === cell.digest)
    return [
      ...own.map(({ type }) => `${type} for ${number}`),
      ...(cell.state === 'prepared' ? [`prepared ${number}`] : []),
    ]
  })
  return [...asks, ...votes]
}

test('a power failure takes back no vote that the stage shows of a replica', () => {
  const { lost, tested } = takenBack(lab, plan, {
    seeds: SEEDS,
    config: { problem: 'replicas' },
    claims,
    restarts: true,
  })
  expect(lost.slice(0, 3)).toEqual([])
  expect(tested).toBeGreaterThan(200)
})
