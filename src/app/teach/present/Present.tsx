import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useMark } from '../../../ui/use-mark.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { hasDock as isDocked } from '../../core/time/next-stop.ts'
import { byBeats, pageTalk, type Talk } from './course.ts'
import { isAnythingOpen, keepFullScreen } from './full-screen.ts'
import { followWithNotes, openNotes } from './notes-window.ts'
import { onResize, presentingScale } from '../../frame/controls/present-scale.ts'
import { drawTrail } from './trail.ts'
import { panels } from '../../core/panels.ts'
import { isTurnedOff } from '../../frame/controls/taken-keys.ts'
import './present.css'

/** The presenter's buttons hide this long after the pointer last moved. */
const REST_MS = 3_000

/** Presents the page's own run. */
export function PresentPage() {
  const hasDock = useStore(isDocked)
  return <Present talk={pageTalk} hasDock={hasDock} />
}

/** Presentation mode: full screen, with the stage, the caption and the dock in large type. */
export function Present({ talk: own, hasDock }: { talk: Talk; hasDock: boolean }) {
  const talk = useMemo(() => byBeats(own), [own])
  const place = useRef<HTMLElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const blank = useStore((s) => s.presenting === 'blank')
  const isAwake = useAwake()
  useMark(place, 'data-presenting')
  useMark(place, 'data-awake', isAwake)
  useFullScreen()
  useEffect(() => followWithNotes(talk), [talk])
  // The speaker decides when the run goes on. A link that opens in presentation mode plays by itself.
  useLayoutEffect(() => {
    if (!new URLSearchParams(location.search).has('present')) talk.pause()
  }, [talk])
  useClicker(talk)
  // The trail is drawn every frame, bypassing React.
  useEffect(() => {
    if (canvas.current === null) return
    const color = getComputedStyle(canvas.current).color
    return drawTrail(canvas.current, color, matchMedia('(prefers-reduced-motion: reduce)').matches)
  }, [])
  return (
    <aside ref={place} className="present" aria-label="Presentation">
      <canvas ref={canvas} className="present-trail" />
      {blank && (
        <button type="button" className="present-blank" onClick={() => actions.setPresenting('on')}>
          <span className="visually-hidden">The screen is dark: show it again (B)</span>
        </button>
      )}
      <div className="present-tools">
        <Key name="N" title="Speaker notes, in a window of their own" onClick={openNotes} label="Notes" />
        <Key name="B" title="Black out the screen" onClick={() => actions.setPresenting('blank')} label="Dark" />
        {!hasDock && (
          <Key name="Esc" title="End the presentation" onClick={() => actions.setPresenting(null)} label="End" />
        )}
      </div>
    </aside>
  )
}

function Key({ label, name, title, onClick }: { label: string; name: string; title: string; onClick(): void }) {
  return (
    <button type="button" className="button quiet" title={title} onClick={onClick}>
      {label} <kbd aria-hidden="true">{name}</kbd>
    </button>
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

/** A clicker's keys, wherever the focus is, before anything else on the page can take them. */
function useClicker(talk: Talk): void {
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent) => {
      const inDialog = event.target instanceof Element && event.target.closest('dialog, textarea, select') !== null
      if (inDialog || isTurnedOff(event) || event.ctrlKey || event.metaKey || event.altKey || !clicked(event, talk))
        return
      event.preventDefault()
      event.stopImmediatePropagation()
    }
    addEventListener('keydown', press, true)
    return () => removeEventListener('keydown', press, true)
  }, [talk])
}

function clicked({ key, timeStamp, target }: KeyboardEvent, talk: Talk): boolean {
  const { presenting } = useStore.getState()
  if (key.length === 1 && target instanceof HTMLInputElement && target.type === 'text') return false
  switch (key) {
    case 'PageDown':
      if (presenting === 'blank') actions.setPresenting('on')
      else talk.goOn(timeStamp)
      return true
    case 'PageUp':
      if (presenting === 'blank') actions.setPresenting('on')
      else talk.goBack()
      return true
    case 'b':
    case 'B':
      actions.setPresenting(presenting === 'blank' ? 'on' : 'blank')
      return true
    case 'n':
    case 'N':
      openNotes()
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
