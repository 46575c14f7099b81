import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { builtInFiles } from '../../cli/built-in.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { stepWithWords } from '../../files/scenario/steps.ts'
import { markQuestion, missedIn, readResponse, workedAnswer } from '../../practice/answer.ts'
import { drawFigure } from '../../practice/picture/draw.ts'
import { WIDE } from '../../practice/picture/shapes.ts'
import { type Question, stepOf, variantText, withoutKey } from '../../practice/question.ts'
import { VERSIONS } from './questions.testing.ts'
import { numbersIn, panelOf, rowsOf } from './seen.testing.ts'

const labs = labsOnDisk()
const lessons = builtInFiles().filter(({ folder }) => folder === 'lessons')

async function stepsOf(lesson: string) {
  const read = await readScenario(labs, parse(readFileSync(lessons.find(({ id }) => id === lesson)!.path, 'utf8')))
  if (!read.ok) throw new Error(read.error)
  return read.value.scenario.steps
}

const subjectsOf = ({ parts }: Question) => parts.flatMap((part) => (part.type === 'set' ? part.options : part.id))

describe.each(VERSIONS.filter(({ name, id, versions }) => name === `${id} ${versions.length}`))('$name', (kind) => {
  it('links each part to a step of a lesson', async () => {
    const ids = (await kind.draw(3)).flat().flatMap(({ parts }) => parts.map(({ id }) => id))
    expect(ids).toEqual(expect.arrayContaining(Object.keys(kind.partSteps ?? {})))
    for (const [lesson, words] of new Map(ids.map((id) => [stepOf(kind, id).join(), stepOf(kind, id)])).values())
      expect(stepWithWords(await stepsOf(lesson), words), `“${words}” in ${lesson}`).not.toBe(-1)
  })

  it('states rules that do not depend on the answer', async () => {
    for (const questions of await kind.draw(5)) {
      const parts = questions.flatMap((question) => question.parts)
      for (const { id, rule } of parts) expect(rule).toBe(parts.find((one) => one.id === id)?.rule)
    }
  })

  it('draws each of its reasons in one place', async () => {
    for (const question of (await kind.draw(5)).flat()) {
      const sketches = [...subjectsOf(question).map((one) => question.reasons?.(one)), ...(question.replay?.() ?? [])]
      expect(sketches[0]?.marks.length).toBeGreaterThan(0)
      for (const sketch of sketches) {
        const { marks = [], figure = question.figure } = sketch ?? {}
        const { panels } = drawFigure(figure, WIDE, marks)
        const misplaced = marks.filter(
          (mark) => panels.filter(({ places = {} }) => mark.places.every((one) => one in places)).length !== 1,
        )
        expect(misplaced, variantText(question.variant)).toEqual([])
        expect(JSON.stringify(panels), variantText(question.variant)).not.toMatch(/undefined|NaN/)
      }
    }
  })
})

const hard = async (name: string, seeds = 20) => (await VERSIONS.find((one) => one.name === name)!.draw(seeds))[2]!
const keyOf = ({ parts }: Question) => parts.map(({ right }) => right[0])

it.each(['rpc-retries 1', 'chain-forks 1'])('ends the replay of %s on its key', async (name) => {
  for (const question of await hard(name, 5))
    expect(numbersIn(question.replay?.().at(-1)?.tell)).toEqual(expect.arrayContaining(keyOf(question)))
})

it('draws the first answer of a call as arriving, also after its timeout', async () => {
  for (const question of await hard('rpc-retries 2', 5)) {
    const [panel] = question.replay?.().at(-1)?.figure ?? []
    const rows = panel?.type === 'spans' ? panel.rows : []
    const first = rows.findIndex(({ spans: [, answer] }) => answer?.to === keyOf(question)[0] && !answer?.isLost)
    expect(first).toBeGreaterThan(0)
    expect(keyOf(question)[0]).toBeGreaterThan(100 * (first + 1))
  }
})

