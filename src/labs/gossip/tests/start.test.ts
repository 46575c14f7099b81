import { expect, it } from 'vitest'
import { ms } from '../../../base/units.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { Given } from '../../../features/start/given.ts'
import { comparePatterns } from '../scripting/start-heartbeats.ts'
import { loadStart, readStart } from '../../../features/start/read-start.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { lab } from '../lab.ts'
import { overrides } from '../narration/start-findings.ts'
import { newsOf } from '../protocol/membership.ts'
import { STANDINGS } from '../protocol/roster.ts'
import type { TimedCommand } from '../../../kernel/run.ts'
import type { Gossip } from '../types.ts'

const model = await loadStart(lab)
const read = (tables: unknown) => readStart(lab, { tables }, 4, lab.defaults.config)

it('predicts what the engine does with any news about any row', () => {
  const rows = STANDINGS.flatMap((standing) => [0, 1].map((incarnation) => ({ standing, incarnation })))
  const setup = defaultSetup(lab, 1, 3)
  for (const row of rows)
    for (const news of rows) {
      const config = { ...setup.config, start: JSON.stringify({ tables: { g1: { g3: row } } }) }
      const sim = new Simulation(lab, { setup: { ...setup, config }, commands: [] })
      sim.apply({ type: 'crash', process: 'g3' })
      sim.apply({
        type: 'inject',
        from: 'g2',
        to: 'g1',
        message: { type: 'Gossip', updates: [newsOf('g3', news, 'g2')] },
      })
      sim.advanceTo(ms(61))
      expect(sim.state('g1')?.members.get('g3')).toMatchObject(overrides(news, row) ? news : row)
    }
})

it('reads a row however it is written', () => {
  const plain = { ...read({ g1: 'g2 suspect 0, g3 dead 4' }), notes: expect.any(Array) }
  expect(plain.type).toBe('valid')
  expect(read({ P1: '(P2, 0, Suspected)\tP3 failed #4' })).toEqual(plain)
  expect(read({ g1: { g2: 'suspect 0', g3: ['dead', 4] } })).toEqual(plain)
})

it.each([
  [{ g1: 'g2 alive 3', g2: 'g2 alive 2' }, /Own incarnation/],
  [{ g1: 'g1 suspect 1' }, /The accused refutes/],
  [{ g1: 'g2 ill 1' }, /one of alive, suspect/],
  [{ g1: 'g2 alive 1 2' }, /one incarnation/],
  [{ g1: 'g2 alive -1' }, /from 0 to/],
  [{ g1: 'g2 alive g2 dead' }, /found two/],
  [{ g1: 'g9 alive' }, /found “g9”/],
])('names the fault of %j', (tables, text) => {
  expect(read(tables)).toMatchObject({ problems: [{ text: expect.stringMatching(text) }] })
})

it('says where the SWIM paper decides otherwise', () => {
  const given = read({ g1: 'g3 dead 1', g2: 'g3 alive 2' })
  expect(given.type === 'valid' && model?.findings?.(given.state, given)[0]?.table?.rows).toEqual([
    ['g2: g3 alive #2', 'dead #1', 'becomes alive #2 (in the SWIM paper: dead #1)'],
  ])
})

it('explains why a higher suspicion leaves a suspect’s row as it is', () => {
  const given = read({ g1: 'g3 suspect 3', g2: 'g3 suspect 4' })
  expect(given.type === 'valid' && model?.findings?.(given.state, given)[0]?.text).toContain('only confirms the first')
})

const detector = (start: Record<string, unknown>) => readStart(lab, start, 3, lab.defaults.config)

function analysed(heartbeats: string) {
  const given = detector({ heartbeats, period: 20 })
  if (given.type !== 'valid') throw new Error(given.problems[0]?.text)
  return { config: given.config, findings: model?.findings?.(given.state, given) ?? [] }
}

it.each([
  ['central', /^No.*g1/],
  ['g2 -> g3\r\nP1 → P3', /^No.*g3/],
  ['ring', /at most 1 server/],
  ['all-to-all 5 to 30 ms', /^Yes/],
])('says whether %j is complete', (heartbeats, text) => {
  expect(analysed(heartbeats).findings[0]?.text).toMatch(text)
})

it('predicts when the engine notices a crash in the worst case', () => {
  const { config, findings } = analysed('a–b 1 to 9, a–c 2000-3000 ms, b–c: 1, 4')
  const { table, runs = [] } = findings[2] ?? {}
  expect(table?.rows.slice(0, 2)).toEqual([
    ['g1', 'g2', '28 s', '37 s', '28 s, by g3'],
    ['g1', 'g3', '21 s', '24 s', '24 s'],
  ])
  const commands = runs[0]?.commands.map((command) => ({ at: 0, command })) as TimedCommand<Gossip>[]
  const setup = defaultSetup(lab, 1, 3)
  const sim = new Simulation(lab, { setup: { ...setup, config: { ...setup.config, ...config } }, commands })
  sim.advanceTo(ms(100_000))
  expect(['g2', 'g3'].map((id) => sim.state(id)?.members.get('g1')?.since)).toEqual([ms(37_000) + 1, ms(24_000) + 1])
  expect(['g2', 'g3'].map((id) => sim.state(id)?.tally.deaths)).toEqual([1, 1])
})

it.each([
  [{ heartbeats: 'g1 > g1' }, /two different/],
  [{ heartbeats: 'g1 > g9' }, /found “g9”/],
  [{ heartbeats: 'g1 > g2 5 to 2' }, /least delay first/],
  [{ heartbeats: 'g1 > g2 15' }, /least and greatest/],
  [{ heartbeats: 'ring; g1 > g2' }, /found two/],
  [{ heartbeats: 'ring', period: 0 }, /from 10 ms/],
  [{ period: 5 }, /who sends/],
  [{ heartbeats: 'ring', tables: { g1: 'g2 dead' } }, /clear one/],
])('refuses the heartbeats %j', (start, text) => {
  expect(detector(start)).toMatchObject({ problems: [{ text: expect.stringMatching(text) }] })
})

it.each([
  [1, ['all-to-all', 'ring']],
  [3, ['all-to-all']],
])('with %i down, the complete patterns are %j', (crashes, complete) => {
  const context = { servers: ['g1', 'g2', 'g3', 'g4', 'g5'], config: lab.defaults.config }
  const [found] = comparePatterns.answer(new Given({ crashes }), { tables: {} }, context)
  expect(found?.table?.rows.flatMap(([name, , verdict]) => (verdict === 'yes' ? name : []))).toEqual(complete)
})

it.each([
  ['4', true],
  ['5', false],
])('in version %s, the shortest safe timeout accuses a running server: %s', (version, accuses) => {
  const { config } = analysed('g1 > g2 1 to 1; g2 > g3 2 to 7')
  const sim = new Simulation(labAt(lab, version), { setup: defaultSetup(lab, 1, 3, config as never), commands: [] })
  sim.advanceTo(ms(600_000))
  expect(['g2', 'g3'].some((id) => sim.state(id)?.tally.deaths !== 0)).toBe(accuses)
})
