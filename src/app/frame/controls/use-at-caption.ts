import { type RefObject, useLayoutEffect } from 'react'

/** A card lies `over` the caption's words, or just `above` them. */
export type CaptionPlace = 'over' | 'above'

const MARGIN = 8
const LEAST_WIDTH = 560

/** Tells a card's styles where the caption is. The card takes no room, so the stage keeps its layout. */
export function useAtCaption(card: RefObject<HTMLElement | null>, place: CaptionPlace | undefined): void {
  useLayoutEffect(() => {
    if (place === undefined) return
    const caption = document.querySelector('.caption')
    // A story's buttons stay free.
    const words = caption?.hasAttribute('data-tools') ? caption : caption?.querySelector('[data-words-top]')
    const follow = () => {
      const found = words?.getBoundingClientRect()
      const box = found?.height ? found : new DOMRect(0, innerHeight - MARGIN, innerWidth, 0)
      const width = Math.min(Math.max(box.width, LEAST_WIDTH), innerWidth - (innerWidth > 640 ? 40 : 2 * MARGIN))
      const left = Math.min(Math.max(MARGIN, box.left + (box.width - width) / 2), innerWidth - width - MARGIN)
      const bottom = Math.max(0, innerHeight - (place === 'over' ? box.bottom : box.top - MARGIN))
      const sizes = { left, width, bottom, height: place === 'over' ? box.height : 0 }
      for (const [name, value] of Object.entries(sizes)) card.current?.style.setProperty(`--card-${name}`, `${value}px`)
    }
    const observer = new ResizeObserver(follow)
    for (const element of [document.body, words]) if (element) observer.observe(element)
    follow()
    return () => observer.disconnect()
  }, [card, place])
}
