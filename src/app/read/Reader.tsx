import { type ComponentType, type ReactNode, useEffect, useMemo, useState } from 'react'
import { flushSync } from 'react-dom'
import { MotionRoot } from '../../ui/motion/MotionRoot.tsx'
import { loads, measures } from '../../ui/unsettled.ts'
import { useWindowEvent } from '../frame/controls/use-window-event.ts'
import type { Chapter } from './chapter.ts'
import { type Labs, LabsContext } from './figures/labs.ts'
import { loadLabs, pictures } from './figures/pictures.tsx'
import { moveToAppendices } from './text/Aside.tsx'
import { LiveContext, type Shared } from './text/live.ts'
import './print.css'

const NO_LABS: Labs = new Map()

interface Props {
  chapter: Chapter
  onComplete(): void
  ShareDialog: ComponentType<Shared & { chapter: Chapter; onClose(): void }>
  /** Its text, its lecture or a handout. */
  children: ReactNode
}

/** Brings a chapter's figures to life. */
export function Reader({ chapter, onComplete, ShareDialog, children }: Props) {
  const [labs, setLabs] = useState(NO_LABS)
  const [isComplete, setComplete] = useState(false)
  const [shared, share] = useState<Shared | null>(null)
  const section = useSection(chapter)
  useEffect(() => void loadLabs(chapter.figures).then(setLabs), [chapter])
  useEffect(() => {
    if (labs !== NO_LABS)
      void allLoaded()
        .then(() => setComplete(true))
        .then(onComplete)
  }, [labs, onComplete])
  useEffect(layOutForPaper, [])
  useEffect(goToAnchor, [])
  useWindowEvent('hashchange', goToAnchor)
  const live = useMemo(
    () => ({ section, isComplete, print: printWhenLoaded, share, pictures: labs === NO_LABS ? null : pictures }),
    [section, isComplete, labs],
  )
  return (
    <MotionRoot>
      <LabsContext value={labs}>
        <LiveContext value={live}>
          {children}
          {shared && <ShareDialog {...shared} chapter={chapter} onClose={() => share(null)} />}
        </LiveContext>
      </LabsContext>
    </MotionRoot>
  )
}

/**
 * The browser looks for the address's anchor before the text is there, and may not unfold an aside for it. A reader who
 * has scrolled stays in place.
 */
function goToAnchor(): void {
  const places = [...document.querySelectorAll('.chapter [id]')]
  const place = places.find(({ id }) => `#${encodeURIComponent(id)}` === location.hash)
  place?.closest('details')?.setAttribute('open', '')
  if (scrollY === 0) place?.scrollIntoView()
}

const printWhenLoaded = (): void => void allLoaded().then(() => print())

/** A part that has loaded may ask for more when it is drawn. */
async function allLoaded(): Promise<void> {
  do {
    await Promise.allSettled(loads)
    await new Promise((resolve) => setTimeout(resolve, 50))
  } while (loads.size > 0)
}

/** The browser lays out its sheets without telling the figures, so they take their size and colours just before. */
function layOutForPaper(): () => void {
  const { dataset } = document.documentElement
  let theme = dataset['theme']
  let moveBack = (): void => undefined
  const before = () => {
    moveBack = moveToAppendices()
    theme = dataset['theme']
    Object.assign(dataset, { theme: 'paper', printing: '' })
    flushSync(() => measures.forEach((measure) => measure()))
    for (const animation of document.getAnimations()) animation.cancel()
  }
  const after = () => {
    moveBack()
    dataset['theme'] = theme
    delete dataset['printing']
    measures.forEach((measure) => measure())
  }
  const stop = new AbortController()
  addEventListener('beforeprint', before, stop)
  addEventListener('afterprint', after, stop)
  return () => stop.abort()
}

/** The last section whose heading is above the middle of the window. */
function useSection({ sections }: Chapter): string {
  const [section, setSection] = useState('')
  useEffect(() => {
    const passed = new Set<string>()
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) passed[isIntersecting ? 'add' : 'delete'](target.id)
        setSection(sections.findLast(({ anchor }) => passed.has(anchor))?.anchor ?? '')
      },
      { rootMargin: '100000px 0px -50% 0px' },
    )
    for (const heading of document.querySelectorAll('.chapter h2[id]')) observer.observe(heading)
    return () => observer.disconnect()
  }, [sections])
  return section
}
