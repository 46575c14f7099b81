import type { Micros } from '../../../base/units.ts'
import { type Clip, CLIP_FORMATS, clipProblem, instantsOf } from '../../../features/run/clip.ts'
import { drawImage, type ExportedImage } from '../image-export/draw.ts'
import { canEncode, whyNoEncoder } from './codecs.ts'
import type { Encoder } from './encoder.ts'
import { type Frame, Strip } from './strip.ts'
import { inStudio } from './studio.ts'

export interface Watcher {
  /** Shows each frame as it is made. */
  canvas?: HTMLCanvasElement | null
  onProgress?(done: number, frames: number): void
  signal?: AbortSignal
}

/** Films a stretch of the page's run, frame by frame in simulated time. Rejects with a sentence for the user. */
export async function recordClip(clip: Clip, { canvas, onProgress, signal }: Watcher = {}): Promise<Blob> {
  const problem = clipProblem(clip)
  if (problem !== null) throw new Error(problem)
  const instants = instantsOf(clip)
  const film = async (camera: Camera): Promise<void> => {
    for (const [i, at] of instants.entries()) {
      await camera.shoot(at)
      signal?.throwIfAborted()
      onProgress?.(i + 1, instants.length)
    }
  }
  return await record(clip, film, canvas)
}

/** Adds frames to a video. A `title` replaces the run's caption. */
export interface Camera {
  shoot(at: Micros, title?: string): Promise<void>
  /** Stays at an instant for this much of the video. */
  hold(at: Micros, title: string, ms: number): Promise<void>
}

/** A picture whose instant stands still has ended its transitions after this many seconds. */
const STILL_SECONDS = 1

export async function record(
  { format, caption }: Pick<Clip, 'format' | 'caption'>,
  film: (camera: Camera) => Promise<void>,
  canvas?: HTMLCanvasElement | null,
): Promise<Blob> {
  const { width, height, fps, mostSeconds } = CLIP_FORMATS[format]
  const sheet = Object.assign(canvas ?? document.createElement('canvas'), { width, height })
  const pen = sheet.getContext('2d', { alpha: false, willReadFrequently: true }) as CanvasRenderingContext2D
  const encoder = await encoderFor(format, pen)
  const ready: Frame[] = []
  const encodeNext = async (): Promise<void> => {
    const frame = ready.shift()
    if (frame === undefined) return
    frame(pen)
    await encoder.add()
  }
  try {
    await inStudio(caption, async (studio) => {
      let strip = new Strip(studio.root)
      let done = 0
      let repeats = 0
      let last = ''
      const addFrame: Camera['shoot'] = async (at, title) => {
        repeats = title !== undefined && last === `${at} ${title}` ? repeats + 1 : 0
        last = `${at} ${title}`
        if (repeats >= STILL_SECONDS * fps) return strip.repeat()
        await studio.show(at, 1_000 / fps, title)
        if (done === 0) await studio.settle()
        strip.add()
      }
      const shoot: Camera['shoot'] = async (at, title) => {
        if (done >= mostSeconds * fps)
          throw new Error(`the ${format} would last over ${mostSeconds} s; remove some actions`)
        // An earlier frame is encoded while this one waits for the engine and the page.
        await Promise.all([addFrame(at, title), encodeNext()])
        done++
        if (!strip.isFull) return
        ready.push(...(await strip.frames(sheet)))
        strip = new Strip(studio.root)
      }
      const hold: Camera['hold'] = async (at, title, ms) => {
        for (let frame = 0; frame < (ms * fps) / 1_000; frame++) await shoot(at, title)
      }
      await film({ shoot, hold })
      ready.push(...(await strip.frames(sheet)))
    })
    while (ready.length > 0) await encodeNext()
  } catch (error) {
    await encoder.cancel?.()
    throw error
  }
  return await encoder.finish()
}

async function encoderFor(format: Clip['format'], pen: CanvasRenderingContext2D): Promise<Encoder> {
  const { fps } = CLIP_FORMATS[format]
  if (format === 'gif') return (await import('./gif.ts')).gifEncoder(pen, fps)
  if (!(await canEncode(format))) throw new Error(whyNoEncoder(format), { cause: 'codec' })
  return await (await import('./movie.ts')).movieEncoder(pen.canvas, format, fps)
}

/** The stage and its caption as one 16:9 picture, at an instant or at the displayed moment. */
export const recordStill = (title: string, caption?: string, at?: Micros): Promise<ExportedImage> =>
  inStudio(caption, async (studio) => {
    if (at !== undefined) await studio.show(at, 0)
    await studio.settle()
    return await drawImage(studio.root, title, 0)
  })
