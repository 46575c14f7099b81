import { expect, test } from '@playwright/test'
import { must } from '../../src/base/assert.ts'
import { Random, stream } from '../../src/base/random.ts'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { IS_EXHAUSTIVE } from '../../src/kit/testing/exhaustive.testing.ts'
import type { SituationCheck } from '../../src/kit/testing/situation-check.ts'
import { exportedTest, playAtRandom } from '../../src/tests/labs/free-play/hand-played.testing.ts'
import { runExported, wrongVersions } from '../support/exported-tests.ts'

/** Each batch is a project of its own. */
const [BATCHES, RUNS] = IS_EXHAUSTIVE ? [3, 8] : [1, 2]

for (const id of ['raft', 'gossip', 'ring'])
  for (let first = 1; first <= BATCHES * RUNS; first += RUNS)
    test(`random runs of ${id} from seed ${first} export to tests that pass, and fail at a changed expectation`, async () => {
      const lab = await must(labsOnDisk()[id], 'a lab')()
      const { check } = (await import(`../../src/labs/${id}/checks/situation.testing.ts`)) as { check: SituationCheck }
      const files: Record<string, { source: string; verdict: string }> = {}
      for (let seed = first; seed < first + RUNS; seed++) {
        // Every other run also uses the menus and settings.
        const source = await exportedTest(
          await playAtRandom(lab, seed, seed % 2 === 0 ? check : undefined),
          `seed ${seed}`,
        )
        files[`right-${seed}`] = { source, verdict: 'passed' }
        files[`wrong-${seed}`] = new Random(stream(seed, id)).pick(wrongVersions(source))
      }
      const column = (field: 'source' | 'verdict') =>
        Object.fromEntries(Object.entries(files).map(([name, file]) => [name, file[field]]))
      expect(await runExported(column('source'))).toEqual(column('verdict'))
    })
