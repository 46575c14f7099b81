import { type KeyboardEvent, useDeferredValue } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useModal } from '../../frame/controls/use-modal.ts'
import type { Chapter } from '../../read/chapter.ts'
import { printedOf } from '../../read/slides/slide.ts'
import { SlideView } from '../../read/slides/SlideView.tsx'

import '../../frame/controls/whole-window.css'

interface Props {
  chapter: Chapter
  /** The slide on screen. */
  step: number
  onChoose(step: number): unknown
  onClose(): void
}

/** All slides, to skip to one. */
export function Overview({ chapter, step, onChoose, onClose }: Props) {
  const dialog = useModal()
  // The frames come first, and take keys at once.
  const isDrawn = useDeferredValue(true, false)
  const choose = (index: number) => {
    onChoose(index)
    onClose()
  }
  return (
    <dialog ref={dialog} className="whole-window lecture-overview" aria-label="All slides" onCancel={onClose}>
      <Button onClick={onClose}>Close</Button>
      <ol className="plain-list">
        {chapter.slides.map((slide, index) => (
          // oxlint-disable-next-line react/no-array-index-key -- the slides never change, and two may share a heading
          <li key={index}>
            <div inert>{isDrawn && <SlideView {...{ chapter, index }} slide={printedOf(slide)[0] ?? slide} />}</div>
            <button
              type="button"
              aria-label={`${index + 1}. ${slide.heading.markdown}`}
              aria-current={index === step}
              data-first={index === step || undefined}
              onClick={() => choose(index)}
              onKeyDown={(event) => moveFocus(event, index)}
            >
              <b>{index + 1}</b>
            </button>
          </li>
        ))}
      </ol>
    </dialog>
  )
}

function moveFocus(event: KeyboardEvent<HTMLElement>, index: number): void {
  const list = event.currentTarget.closest('ol') as HTMLElement
  const columns = getComputedStyle(list).gridTemplateColumns.split(' ').length
  const by = { ArrowLeft: -1, ArrowRight: 1, PageUp: -1, PageDown: 1, ArrowUp: -columns, ArrowDown: columns }[event.key]
  if (by === undefined) return
  event.preventDefault()
  list.querySelectorAll<HTMLElement>(':scope > li > button')[index + by]?.focus()
}
