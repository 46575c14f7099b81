import { hashString } from '../../base/hash.ts'
import { fewestOf } from '../../hunt/choice.ts'
import { PROFILES } from '../../hunt/profile.ts'
import type { Found, HuntAnswer, Kept, HuntTargetNames } from '../../hunt/task.ts'
import { ENGINE_VERSION } from '../../kernel/version.ts'
import { BadInput } from '../bad-input.ts'
import { didYouMean, inCaseOf } from '../../base/did-you-mean.ts'
import type { Given } from '../command-list.ts'
import { expectOutput, readJobs, readSeeds, readTime } from '../files.ts'
import { home } from '../home.ts'
import { INTERRUPTED, interruptible } from '../io.ts'
import { labsOnDisk } from '../loaders.ts'
import { inlinePool, Pool, type TaskRunner } from '../pool.ts'
import { PROGRAM_LAB, type Seeds } from '../../files/exercise/exercise.ts'
import { attemptOf, expectRewinds, isProgram, readSubmission } from '../program/read.ts'
import { type Notes, readNotes, writeNotes } from './notes.ts'
import { Progress } from '../progress.ts'
import { digestOf, writeShardReport } from '../shards/report.ts'
import { readShard, type Shard } from '../shards/shard.ts'
import { type HuntReportOptions, tellHunt } from './report.ts'
import { carryOut, type HuntOrder } from './orders.ts'
import { complain } from '../print.ts'

type Options = HuntReportOptions &
  Given<'seeds' | 'time' | 'report' | 'faults' | 'mistake' | 'jobs' | 'shard' | 'exercise', 'trust'>
type Program = HuntOrder['program']
type HuntPool = TaskRunner<HuntOrder, HuntAnswer>

/** Seeds per batch. */
const PARCEL = 25

/**
 * `hunt LAB`: runs the lab under random faults, seed by seed, and shrinks what breaks. 0 if nothing broke, 1 if
 * something did, 2 for bad input, 130 if it was interrupted; with `--out` the same command continues from there.
 */
export async function huntCommand(rest: readonly string[], options: Options): Promise<number> {
  const program = await readProgram(rest, options)
  const huntTarget = await readHuntTarget(program === undefined ? rest : [PROGRAM_LAB], options)
  const order = { huntTarget, ...(program && { program }) }
  const timeMs = readTime(options.time)
  const seeds = readSeeds(options.seeds ?? (timeMs === Infinity ? '1..1000' : '1..4294967295'))
  const shard = readShard(options.shard)
  const jobs = readJobs(options.jobs)
  await expectOutput(options.junit, '--junit')
  await expectOutput(options.report, '--report')
  const notes = await begin(huntTarget, seeds, options, program)
  const pool: HuntPool = jobs === 1 ? inlinePool(carryOut) : new Pool(home.programs.hunt, jobs)
  const total = Math.ceil((seeds.last - seeds.first + 2 - shard.index) / shard.of)
  try {
    const isFinished = await interruptible(async (signal) => {
      const progress = new Progress(total, notes.runs, timeMs)
      const parcels = parcelsOf(seeds, shard, () => signal.aborted || progress.isTimeUp)
      await explore({
        pool,
        jobs,
        order: { ...order, endsAt: Date.now() + timeMs },
        parcels,
        notes,
        progress,
        out: options.out,
      })
      return !signal.aborted
    })
    const { runs, events, undecided, found } = notes
    const shrunk = isFinished ? await shrinkAll(pool, order, found) : []
    const data = { huntTarget, runs, events, undecided, found, shrunk }
    const job = digestOf({ ...notes.hunt, shard: null })
    if (options.report !== undefined)
      await writeShardReport(options.report, { command: 'hunt', job, shard, isFinished, data })
    if (isFinished) return await tellHunt([data], options)
    const further = options.out === undefined ? '' : '; the same command goes on from here'
    complain(`stopped after ${runs}${timeMs === Infinity ? ` of ${total}` : ''} seeds${further}`)
    return INTERRUPTED
  } finally {
    pool.close()
  }
}

/** Reads the user's program to hunt in; undefined when hunting in a lab. */
async function readProgram(rest: readonly string[], { exercise, trust, mistake }: Options): Promise<Program> {
  if (!isProgram(rest[0])) {
    if (exercise !== undefined) throw new BadInput(`--exercise: expected a program (.js), found “${rest.join(' ')}”`)
    if (trust === true) throw new BadInput(`--trust: expected a program (.js), found “${rest.join(' ')}”`)
    return undefined
  }
  if (mistake !== undefined) throw new BadInput('--mistake: a program has its own')
  const submission = await readSubmission('hunt', rest, exercise)
  expectRewinds(await attemptOf(submission), submission)
  return { ...submission, isTrusted: trust === true }
}

