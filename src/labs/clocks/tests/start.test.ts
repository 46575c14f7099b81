import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { keptStartProblem, loadStart, readStart } from '../../../features/start/read-start.ts'
import { Given } from '../../../features/start/given.ts'
import { runToEnd } from '../../../engine/script/run-scenario.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { lab } from '../lab.ts'
import type { ClocksConfig } from '../protocol/config.ts'
import { type GivenDiagram, placedEvents, SLOT } from '../protocol/diagram.ts'
import { cutsThrough, snapshotFrom } from '../scripting/start/cuts.ts'
import { startModel } from '../scripting/start/model.ts'
import { diagramFields } from '../scripting/start/rows.ts'
import { consistentCuts, stampedEvents } from '../scripting/start/stamps.ts'
import { receiveSum, shownEvents } from '../view-model/given.ts'
import { observe } from '../view-model/observe.ts'
import { dragged, pressed } from '../view/given/drawing.ts'

await loadStart(lab)

function read(file: Record<string, unknown>) {
  const found = readStart(lab, file, 4, lab.defaults.config)
  if (found.type !== 'valid') throw new Error(found.problems[0]?.text)
  return { ...found, state: found.state as GivenDiagram, config: found.config as ClocksConfig }
}

const cell = fc.record({ lane: fc.nat(2), slot: fc.integer({ min: 1, max: 5 }) })

it('gives any drawing the stamps of its run, and counts the cuts in which no message comes from the future', async () => {
  const drawings = fc.property(fc.array(fc.tuple(cell, fc.option(cell)), { minLength: 4 }), (strokes) => {
    let given = read({ diagram: 'A; B; C' })
    for (const [from, to] of strokes) {
      const later = to && to.lane !== from.lane && { ...to, slot: from.slot + to.slot }
      given = read(diagramFields(later ? dragged(given.state, from, later) : pressed(given.state, from)))
    }
    const setup = defaultSetup(lab, 1, 3, given.config)
    expect(keptStartProblem(lab, setup)).toBeNull()
    const simulation = new Simulation(lab, { setup, commands: [] })
    simulation.advanceTo(60 * SLOT)
    const counted = shownEvents(given.state, observe(simulation)).map(({ done }) => [done?.lamport, done?.vector])
    expect(counted).toEqual(stampedEvents(given.state).map(({ lamport, vector }) => [lamport, vector]))
    const cuts = given.state.lanes.reduce<string[][]>(
      (all, { events }) =>
        all.flatMap((cut) => [
          cut,
          ...events.map((_, i) => [...cut, ...events.slice(0, i + 1).map(({ name }) => name)]),
        ]),
      [[]],
    )
    const events = placedEvents(given.state)
    const consistent = cuts.filter((cut) =>
      events.every(({ name, from = name }) => !cut.includes(name) || cut.includes(from)),
    )
    expect(consistentCuts(given.state, 0).count).toBe(consistent.length)
  })
  await fc.assert(drawings, { numRuns: 40 })
})

it('holds a multicast until what its sender had delivered, and not what it had only received', () => {
  const given = read({ multicasts: '| P1 | 1* | 5 | 9 |\r\n| P2 | 2 | 3* | 8 |\r\nP3\t10\t4\t6*' })
  const [causal, fifo] = startModel.findings?.(given.state, given) ?? []
  expect(causal?.table?.rows.slice(2)).toEqual([
    ['P3', '10', '10 (held)', '6'],
    ['carries', '[1,0,0]', '[1,1,0]', '[0,0,1]'],
  ])
  expect(fifo?.table?.rows[2]).toEqual(['P3', '10', '4', '6'])
})

it.each([['m1 A→B and m2: B -> A.'], [['A>B', 'B > A']], ['A to B\nB-->A']])('reads the messages %j', (messages) => {
  expect(diagramFields(read({ messages }).state)).toEqual({ diagram: 'A: s1 r2\nB: r1 s2', messages: 's2>r2, s1>r1' })
})

it.each([
  [{ diagram: 'A: a b; B: c d', messages: 'b>c d>a' }, 'a → b → c → d → a is a cycle'],
  [{ diagram: 'A: a b; B: c', messages: 'a>c b>c' }, 'c to receive one message'],
  [{ diagram: 'A: a; B: a' }, 'found a twice'],
  [{ diagram: 'A: a', messages: 'a>z' }, 'there is no event “z”'],
  [{ messages: 'A>B C>D E>F G>A' }, 'at most 6 processes'],
  [{ messages: 'A>B '.repeat(25) }, 'at most 48 events'],
  [{ multicasts: 'A: 1*; B: 2*' }, 'one * in column 1'],
  [{ multicasts: 'A: 3*; B: 2' }, 'M1 to arrive after it is sent at 3'],
])('refuses %j', (file, why) => expect(() => read(file)).toThrow(why))

it('writes out how a receiver got its stamp, also at its first event', () => {
  const given = read({ diagram: 'A: a b c; B: d e', messages: 'a>d, e>c' })
  const simulation = new Simulation(lab, { setup: defaultSetup(lab, 1, 2, given.config), commands: [] })
  simulation.advanceTo(10 * SLOT)
  const all = shownEvents(given.state, observe(simulation))
  const sums = (clock: 'lamport' | 'vector') => all.flatMap((event) => receiveSum(event, all, clock, ['p1', 'p2']))
  expect(sums('lamport')).toEqual([
    'max(own 2, message 3) = 3',
    'c gets 3 + 1 = 4',
    'max(own 0, message 1) = 1',
    'd gets 1 + 1 = 2',
  ])
  expect(sums('vector').slice(0, 2)).toEqual(['max(own [2,0], message [1,2]) = [2,2]', 'own entry + 1: c gets [3,2]'])
})

it('narrows the cuts down by their events, or to those that a snapshot can record', () => {
  const given = read({ diagram: 'P: a b; Q: c d', messages: 'a>d' })
  const cuts = (question: typeof cutsThrough, fields: object) =>
    question.answer(new Given(fields), given.state, given)[0]?.table?.rows.map((row) => row.join(''))
  expect(cuts(cutsThrough, { inside: 'c', outside: 'b' })).toEqual(['–c', 'ac', 'ad'])
  // The marker follows the message from a, so Q records after d.
  expect(cuts(snapshotFrom, { after: 'a' })).toEqual(['ad'])
  expect(cuts(snapshotFrom, { after: 'c' })).toEqual(['–c', 'ac', 'bc'])
})

it('tells the story with the diagram’s names', async () => {
  const start = { diagram: { P0: 'a b', p1: 'c d' }, messages: 'a>c' }
  const script = [{ at: '4s', do: { crash: 'p2' } }]
  const file = await readScenario({ clocks: async () => lab }, { lab: 'clocks', until: '5s', setup: { start }, script })
  if (!file.ok) throw new Error(file.error)
  const told = (await runToEnd(lab, file.value.scenario)).stories.map(({ text }) => text).join('\n')
  expect(told).toMatch(/At a, P0 sends[^]*At c, p1 receives/)
  expect(told).not.toContain('p2')
})
