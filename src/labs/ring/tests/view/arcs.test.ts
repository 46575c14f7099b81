import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { clockwise, type Member, presentCircle, ringOf, type RingView } from '../../protocol/store/view.ts'
import { viewCircle } from '../../view-model/circle-view.ts'
import { ownerAt, tokenAt } from '../../view-model/circle-view.ts'
import { shownShares } from '../../view-model/shares.ts'
import { angleOf, CIRCLE, clearOf, MAX_SLICES, placeAt, slices, stretches } from '../../view/arcs.ts'

const place = fc.integer({ min: 0, max: CIRCLE - 1 })
/** Include narrow ranges, so that some tokens collide or are adjacent. */
const token = fc.oneof(place, fc.integer({ min: 0, max: 12 }), fc.integer({ min: CIRCLE - 12, max: CIRCLE - 1 }))
const status = fc.constantFrom<Member['status']>('normal', 'normal', 'leaving', 'joining', 'left')
const member = fc.record({
  tokens: fc.uniqueArray(token, { minLength: 1, maxLength: 12 }),
  status,
  rack: fc.constantFrom(null, 'rack 1', 'rack 2'),
  version: fc.constant(1),
})
const view = fc
  .array(member, { minLength: 1, maxLength: 12 })
  .map((members): RingView => Object.fromEntries(members.map((m, i) => [`n${i + 1}`, m])))
  .filter((ring) => Object.values(ring).some((m) => m.status === 'normal' || m.status === 'leaving'))

/** The stage's circle and the engine's lookup, for comparison. */
function both(ring: RingView) {
  const ids = Object.keys(ring)
  const circle = presentCircle(ring)
  return {
    picture: viewCircle(circle, ids),
    lookup: (at: number) => ids.indexOf(clockwise(circle, at, 1, { labVersion: 4 })[0] ?? ''),
  }
}

describe('the circle as it is drawn', () => {
  it('gives every pixel of the band to the server that the lookup gives its place to', async () => {
    await fc.assert(
      fc.property(view, fc.array(fc.double({ min: -10, max: 10, noNaN: true }), { maxLength: 40 }), (ring, angles) => {
        const { picture, lookup } = both(ring)
        for (const angle of angles) expect(ownerAt(picture, placeAt(angle))).toBe(lookup(placeAt(angle)))
      }),
    )
  })

  it('draws stretches that cover the circle once, each of the owner that the lookup gives all of it to', async () => {
    await fc.assert(
      fc.property(view, fc.array(place, { maxLength: 20 }), (ring, places) => {
        const { picture, lookup } = both(ring)
        const drawn = stretches(picture)
        const length = drawn.reduce((sum, { from, to }) => sum + ((to - from + CIRCLE) % CIRCLE || CIRCLE), 0)
        expect(length).toBe(CIRCLE)
        for (const { from, to, owner } of drawn) {
          expect(lookup(to)).toBe(owner)
          expect(lookup((from + 1) % CIRCLE)).toBe(owner)
        }
        for (const at of places) {
          const token = picture.at[tokenAt(picture, at)]
          expect(drawn.find(({ to }) => to === token)?.owner).toBe(lookup(at))
        }
      }),
    )
  })

  it('gives each slice of a dense circle to the owner of its middle', () => {
    const ids = Array.from({ length: 20 }, (_, i) => `n${i + 1}`)
    const { picture, lookup } = both(ringOf(ids, { tokens: 128, hash: 'murmur3' }))
    const drawn = slices(picture)
    expect(drawn).toHaveLength(MAX_SLICES)
    for (const { from, to, owner } of drawn) expect(owner).toBe(lookup(Math.floor((from + to) / 2)))
  })

  it('turns places into angles and back', async () => {
    await fc.assert(
      fc.property(place, (at) => {
        const off = Math.abs(placeAt(angleOf(at)) - at)
        expect(Math.min(off, CIRCLE - off)).toBeLessThanOrEqual(2)
      }),
    )
  })
})

it('shows shares that are the differences of the labelled positions', () => {
  const circle = { at: Uint32Array.of(0.109 * CIRCLE, 0.401 * CIRCLE), owner: Uint16Array.of(0, 1), digest: 0 }
  expect(shownShares(circle, 2, 100).map((share) => Math.round(share * 100))).toEqual([70, 30])
})

it('keeps a key clear of a cut, on its own side and across zero', () => {
  expect([95, 105, 150].map((place) => clearOf([100], place, 20))).toEqual([80, 120, 150])
  expect([CIRCLE - 1, 6].map((place) => clearOf([5], place, 20))).toEqual([CIRCLE - 15, 25])
})
