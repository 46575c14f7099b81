// Adds the current built-in scenarios, lessons and challenges to each lab's `earlier-plans.json`, so that released
// links survive later edits. Run it before each release. Existing entries are kept.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { home } from '../../src/cli/home.ts'
import { readScenarioFile } from '../../src/lab/scenario/scenario-file.ts'
import type { EarlierPlans } from '../../src/lab/saved-runs/earlier-plans.ts'
import { digestOf } from '../../src/lab/saved-runs/shared-run.ts'

const labs = labsOnDisk()

for (const lab of Object.keys(labs)) {
  const path = join(home.labs, lab, 'earlier-plans.json')
  const kept = (existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {}) as Record<string, EarlierPlans[string]>
  const before = JSON.stringify(kept)
  for (const file of filesOf(lab)) {
    const read = await readScenarioFile(labs, readFileSync(file, 'utf8'), file)
    if (!read.ok) throw new Error(read.error)
    const { title, about, until, script, expectations, steps, recap, challenge } = read.value.scenario
    const id = `${lab}/${/([^/\\]+)\.\w+$/.exec(file)?.[1] ?? ''}`
    const plan = { title, about, until, script, expectations, steps, recap, challenge }
    kept[id] = { [digestOf({ id, ...plan })]: plan, ...kept[id] }
  }
  if (JSON.stringify(kept) !== before) writeFileSync(path, linesOf(kept))
}

function filesOf(lab: string): string[] {
  return ['scenarios', 'lessons', 'challenges'].flatMap((place) => {
    const folder = join(home.labs, lab, place)
    return existsSync(folder)
      ? readdirSync(folder)
          .toSorted()
          .map((name) => join(folder, name))
      : []
  })
}

/** One scenario per line, for readable diffs. */
function linesOf(kept: EarlierPlans): string {
  const plans = Object.entries(kept).map(([id, versions]) => {
    const lines = Object.entries(versions).map(
      ([digest, plan]) => `  ${JSON.stringify(digest)}: ${JSON.stringify(plan)}`,
    )
    return ` ${JSON.stringify(id)}: {\n${lines.join(',\n')}\n }`
  })
  return `{\n${plans.join(',\n')}\n}\n`
}
