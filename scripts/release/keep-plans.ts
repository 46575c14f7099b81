// Adds the current built-in scenarios, lessons and challenges to `earlier-plans.json` of each lab and comparison, so
// that released links survive later edits. Run it before each release. A plan whose script is unchanged gets the current words.
import { writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { builtInFiles } from '../../src/cli/built-in.ts'
import { currentPlan, earlierPlansPath, readEarlierPlans } from '../../src/cli/plans.ts'
import { packPlans, plansOfRuns } from '../../src/files/saved-runs/earlier-plans.ts'
import { digestOf } from '../../src/files/saved-runs/shared-run.ts'

const files = builtInFiles()

for (const owner of new Set(files.map(({ id }) => dirname(id)))) {
  const kept = { ...(await readEarlierPlans(owner)) }
  for (const file of files.filter(({ id }) => dirname(id) === owner)) {
    const current = await currentPlan(file.id, file.path)
    if (current === null) throw new Error(`${file.path} is invalid. “netsplit check” says why.`)
    for (const { id, ...plan } of plansOfRuns(current)) kept[id] = { ...kept[id], [digestOf({ id, ...plan })]: plan }
  }
  writeFileSync(earlierPlansPath(owner), `${JSON.stringify(await packPlans(kept))}\n`)
}
