import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { labsOnDisk } from '../../../../cli/loaders.ts'
import type { SearchNews } from '../../../../engine/messages.ts'
import { surveyPlayer } from '../../../../engine/survey/play.ts'
import { searchInSlices } from '../../../../engine/search/searching.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import { readScenarioFile } from '../../../../files/scenario/scenario-file.ts'
import { beatSearch } from './beat-search.ts'
import { meetingPaths } from '../layout.ts'

const read = await readScenarioFile(
  labsOnDisk(),
  readFileSync('src/labs/paxos/lessons/every-order.yaml', 'utf8'),
  'lesson',
)
if (!read.ok) throw new Error(read.error)
const { lab, scenario } = read.value

/** Plays the lesson to a beat, and searches as its picture does, or as `words` say. */
async function pictureOf(index: number, words?: string) {
  const step = must(scenario.steps.at(index), 'the beat')
  const { run, script, until } = must(scenario.runs?.[step.run ?? 0], 'its run')
  const timeline = new Timeline(lab, run, { script })
  timeline.reach(step.part, until)
  const job = { run: timeline.run(), from: timeline.moment, ...beatSearch((words ?? step.highlight.join()).split(' ')) }
  const news: SearchNews[] = []
  const search = await searchInSlices(
    lab,
    job,
    () => 0,
    (one) => news.push(one),
  )
  while (!search.goOn());
  const last = news.at(-1)
  if (last?.type !== 'states') throw new Error(JSON.stringify(last))
  return last
}

test('a thousand random runs miss the bug', { timeout: 60_000 }, async () => {
  const { run, script, until } = scenario
  const play = await surveyPlayer(lab, { run, measure: { metric: 'broken', script, until } })
  const broken = Array.from({ length: 1_000 }, (_, i) => play(i + 1).value)
  expect(new Set(broken)).toEqual(new Set([0]))
})

test('the search finds it in the four steps that the lesson plays', async () => {
  expect((await pictureOf(6)).progress.byDepth).toEqual([1, 4])
  const [one = [], other = []] = meetingPaths(must((await pictureOf(6, 'search states steps=2')).graph, 'a graph'))
  expect(one.map(({ label }) => label)).toEqual(other.map(({ label }) => label).toReversed())
  expect(new Set(one.map(({ label }) => label.split(' ')[0])).size, 'receivers').toBe(2)
  const { progress, result } = await pictureOf(9)
  expect(Math.abs(progress.states - 100)).toBeLessThan(25)
  const steps = result?.verdict.type === 'broken' ? result.verdict.trace.steps : []
  expect(steps.map(({ kind, process }) => `${kind} ${process}`)).toEqual([
    'deliver n2',
    'deliver n1',
    'deliver n1',
    'deliver n3',
  ])
})

test('without the bug, the search ends without a violation', { timeout: 60_000 }, async () => {
  const { result } = await pictureOf(-1)
  expect(result?.verdict.type).toBe('safe')
})
