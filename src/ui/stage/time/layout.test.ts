import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { contains } from '../../../base/space-time/labels.ts'
import { type Box, overlaps } from '../geometry.ts'
import { layOutTime } from './layout.ts'
import type { TimeChart } from './time-chart.ts'

const LEAST = 14
const WIDE = { x: 10, y: 20, width: 1200, height: 400 }
const PHONE = { x: 10, y: 20, width: 340, height: 400 }

const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined })
const few = <T>(value: fc.Arbitrary<T>, maxLength: number) => fc.array(value, { maxLength })
const time = fc.integer({ min: -200, max: 1200 })
const text = fc.stringMatching(/^[a-z][a-z ]{0,30}$/)
const words = maybe(fc.array(text, { minLength: 1, maxLength: 3 }))
const id = fc.constantFrom('0', '1', '2')
const span = fc.record({
  from: time,
  to: fc.oneof(time, fc.constant(Infinity)),
  text: words,
  note: words,
  spills: fc.boolean(),
  row: fc.nat(1),
  look: fc.constantFrom('solid' as const, 'bracket' as const),
})
const lane = fc.record({
  name: text,
  note: words,
  result: maybe(fc.record({ text: words, note: text })),
  figure: maybe(fc.constant(() => null)),
  spans: few(span, 5),
  marks: few(fc.record({ at: time, text: words }), 8),
})
const charts: fc.Arbitrary<TimeChart> = fc
  .record({
    headings: few(fc.record({ text }), 3),
    lanes: fc.array(lane, { minLength: 1, maxLength: 6 }),
    arrows: maybe(few(fc.record({ from: id, to: id, sentAt: time, arrivesAt: time, text: words }), 12)),
    moments: few(fc.record({ at: time, text: words }), 3),
    cursor: maybe(time),
    mayTurn: fc.boolean(),
  })
  .map(({ lanes, arrows, ...chart }) => ({
    ...chart,
    ...(arrows && { arrows }),
    domain: [0, 1000],
    lanes: lanes.slice(0, chart.mayTurn ? 3 : 6).map((one, i) => Object.assign(one, { id: `${i}` })),
  }))
const boxes = fc.record({
  x: fc.nat(50),
  y: fc.nat(50),
  width: fc.integer({ min: 300, max: 1400 }),
  height: fc.integer({ min: 270, max: 700 }),
})

const always = (check: (layout: ReturnType<typeof layOutTime>, box: Box) => void) =>
  fc.assert(
    fc.property(charts, boxes, (chart, box) => check(layOutTime(chart, box, LEAST), box)),
    { numRuns: 200 },
  )

it('no text is too small, leaves the box or touches another', async () => {
  await always(({ written }, box) => {
    expect(written.filter((one) => one.size < LEAST || !contains(box, one.box))).toEqual([])
    expect(written.filter((a, i) => written.slice(0, i).some((b) => overlaps(a.box, b.box)))).toEqual([])
  })
})

it('every lane keeps its name, and its bars stay on its own track', async () => {
  await always(({ lanes, isDown }, box) => {
    for (const [i, { lane, track, texts, spans }] of lanes.entries()) {
      expect(isDown || texts.some((one) => String(lane.name).startsWith(one.text.replace('…', '')))).toBe(true)
      expect(contains(box, track)).toBe(true)
      expect(spans.filter((one) => !contains(track, one.box))).toEqual([])
      expect(lanes.slice(0, i).some((other) => overlaps({ ...track, y: track.y + 0.01 }, other.track))).toBe(false)
    }
  })
})

it('a bracket stays on a thin track', () => {
  const spans = [{ from: 0, to: 500, look: 'bracket' as const }]
  const lanes = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => ({ id: name, name, spans }))
  const layout = layOutTime({ domain: [0, 1000], lanes }, { ...WIDE, height: 120 }, LEAST)
  const bars = layout.lanes.flatMap((one) => one.spans.map(({ box }) => contains(one.track, box)))
  expect(bars).toEqual(lanes.map(() => true))
})

it('a lane that is exactly as high as a name and a note keeps its name', () => {
  const lanes = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => ({ id: name, name, note: 'note' }))
  const chart: TimeChart = { domain: [0, 1000], headings: [{ text: 'a' }], moments: [{ at: 0, text: 'a' }], lanes }
  const layout = layOutTime(chart, { x: 0, y: 0, width: 910, height: 287 }, LEAST)
  expect(layout.lanes.map(({ texts }) => texts[0]?.text)).toEqual(lanes.map(({ name }) => name))
})

const DELAYS: TimeChart = {
  domain: [5e6, 15e6],
  origin: 5e6,
  lanes: [
    {
      id: 'a',
      name: 'The registry’s list',
      spans: [{ from: 5e6, to: 6e6, text: 'stale for one second', spills: true }],
    },
    { id: 'b', name: 'Cache', spans: [{ from: 5e6, to: 9e6, text: ['stale for four whole seconds', '4 s'] }] },
  ],
}

it.each([WIDE, PHONE])('lengths are to scale, and the axis counts from the origin, at a width of $width', (box) => {
  const { lanes, axis } = layOutTime(DELAYS, box, LEAST)
  const [short = 0, long = 0] = lanes.map(({ spans }) => spans[0]?.box.width)
  expect(long / short).toBeCloseTo(4)
  expect([axis.labels[0]?.text, axis.labels.at(-1)?.text]).toEqual(['0 s', '10 s'])
})

it('on a phone, long names stand above their lanes, and texts move aside or shorten', () => {
  const { plot, lanes } = layOutTime(DELAYS, PHONE, LEAST)
  expect(plot.width).toBe(PHONE.width)
  expect(lanes.map(({ spans }) => spans[0]?.texts[0]?.text)).toEqual(['stale for one second', '4 s'])
})

it('the names of close moments push each other aside', () => {
  const moments = ['dies', 'noticed', 'dropped'].map((name, i) => ({ at: 5e6 + i, text: name }))
  const laid = layOutTime({ ...DELAYS, moments }, PHONE, LEAST)
  expect(laid.moments.map(({ texts }) => texts[0]?.text)).toEqual(['dies', 'noticed', 'dropped'])
})

it('a message is drawn only as far as it has come, and a lost one never arrives', () => {
  const arrow = { from: 'a', to: 'b', sentAt: 6e6, arrivesAt: 8e6 }
  const chart = { ...DELAYS, arrows: [arrow, { ...arrow, fate: 'lost' as const }] }
  const [early, late] = [7e6, 9e6].map((cursor) => layOutTime({ ...chart, cursor }, WIDE, LEAST).arrows)
  expect(early).toMatchObject([{ isUnderWay: true }, { isUnderWay: true, isLost: false }])
  expect(late).toMatchObject([{ isUnderWay: false }, { isLost: true }])
  expect(late?.[1]?.to.y).toBeLessThan(late?.[0]?.to.y ?? 0)
})
