import { expect, it } from 'vitest'
import type { Flying } from '../../../../kit/index.ts'
import type { Route } from '../../protocol/given-state.ts'
import { callsOf, countsByRound } from '../../view/record/spread-counts.ts'
import { worstWaits } from '../../view/data/worst-waits.ts'

const call = (from: string, to: string, ...rumours: string[]) =>
  ({ type: 'Rumours', from, to, facts: rumours.map((rumour) => ({ type: 'rumour', rumour })) }) as unknown as Flying
const useful = (...flights: Flying[]) => callsOf(flights, ['g1', 'g2']).map(({ isUseful }) => isUseful)

it('a push is useful only if it is the first to a server that does not know', () => {
  expect(useful(call('g1', 'g3', 'r'), call('g2', 'g3', 'r'), call('g1', 'g2', 'r'))).toEqual([true, false, false])
})

it('a pull is useful only if the partner knew before the round', () => {
  expect(useful(call('g3', 'g1'), call('g4', 'g3'), call('g1', 'g5'))).toEqual([true, false, false])
})

it('counts finished rounds, until all servers know', () => {
  const spread = { text: 'r', at: [5, 15, 20, 21], of: 4 }
  expect(countsByRound({ ...spread, of: 5 }, 10, 24)).toEqual([1, 2])
  expect(countsByRound(spread, 10, 24)).toEqual([1, 2, 4])
  expect(countsByRound(spread, 10, 900)).toEqual([1, 2, 4])
})

it('a watcher waits for the slowest heartbeat and its timeout, or for another watcher', () => {
  const routes: Route[] = [
    { from: 'g1', to: 'g2', delay: [1, 9] },
    { from: 'g1', to: 'g3', delay: [2, 3] },
    { from: 'g3', to: 'g2', delay: [1, 5] },
  ]
  expect(worstWaits({ period: 10, routes }, 'g1').map(({ total }) => total)).toEqual([27, 14, 19])
})
