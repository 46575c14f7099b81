import { extname } from 'node:path'
import { readFactor } from '../../base/typed/amounts.ts'
import { formatInstant, type Micros, toMs } from '../../base/units.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import {
  captionProblem,
  CLIP_FORMATS,
  clipProblem,
  instantsOf,
  type RenderOptions,
  SIDES_SPEED,
  usualSpeed,
} from '../../features/run/clip.ts'
import type { Scenario } from '../../files/scenario/scenario.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import { BadInput, orBadInput, refuseProblem } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { expectOutput, fileOf, readInstant, readText, scenarioIn, sidesIn, tellNotes, writeOutput } from '../files.ts'
import { currentIo, INTERRUPTED } from '../io.ts'
import { lineText } from '../print.ts'
import { makeInBrowser, type PageGlobals } from './in-browser.ts'

interface Options extends Given<'out' | 'from' | 'to' | 'speed'> {
  /** False for `--no-caption`. */
  caption?: string | false
}

/** What the times and the speed default to. */
interface Filmed {
  speed: number
  /** The first pause without `next` after an instant, or else the end. */
  keyMoment(after: Micros): Micros
}

const FORMATS = ['png', 'gif', 'webm', 'mp4'] as const

/** `netsplit render`: a scenario as a picture or a video, drawn by the page in a browser without a window. */
export async function renderCommand(args: readonly string[], options: Options): Promise<number> {
  const [given] = args
  if (given === undefined || args.length > 1) throw new BadInput(`expected one scenario, found ${args.length}`)
  const { out = '' } = options
  const format = FORMATS.find((one) => `.${one}` === extname(out).toLowerCase())
  if (format === undefined)
    throw new BadInput(`--out: expected a file ending in .png, .gif, .webm or .mp4, found ${out ? `“${out}”` : 'none'}`)
  const file = fileOf(given)
  const text = await readText(file)
  const { wanted, summary } = planOf(await filmedIn(text, file), format, options)
  const caption = options.caption === false ? '' : options.caption
  refuseProblem(captionProblem(caption), '--')
  await expectOutput(out, '--out')
  const scenario = orBadInput(readScenarioText(text, file)).value as object
  const made = await makeInBrowser(
    renderOnPage,
    { scenario, wanted: { ...wanted, caption } },
    {
      command: 'render',
      unit: 'frame',
      unable: `found no browser that encodes ${format === 'mp4' ? 'H.264' : 'WebM'}: run “npx playwright install chrome”, or choose another format`,
    },
  )
  if (made === null) return INTERRUPTED
  await writeOutput(out, '--out', made.bytes)
  currentIo().out(`${lineText(out)}: ${summary}, ${Math.ceil(made.bytes.length / 1_000)} kB\n`)
  return 0
}

async function filmedIn(text: string, file: string): Promise<Filmed> {
  const sided = await sidesIn(text, file)
  if (sided === null) {
    const { lab, scenario } = await scenarioIn(text, file)
    tellNotes(file, { scenario })
    return { speed: scenario.speed ?? lab.defaults.speed, keyMoment: (after) => keyMoment(lab, scenario, after) }
  }
  tellNotes(file, sided)
  // Both sides follow one script, whose parts all have times.
  const { script, speed } = sided.sides[0].scenario
  const stops = sided.steps.at(-1)?.endsStory
    ? script.slice(-1).map(({ at }) => (at ?? 1) - 1)
    : script.flatMap(({ at, pause, next }) => (pause && !next ? [at ?? 0] : []))
  return { speed: speed ?? SIDES_SPEED, keyMoment: (after) => stops.find((at) => at > after) ?? sided.until }
}

function planOf(filmed: Filmed, format: RenderOptions['format'], options: Options) {
  const from = readInstant(options.from, '--from')
  const end = readInstant(options.to, '--to')
  if (format === 'png') {
    const at = end ?? from ?? filmed.keyMoment(-1)
    if (options.speed !== undefined || (from !== null && end !== null))
      currentIo().err(`A picture shows one instant, so only ${formatInstant(at)} is used.\n`)
    return { wanted: { format, toMs: toMs(at) }, summary: `2560 × 1440, at ${formatInstant(at)}` }
  }
  const to = end ?? filmed.keyMoment(from ?? 0)
  const own = usualSpeed(filmed.speed, to - (from ?? 0))
  const clip = { format, from: from ?? 0, to, speed: options.speed === undefined ? own : readFactor(options.speed) }
  refuseProblem(clipProblem(clip), '--')
  const { width, height, fps } = CLIP_FORMATS[format]
  const frames = instantsOf(clip).length
  return {
    wanted: { format, fromMs: toMs(clip.from), toMs: toMs(to), speed: clip.speed },
    summary: `${width} × ${height}, ${frames} frames, ${(frames / fps).toFixed(1)} s`,
  }
}

function keyMoment(lab: AnyLab, { run, script, steps, until }: Scenario, after: Micros): Micros {
  // A story in beats is filmed up to the last beat of its first run.
  const last = steps.at(-1)?.endsStory && steps.findLast((step) => step.run === 0)?.part
  const isStop = (index: number) => index === last || (script[index]?.pause && !script[index].next)
  if (!script.some((_, index) => isStop(index))) return until
  const timeline = new Timeline(lab, run, { script, spacing: 0 })
  timeline.seek(until)
  return timeline.fired.find(({ index, at }) => at > after && isStop(index))?.at ?? until
}

/** Runs in the browser. Null if it cannot encode the format. */
async function renderOnPage({ scenario, wanted }: { scenario: object; wanted: RenderOptions }) {
  const { netsplit, onProgress } = globalThis as unknown as PageGlobals
  await netsplit.open(scenario)
  try {
    return { file: await netsplit.render({ ...wanted, onProgress }) }
  } catch (error) {
    if (error instanceof Error && error.cause === 'codec') return null
    throw error
  }
}
