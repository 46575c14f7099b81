import { expect, it } from 'vitest'
import { wrongAnswersOf } from '../../../engine/timeline/answers-of.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioOf } from '../../../files/scenario/scenario.ts'
import { lab } from '../lab.ts'

/** The run after line 1 has lost “raven”, and the client has asked for a word. */
function afterAsking(word: string, state: string): Timeline {
  const read = readScenarioOf(lab, {
    format: 1,
    lab: 'dataflow',
    title: 'A lost word',
    seed: 1,
    setup: { config: { system: 'stream', state, text: 'My raven sat' } },
    script: [
      { when: 'raven of line 1 is in flight', do: { dropWord: 'raven' } },
      { when: 'the count is finished', do: { find: word } },
    ],
    until: '5s',
  })
  if (!read.ok) throw new Error(JSON.stringify(read))
  const { run, script, until } = read.value.scenario
  const timeline = new Timeline(read.value.lab, run, { script })
  timeline.seek(until)
  return timeline
}

it.each([
  ['sat', 'plain', ['allowed: Too high: 2, the true count is 1']],
  ['raven', 'plain', []],
  ['sat', 'txid', []],
])('judges the answer for “%s” with the state %s', (word, state, expected) => {
  const wrong = wrongAnswersOf(afterAsking(word, state))
  expect(wrong.map(({ promise, title, note }) => `${promise}: ${title}, ${note}`)).toEqual(expected)
})

it('puts the whole result into a frame only on request', () => {
  const { world, lab: played } = afterAsking('sat', 'plain')
  expect(played.observe(world, {})).toMatchObject({ result: null })
  expect(played.observe(world, { result: 1 })).toMatchObject({
    result: [
      { word: 'my', count: 2, truth: 1 },
      { word: 'sat', count: 2, truth: 1 },
      { word: 'raven', count: 1, truth: 1 },
    ],
  })
})
