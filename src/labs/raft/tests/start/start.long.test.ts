import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { lab } from '../../lab.ts'
import { violationsOf } from '../../scripting/start/open-terms.ts'
import { safeIndex, serversOf } from '../../scripting/start/outlook.ts'
import { completed } from '../../scripting/start/reigns.ts'
import { Cluster } from '../cluster.testing.ts'
import { IS_EXHAUSTIVE } from '../../../../kit/testing/exhaustive.testing.ts'

const IDS = ['n1', 'n2', 'n3', 'n4', 'n5']
const config = { ...lab.defaults.config, maxEntriesPerMessage: 1 }
const network = { ...lab.defaults.network, loss: 0.3 }
const moves = fc.array(fc.tuple(fc.constantFrom(...IDS), fc.integer({ min: 40, max: 160 })), { minLength: 25 })

function play(run: Cluster, steps: readonly [string, number][], check: () => void): void {
  for (const [process, wait] of steps) {
    run.sim.apply({ type: 'fire', process, timer: 'election' })
    run.run(wait)
    check()
  }
}

function stateOf(run: Cluster, hasVotes: boolean) {
  const each = <V>(of: (id: string) => V | null) =>
    Object.fromEntries(IDS.flatMap((id) => (of(id) === null ? [] : [[id, of(id) as V]])))
  const { leader } = run
  const logs = each((id) => run.terms(id))
  const terms = each((id) => run.server(id).currentTerm)
  const votes = hasVotes ? each((id) => run.server(id).votedFor) : {}
  return completed({ logs, terms, votes, leader, commit: leader === null ? 0 : run.server(leader).commitIndex }, IDS)
}

it('a state that a run reaches breaks no invariant; a run from it raises no alarm and keeps what was safe', async () => {
  const property = fc.property(fc.nat(), moves, moves, fc.boolean(), (seed, before, after, hasVotes) => {
    const first = new Cluster(5, { seed, config, network })
    play(first, before, () => {
      const state = stateOf(first, hasVotes)
      const some = Object.fromEntries(Object.entries(state.terms).filter((_, i) => (seed >> i) & 1))
      for (const terms of [state.terms, some, {}])
        expect(violationsOf(completed({ ...state, terms }, IDS), IDS)).toEqual([])
    })
    const start = stateOf(first, hasVotes)
    const safe = safeIndex(serversOf(start, IDS), start.leader)
    const second = new Cluster(5, { seed, config: { ...config, start: JSON.stringify(start) }, network })
    const prefixes = new Set<string>()
    play(
      second,
      after,
      () =>
        second.leader &&
        second.leader !== start.leader &&
        prefixes.add(second.terms(second.leader).slice(0, safe).join()),
    )
    expect(prefixes.size).toBeLessThan(2)
    expect(second.watch.violations.filter(({ monitor }) => monitor !== 'A Leader Is Elected')).toEqual([])
  })
  await fc.assert(property, { numRuns: IS_EXHAUSTIVE ? 150 : 30 })
})

it('accepts votes for one candidate from two terms, if the terms are left open', () => {
  const shared = [1, 2, 4]
  const logs = { n1: shared, n2: [1, 2], n3: [...shared, 5], n4: [...shared, 5, 7], n5: [1] }
  const votes = { n1: 'n1', n2: 'n1', n3: 'n1', n5: 'n4' }
  expect(violationsOf(completed({ logs, terms: {}, votes, leader: null, commit: 0 }, IDS), IDS)).toEqual([])
})
