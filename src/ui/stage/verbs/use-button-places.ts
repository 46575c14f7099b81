import { type RefObject, useEffect, useRef } from 'react'
import { afterFirstPaint, useLate } from '../../later.ts'
import { deferredLayouts } from '../../unsettled.ts'

const load = afterFirstPaint(async () => (await import('./button-places.ts')).placeButtons)

/** Measuring forces a layout, so it happens at most this often. */
const EVERY_MS = 400

/** Checks the buttons soon after each render, and again when the marks have come to rest. */
export function useButtonPlaces(stage: RefObject<Element | null>): void {
  const checks = useRef({ left: 0, timer: 0 })
  const place = useLate(load, true)
  useEffect(() => {
    if (place === null) return
    const now = checks.current
    const layOut = () => void (stage.current && place(stage.current))
    const check = () => {
      layOut()
      now.timer = --now.left > 0 ? window.setTimeout(check, EVERY_MS) : 0
    }
    now.left = 2
    now.timer ||= window.setTimeout(check)
    deferredLayouts.add(layOut)
    return () => void deferredLayouts.delete(layOut)
  })
}
