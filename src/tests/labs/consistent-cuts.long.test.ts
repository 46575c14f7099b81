import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { SECOND } from '../../base/units.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { cutAt } from '../../features/cuts/cut-beat.ts'
import type { Cut, CutHistory } from '../../features/cuts/cut-model.ts'
import { contentsOf, eventCount, latestConsistent } from '../../features/cuts/judge.ts'
import { replayForCuts } from '../../engine/diagram/cut-replay.ts'
import { runToEnd } from '../../engine/script/run-scenario.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import { readScenario } from '../../files/scenario/scenario.ts'

const labs = labsOnDisk()

/** The run of a scenario at its end. */
async function replayed(file: object) {
  const read = await readScenario(labs, { format: 1, title: 'T', seed: 1, until: '3s', ...file })
  if (!read.ok) throw new Error(read.error)
  const { lab, scenario } = read.value
  const timeline = new Timeline(lab, scenario.run, { script: scenario.script })
  timeline.seek(scenario.until)
  return { timeline, found: (await replayForCuts(timeline))(Infinity), model: await lab.consistentCuts?.load() }
}

async function historyOf(file: object) {
  const { found, ...rest } = await replayed(file)
  if (found?.ok !== true) throw new Error(found?.error)
  return { history: found.value, ...rest }
}

/** Random cuts, and the consistent one before each. */
async function cutsOf(history: CutHistory): Promise<Cut[]> {
  const anyCut = fc.tuple(...history.lanes.map((lane) => fc.integer({ min: lane.earlier, max: eventCount(lane) })))
  const cuts = await fc.sample(anyCut, { numRuns: 100 })
  return cuts.flatMap((cut) => [cut, latestConsistent(history, cut)])
}

const ROUGH = { loss: 0.1, duplication: 0.1 }

test.each([1, 2, 3, 4])(
  'the friends’ own vector clocks agree with the messages on every cut, seed %i',
  async (seed) => {
    const setup = { workload: { rate: 20 * seed }, network: ROUGH }
    const { history, model } = await historyOf({ lab: 'clocks', seed, setup })
    const verdicts = (await cutsOf(history)).map((cut) => {
      const contents = contentsOf(history, cut)
      const marks = model?.count?.(contents).marks?.flat()
      expect(marks?.includes('bad')).toBe(contents.orphans.length > 0)
      return contents.orphans.length === 0
    })
    expect(new Set(verdicts).size).toBe(2)
  },
)

test.each([1, 2, 3, 4])('every consistent cut counts 400 coins, and a snapshot is one, seed %i', async (seed) => {
  const setup = { config: { topic: 'snapshots' }, workload: { rate: 10 * seed, readShare: 0.1 }, network: ROUGH }
  const { history, model } = await historyOf({ lab: 'broadcast', seed, setup, until: '5s' })
  for (const cut of await cutsOf(history)) {
    const contents = contentsOf(history, cut)
    expect(model?.count?.(contents).isRight).toBe(contents.orphans.length === 0)
  }
  expect(history.cuts.length).toBeGreaterThan(0)
  expect(history.cuts.flatMap(({ cut }) => contentsOf(history, cut).orphans)).toEqual([])
})

test.each([1, 2, 3, 4])('a crash takes back unsynced payments, so consistent cuts add up, seed %i', async (seed) => {
  const setup = { config: { topic: 'snapshots' }, workload: { rate: 30, readShare: 0.1 }, disk: { sync: '40ms' } }
  const script = Array.from({ length: 12 }, (_, i) => ({
    at: `${100 + 150 * i}ms`,
    do: [{ crash: `n${1 + (i % 4)}` }, { restart: `n${1 + (i % 4)}` }],
  }))
  const { history, model } = await historyOf({ lab: 'broadcast', seed, setup, script })
  for (const cut of [...(await cutsOf(history)), ...history.cuts.map((own) => own.cut)]) {
    const contents = contentsOf(history, cut)
    expect(model?.count?.(contents).isRight).toBe(contents.orphans.length === 0)
  }
})

test('the count blames a wipe for the coins that it has made', async () => {
  const script = [
    { at: '0ms', do: { pay: '10 coins', by: 'n1' } },
    { at: '500ms', do: [{ crash: 'n1' }, { wipe: 'n1' }, { restart: 'n1' }] },
  ]
  const { history, model } = await historyOf({ lab: 'broadcast', setup: { config: { topic: 'snapshots' } }, script })
  const { says } = model?.count?.(contentsOf(history, history.lanes.map(eventCount))) ?? {}
  expect(says).toContain('410 coins, not 400: a disk forgot its writes')
})

