import type { Interval } from '../../base/space-time/time-scale.ts'
import { formatInstant, type Micros, SECOND } from '../../base/units.ts'

/** A stretch of a run, as a video or an animated image. */
export interface Clip extends Interval {
  format: ClipFormat
  /** Simulated seconds per second of video. */
  speed: number
  /** Replaces the run's captions. Empty for none. */
  caption?: string | undefined
}

/** What `window.netsplit.render` takes. */
export interface RenderOptions {
  format: 'png' | 'gif' | 'webm' | 'mp4'
  fromMs?: number
  toMs: number
  /** Simulated seconds per second; the page's speed by default. */
  speed?: number
  /** Replaces the run's captions. Empty for none. */
  caption?: string | undefined
  onProgress?: (done: number, frames: number) => void
}

export type ClipFormat = keyof typeof CLIP_FORMATS

/** A GIF counts time in hundredths of a second, so its rate must divide 100. */
export const CLIP_FORMATS = {
  mp4: { width: 1280, height: 720, fps: 30, mostSeconds: 600 },
  webm: { width: 1280, height: 720, fps: 30, mostSeconds: 600 },
  gif: { width: 960, height: 540, fps: 20, mostSeconds: 120 },
} as const

/** The usual speed of two labs side by side, in simulated seconds per second. */
export const SIDES_SPEED = 0.2

const LATEST: Micros = 24 * 60 * 60 * SECOND

export const secondsOf = ({ from, to, speed }: Omit<Clip, 'format'>): number => (to - from) / SECOND / speed

/** The instant of each frame. The first is at `from` and the last at `to`. */
export function instantsOf(clip: Clip): Micros[] {
  const count = Math.max(1, Math.round(secondsOf(clip) * CLIP_FORMATS[clip.format].fps))
  return Array.from({ length: count }, (_, i) => Math.round(clip.from + ((clip.to - clip.from) * i) / (count - 1 || 1)))
}

/** Names the field that is wrong, and the fix. Null if the clip can be made. */
export function clipProblem(clip: Clip): string | null {
  const { format, from, to, speed } = clip
  if (!(from >= 0)) return 'from: expected a time from 0 on'
  if (!(to > from)) return `to: expected a time after ${formatInstant(from)}, found ${formatInstant(to)}`
  if (to > LATEST) return 'to: expected at most 1440min'
  if (!(speed > 0 && speed < Infinity)) return 'speed: expected a number above 0, such as 0.05'
  const { mostSeconds } = CLIP_FORMATS[format]
  return secondsOf(clip) > mostSeconds
    ? `speed: the ${format} would last ${Math.ceil(secondsOf(clip))} s, and the limit is ${mostSeconds} s; raise the speed or choose a shorter stretch`
    : null
}

/** Two lines below the stage hold this many characters. */
export const MOST_CAPTION = 200

export function captionProblem(caption: unknown): string | null {
  if (caption === undefined) return null
  if (typeof caption !== 'string') return `caption: expected a text, or an empty one for none, found ${typeof caption}`
  return caption.length > MOST_CAPTION
    ? `caption: expected at most ${MOST_CAPTION} characters, found ${caption.length}`
    : null
}

/** The run's own speed, raised if the clip would last more than a minute. */
export const usualSpeed = (own: number, span: Micros): number =>
  span / SECOND / own <= 60 ? own : Number((span / SECOND / 60).toPrecision(2))
