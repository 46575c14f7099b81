import { flushSync } from 'react-dom'
import { MS, type Micros } from '../../base/units.ts'
import type { ProcessId } from '../../kernel/types.ts'
import { arm, useArmed } from '../../ui/stage/verbs/armed.ts'
import { cursor } from '../core/time/playback.ts'
import type { PageState } from '../core/state.ts'
import { actions } from '../core/actions.ts'
import { useStore } from '../core/store.ts'
import { stepToChange } from '../core/time/step-to-change.ts'
import { processCommands } from '../../features/controls/process-commands.ts'
import { attempt } from '../frame/stage/process-commands.ts'
import { unfoldDock } from '../frame/dock/folding.ts'
import { heal } from '../frame/stage/heal.ts'
import { nextSpeed } from '../core/time/speed.ts'
import { askWhyHere } from '../core/answers/ask.ts'
import { jump } from '../play/jump/jump.ts'
import { isTakenBy, watchClicks } from '../frame/controls/taken-keys.ts'
import { panels } from '../core/panels.ts'
import { onAskShortcut } from './ask-keys.ts'
import { hidesRun } from '../core/mode.ts'

const LEAP: Micros = 100 * MS
/** The other keys act on the run, which waits behind *Many runs* and *What if…*. */
const OVER_CHART = new Set(['t', 'l', 'f', 'g', 'Escape'])
const KEEPS_WELCOME = new Set([' ', '?', 'g', 't', 'escape'])

/** Installs the global shortcuts, which yield to a focused element that needs the key. */
export function installShortcuts(): void {
  window.addEventListener('keydown', onKeyDown)
  window.addEventListener('keydown', onAskShortcut, true)
  watchClicks()
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.defaultPrevented || isTakenBy(event) || useStore.getState().mode.type === 'comparison') return
  const action = actionOf(event, useStore.getState())
  if (action === undefined) return
  action()
  event.preventDefault()
  if (!KEEPS_WELCOME.has(event.key.toLowerCase())) actions.endWelcome()
}

/** Undefined if the key does nothing now. */
type Action = (() => void) | undefined

function actionOf(event: KeyboardEvent, state: PageState): Action {
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key
  if (hidesRun(state) && !OVER_CHART.has(key)) return undefined
  if (event.ctrlKey || event.metaKey) return { z: event.shiftKey ? actions.redo : actions.undo, y: actions.redo }[key]
  if (event.altKey) return undefined
  return timeKeys(event, state)[key] ?? onServers(key, event.target, state) ?? pageKeys(state)[key]
}

const timeKeys = ({ shiftKey }: KeyboardEvent, { speed, reached, jumpTo }: PageState): Record<string, Action> => ({
  ' ': actions.toggle,
  ArrowRight: () => (shiftKey ? actions.seek(cursor.now() + LEAP) : step(1)),
  ArrowLeft: () => (shiftKey ? actions.seek(Math.max(0, cursor.now() - LEAP)) : step(-1)),
  Home: () => actions.seek(0),
  End: () => actions.seek(reached),
  ',': () => void jump(jumpTo ?? 'fault', -1),
  '.': () => void jump(jumpTo ?? 'fault', 1),
  '[': () => actions.setSpeed(nextSpeed(speed, -1)),
  ']': () => actions.setSpeed(nextSpeed(speed, 1)),
})

/** *Timeline* keeps the step by single events. */
const step = (by: 1 | -1) => (useStore.getState().timeline ? actions.step(by) : stepToChange(by))

/** A letter acts only on the server that has the focus. Elsewhere C and X arm the pointer. */
function onServers(key: string, target: EventTarget | null, { frame, lab }: PageState): Action {
  if (frame === null) return undefined
  if (key === 'h') return () => attempt(heal(frame.world))
  if (key === 'x') return lab?.view.page?.without?.includes('partitions') ? undefined : () => toggle('cut')
  const id = focused(target)
  if (id === null) return key === 'c' ? () => toggle('crash') : undefined
  const { crash, restart, pause } = processCommands(frame.world, id)
  const chosen = [crash, restart, pause].find(({ shortcut }) => shortcut === key.toUpperCase())
  // Where there is nothing to restart, R reads.
  if (chosen === restart && restart.disabled !== null) return undefined
  return chosen && (() => attempt(chosen))
}

const toggle = (tool: 'crash' | 'cut') => arm(useArmed.getState() === tool ? null : tool)

const pageKeys = (state: PageState): Record<string, Action> => ({
  w: focusRequest,
  r: read,
  o: () => actions.openDialog('settings'),
  t: () => actions.setTheme(state.theme === 'paper' ? 'night' : 'paper'),
  l: () => actions.setSize(state.size === 'projector' ? 'desk' : 'projector'),
  j: panels.openJump,
  i: () => actions.keepOpen('details', !state.details),
  d: () => actions.keepOpen('timeline', !state.timeline),
  y: askWhyHere,
  b: () => actions.openDialog('branches'),
  v: () => actions.openDialog('whatIf'),
  m: () => actions.openDialog('held'),
  f: () => actions.setPresenting('on'),
  g: () => actions.openDialog('course'),
  s: () => actions.openDialog('share'),
  '?': () => actions.openDialog('help'),
  Escape: closerOf(state),
})

/** Closes the uppermost thing that is open. */
function closerOf({ dialog, menu, opened, showsCut, selected }: PageState): Action {
  if (dialog !== null) return actions.closeDialog
  if (useArmed.getState() !== null) return () => arm(null)
  // A menu that is still loading cannot handle keys itself.
  if (menu !== null) return actions.closeMenu
  if (opened !== null) return () => actions.openServer(null)
  if (showsCut) return () => panels.showCut(false)
  return selected === null ? undefined : () => actions.select(null)
}

function read(): void {
  flushSync(unfoldDock)
  document.querySelector<HTMLElement>('[data-bar] [data-control="read"]')?.click()
}

/** Focuses the stage's editor, or else the dock's last field or first button. */
function focusRequest(): void {
  flushSync(unfoldDock)
  const field = [...document.querySelectorAll<HTMLElement>('.dock-bar input[class="input"]')].at(-1)
  const first = document.querySelector<HTMLElement>('[data-write], .dock-bar button')
  ;(field ?? first)?.focus()
}

const focused = (target: EventTarget | null): ProcessId | null =>
  target instanceof Element ? (target.closest('[data-server]')?.getAttribute('data-server') ?? null) : null
