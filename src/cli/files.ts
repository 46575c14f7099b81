import { createReadStream, existsSync, readFileSync } from 'node:fs'
import { mkdir, readFile, stat, writeFile } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { decodeText } from '../base/decode-text.ts'
import { type Micros, parseDuration, toMs } from '../base/units.ts'
import { parseInstant, parseWhole, parseWholeRange } from '../base/typed/amounts.ts'
import type { AnyLab } from '../features/definition/definition.ts'
import { notesOf, readScenarioFile, readSidesFile } from '../files/scenario/scenario-file.ts'
import { type OpenedFile, readOpenedFile } from '../files/scenario/opened-file.ts'
import type { Scenario, ScenarioChange } from '../files/scenario/scenario.ts'
import type { Sided } from '../files/comparison/sides.ts'
import { MAX_TRACE_FILE } from '../files/trace/ndjson.ts'
import { sizeProblem } from '../files/scenario/limits.ts'
import { BadInput, orBadInput, refuseProblem } from './bad-input.ts'
import { didYouMeanScenario } from './built-in.ts'
import { home } from './home.ts'
import { currentIo } from './io.ts'
import { labsWithPrograms } from './program/labs.ts'
import { FOLDERS } from './replay.ts'
import { warningsIn } from '../files/scenario/scenario-text.ts'
import { complain } from './print.ts'

/** Parses a scenario file's text. Throws `BadInput` if it is invalid. */
export async function scenarioIn(
  text: string,
  file: string,
  change: ScenarioChange = {},
): Promise<{ lab: AnyLab; scenario: Scenario }> {
  return orBadInput(await readScenarioFile(labsWithPrograms(), text, nameOf(file), change))
}

/** Says what the reader has assumed about a user's given states. */
export function tellNotes(file: string, read: Sided | { scenario: Scenario }): void {
  if (!resolve(file).startsWith(home.labs)) for (const note of notesOf(read)) complain(`note: ${nameOf(file)} ${note}`)
}

/** Parses a two-sided comparison; null if the text is not one. */
export async function sidesIn(text: string, file: string, change: { seed?: number } = {}): Promise<Sided | null> {
  const read = await readSidesFile(labsWithPrograms(), text, nameOf(file), change)
  return read && orBadInput(read)
}

/** Resolves a path or, if it does not exist, a built-in scenario id such as `raft/leader-crash`. */
export function fileOf(given: string): string {
  const named = /^([\w-]+)\/([\w-]+)$/.exec(given)
  if (existsSync(given) || named === null) return given
  const [, lab = '', name = ''] = named
  const places = [home.labs, home.comparisons].flatMap((root) =>
    FOLDERS.flatMap((folder) => ENDINGS.map((ending) => join(root, lab, folder, name + ending))),
  )
  return places.find((path) => existsSync(path)) ?? given
}

const ENDINGS = ['.json', '.yaml', '.yml']

/** Resolves a folder path or, if it does not exist, the name of a lab or comparison. */
export function folderOf(given: string): string {
  if (existsSync(given) || !/^[\w-]+$/.test(given)) return given
  return [home.labs, home.comparisons].map((root) => join(root, given)).find((own) => existsSync(own)) ?? given
}

export const packageVersion = (): string =>
  (JSON.parse(readFileSync(home.manifest, 'utf8')) as { version: string }).version

/** The file argument that means standard input. */
export const STDIN = '-'

/** A file's name in messages. */
export const nameOf = (file: string): string => (file === STDIN ? 'standard input' : file)

/** Reads a file the same way as the page does. `-` is standard input. */
export async function openFile(file: string, expected = A_SCENARIO): Promise<OpenedFile> {
  const opened = orBadInput(readOpenedFile(await bytesOf(file, expected), nameOf(file)))
  if (opened.type === 'scenario') warnOfText(opened.text, file)
  return opened
}

export function warnOfText(text: string, file: string): void {
  for (const warning of warningsIn(text, nameOf(file))) complain(`warning: ${warning}`)
}

/** The text of a course, an assignment or one of their parts. */
export async function readTeachersText(file: string, expected: string): Promise<string> {
  const bytes = await bytesOf(file, expected)
  refuseProblem(sizeProblem(nameOf(file), 'a file', bytes.length))
  return orBadInput(decodeText(bytes, nameOf(file)))
}

/** The text of a scenario file. */
export async function readText(file: string): Promise<string> {
  const opened = await openFile(file)
  if (opened.type === 'scenario') return opened.text
  throw new BadInput(`${nameOf(file)}: expected a scenario, found ${KINDS[opened.type]}`)
}

