import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { outcomeText } from '../../src/labs/transactions/narration/database/words.ts'
import { DEFAULT_CONFIG } from '../../src/labs/transactions/protocol/config.ts'
import { replay } from '../../src/labs/transactions/protocol/database/replay.ts'
import { orderOf } from '../../src/labs/transactions/protocol/database/statements/plan.ts'
import { paste, runPlan } from '../../src/labs/transactions/tests/database/pasted.testing.ts'
import { KINDS, LEVELS, missingConstructs, randomCase } from './cases.ts'
import { labTranscript, scriptOf, type Transcript, waitsOrFails } from './transcript.ts'

const recordingIn = (file: string) =>
  readFileSync(new URL(file, import.meta.url), 'utf8')
    .trim()
    .split(/\r?\n/)
    .map(
      (line) =>
        JSON.parse(line) as { seed: number; level: (typeof LEVELS)[number]; script: string; transcript: Transcript },
    )

describe.each(KINDS)('the transactions lab and the answers of PostgreSQL in $file', ({ file, constructs }) => {
  const recorded = recordingIn(file)

  it.each(LEVELS)('agree at %s', (level) => {
    const cases = recorded.filter((one) => one.level === level)
    expect(cases.length).toBeGreaterThan(50)
    for (const { script, transcript } of cases) expect(labTranscript(script), script).toEqual(transcript)
  })

  it('are compared on 200 cases of the generator, with every construct and many waits and errors', () => {
    expect(recorded).toHaveLength(200)
    expect(recorded.filter(({ seed, level, script }) => scriptOf(randomCase(seed, level)) !== script)).toEqual([])
    expect(
      missingConstructs(
        constructs,
        recorded.flatMap(({ script, transcript }) => [script, ...transcript]),
      ),
    ).toEqual([])
    expect(recorded.filter(({ transcript }) => waitsOrFails(transcript)).length).toBeGreaterThan(200 / 3)
  })
})

describe.each(KINDS)('the random SQL of $file in the transactions lab', ({ file }) => {
  const recorded = recordingIn(file)

  it.each(['versions', 'locks'] as const)(
    'with %s has the same answers over the network, and no anomaly at serializable',
    (method) => {
      for (const { script } of recorded.slice(0, 40)) {
        const config = { ...DEFAULT_CONFIG, ...paste({ T1: script }).config, method }
        const { lines, levels } = runPlan(config)
        const direct = replay(orderOf(config.plan), config, config).turns.flatMap(({ answers }) => answers)
        expect(lines.map(({ answer }) => answer ?? '').toSorted(), script).toEqual(
          direct.map(({ answer }) => outcomeText(answer).text).toSorted(),
        )
        expect(levels?.find((one) => one.method === method && one.level === 'serializable')?.anomaly, script).toBeNull()
      }
    },
  )
})
