import { recall } from '../../core/preferences.ts'

const MOVES = /^(Arrow|Home|End|Page)/

/** The user can turn off the shortcuts that are a single character, because speech input sets them off by accident. */
export const letterKeys = { areOn: recall('keys') !== 'off' }

export const isTurnedOff = ({ key, ctrlKey, metaKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey'>): boolean =>
  !letterKeys.areOn && /^\S$/u.test(key) && !ctrlKey && !metaKey

/** Whether the focused element needs this key: typing in fields, arrows in widgets, Space on buttons. A key that is turned off counts as taken. */
export function isTakenBy(event: KeyboardEvent): boolean {
  const { target, key } = event
  if (isTurnedOff(event)) return true
  if (!(target instanceof Element) || target.matches('[data-server][data-pointed]')) return false
  if (target.closest('[role="menu"], textarea, select, [contenteditable="true"]')) return true
  // Drawers and *Why?* are not modal, so shortcuts such as undo still work inside them.
  const dialog = target.closest('dialog')
  if (dialog !== null && !(dialog.matches('.drawer, .why-diagram') && (event.ctrlKey || event.metaKey))) return true
  // Radio buttons do not use Page Up or Page Down.
  if (key.startsWith('Page') && target.matches('input[type="radio"]')) return false
  if (target.closest('input:not([type="range"], [type="checkbox"], [type="button"])')) return true
  if (MOVES.test(key))
    return target.closest('[role="slider"], [role="tablist"], [role="tabpanel"], input, [data-server]') !== null
  if (key !== ' ') return false
  const button = target.closest<HTMLElement>(`${BUTTONS}, input:not([type="range"]), [data-server]`)
  if (button === null) return false
  if (button !== clicked || button.matches('input, [data-server]')) return true
  // A button that was only clicked does not hold on to Space; the release of the key must not press it either.
  button.blur()
  return false
}

const BUTTONS = 'button, a, summary, [role="button"]'

/**
 * The last clicked button, until the focus moves. Tracked here because, after the first key press, the browser treats a
 * clicked button as keyboard-focused.
 */
let clicked: Element | null = null

function rememberClick({ target }: PointerEvent): void {
  clicked = target instanceof Element ? target.closest(BUTTONS) : null
}

function forgetClick({ target }: FocusEvent): void {
  if (target !== clicked) clicked = null
}

/** Starts noting which button was clicked. */
export function watchClicks(): void {
  window.addEventListener('pointerdown', rememberClick, true)
  window.addEventListener('focusin', forgetClick, true)
}