it('lets the old list decide half of the joint commits, and moves one to three keys', async () => {
  const byOld = (await hard('raft-joint 2', 100)).map(keyOf).filter(([inNew, commit]) => inNew !== commit)
  expect(Math.abs(byOld.length - 50)).toBeLessThan(15)
  const moves = (await hard('ring-owners 2')).map(({ parts }) => parts[2]?.right.length)
  expect(new Set(moves)).toEqual(new Set([1, 2, 3]))
})

it('has a trap in every hard question on generals and Lamport clocks', async () => {
  for (const question of await hard('byzantine-generals 2', 60)) {
    const { rows } = panelOf(withoutKey(question), 'table')
    expect(new Set(rows.map(({ cells }) => JSON.stringify(cells[0]))).size).toBe(2)
  }
  for (const { parts, figure } of await hard('lamport-clocks 2', 60)) {
    const times = parts.map(({ why }) => numbersIn(why.toString()))
    expect(times.filter(([own = 0, carried = 0, result]) => result && carried > own).length).toBeGreaterThan(2)
    const { lanes } = panelOf({ figure: [...figure] }, 'diagram')
    const counted = parts.filter(({ id, right }) =>
      lanes.some(({ events }) => events[Number(right[0]) - 1]?.name === id),
    )
    expect(counted.length).toBeLessThan(2)
  }
})

it('has a death that is not final in every hard question on rumours', async () => {
  for (const question of await hard('gossip-rumours 2')) {
    const deaths = rowsOf(withoutKey(question)).map(({ cells }) => cells.find((cell) => cell.startsWith('dead')))
    expect(keyOf(question).some((last, i) => deaths[i] && deaths[i] !== last)).toBe(true)
  }
})

it('keeps crashed replicas down in the key, and runs both missed overlaps for any setting', async () => {
  for (const question of await hard('quorum-sizes 1', 5))
    for (const missed of ['', 'A', 'B', 'C', 'D']) {
      expect(question.reasons?.(missed).figure?.[0]).toEqual(question.figure[0])
      expect(JSON.stringify(question.story?.(missed))).toMatch(/Setting[^"]*old value.*both sides of a cut confirm/)
    }
})

it('says which servers hold no copy', async () => {
  const [question] = await hard('ring-owners 2', 1)
  expect(
    workedAnswer(question!)[1]
      ?.reasons.join()
      .match(/(a|no)(?= copy)/g),
  ).toEqual(['a', 'a', 'a', 'no', 'no'])
})

it('works through the steps of a lock in their order', async () => {
  for (const question of await hard('zookeeper-lock 1', 5)) {
    const steps = numbersIn(workedAnswer(question)[1]?.reasons.join())
    expect(steps).toEqual(steps.toSorted((a, b) => a - b))
  }
})

it('lets the server that was wrongly chosen campaign', async () => {
  for (const question of await hard('raft-election 1', 5)) {
    const [part] = question.parts
    const loser = part?.type === 'set' ? part.options.findLast((id) => !part.right.includes(id)) : ''
    const missed = missedIn(markQuestion(question, { winners: `${loser}` }).marks)
    expect(JSON.stringify(question.story?.(missed))).toContain(`${loser} cannot win.`)
  }
})

it('pays for the right hops of a route only from version 2', async () => {
  const [old] = await hard('chord-lookup 1', 1)
  const [newer] = await hard('chord-lookup 2', 1)
  const route = old!.parts.at(-1)!.right
  const scoreOf = (question: Question, nodes: readonly unknown[]) =>
    markQuestion(question, { route: nodes.join() }).marks.at(-1)?.score
  expect(scoreOf(old!, route.slice(0, -1))).toBe(0)
  expect(
    [route.slice(0, -1), [...route, 1], route.slice(0, 1), route.slice(1)].map((one) => scoreOf(newer!, one)),
  ).toEqual([(route.length - 2) / (route.length - 1), (route.length - 1) / route.length, 0, 0])
})

it('sends swapped bounds back', async () => {
  const part = (await hard('ntp-offset 1', 1))[0]!.parts[2]!
  expect(readResponse(part, part.right.toReversed().join())).toEqual({
    ok: false,
    error: 'Type the lowest number first.',
  })
})
