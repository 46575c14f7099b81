import { expect, it } from 'vitest'
import { compare, type Results, Trials } from './trials.ts'

const lab = new Trials()
lab.reportOf('cut').outcome('write', 'saved')
lab.reportOf('cut').time('write', 110, { percent: 10 })
const real = { outcomes: { 'cut: write': ['saved'] }, times: { 'cut: write': [900, 1, 100] } }

it.each<[string, Partial<Results>, boolean[]]>([
  ['a median within the tolerance', {}, [true, true]],
  ['a median beyond it', { times: { 'cut: write': [99] } }, [true, false]],
  ['one trial with another outcome', { outcomes: { 'cut: write': ['saved', 'timed out'] } }, [false, true]],
  ['a case that was not recorded', { outcomes: {}, times: {} }, [false, false]],
  ['a case that broke off', { outcomes: { ...real.outcomes, 'cut: error': ['no leader'] } }, [true, false, true]],
])('judges %s', (_, change, agree) => {
  expect(compare({ ...real, ...change }, lab).map(({ agrees }) => agrees)).toEqual(agree)
})
