import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import type { Caption } from '../../../ui/lab-view.ts'
import { CaptionView } from './CaptionView.tsx'

/** Puts the caption into an element that is being filmed or drawn. */
export function filmCaption(place: Element): { show(words: Caption): void; remove(): void } {
  const box = Object.assign(document.createElement('div'), { className: 'film-caption', ariaHidden: 'true' })
  const root = createRoot(place.appendChild(box))
  return {
    show: ({ text = '', hint, tone }) => flushSync(() => root.render(<CaptionView {...{ text, hint, tone }} />)),
    remove() {
      root.unmount()
      box.remove()
    },
  }
}
