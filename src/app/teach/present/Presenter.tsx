import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { onDemand, WhenMissing } from '../../../ui/later.ts'
import { useMark } from '../../../ui/use-mark.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { useLead } from '../../frame/caption/beat.ts'
import { CLICKER_KEYS } from '../../frame/caption/step-keys.ts'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import { isAnythingOpen, keepFullScreen } from './full-screen.ts'
import { followWithNotes, openNotes } from './notes-window.ts'
import { onResize, presentingScale } from '../../frame/controls/present-scale.ts'
import { drawTrail } from './trail.ts'
import { panels } from '../../core/panels.ts'
import { isTurnedOff } from '../../frame/controls/taken-keys.ts'
import type { QrProps } from './qr/QrDialog.tsx'
import type { Talk } from './talk.ts'
import './present.css'

const QrDialog = onDemand(async () => (await import('./qr/QrDialog.tsx')).QrDialog)

/** The presenter's buttons hide this long after the pointer last moved. */
const REST_MS = 3_000

interface PresenterProps extends QrProps {
  talk: Talk
  /** Shows a sentence about something that went wrong. */
  onProblem(text: string): void
  /** The page has a button that ends the presentation. */
  hasOwnEnd?: boolean
  /** More buttons, before the presenter's own. */
  tools?: ReactNode
  children?: ReactNode
}

/**
 * Full screen, the clicker, the notes window, the dark screen and the QR code for any talk, with or without a run.
 * Mount it while the store's `presenting` is not null.
 */
export function Presenter({ talk, link, onHelp, onProblem, hasOwnEnd, tools, children }: PresenterProps) {
  const place = useRef<HTMLElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const blank = useStore((s) => s.presenting === 'blank')
  const showsCode = useStore((s) => s.presenting === 'qr')
  const isAwake = useAwake()
  useMark(place, 'data-presenting')
  useMark(place, 'data-awake', isAwake)
  useMark(place, 'data-dark', blank)
  useFullScreen()
  useEffect(() => followWithNotes(talk), [talk])
  const showNotes = () => openNotes(onProblem)
  useLayoutEffect(() => {
    useLead.setState({ talk })
    return () => useLead.setState({ talk: null })
  }, [talk])
  useWindowEvent('keydown', (event) => takeSpeakerKey(event, showNotes), { capture: true })
  // The trail is drawn every frame, bypassing React.
  useEffect(() => {
    if (canvas.current === null) return
    const color = getComputedStyle(canvas.current).color
    return drawTrail(canvas.current, color, matchMedia('(prefers-reduced-motion: reduce)').matches)
  }, [])
  return (
    <aside
      ref={place}
      className="present"
      aria-label="Presentation"
      data-dark={blank || undefined}
      data-awake={isAwake || undefined}
    >
      <canvas ref={canvas} className="present-trail" />
      {blank && <DarkScreen talk={talk} />}
      <WhenMissing value={showStage}>{showsCode && <QrDialog {...{ link, onHelp }} />}</WhenMissing>
      {children}
      <div className="present-tools">
        {tools}
        <Key name="N" title="Speaker notes, in a window of their own" onClick={showNotes} label="Notes" />
        <Key name="B" title="Black out the screen" onClick={() => actions.setPresenting('blank')} label="Dark" />
        {!hasOwnEnd && (
          <Key name="Esc" title="End the presentation" onClick={() => actions.setPresenting(null)} label="End" />
        )}
      </div>
    </aside>
  )
}

const showStage = (): void => actions.setPresenting('on')
const showCode = (): void => actions.setPresenting('qr')

/** Covers everything, and holds the run meanwhile. */
function DarkScreen({ talk }: { talk: Talk }) {
  useLayoutEffect(() => {
    actions.closeMenu()
    if (!talk.notes().playing) return
    talk.play(false)
    return () => talk.play(true)
  }, [talk])
  return (
    <button type="button" className="present-blank" onClick={showStage}>
      <span className="visually-hidden">The screen is dark: show it again (B)</span>
    </button>
  )
}

export function Key({ label, name, title, onClick }: { label: string; name: string; title: string; onClick(): void }) {
  return (
    <QuietButton title={title} onClick={onClick}>
      {label} <kbd aria-hidden="true">{name}</kbd>
    </QuietButton>
  )
}

/** Whether the pointer or the focus has moved lately. */
function useAwake(): boolean {
  const [isAwake, setAwake] = useState(true)
  useEffect(() => {
    let timer = setTimeout(() => setAwake(false), REST_MS)
    const wake = () => {
      setAwake(true)
      clearTimeout(timer)
      timer = setTimeout(() => setAwake(false), REST_MS)
    }
    const events = ['pointermove', 'pointerdown', 'focusin'] as const
    for (const event of events) addEventListener(event, wake)
    return () => {
      clearTimeout(timer)
      for (const event of events) removeEventListener(event, wake)
    }
  }, [])
  return isAwake
}

/** The speaker's keys other than *Next* and *Back*, before anything else on the page can take them. */
function takeSpeakerKey(event: KeyboardEvent, showNotes: () => void): void {
  const inDialog = event.target instanceof Element && event.target.closest('dialog, textarea, select') !== null
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey
  if (inDialog || isTurnedOff(event) || hasModifier || !pressed(event, showNotes)) return
  event.preventDefault()
  event.stopImmediatePropagation()
}

function pressed(event: KeyboardEvent, showNotes: () => void): boolean {
  const { key, target } = event
  const { presenting } = useStore.getState()
  // No key acts on a run that nobody sees.
  if (presenting === 'blank' && key !== 'Shift' && key !== 'Escape') {
    if (!event.repeat) showStage()
    return true
  }
  if (presenting === 'qr') return false
  if (key.length === 1 && target instanceof HTMLInputElement && ['text', 'number'].includes(target.type)) return false
  switch (CLICKER_KEYS[key] ?? key) {
    case 'blank':
      actions.setPresenting('blank')
      return true
    case 'q':
    case 'Q':
      showCode()
      return true
    case 'n':
    case 'N':
      showNotes()
      return true
    case 'Escape':
      // An open menu or popover handles the key itself.
      if (isAnythingOpen()) return false
      actions.setPresenting(null)
      return true
    default:
      return false
  }
}

/** Switches to the large size, and to full screen if the browser allows it. */
function useFullScreen(): void {
  useEffect(() => {
    const { size } = useStore.getState()
    const { style, dataset } = document.documentElement
    const fit = () => style.setProperty('--scale', String(presentingScale()))
    dataset['size'] = 'projector'
    const giveBack = panels.borrow({ size: 'projector', timeline: false })
    fit()
    const stop = onResize(fit)
    const leave = keepFullScreen(() => actions.setPresenting(null))
    return () => {
      leave()
      stop()
      style.removeProperty('--scale')
      dataset['size'] = size
      giveBack()
    }
  }, [])
}