async function readHuntTarget(rest: readonly string[], options: Options): Promise<HuntTargetNames> {
  const [lab, ...more] = rest
  const labs = labsOnDisk()
  const load = lab === undefined ? undefined : labs[lab]
  const known = Object.keys(labs).join(', ')
  if (lab === undefined || more.length > 0) throw new BadInput(`hunt: expected one LAB (${known})`)
  if (load === undefined)
    throw new BadInput(`hunt: expected one of ${known}, found “${lab}”${didYouMean(lab, Object.keys(labs))}`)
  const faults = readName(options.faults, '--faults', Object.keys(PROFILES))
  const mistakes = (await load()).mistakes.map(({ name }) => name)
  return { lab, faults, mistake: readName(options.mistake, '--mistake', mistakes) }
}

function readName(text: string | undefined, option: string, names: readonly string[]): string | null {
  const name = text === undefined ? null : inCaseOf(text, names)
  if (name === null || names.includes(name)) return name
  throw new BadInput(`${option}: expected one of ${names.join(', ')}, found “${name}”`)
}

/** This shard's seeds in batches. Each shard takes every Nth seed, which balances the load. */
function* parcelsOf({ first, last }: Seeds, { index, of }: Shard, isOver: () => boolean): Generator<number[]> {
  for (let start = first + index - 1; start <= last && !isOver(); start += PARCEL * of)
    yield Array.from({ length: PARCEL }, (_, i) => start + i * of).filter((seed) => seed <= last)
}

async function begin(
  huntTarget: HuntTargetNames,
  seeds: Seeds,
  { shard, out }: Options,
  program: Program,
): Promise<Notes> {
  const lab = await labsOnDisk()[huntTarget.lab]?.()
  const code = program === undefined ? {} : { program: hashString(JSON.stringify(program)) }
  const hunt = {
    ...huntTarget,
    ...code,
    labVersion: lab?.version ?? '',
    engine: ENGINE_VERSION,
    ...seeds,
    shard: shard ?? '1/1',
  }
  const fresh: Notes = { format: 1, hunt, done: [], runs: 0, events: 0, undecided: 0, found: [] }
  return out === undefined ? fresh : await readNotes(out, fresh)
}

interface Exploring {
  pool: HuntPool
  jobs: number
  order: Omit<HuntOrder, 'task'>
  parcels: Iterable<number[]>
  notes: Notes
  progress: Progress
  out: string | undefined
}

/** Runs the remaining batches in parallel on the pool. */
async function explore({ pool, jobs, order, parcels, notes, progress, out }: Exploring): Promise<void> {
  const done = new Set(notes.done)
  let writing = Promise.resolve()
  const work = async (): Promise<void> => {
    for (const seeds of parcels) {
      const first = seeds[0] as number
      if (done.has(first)) continue
      const answer = await pool.run({ ...order, task: { type: 'explore', seeds: seeds.slice(notes.begun?.[first]) } })
      if (answer.type !== 'explored') continue
      note(notes, seeds, answer)
      progress.tell(notes.runs, notes.found.length)
      if (out !== undefined) writing = writing.then(() => writeNotes(out, notes))
    }
  }
  await Promise.all(Array.from({ length: jobs }, work))
  await writing
  progress.end()
}

function note(
  notes: Notes,
  batch: readonly number[],
  { runs, events, undecided, found }: HuntAnswer & { type: 'explored' },
): void {
  const first = batch[0] as number
  const { [first]: before = 0, ...others } = notes.begun ?? {}
  if (before + runs < batch.length) notes.begun = { ...others, [first]: before + runs }
  else {
    notes.done.push(first)
    if (before > 0) notes.begun = others
  }
  notes.runs += runs
  notes.events += events
  notes.undecided += undecided
  notes.found = [...notes.found, ...found].toSorted((a, b) => a.seed - b.seed)
}

/** Shrinks several failing runs of each property. */
async function shrinkAll(pool: HuntPool, order: Omit<HuntOrder, 'task'>, found: readonly Found[]): Promise<Kept[]> {
  const chosen = [...new Set(found.map(({ monitor }) => monitor))].flatMap((monitor) => fewestOf(found, monitor))
  const answers = await Promise.all(chosen.map(({ seed }) => pool.run({ ...order, task: { type: 'shrink', seed } })))
  return answers.flatMap((answer) => (answer.type === 'shrunk' ? [answer.kept] : []))
}
