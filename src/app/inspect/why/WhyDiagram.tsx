import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react'
import { createPortal, flushSync } from 'react-dom'
import type { CauseDiagram, CauseStep } from '../../../features/cause/diagram.ts'
import type { Explanation } from '../../../features/narration/explain.ts'
import { CauseFigure } from '../../../ui/cause/CauseFigure.tsx'
import { useSize } from '../../../ui/use-size.ts'
import { actions } from '../../core/actions.ts'
import { leaveWhyAt } from '../../core/answers/ask.ts'
import { useStore } from '../../core/store.ts'
import { useCauseHandles } from '../move/CauseHandles.tsx'
import { choose, Questions } from './Questions.tsx'
import type { Offered } from './use-questions.ts'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import { closeOnEscape } from '../../frame/controls/closing.tsx'
import './why-diagram.css'

interface WhyDiagramProps {
  question: string
  diagram: CauseDiagram | null
  /** The author's own reason. Without a diagram, they are the whole answer. */
  paragraphs: readonly string[]
  /** The question about each step. */
  further: Explanation['further']
  /** Null where the list of questions would be in the way. */
  offered: Offered | null
  stage: Element
  tools: ReactNode
}

const PHONE = 640
/** A narrower stage has no room for the list beside the diagram. */
const LEAST_WIDTH = 960

/** The answer to *Why?* in place of the stage, beside the list of questions. Escape closes it and restores focus. */
export function WhyDiagram({ question, diagram, paragraphs, further, offered, stage, tools }: WhyDiagramProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  // A lesson's words stay in sight.
  const [fillsScreen] = useState(() => innerWidth <= PHONE && !useStore.getState().scenario?.playback.isLocked)
  const isMenu = (useSize(dialog)?.width ?? stage.clientWidth) < LEAST_WIDTH
  const { moved, grips, handles } = useCauseHandles(diagram)
  const steps = useStepsShown(diagram?.steps.length ?? 0)
  const leave = useCover(dialog, stage)
  const close = () => leave(actions.closeDialog)
  const askAbout = (_: CauseStep, index: number) => {
    const next = offered && further[index]
    if (!next) return undefined
    return () => {
      // The button goes with its diagram.
      dialog.current?.querySelector('button')?.focus()
      choose(next)
    }
  }
  const heading = (
    <header>
      {moved && <h2 className="cause-question why-moved">{moved.question}</h2>}
      <div role="group" aria-label="The reason">
        <h2 className="cause-question">{question}</h2>
        {diagram && paragraphs.length > 0 && <p>{paragraphs.join(' ')}</p>}
      </div>
      <div data-picture="none">
        <IconButton icon="close" label="Close" title="Back to the stage (Esc)" onClick={close} />
        {diagram && tools}
      </div>
    </header>
  )
  return createPortal(
    <dialog
      ref={dialog}
      className="why-diagram covering-dialog"
      aria-label="Why?"
      data-menu={isMenu || undefined}
      onKeyDown={(event) => closeOnEscape(event, close)}
    >
      {diagram ? (
        <CauseFigure
          {...{ diagram, heading, steps, askAbout, moved, grips, handles }}
          onSeek={({ at }) => leave(() => leaveWhyAt(at))}
        />
      ) : (
        <Sentences {...{ heading, paragraphs }} />
      )}
      {offered && <Questions {...offered} current={moved ? null : question} isMenu={isMenu} />}
    </dialog>,
    fillsScreen ? document.body : stage,
  )
}

/** An answer that has no diagram. */
function Sentences({ heading, paragraphs }: { heading: ReactNode; paragraphs: readonly string[] }) {
  return (
    <div className="cause">
      {heading}
      <div className="why-sentences" role="status">
        {paragraphs.map((paragraph) => (
          <p key={paragraph}>{paragraph}</p>
        ))}
      </div>
    </div>
  )
}

/** Shows the dialog over the stage. The function that it returns closes it in the given way, and restores the focus. */
function useCover(dialog: RefObject<HTMLDialogElement | null>, stage: Element) {
  const before = useRef<Element | null>(null)
  // The covered stage must not take the focus or be read out.
  useEffect(() => {
    before.current ??= document.activeElement
    dialog.current?.show()
    const covered = [...stage.children].filter((child) => child !== dialog.current)
    for (const child of covered) child.toggleAttribute('data-covered', true)
    return () => covered.forEach((child) => child.toggleAttribute('data-covered', false))
  }, [dialog, stage])
  return (how: () => void) => {
    flushSync(how)
    if (before.current instanceof HTMLElement || before.current instanceof SVGElement) before.current.focus()
  }
}

const TURNS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ' ': 1, ArrowLeft: -1, PageUp: -1 }

/** In *Present*, each click or press of the clicker adds a step. After the last, the talk goes on. */
function useStepsShown(all: number): number {
  const isPresenting = useStore((s) => s.presenting !== null)
  const [shown, setShown] = useState(1)
  const turn = (event: Event, by: number) => {
    if (!isPresenting || by === 0) return
    if (shown + by < 1 || shown + by > all) return event.type === 'keydown' ? actions.closeDialog() : undefined
    event.preventDefault()
    event.stopImmediatePropagation()
    setShown(shown + by)
  }
  const isOnDiagram = ({ target }: Event) =>
    target instanceof Element && target.closest('.why-diagram .cause-body') !== null
  // Listeners on the window come before the talk's.
  useWindowEvent('keydown', (event) => turn(event, TURNS[event.key] ?? 0), { capture: true })
  useWindowEvent('click', (event) => turn(event, Number(isOnDiagram(event))), { capture: true })
  return isPresenting ? shown : all
}