test('a snapshot’s cut has its markers, and says what the servers have recorded', async () => {
  const { history } = await historyOf((await labs['broadcast']?.scenario?.('counting-naively')) as object)
  expect(history.cuts).toMatchObject([{ says: 'The snapshot has recorded 390.', markers: [-1, 0, 0, 0] }])
})

test.each([
  ['a-state-that-never-was', [100, 100, 95, 100], '395 in balances + 5 in flight = 400 coins'],
  ['counting-with-markers', [100, 90, 100, 100], '390 in balances + 10 in flight = 400 coins'],
  ['overtaken-marker', [100, 110], '210 in balances + 0 in flight = 210 coins, not 200: 10 counted twice'],
])('the snapshot’s cut in %s has the balances that were recorded', async (name, balances, says) => {
  const { history, model } = await historyOf((await labs['broadcast']?.scenario?.(name)) as object)
  const cut = cutAt(history, ['snapshot'])
  const contents = contentsOf(history, cut.ok ? cut.value : [])
  expect(contents.lanes.flatMap(({ values }) => values)).toEqual(balances)
  expect(model?.count?.(contents).says).toBe(says)
})

describe('in a lab without a model', () => {
  test('the cut after all events has the kernel’s messages in flight, also in a long run', async () => {
    const { history, timeline } = await historyOf({ lab: 'raft', until: '5010ms', setup: { workload: { rate: 50 } } })
    const { inFlight, orphans } = contentsOf(history, history.lanes.map(eventCount))
    const links = inFlight.map(({ from, to }) => `${history.lanes[from]?.id}>${history.lanes[to]?.id}`)
    expect(timeline.world.now).toBeGreaterThan(5 * SECOND)
    expect(history.lanes.flatMap(({ events }) => events)).toHaveLength(200)
    expect(links.length).toBeGreaterThan(0)
    expect(links.toSorted()).toEqual(
      timeline.world
        .flights()
        .map(({ from, to }) => `${from}>${to}`)
        .toSorted(),
    )
    expect(orphans).toEqual([])
  })

  test('too many processes are refused with the limit', async () => {
    const { found } = await replayed({ lab: 'gossip', servers: 30, until: '100ms' })
    expect(found).toMatchObject({ ok: false, error: expect.stringContaining('at most 10 processes') })
  })
})

describe('a beat’s cut', () => {
  const lesson = (...beats: object[]) => ({
    format: 1,
    lab: 'clocks',
    title: 'T',
    seed: 1,
    until: '1s',
    beats: [{ tell: 'The dinner.', at: '700ms' }, ...beats],
  })
  const RESULT = { tell: 'Done.', cut: {} }
  const task = (cut: object) => ({ do: 'Move it.', cut: { at: { alice: 0 }, goal: 'consistent', ...cut } })

  test.each([
    [/not “consistent”/, { tell: 'A.', cut: { at: { alice: 0 }, is: 'consistent' } }],
    [/expected 0 to 6 events of alice, found 7/, { tell: 'A.', cut: { at: { alice: 7 } } }],
    [/c1 has no lane/, { tell: 'A.', cut: { at: { c1: 0 } } }],
    [/no cut called “snapshot”; it has none/, { tell: 'A.', cut: { at: 'snapshot' } }],
    [/before the reader has moved it/, task({ at: {}, showMe: { alice: 6 } })],
    [/the cut of showMe is not “consistent”/, task({ showMe: { alice: 1 } })],
    [/moves alice, which is fixed/, task({ showMe: { alice: 6 }, fixed: ['alice'] })],
  ])('fails the check: %s', async (words, beat) => {
    const read = await readScenario(labs, lesson(beat, RESULT))
    if (!read.ok) throw new Error(read.error)
    const { result } = await runToEnd(read.value.lab, read.value.scenario)
    expect(result.expectations.find(({ ok }) => !ok)?.text).toMatch(words)
  })

  test.each([
    [/beats\[1\].cut.at: expected one of alice.*found “zoe”/, { tell: 'A.', cut: { at: { zoe: 1 } } }, RESULT],
    [/beats\[1\].cut.at.*whole number/, { tell: 'A.', cut: { at: { alice: 1.5 } } }, RESULT],
    [/beats\[1\].cut.goal: expected it only in a “do”/, { tell: 'A.', cut: { goal: 'consistent' } }, RESULT],
    [/beats\[1\].cut: expected “showMe”/, task({}), RESULT],
    [/beats\[1\].done: expected none/, { ...task({ showMe: {} }), done: 'no violation' }, RESULT],
    [/beats\[1\]: expected a beat after it .*“cut: \{\}”/, task({ showMe: {} }), { tell: 'B.' }],
  ])('is refused: %s', async (words, beat, next) => {
    expect(await readScenario(labs, lesson(beat, next))).toMatchObject({ error: expect.stringMatching(words) })
  })
})
