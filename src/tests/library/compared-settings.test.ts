import { describe, expect, test } from 'vitest'
import { SECOND } from '../../base/units.ts'
import { labs, Simulation, survey, type SurveyOptions } from '../../index.ts'

const scenario = (lab: string, script: object[], more: object = {}) => ({
  format: 1,
  lab,
  title: 'Changed on the way',
  seed: 1,
  servers: 3,
  script,
  until: '4s',
  ...more,
})

async function failures(kind: 'unanswered' | 'broken', target: object, options: SurveyOptions) {
  const { rows } = await survey(target, { metric: 'messages', seeds: { first: 1, last: 2 }, ...options })
  return rows.map((row) => row.failures[kind]?.count ?? 0)
}

describe('a row of a survey', () => {
  const crashAndWrite = [
    { at: '200ms', do: { crash: 'n3' } },
    { at: '300ms', do: { write: 'x = 1', via: 'n1' } },
  ]
  const setup = { config: { n: 3, w: 2, sloppyQuorum: false } }
  const scripted = scenario('ring', [{ at: '100ms', do: { configure: { w: 3 } } }, ...crashAndWrite], { setup })

  test('keeps its value when the script changes that setting', async () => {
    expect(await failures('unanswered', scripted, { vary: { w: [1, 2, 3] } })).toEqual([0, 0, 2])
    expect(await failures('unanswered', scripted, { set: { w: 2 } })).toEqual([0])
  })

  test('follows the changes of other settings', async () => {
    expect(await failures('unanswered', scripted, { vary: { r: [1, 2] } })).toEqual([2, 2])
  })

  test('is refused if a later change contradicts it', async () => {
    await expect(failures('unanswered', scripted, { vary: { n: [2, 3] } })).rejects.toThrow(
      /^n: it does not fit a later change in the run \(w: /,
    )
  })

  test('keeps its packet loss', async () => {
    const lossy = scenario('ring', [{ at: '100ms', do: { loss: 'all 100%' } }, crashAndWrite[1] ?? {}], { setup })
    const { rows } = await survey(lossy, {
      metric: 'latency-p50',
      vary: { loss: ['0%'] },
      seeds: { first: 1, last: 1 },
    })
    expect(rows[0]?.median).toBeGreaterThan(0)
  })

  test.each([
    ['a setting', { configure: { readMode: 'dirty' } }, {}],
    ['a mistake', { mistake: 'dirtyReads' }, {}],
    ['an option of the request', { workload: 'off' }, { mode: 'dirty' }],
  ])('reads safely although %s asks for dirty reads', async (_, change, option) => {
    const stale = scenario('raft', [
      { at: '0ms', do: [{ campaign: 'n1' }, change] },
      { at: '500ms', do: { hold: 'n1 > n3' } },
      { at: '501ms', do: { write: 'x = 1', via: 'n1' } },
      { at: '640ms', do: { read: 'x', via: 'n3', client: 'c1', ...option } },
    ])
    expect(await failures('broken', stale, { vary: { readMode: ['dirty', 'readIndex'] } })).toEqual([2, 0])
  })
})

describe('a twin', () => {
  test('has its value in time for the last action, although the user changed that setting afterwards', async () => {
    const simulation = new Simulation(await labs.ring(), {
      setup: { servers: 3, config: { n: 3, sloppyQuorum: false } },
    })
    simulation.apply({ type: 'configure', config: { w: 3 } })
    simulation.apply({ type: 'crash', process: 'n3' })
    simulation.apply({ type: 'invoke', client: 'c1', operation: { type: 'put', key: 'x', value: '1', via: 'n1' } })
    simulation.advanceTo(3 * SECOND)
    simulation.apply({ type: 'configure', config: { w: 1 } })
    const { differences } = await simulation.whatIf({ w: 2 })
    expect(differences).toContain('answer c1 at 0 ms')
  })
})
