import { existsSync } from 'node:fs'
import { extname } from 'node:path'
import { noSlidesReason, SLIDE_FORMATS, type SlideOptions, slidesProblem } from '../../features/run/slides.ts'
import { readScenarioText } from '../../files/scenario/scenario-text.ts'
import { BadInput, orBadInput, refuseProblem } from '../bad-input.ts'
import { expectOutput, fileOf, nameOf, readText, scenarioIn, sidesIn, tellNotes, writeOutput } from '../files.ts'
import { currentIo, INTERRUPTED } from '../io.ts'
import { lineText } from '../print.ts'
import { makeInBrowser, type PageGlobals } from './in-browser.ts'

interface Options extends Pick<SlideOptions, 'url' | 'theme' | 'notes'> {
  out?: string
}

/** `netsplit slides`: a story or lesson as a deck, made by the page in a browser without a window. */
export async function slidesCommand(args: readonly string[], { out = '', ...options }: Options): Promise<number> {
  const [given] = args
  if (given === undefined || args.length > 1) throw new BadInput(`expected one story or lesson, found ${args.length}`)
  const format = SLIDE_FORMATS.find((one) => `.${one}` === extname(out).toLowerCase())
  if (format === undefined)
    throw new BadInput(`--out: expected a file ending in .pptx or .pdf, found ${out ? `“${out}”` : 'none'}`)
  const wanted = { ...options, format }
  refuseProblem(slidesProblem(wanted), '--')
  const file = fileOf(given)
  const content = await lessonIn(await readText(file), file)
  await expectOutput(out, '--out')
  // Links name a built-in lesson, and carry any other in full.
  const scenario = file !== given && !existsSync(given) ? given : content
  const made = await makeInBrowser(slidesOnPage, { scenario, wanted }, { command: 'slides', unit: 'step' })
  if (made === null) return INTERRUPTED
  if (made.problem !== undefined) throw new BadInput(`${nameOf(file)}: ${made.problem}`)
  await writeOutput(out, '--out', made.bytes)
  currentIo().out(`${lineText(out)}: ${made.slides} slides, ${Math.ceil(made.bytes.length / 1_000)} kB\n`)
  if (made.warning) currentIo().err(`${made.warning}\n`)
  return 0
}

/** The content of a file that makes slides. Throws `BadInput` for any other. */
async function lessonIn(text: string, file: string): Promise<object> {
  const read = (await sidesIn(text, file)) ?? (await scenarioIn(text, file))
  tellNotes(file, read)
  const told = 'sides' in read ? { ...read.sides[0].scenario, ...read } : read.scenario
  const reason = noSlidesReason(told)
  if (reason !== null) throw new BadInput(`${nameOf(file)}: ${reason}; “netsplit render” saves a picture or a video`)
  return orBadInput(readScenarioText(text, file)).value as object
}

/** Runs in the browser. */
async function slidesOnPage({ scenario, wanted }: { scenario: string | object; wanted: SlideOptions }) {
  const { netsplit, onProgress } = globalThis as unknown as PageGlobals
  await netsplit.open(scenario)
  try {
    return { ...(await netsplit.slides({ ...wanted, onProgress })), problem: undefined }
  } catch (error) {
    return { file: new Blob(), slides: 0, warning: '', problem: (error as Error).message }
  }
}