export const KINDS = {
  run: 'a saved run',
  recording: 'a recording, which netsplit run takes',
  trace: 'a trace',
  history: 'a history',
  config: 'a list of settings',
  script: 'SQL, which netsplit run takes',
} as const

/** Reads a file or standard input. Throws `BadInput`, naming what was `expected`, if the file is missing. */
export async function bytesOf(file: string, expected = A_SCENARIO): Promise<Uint8Array> {
  if (file === STDIN) return await readLimited(currentIo().stdin(), file)
  try {
    const found = await stat(file)
    refuseProblem(sizeProblem(file, 'a file', found.size, MAX_TRACE_FILE))
    // A pipe or a device has no size.
    return found.isFile() ? await readFile(file) : await readLimited(createReadStream(file), file)
  } catch (error) {
    if (error instanceof BadInput) throw error
    const { code } = error as NodeJS.ErrnoException
    const near = code === 'ENOENT' && expected === A_SCENARIO ? didYouMeanScenario(file) : ''
    throw new BadInput(`${file}: expected ${expected}, found ${FOUND[code ?? ''] ?? `an error (${code})`}${near}`)
  }
}

/** Reads a stream, which may be endless, up to the size limit. */
async function readLimited(stream: AsyncIterable<Uint8Array>, file: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stream) {
    size += chunk.length
    if (size > MAX_TRACE_FILE)
      throw new BadInput(`${nameOf(file)}: expected at most ${MAX_TRACE_FILE / 1e6} MB, found more and stopped reading`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

const A_SCENARIO = 'a file with a scenario, or the name of a ready-made one such as raft/leader-crash'

/** Creates a folder and its parents. Throws `BadInput` on failure. */
export async function makeFolder(folder: string, option: string): Promise<void> {
  try {
    await mkdir(folder, { recursive: true })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    const found = code === 'EEXIST' || code === 'ENOTDIR' ? 'a file' : `an error (${code})`
    throw new BadInput(`${option}: expected a folder to write into, found ${found} at “${folder}”`)
  }
}

/** Validates the path of an output file up front, so that a bad path does not waste a long run. */
export async function expectOutput(path: string | undefined, option: string): Promise<void> {
  if (path === undefined) return
  await makeFolder(dirname(path), option)
  if ((await stat(path).catch(() => null))?.isDirectory() === true)
    throw new BadInput(`${option}: expected a file to write, found a folder at “${path}”`)
}

export async function writeOutput(path: string, option: string, content: string | Uint8Array): Promise<void> {
  await expectOutput(path, option)
  await writeFile(path, content).catch((error: NodeJS.ErrnoException) => {
    throw new BadInput(`${option}: “${path}” cannot be written (${error.code})`)
  })
}

const FOUND: Record<string, string> = { ENOENT: 'none', EISDIR: 'a folder', EACCES: 'one that may not be read' }

const LAST_SEED = 4_294_967_295

export function readWhole(text: string, option: string, least: number, most?: number): number {
  const value = parseWhole(text, least, most)
  if (value !== null) return value
  const limit = most === undefined ? '' : ` to ${most}`
  throw new BadInput(`${option}: expected a whole number from ${least}${limit}, found “${text}”`)
}

export const readSeed = (text: string, option: string): number => readWhole(text, option, 0, LAST_SEED)

/** Parses `--jobs`. The default is the number of cores. */
export const readJobs = (text: string | undefined): number =>
  text === undefined ? availableParallelism() : readWhole(text, '--jobs', 1, 999)

/** `--seeds A..B` */
export function readSeeds(text: string): { first: number; last: number } {
  const seeds = parseWholeRange(text, LAST_SEED)
  if (seeds !== null) return seeds
  throw new BadInput(
    `--seeds: expected two seeds from 0 to ${LAST_SEED}, the smaller first, as in “1..200”, found “${text}”`,
  )
}

export function readInstant(text: string | undefined, option: string): Micros | null {
  if (text === undefined) return null
  const instant = parseInstant(text)
  if (instant !== null) return instant
  throw new BadInput(`${option}: expected a time with its unit, such as 1.5s, found “${text}”`)
}

/** Parses `--time` into milliseconds. Being real time, it also takes `m` for minutes, and sums such as `1h30m`. */
export function readTime(text: string | undefined): number {
  if (text === undefined) return Infinity
  const parts = text.trim().split(/(?<=[hmnrs])\s*(?=\d)/i)
  const time = parts.reduce((sum, part) => sum + (parseDuration(part.replace(/m$/i, 'min')) ?? Number.NaN), 0)
  if (time > 0) return toMs(time)
  throw new BadInput(`--time: expected a time with its unit (s, m or h), such as 30s, 10m or 1h30m, found “${text}”`)
}
