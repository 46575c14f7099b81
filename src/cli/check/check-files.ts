import { BadInput, badInputText } from '../bad-input.ts'
import { KINDS, nameOf, openFile, scenarioIn, sidesIn } from '../files.ts'
import { complain } from '../print.ts'
import { areProgramsTrusted } from '../program/labs.ts'
import { StatusLine } from '../progress.ts'
import { pageId } from '../replay.ts'
import { warnOfUnusedSettings } from '../scenario/unused-settings.ts'
import { digestOf } from '../shards/report.ts'
import { isInShard } from '../shards/shard.ts'
import type { CheckPlan, CheckResult } from './checked.ts'
import type { FileOrder } from './run-file.ts'
import { CheckRunner } from './runner.ts'

/** An order with the index of its subject. */
type Planned = FileOrder & { subject: number }

/** Checks scenarios and saved runs, and shows the progress. Ctrl-C stops it and keeps the finished runs. */
export async function checkFiles(files: readonly string[], plan: CheckPlan): Promise<CheckResult> {
  const result: CheckResult = { what: 'scenario', subjects: [], unreadable: [], stopped: null }
  const status = new StatusLine()
  const runner = new CheckRunner(plan.jobs, plan.signal)
  const progress = { failed: 0, runs: 0, place: `file 1 of ${files.length}` }
  const onProblem = (file: string, problem: string): void => {
    result.unreadable.push({ file, problem })
    status.clear()
    complain(problem)
  }
  async function* orders(): AsyncGenerator<Planned> {
    for (const [i, file] of files.entries()) {
      const opened = await prepare(file, plan, files.length === 1).catch((error) =>
        onProblem(file, badInputText(error)),
      )
      if (opened === undefined) continue
      const subject = { file: nameOf(file), name: pageId(file) ?? nameOf(file), digest: digestOf(opened), runs: [] }
      const index = result.subjects.push(subject) - 1
      progress.place = `file ${i + 1} of ${files.length}`
      for (let seed = opened.first; seed <= opened.last && progress.failed < plan.maxFailures; seed++) {
        if (!isInShard(progress.runs++, plan.shard)) continue
        status.show(`${progress.place}, ${progress.failed} failed; seed ${seed} of ${subject.name}`)
        yield {
          file,
          content: opened.content,
          seed,
          strict: plan.strict,
          isTrusted: areProgramsTrusted(),
          subject: index,
        }
      }
    }
  }
  try {
    await runner.runAll(orders(), (order, answer) => {
      if ('problem' in answer) return onProblem(order.file, answer.problem)
      result.subjects[order.subject]?.runs.push(answer)
      if (answer.failure !== null) progress.failed++
    })
  } finally {
    runner.close()
    status.clear()
  }
  return { ...result, stopped: plan.signal.aborted ? `interrupted in ${progress.place}` : null }
}

interface Prepared {
  content: FileOrder['content']
  first: number
  last: number
  /** The versions of its labs. */
  versions: string[]
}

/** Reads a file, and finds the seeds to run it with. */
async function prepare(file: string, { seeds }: CheckPlan, isOnlyFile: boolean): Promise<Prepared> {
  const opened = await openFile(file)
  if (opened.type === 'run') {
    const why = `--seeds does not apply to ${nameOf(file)}: a saved run has its own seed`
    if (seeds !== null && isOnlyFile) throw new BadInput(why)
    if (seeds !== null) complain(why)
    return { content: { type: 'run', data: opened.data }, first: 0, last: 0, versions: [] }
  }
  if (opened.type !== 'scenario')
    throw new BadInput(`${nameOf(file)}: expected a scenario or a saved run, found ${KINDS[opened.type]}`)
  const { text } = opened
  const sided = await sidesIn(text, file)
  const read = sided ?? (await scenarioIn(text, file))
  warnOfUnusedSettings(nameOf(file), text, read)
  const sides = 'sides' in read ? read.sides : ([read] as const)
  const own = sides[0].scenario
  // A lesson that opens with a story has that story's seed in its first run.
  const seed = own.source?.seed ?? own.run.setup.seed
  const range = seeds === null || (sided ?? own).fixedSeed ? { first: seed, last: seed } : seeds
  const versions = sides.map(({ lab }) => lab.version)
  return { content: { type: sided === null ? 'scenario' : 'sides', text }, ...range, versions }
}
