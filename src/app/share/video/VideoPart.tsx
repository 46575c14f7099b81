import { useEffect, useId, useRef, useState } from 'react'
import { parseInstant, readFactor } from '../../../base/typed/amounts.ts'
import { fail, ok, type Result } from '../../../base/result.ts'
import { formatInstant, type Micros, SECOND } from '../../../base/units.ts'
import { type Clip, type ClipFormat, clipProblem, secondsOf, usualSpeed } from '../../../features/run/clip.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useStore } from '../../core/store.ts'
import { Progress } from '../exports/DeckFields.tsx'
import { CaptionChoice } from './CaptionChoice.tsx'
import { videoFormat, whyNoEncoder } from './codecs.ts'
import { type MakeFile, useExport } from '../exports/use-export.ts'
import './video-part.css'

const FIELDS = { from: 'From', to: 'To', speed: 'Speed' } as const
type Typed = Record<keyof typeof FIELDS, string>

interface VideoPartProps {
  at: Micros
  /** The end of the run, if it has one. */
  until?: Micros
  /** Builds a file name with this extension. */
  name(extension: string): string
}

/** Exports a stretch of the run as a video or GIF. It starts out as everything up to the displayed moment. */
export function VideoPart({ at, until = Infinity, name }: VideoPartProps) {
  const heading = useId()
  const [typed, setTyped] = useState(() => firstChoice(at, until))
  const [caption, setCaption] = useState<string>()
  const video = useVideoFormat()
  const canvas = useRef<HTMLCanvasElement>(null)
  const { progress, said, setSaid, start, cancel } = useExport()
  const record = async (clip: Clip, watcher: Parameters<MakeFile>[0]) => {
    const file = await (await import('./record.ts')).recordClip(clip, { canvas: canvas.current, ...watcher })
    return { name: name(clip.format), file, says: ` (${(file.size / 1e6).toFixed(1)} MB).` }
  }
  const make = (format: ClipFormat) => {
    const clip = readClip(typed, format)
    if (clip.ok) void start((watcher) => record({ ...clip.value, caption }, watcher), '')
    else setSaid(`${clip.error}.`)
  }
  const planned = readClip(typed, 'webm')
  return (
    <section aria-labelledby={heading}>
      <h3 id={heading}>Video of a stretch</h3>
      <fieldset className="row share-video" disabled={progress !== null}>
        {(['from', 'to', 'speed'] as const).map((key) => (
          <label key={key}>
            {FIELDS[key]}
            <input
              className="input"
              value={typed[key]}
              onChange={({ target }) => setTyped({ ...typed, [key]: target.value })}
            />
          </label>
        ))}
        <Button disabled={!video} onClick={() => video && make(video)}>
          {video === 'webm' ? 'WebM' : 'MP4'}
        </Button>
        <Button onClick={() => make('gif')}>GIF</Button>
        <CaptionChoice label="Caption of the video" onChange={setCaption} />
      </fieldset>
      <p className="dim share-says">
        {planned.ok && `${secondsOf(planned.value).toFixed(1)} s of video, 16:9. `}
        Times are simulated; the speed is simulated seconds per second.
        {video === 'webm' && ` ${whyNoEncoder('mp4')} It makes WebM instead.`}
        {video === null && ` ${whyNoEncoder('mp4')} A GIF still works.`}
      </p>
      <Progress label="Frames made" {...{ progress, cancel }}>
        <canvas ref={canvas} aria-hidden="true" />
      </Progress>
      <p role="status">{said}</p>
    </section>
  )
}

/** Undefined until it is known; null if the browser has no encoder. */
function useVideoFormat(): 'mp4' | 'webm' | null | undefined {
  const [format, setFormat] = useState<'mp4' | 'webm' | null>()
  useEffect(() => void videoFormat().then(setFormat), [])
  return format
}

function firstChoice(at: Micros, until: Micros): Typed {
  const { speed: shown, lab } = useStore.getState()
  const speed = shown < Infinity ? shown : (lab?.engine.defaults.speed ?? 1)
  // At the start of a run, offer its first ten seconds.
  const to = at / SECOND / speed >= 1 ? at : Math.min(until, 10 * SECOND * speed)
  return { from: '0 s', to: formatInstant(to), speed: String(Number(usualSpeed(speed, to).toPrecision(3))) }
}

function readClip(typed: Typed, format: ClipFormat): Result<Clip> {
  // The fields show seconds with three decimals, so “4,236 s” has a decimal comma.
  const timeOf = (text: string) => parseInstant(text.replace(/,(?=\d+\s*s)/, '.'))
  const from = timeOf(typed.from)
  const to = timeOf(typed.to)
  if (from === null || to === null)
    return fail(`${from === null ? 'From' : 'To'}: expected a time with its unit, such as 1.5 s or 200 ms`)
  const clip = { format, from, to, speed: readFactor(typed.speed) }
  const problem = clipProblem(clip)
  return problem === null ? ok(clip) : fail(problem.replace(/^./, (letter) => letter.toUpperCase()))
}
