import { expect, it } from 'vitest'
import type { WorldView } from '../../../../kit/index.ts'
import type { Inquiry } from '../../view-model/view-types.ts'
import { legsOf } from '../../view/inquiry/legs.ts'

function legs(step: string, target: string, cuts: object[] = []) {
  const processes = [
    { id: 'g2', status: 'up' },
    { id: 'g4', status: target },
  ]
  const world = { cuts, processes, network: { loss: 0 } } as unknown as WorldView
  const inquiry = {
    witness: 'g1',
    target: 'g4',
    helpers: ['g2'],
    via: null,
    unreadAcks: [],
    step,
  } as unknown as Inquiry
  return legsOf(inquiry, world, []).map(({ from, to, state }) => `${from} ${to} ${state}`)
}

it('draws the request to a helper only until the probe has failed', () => {
  expect(legs('helpers', 'down')).toEqual(['g1 g2 asked', 'g2 g4 waiting', 'g1 g4 failed'])
  expect(legs('suspected', 'down')).toEqual(['g2 g4 failed', 'g1 g4 failed'])
})

it('puts no cross on a healthy link', () => {
  expect(legs('suspected', 'paused')).toEqual(['g2 g4 silent', 'g1 g4 silent'])
  expect(legs('suspected', 'up', [{ from: 'g4', to: 'g1' }])).toEqual(['g2 g4 silent', 'g1 g4 failed'])
})
