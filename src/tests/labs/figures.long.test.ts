import { describe, expect, it } from 'vitest'
import { runTrials } from '../../cli/figures/trials.ts'
import { figureChecksOnDisk } from '../../cli/loaders.ts'
import { judge } from '../../files/scenario/judge.ts'
import { oneIn } from '../../kit/testing/exhaustive.testing.ts'
import { figuresOf } from '../../features/definition/figures.ts'

const figureChecks = await figureChecksOnDisk()

/** A short run of figure checks, with a fixed seed. The long check makes more trials. */
describe('the published figures', () => {
  it('are there, and each check has an id of its own', () => {
    const ids = figureChecks.map(({ lab, figureCheck }) => `${lab}/${figureCheck.id}`)
    expect(ids.length).toBeGreaterThan(0)
    expect(new Set(ids).size).toBe(ids.length)
  })

  it.each(oneIn(5, figureChecks))('of $lab are within 3 standard errors: $figureCheck.title', ({ figureCheck }) => {
    const columns = runTrials(figureCheck, { seed: 1, from: 0, to: figureCheck.trials.short })
    const judged = figuresOf(figureCheck).map((figure) => judge(figure, columns[figure.column] as Float64Array))
    expect(judged.filter(({ ok }) => !ok)).toEqual([])
  })

  it('are made of the same trials, however these are shared out', () => {
    const { figureCheck } = figureChecks[0] as (typeof figureChecks)[number]
    const whole = runTrials(figureCheck, { seed: 7, from: 0, to: 40 })
    const parts = [0, 25].map((from) => runTrials(figureCheck, { seed: 7, from, to: from === 0 ? 25 : 40 }))
    for (const [column, numbers] of whole.entries()) {
      expect(parts.flatMap((part) => [...(part[column] as Float64Array)])).toEqual([...numbers])
    }
  })
})
