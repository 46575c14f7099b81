/** At 1280 × 720, this makes the stage's smallest text 20 px. */
const AT_720P = 1.45

const measure = (): number => Math.max(1, AT_720P * Math.min(innerWidth / 1280, innerHeight / 720))

/** Reading the window's size can force a layout, so it is read again only after a resize. */
let scale: number | null = null

/** The drawing scale of a presentation. It grows with the screen. */
export const presentingScale = (): number => (scale ??= measure())

/** A 1024 × 768 projector enlarges a reveal.js slide a little, so this gives 20 px there. */
const ON_SLIDE = 1.4

export const isOnSlide = (): boolean => document.documentElement.hasAttribute('data-slide')

/** Raises a stage's scale until its smallest text has 20 px in a hall. A scene still shrinks where it needs more room. */
export function hallScale(usual: number, isPresented: boolean): number {
  if (isPresented) return usual > 1 ? Math.max(usual, AT_720P) : usual
  return isOnSlide() ? ON_SLIDE : usual
}

export function onResize(listener: () => void): () => void {
  const changed = (): void => {
    scale = null
    listener()
  }
  addEventListener('resize', changed)
  return () => removeEventListener('resize', changed)
}
