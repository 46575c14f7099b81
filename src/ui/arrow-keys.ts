import type { KeyboardEvent } from 'react'

const AXES = { x: { back: 'ArrowLeft', on: 'ArrowRight' }, y: { back: 'ArrowUp', on: 'ArrowDown' } }

/** −1 or 1 for an arrow key along one of these axes, and otherwise 0. */
export function stepOf(key: string, axes: readonly ('x' | 'y')[] = ['x', 'y']): number {
  if (axes.some((axis) => AXES[axis].back === key)) return -1
  return axes.some((axis) => AXES[axis].on === key) ? 1 : 0
}

/** The item to which an arrow key, Home or End moves from the one at `index`. The arrows wrap around. */
export function itemAfter<T>(key: string, items: readonly T[], index: number, axis?: 'x' | 'y'): T | undefined {
  if (key === 'Home') return items[0]
  if (key === 'End') return items.at(-1)
  const step = stepOf(key, axis && [axis])
  if (step === 0) return undefined
  return items.at(step > 0 ? (index + 1) % items.length : Math.max(0, index) - 1)
}

interface Slider extends Record<'min' | 'max' | 'value', number> {
  label: string
  /** The value in words. */
  text: string | undefined
  /** The right and the up arrow step by 1, and the others by −1. */
  onStep(step: number): void
}

/** The attributes that make a mark which is dragged a slider for the keyboard and screen readers. */
export const slider = ({ label, min, max, value, text, onStep }: Slider) => ({
  role: 'slider',
  tabIndex: 0,
  'aria-label': label,
  'aria-valuemin': min,
  'aria-valuemax': max,
  'aria-valuenow': value,
  'aria-valuetext': text,
  'data-drag': true,
  onKeyDown(event: KeyboardEvent) {
    const step = stepOf(event.key, ['x']) - stepOf(event.key, ['y'])
    if (step === 0) return
    event.preventDefault()
    event.stopPropagation()
    onStep(step)
  },
})
