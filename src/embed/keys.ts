import { slideOf } from './decks.ts'
import type { LabKey } from './protocol.ts'

/** The keys that a presentation clicker sends: back, forward, and two for blanking the screen. */
export const CLICKER = 'PageUp PageDown b .'

export const VERTICAL = ['ArrowUp', 'ArrowDown']

const DIRECTIONS: Partial<Record<string, 1 | -1>> = {
  PageDown: 1,
  ArrowRight: 1,
  ArrowDown: 1,
  ' ': 1,
  PageUp: -1,
  ArrowLeft: -1,
  ArrowUp: -1,
}

/** Whether a key goes forward or back in a talk. */
export function directionOf(event: KeyboardEvent): 1 | -1 | undefined {
  const { key, shiftKey, ctrlKey, altKey, metaKey } = event
  const [target] = event.composedPath()
  const keepers = `input, textarea, select, [contenteditable]${key === ' ' ? ', button, summary' : ''}`
  if (ctrlKey || altKey || metaKey || (target instanceof Element && target.matches(keepers))) return undefined
  if (shiftKey) return key === ' ' ? -1 : undefined
  return DIRECTIONS[key]
}

export const hasClicker = (lab: Element): boolean => (lab.getAttribute('clicker') ?? 'false') !== 'false'

/** reveal.js without the plug-in, which gives each lab its `keys`. */
export const isInBareReveal = (lab: Element): boolean => !lab.hasAttribute('keys') && lab.closest('.reveal') !== null

/** On a slide of Marp or Slidev, a lab passes the clicker's keys on by itself. */
export const isInDeck = (lab: Element): boolean => lab.closest('[data-marpit-svg], .slidev-page') !== null

/** The keys that a lab passes on to its page. Some clickers send arrows. */
export function keysOf(lab: Element): { keys: string[]; spareKeys?: string[] } {
  const named = lab.getAttribute('keys')
  const spareKeys = ['ArrowLeft', 'ArrowRight', ...(slideOf(lab) === null ? [] : VERTICAL)]
  if (hasClicker(lab)) return { keys: listed(`${CLICKER} ${named ?? ''}`), spareKeys }
  return { keys: listed(named ?? (isInDeck(lab) ? 'PageUp PageDown' : isInBareReveal(lab) ? CLICKER : '')) }
}

const listed = (keys: string): string[] => keys.split(' ').filter((key) => key !== '')

/** Presses a key on the page around the lab, unless the page does that itself when `announce` tells it of the key. */
export function pressOnPage(lab: Element, key: LabKey, announce: () => void): void {
  let isPressed = false
  const hear = () => (isPressed = true)
  addEventListener('keydown', hear, true)
  announce()
  removeEventListener('keydown', hear, true)
  if (isPressed) return
  giveBackFocus(lab)
  press(key)
}

export function press(key: LabKey): void {
  const send = (type: string) =>
    document.body.dispatchEvent(new KeyboardEvent(type, { ...key, bubbles: true, cancelable: true }))
  send('keydown')
  // Slidev notices only a key that stays down for a moment.
  setTimeout(send, 0, 'keyup')
}

/** A hidden frame would otherwise keep the keyboard focus. */
export function giveBackFocus(lab: Element): void {
  lab.shadowRoot?.querySelector('iframe')?.blur()
  // Chromium may leave full screen for it.
  if (!document.fullscreenElement) window.focus()
}
