import { expect, it } from 'vitest'
import { seconds } from '../../base/units.ts'
import { eventSet, labs, Simulation } from '../../index.ts'

it('a user of the library reads the fact of a sentence as a string', async () => {
  const lab = await labs.raft()
  const facts: (string | undefined)[] = []
  new Simulation(lab, {}, undefined, {
    wants: eventSet(['noted']),
    observe: (event, world) => void facts.push(lab.story(event, world)?.fact),
  }).advanceTo(seconds(3))
  expect(facts).toContain('elected')
})
