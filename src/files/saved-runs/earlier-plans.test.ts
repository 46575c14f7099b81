import { expect, test } from 'vitest'
import { loadPlans, packPlans } from './earlier-plans.ts'

const plan = (title: string) => ({ title, about: '', until: 0, script: [], expectations: [] })

test('the plans of all releases are found, with the latest words', async () => {
  const plans = await loadPlans([
    ['1.10.0.json', () => packPlans({ 'raft/intro': { b: plan('reworded'), c: plan('new') } })],
    ['1.9.0.json', () => packPlans({ 'raft/intro': { a: plan('old'), b: plan('first words') } })],
  ])
  expect(plans).toEqual({ 'raft/intro': { a: plan('old'), b: plan('reworded'), c: plan('new') } })
})
