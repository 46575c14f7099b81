import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { type Sandbox, SetupError, type Suite } from '../suite.ts'
import { KINDS, type Level, LEVELS, missingConstructs, randomCase } from './cases.ts'
import { Player } from './player.ts'
import { startPostgres } from './server.ts'
import { type Case, labTranscript, scriptOf, type Transcript, waitsOrFails } from './transcript.ts'

const OPTIONS = {
  seeds: { type: 'string', default: '1..3000' },
  cache: { type: 'string' },
  record: { type: 'boolean' },
} as const

/** A case that differs is repeated up to this often, to see whether PostgreSQL agrees with itself. */
const REPEATS = 30
/** The suite stops after this many, because each takes all its repeats. */
const MAX_DIFFERENCES = 30
const RECORDED = 200
const SHOWN_DIFFERENCES = 3

/** `varies`: PostgreSQL's answers differ between repeats, and the lab's are among them. `varies otherwise`: they are not. */
type Verdict = 'same' | 'varies' | 'varies otherwise' | 'different'

interface Result {
  readonly seed: number
  readonly level: Level
  readonly script: string
  readonly lab: Transcript
  readonly real: readonly Transcript[]
  readonly verdict: Verdict
}

export const suite: Suite = {
  async run(sandbox, args) {
    const { values } = parseArgs({ args: [...args], options: OPTIONS })
    const [first, last] = /^(\d+)\.\.(\d+)$/.exec(values.seeds)?.slice(1).map(Number) ?? []
    if (first === undefined || last === undefined || last < first)
      throw new SetupError(`--seeds: expected a range such as 1..2000, found “${values.seeds}”`)
    const postgres = await Postgres.start(sandbox, values.cache)
    const results: Result[] = []
    for (let seed = first; seed <= last; seed++) {
      for (const level of LEVELS) results.push(await compare(postgres, seed, level))
      if (results.filter(({ verdict }) => verdict === 'different').length >= MAX_DIFFERENCES) break
      if (seed % 200 === 0) console.error(`seed ${seed} of ${last}`)
    }
    for (const { file, has } of values.record === true ? KINDS : []) {
      const own = results.filter(({ seed }) => has(seed))
      if (own.length > 0) record(file, own, postgres.version)
    }
    return report(results, postgres.version)
  },
}

/** PostgreSQL's answers. With a cache file, a script is only run if the file has too few answers to it. */
class Postgres {
  readonly version: string
  readonly #player: Player
  readonly #cache: string | undefined
  readonly #known = new Map<string, Transcript[]>()

  private constructor(player: Player, version: string, cache: string | undefined) {
    this.#player = player
    this.version = version
    this.#cache = cache
    const lines = cache !== undefined && existsSync(cache) ? readFileSync(cache, 'utf8').split('\n').slice(0, -1) : []
    for (const [script, transcript] of lines.map((line) => JSON.parse(line) as [string, Transcript]))
      this.#known.set(script, [...(this.#known.get(script) ?? []), transcript])
  }

  static async start(sandbox: Sandbox, cache: string | undefined): Promise<Postgres> {
    const player = await Player.open(await startPostgres(sandbox))
    return new Postgres(player, await player.version(), cache)
  }

