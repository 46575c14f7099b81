/** At 1280 × 720, this makes the stage's smallest text 20 px. */
const AT_720P = 1.45

/** The drawing scale of a presentation. It grows with the screen. */
export const presentingScale = (): number => Math.max(1, AT_720P * Math.min(innerWidth / 1280, innerHeight / 720))

export function onResize(listener: () => void): () => void {
  addEventListener('resize', listener)
  return () => removeEventListener('resize', listener)
}
