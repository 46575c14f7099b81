// Compares the outcome's lost writes with what clients can read back, over many seeds of each topic that confirms writes.
// `npm run oracle -- [LAB [TOPIC]] [--seeds 1000] [--from 1]`. With `--seeds 1` it also prints the run's event lines.
import { parseArgs } from 'node:util'
import { oracleCases } from '../../../src/tests/labs/oracle/cases.testing.ts'
import { MOST_UNREAD, type OracleCase, oracleRun } from '../../../src/tests/labs/oracle/oracle.testing.ts'

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '1000' }, from: { type: 'string', default: '1' } },
})
const [lab, topic] = positionals
const seeds = Number(values.seeds)
const first = Number(values.from)
if (!Number.isInteger(seeds) || !Number.isInteger(first)) throw new Error('--seeds and --from: expected whole numbers')

for (const { id, subject } of await oracleCases(lab === undefined ? undefined : [lab]))
  if (subject !== undefined && (topic === undefined || id === `${lab} ${topic}`) && !(await agrees(id, subject)))
    process.exitCode = 1

async function agrees(id: string, subject: OracleCase): Promise<boolean> {
  const sum = { keys: 0, unread: 0, lossy: 0, failed: 0 }
  for (let seed = first; seed < first + seeds; seed++) {
    const { faults, keys, unread, lost, readFrom, timeline } = await oracleRun(subject, seed).catch(
      (error: unknown) => ({
        faults: [error instanceof Error && seeds === 1 ? (error.stack ?? '') : String(error)],
        keys: 0,
        unread: 0,
        lost: 0,
        readFrom: 0,
        timeline: null,
      }),
    )
    if (seeds === 1)
      for (const { at, text } of timeline?.chronicle.stories.filter(({ seq }) => seq <= readFrom) ?? [])
        console.log(`${at / 1000} ms  ${text}`)
    for (const fault of faults.slice(0, seeds === 1 ? Infinity : 1)) console.log(`${id}, seed ${seed}: ${fault}`)
    sum.keys += keys
    sum.unread += unread
    sum.lossy += Number(lost > 0)
    sum.failed += Number(faults.length > 0)
  }
  const unread = `${sum.unread} of ${sum.keys} keys could not be read`
  console.log(`${id}: ${seeds} seeds, ${sum.failed} disagree, ${sum.lossy} lose writes, ${unread}`)
  return sum.failed === 0 && sum.unread <= MOST_UNREAD * sum.keys
}