  async answer(given: Case, repeat: number): Promise<Transcript> {
    const script = scriptOf(given)
    const known = this.#known.get(script)?.[repeat]
    if (known !== undefined) return known
    const transcript = await this.#player.play(given)
    if (this.#cache !== undefined) appendFileSync(this.#cache, `${JSON.stringify([script, transcript])}\n`)
    return transcript
  }
}

const isEqual = (a: Transcript, b: Transcript | undefined): boolean => a.join('\n') === b?.join('\n')

async function compare(postgres: Postgres, seed: number, level: Level): Promise<Result> {
  const given = randomCase(seed, level)
  const script = scriptOf(given)
  const lab = labTranscript(script)
  const real: Transcript[] = []
  while (real.length < REPEATS && !isEqual(lab, real.at(-1))) real.push(await postgres.answer(given, real.length))
  const varies = real.some((one) => !isEqual(one, real[0]))
  const verdict = isEqual(lab, real.at(-1)) ? (varies ? 'varies' : 'same') : varies ? 'varies otherwise' : 'different'
  return { seed, level, script, lab, real, verdict }
}

function report(results: readonly Result[], version: string): boolean {
  const count = (level: Level, test: (one: Result) => boolean): number =>
    results.filter((one) => one.level === level && test(one)).length
  const table = LEVELS.map((level) => ({
    level,
    cases: count(level, () => true),
    'wait or fail': count(level, ({ real }) => waitsOrFails(real[0] ?? [])),
    same: count(level, ({ verdict }) => verdict === 'same'),
    'varies, lab among its answers': count(level, ({ verdict }) => verdict === 'varies'),
    'varies otherwise': count(level, ({ verdict }) => verdict === 'varies otherwise'),
    different: count(level, ({ verdict }) => verdict === 'different'),
  }))
  const different = results.filter(({ verdict }) => verdict === 'different')
  for (const result of different.slice(0, SHOWN_DIFFERENCES)) console.log(differenceText(result))
  console.log(`The lab against PostgreSQL ${version}`)
  console.table(Object.fromEntries(table.map(({ level, ...counts }) => [level, counts])))
  for (const kind of ['varies otherwise', 'different']) {
    const seeds = results.filter(({ verdict }) => verdict === kind).map(({ seed, level }) => `${seed} (${level})`)
    if (seeds.length > 0) console.log(`${kind}: ${seeds.join(', ')}`)
  }
  // A few seeds, chosen to look at a difference, need not cover everything.
  const isSample = results.length < RECORDED
  const missing = KINDS.flatMap(({ has, constructs }) => {
    const own = results.filter(({ seed }) => has(seed))
    const texts = own.flatMap(({ script, real }) => [script, ...(real[0] ?? [])])
    return own.length < RECORDED ? [] : missingConstructs(constructs, texts)
  })
  const isTame = !isSample && table.some((row) => 3 * row['wait or fail'] < row.cases)
  if (missing.length > 0) console.log(`No case has: ${missing.join(', ')}`)
  if (isTame) console.log('In less than a third of the cases does a statement wait or fail')
  return different.length === 0 && missing.length === 0 && !isTame
}

function differenceText({ seed, level, script, lab, real: [real = []] }: Result): string {
  const at = real.findIndex((line, i) => line !== lab[i])
  let step = 0
  const numbered = script
    .split('\n')
    .map((line) => (/-- T\d$/.test(line) ? `${String(step++).padStart(2)} ${line}` : line))
  const both = real.slice(0, at).filter((line) => !line.endsWith(' sent'))
  const after = (name: string, lines: Transcript): string[] => lines.slice(at, at + 3).map((line) => `${name} ${line}`)
  return [
    `Seed ${seed}, ${level}`,
    ...numbered,
    ...both,
    ...after('PostgreSQL:', real),
    ...after('lab:       ', lab),
    '',
  ].join('\n')
}

/** Records each seed at one level, in turn. Cases in which PostgreSQL varies are left out; those that differ are not. */
function record(file: string, results: readonly Result[], version: string): void {
  const cases = results
    .filter(({ seed, level, verdict }) => level === LEVELS[seed % LEVELS.length] && !verdict.startsWith('varies'))
    .slice(0, RECORDED)
    .map(({ seed, level, script, real }) => JSON.stringify({ version, seed, level, script, transcript: real[0] }))
  if (cases.length < RECORDED)
    throw new SetupError(`--record needs ${RECORDED} cases, found ${cases.length}; give more seeds`)
  writeFileSync(new URL(file, import.meta.url), `${cases.join('\n')}\n`)
}
