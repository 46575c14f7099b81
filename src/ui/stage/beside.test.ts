import { expect, it } from 'vitest'
import { beside } from './beside.ts'

const SIZE = { width: 340, height: 380 }
const LAPTOP = { width: 1280, height: 720 }

it.each([LAPTOP, { width: 390, height: 664 }])('is next to its anchor, in a window of $width px', (window) => {
  for (let x = 10; x < window.width - 50; x += 70)
    for (let y = 10; y < window.height - 50; y += 70) {
      const place = beside({ x, y, width: 40, height: 40 }, SIZE, window)
      const right = place.x + place.width
      const bottom = place.y + place.height
      expect(Math.min(place.x, place.y, window.width - right, window.height - bottom)).toBeGreaterThanOrEqual(8)
      expect(Math.max(place.x - x - 40, x - right, place.y - y - 40, y - bottom)).toBe(4)
    }
})

it('takes the side that hides least', () => {
  const avoid = [{ x: 600, y: 0, width: 600, height: 720 }]
  expect(beside({ x: 600, y: 100, width: 40, height: 40 }, SIZE, LAPTOP, { avoid }).side).toBe('left')
})

it('moves away as far as it must to leave a row of servers in view', () => {
  const wishes = { avoid: [{ x: 0, y: 150, width: 1280, height: 80 }], gaps: [12, 100, 150] }
  expect(beside({ x: 600, y: 100, width: 40, height: 40 }, SIZE, LAPTOP, wishes).y).toBe(240)
})
