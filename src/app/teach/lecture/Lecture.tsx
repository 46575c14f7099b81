import { use, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { ok } from '../../../base/result.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { replaceAddress } from '../../core/address/entries.ts'
import { stopIndex } from '../../core/stops/list.ts'
import type { StopPlayer } from '../../core/stops/player.ts'
import { useStore } from '../../core/store.ts'
import { useStopPlayer } from '../../frame/caption/use-stop-player.ts'
import { chapterAddress, lectureAddress } from '../../frame/catalogue/chapters.ts'
import { isTakenBy, watchClicks } from '../../frame/controls/taken-keys.ts'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import type { Chapter } from '../../read/chapter.ts'
import type { Slide } from '../../read/slides/slide.ts'
import { SlideView } from '../../read/slides/SlideView.tsx'
import { LiveContext } from '../../read/text/live.ts'
import { Key, Presenter } from '../present/Presenter.tsx'
import { stopsTalk } from '../present/talk.ts'
import { lectureStops, readSlide } from './lecture-stops.ts'
import { Overview } from './Overview.tsx'
import './lecture.css'

/** A chapter's slides, under the clicker. */
export function Lecture({ chapter }: { chapter: Chapter }) {
  const { name, title, slides } = chapter
  const stops = useMemo(() => lectureStops(slides), [slides])
  const [first] = useState(() => readSlide(new URLSearchParams(location.search).get('slide'), slides.length))
  const [index, show] = useState(first.ok ? stopIndex(stops, first.value) : 0)
  const [problem, setProblem] = useState(first.ok ? '' : first.error)
  const [hasOverview, setOverview] = useState(false)
  const player = useStopPlayer({ stops, index, show })
  const { step = 0, page = 0 } = player.stop ?? {}
  const slide = slides[step] as Slide
  const talk = useMemo(() => stopsTalk(title), [title])
  const link = useMemo(() => async () => ok(`${lectureAddress(name)}&slide=${step + 1}`), [name, step])
  usePresenting(name)
  useSlideInAddress(step)
  const live = use(LiveContext)
  const save = () => live?.share({ lecture: true, picture: slide.blocks.find((one) => one.type === 'figure') })
  useKeys(player, () => setOverview(true), save)
  const tools = (
    <>
      <Key name="O" label="All slides" title="Skip to a slide" onClick={() => setOverview(true)} />
      {document.fullscreenEnabled && <Key name="F" label="Full screen" title="Fill the screen" onClick={fillScreen} />}
      <Key name="Q" label="QR code" title="A link to this slide" onClick={() => actions.setPresenting('qr')} />
      <Key name="S" label="Save" title="Save as PDF, PowerPoint or Markdown" onClick={save} />
    </>
  )
  return (
    <div className="lecture">
      <main aria-busy={live?.isComplete !== true}>
        <h1 className="visually-hidden">{title}: the lecture</h1>
        <SlideView key={step} {...{ chapter, slide }} index={step} click={page} />
        <p className="visually-hidden" role="status">
          Slide {step + 1}: {player.stop?.title}
        </p>
      </main>
      <Presenter {...{ talk, link, tools }} onProblem={setProblem} onHelp={explainHosting}>
        <Ways player={player} place={`${step + 1} of ${slides.length}`} onOverview={() => setOverview(true)} />
        {problem && (
          <Button className="lecture-problem" onClick={() => setProblem('')}>
            <span role="alert">{problem}</span> ✕
          </Button>
        )}
      </Presenter>
      {hasOverview && <Overview {...{ chapter, step }} onChoose={player.goTo} onClose={() => setOverview(false)} />}
    </div>
  )
}

const fillScreen = (): void => void document.documentElement.requestFullscreen?.().catch(() => undefined)

const explainHosting = (): void => void window.open('?manual=TEACHING#host-the-page', '_blank', 'noopener')

interface WaysProps {
  player: StopPlayer
  place: string
  onOverview(): void
}

/** For a reader without a clicker. It takes the place of the slide's number. */
const Ways = ({ player: { back, next }, place, onOverview }: WaysProps) => (
  <nav className="lecture-ways" aria-label="Slides">
    <span aria-hidden="true">{place}</span>
    <Button aria-disabled={!back} onClick={back}>
      Back
    </Button>
    <Button onClick={onOverview}>All slides</Button>
    <Button aria-disabled={!next} onClick={next}>
      Next
    </Button>
  </nav>
)

/** Ending the presentation leads to the chapter's text. The browser's Back returns to the slide. */
function usePresenting(name: string): void {
  useLayoutEffect(() => {
    actions.setPresenting('on')
    return useStore.subscribe(({ presenting }) => {
      if (presenting !== null) return
      actions.setPresenting('on')
      location.assign(chapterAddress(name))
    })
  }, [name])
}

function useSlideInAddress(step: number): void {
  useEffect(() => {
    const others = location.search.replaceAll(/&slide\b[^&]*/g, '')
    replaceAddress(`${others}&slide=${step + 1}`)
  }, [step])
}

/** The player has the arrow keys, and the presenter the clicker's. */
function useKeys({ next, goTo }: StopPlayer, showOverview: () => void, save: () => void): void {
  useEffect(watchClicks, [])
  useWindowEvent('keydown', (event) => {
    const keys: Partial<Record<string, () => unknown>> = {
      ' ': () => next?.(),
      home: () => goTo(0),
      end: () => goTo(-1),
      o: showOverview,
      f: fillScreen,
      s: save,
    }
    const meaning = keys[event.key.toLowerCase()]
    if (meaning === undefined || event.ctrlKey || event.metaKey || event.altKey || isTakenBy(event)) return
    event.preventDefault()
    meaning()
  })
}
