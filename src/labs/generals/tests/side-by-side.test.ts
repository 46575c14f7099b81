import { expect, it } from 'vitest'
import { ms } from '../../../base/units.ts'
import { lab } from '../lab.ts'
import { NO_MISTAKES } from '../protocol/config.ts'
import { playCall, playNight, playSale } from '../studies/side-by-side.ts'

it.each([
  ['never', [0]],
  ['steady', [0, 100, 200, 300, 400, 500, 600, 700]],
  ['backoff', [0, 100, 300, 700]],
] as const)('with retry %s, lost requests leave at %j ms', (retry, times) => {
  const { legs, charges } = playCall(lab, { name: '', type: 'Deed', does: 'drop', retry }, ms(750))
  expect(legs.map(({ from }) => from / 1000)).toEqual(times)
  expect(charges).toBe(0)
})

it('a slow answer arrives after the timeout, although the bank has charged', () => {
  const trace = playCall(lab, { name: '', type: 'Done', does: { delay: ms(75) }, retry: 'never' }, ms(140))
  expect(trace).toMatchObject({ charges: 1, legs: [{ to: ms(30) }, { to: ms(135), isLost: false }] })
})

it.each([
  ['Done', 'drop', 2],
  ['Deed', 'drop', 1],
  ['Done', { delay: ms(75) }, 2],
] as const)('after one %s with the mishap %j, a retry makes %i charges', (type, does, charges) => {
  expect(playCall(lab, { name: '', type, does, retry: 'steady', isOnce: true }, ms(170))).toMatchObject({ charges })
})

it('L2 cannot tell a lying commander from a lying L1', () => {
  const [second, third] = (['C', 'L1'] as const).map((liar) => playNight(lab, liar, NO_MISTAKES).council)
  expect(second?.lieutenants[1]).toEqual(third?.lieutenants[1])
})

it.each([false, true])('L1 cannot tell the two nights apart, and one fails (own order wins a tie: %s)', (own) => {
  const mistakes = { ...NO_MISTAKES, tieGoesToOwnOrder: own }
  const first = playNight(lab, 'L2', mistakes).council
  const second = playNight(lab, 'C', mistakes).council
  expect(first.lieutenants[0]).toEqual(second.lieutenants[0])
  expect([first.outcome?.good, second.outcome?.good]).toEqual([own, !own])
})

it('a sale among four replicas sends the messages of five phases, and no others', () => {
  const counts: Record<string, number> = {}
  for (const { type } of playSale(lab, 4)) counts[type] = (counts[type] ?? 0) + 1
  expect(counts).toEqual({ Request: 1, PrePrepare: 3, Prepare: 9, Commit: 12, Reply: 4 })
})
