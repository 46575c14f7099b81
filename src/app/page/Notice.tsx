import { useEffect, useLayoutEffect, useRef } from 'react'
import { actions } from '../core/actions.ts'
import type { Tone } from '../core/state.ts'
import { useStore } from '../core/store.ts'
import { useMark } from '../../ui/use-mark.ts'
import { hasTrouble, useTrouble } from '../../storage/trouble.ts'
import { StorageAlert } from '../frame/storage/StorageAlert.tsx'
import { hidesRun } from '../core/mode.ts'
import { Button, IconButton } from '../../ui/controls/buttons.tsx'
import './notice.css'

/** Long enough to read a sentence twice. Errors stay until dismissed. */
const LASTS_MS = 8000

/** A notice with more characters does not fit the caption's second line. */
const BRIEF = 90
/** A notice with more characters leaves no room for the steps beside it. */
const SHORT = 32

/** Shows non-blocking notices, never over the stage. */
export function Notice() {
  const { plain, bad } = useStore((s) => s.notices)
  // Dismiss plain notices after a delay.
  useEffect(() => {
    if (plain === null) return
    const timer = setTimeout(() => actions.hush('plain'), LASTS_MS)
    return () => clearTimeout(timer)
  }, [plain])
  const place = useRef<HTMLDivElement>(null)
  const seesCaption = useStore((s) => s.dialog === null && !s.embedded)
  const isInFront = useStore((s) => !s.embedded && (s.dialog === null || hidesRun(s)))
  const isTroubled = useTrouble(hasTrouble) && isInFront
  useMark(
    place,
    'data-brief-notice',
    seesCaption && !isTroubled && bad === null && plain !== null && plain.length <= BRIEF,
  )
  useMark(place, 'data-short-notice', plain !== null && plain.length <= SHORT)
  const isShown = (plain ?? bad) !== null || isTroubled
  useLayoutEffect(() => (isShown && place.current ? makeRoom(place.current) : undefined), [isShown])
  return (
    <div ref={place} className="notice-place">
      <div role="status">{plain !== null && <Words text={plain} tone="plain" />}</div>
      <div role="alert">
        {bad !== null && <Words text={bad} tone="bad" />}
        {isInFront && <StorageAlert isInAlert />}
      </div>
    </div>
  )
}

/** The stage begins below notices that float at the top, and the steps beside a brief one. Returns the undo. */
function makeRoom(place: HTMLElement): () => void {
  const { style } = place.parentElement as HTMLElement
  const measure = () => {
    style.setProperty('--notice-width', `${place.offsetWidth}px`)
    style.setProperty('--notice-room', `${getComputedStyle(place).position === 'fixed' ? place.offsetHeight : 0}px`)
  }
  const observer = new ResizeObserver(measure)
  observer.observe(place)
  return () => {
    observer.disconnect()
    style.removeProperty('--notice-width')
    style.removeProperty('--notice-room')
  }
}

function Words({ text, tone }: { text: string; tone: Tone }) {
  const offer = useStore((s) => (s.offer?.text === text ? s.offer : null))
  const take = () => {
    actions.hush(tone)
    offer?.take()
  }
  return (
    <p className="notice" data-tone={tone}>
      <span>{text}</span>
      {offer !== null && (
        <Button className="small" onClick={take}>
          {offer.label}
        </Button>
      )}
      <IconButton icon="close" className="quiet" label="Close this notice" onClick={() => actions.hush(tone)} />
    </p>
  )
}
