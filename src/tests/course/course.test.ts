import { describe, expect, it, test } from 'vitest'
import { pagesOf, type ToldStep } from '../../app/core/lesson/pages.ts'
import { builtInFiles } from '../../cli/built-in.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { hasSides, readSides } from '../../files/comparison/sides.ts'
import type { ScenarioFile } from '../../files/scenario/scenario-schema.ts'
import type { BeatFile } from '../../files/scenario/schema/beats.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { parsedFile } from '../labs/support/scenarios.testing.ts'

const labs = labsOnDisk()
const files = builtInFiles()
const lessons = await Promise.all(
  files
    .filter(({ folder }) => folder === 'lessons')
    .map(({ id, path }) => ({ id, file: parsedFile(path) as ScenarioFile }))
    .map(async ({ id, file }) => ({ id, file, beats: file.beats ?? [], steps: await stepsOf(id, file) })),
)

async function stepsOf(id: string, file: ScenarioFile): Promise<readonly ToldStep[]> {
  const read = hasSides(file) ? await readSides(labs, file) : await readScenario(labs, file)
  if (!read.ok) throw new Error(`${id}: ${read.error}`)
  return 'scenario' in read.value ? read.value.scenario.steps : read.value.steps
}

const MOST_WORDS = 70
const wordsIn = (...texts: string[]): number => texts.join(' ').match(/[\p{L}\d]\S*/gu)?.length ?? 0

/** For each question with a named answer, the place of that answer among the choices. */
const placesOf = (steps: readonly ToldStep[]): number[] =>
  steps
    .flatMap(({ questions }) => questions)
    .flatMap(({ choices, answer }) => (answer === null ? [] : choices.findIndex(({ text }) => text === answer)))

/** Whether the beat shows a history in one of these modes. `yes` and `no` are checked, and `edit` is judged live. */
const showsHistory = (stage: BeatFile['stage'], ...modes: string[]): boolean =>
  [stage?.point ?? []].flat().some((point) => point.startsWith('history ') && modes.includes(point.split(' ')[2] ?? ''))

/** The beats whose words state a number, although the run is asked nothing there. */
const uncheckedOf = (beats: readonly BeatFile[]): string[] =>
  beats.flatMap(({ tell = '', check, when, cases, stage }) =>
    /\b\d/.test(tell) && (check ?? when ?? cases) === undefined && !showsHistory(stage, 'yes', 'no') ? tell : [],
  )

describe.each(lessons)('the lesson $id', ({ file, beats, steps }) => {
  it('takes 3 to 7 minutes, and says which question it answers', () => {
    expect(file.course?.minutes).toBeGreaterThanOrEqual(3)
    expect(file.course?.minutes).toBeLessThanOrEqual(7)
    expect(file.course?.question).toMatch(/\?$/)
  })

  it('shows each beat on one page of at most 70 words, whichever case holds', () => {
    const long = steps.flatMap((step, i) =>
      [
        {},
        ...(step.cases ?? []),
        ...(step.task?.wrong ?? []).map(({ title, words }) => ({ title, say: words })),
      ].flatMap(
        ({ title = step.title, say = step.words }: { title?: string | undefined; say?: string | undefined }) => {
          const pages = pagesOf(steps.with(i, { ...step, title, words: say }), i, []).filter(
            ({ kind }) => kind !== 'recap',
          )
          const choices = step.questions.flatMap((question) => question.choices.map(({ text }) => text))
          const words = wordsIn(title, say, step.offer ?? '', ...choices)
          return pages.length > 1 || words > MOST_WORDS ? `step ${i + 1}: ${words} words on ${pages.length} pages` : []
        },
      ),
    )
    expect(long).toEqual([])
  })

  it('asks for a prediction, and gives the reader a task', () => {
    const kinds = steps.map(({ kind }) => kind)
    expect(kinds).toEqual(expect.arrayContaining(['ask', 'reveal']))
    expect(kinds.includes('do') || beats.some(({ stage }) => showsHistory(stage, 'edit'))).toBe(true)
  })

  it('does not put every right answer in one place', () => {
    const places = placesOf(steps)
    expect(places.length < 3 || new Set(places).size > 1, `always choice ${(places[0] ?? 0) + 1}`).toBe(true)
  })

  it('checks the run wherever a sentence states a number', () => {
    expect(uncheckedOf(beats)).toEqual([])
  })

  it('ends on a picture, and has a recap with something to read', () => {
    expect(steps.at(-1)?.kind).toMatch(/tell|reveal/)
    expect(file.recap?.length).toBeGreaterThan(2)
    expect(file.recap?.join()).toContain('https://')
  })
})

test('over the whole course, no place holds more than half of the right answers', () => {
  const places = lessons.flatMap(({ steps }) => placesOf(steps))
  const counts = [0, 1, 2].map((place) => places.filter((one) => one === place).length)
  expect(Math.max(...counts), counts.join()).toBeLessThanOrEqual(places.length / 2)
})

test('no story opens two lessons', () => {
  const openings = lessons.flatMap(({ id, beats }) => (beats[0]?.story ? `${id.split('/')[0]} ${beats[0].story}` : []))
  expect(openings).toEqual([...new Set(openings)])
})
