import { afterEach, expect, it, vi } from 'vitest'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { since2, since3 } from '../legacy/versions.ts'
import { BACKLOG, CASES, play } from './cases.testing.ts'
import { IS_EXHAUSTIVE } from '../../../kit/testing/exhaustive.testing.ts'

/** Fingerprint prefixes of `CASES`, recorded with version 1. */
const VERSION_1 =
  'f1b03b37 2ab0a63e b7f4cdbc 5bfdeeee a7b69f3b 47822624 2fd92cac 52690b05 6f079b46 02613d44 c020f9e7 5d15ec99 c3fa7d6f 8426b941 e5654810 e4ebcf84 e8fd823d 6d325b5c 63b19a50 af83be86 ca25f026 0c9e31c5 29810a1b 135a3065 75373cdd'
const recorded = Object.entries(CASES).map(([name, file], i) => ({ name, file, prefix: VERSION_1.split(' ')[i] }))

afterEach(() => vi.restoreAllMocks())

it.each(recorded)('replays version 1, which fails: $name', async ({ file, prefix }) => {
  const { fingerprint, problems } = await play(file, 1)
  expect(fingerprint.slice(0, 8)).toBe(prefix)
  expect(problems).not.toEqual([])
})

it.each(Object.keys(since2) as (keyof typeof since2)[])('changes a recorded run with the switch %s', async (name) => {
  vi.spyOn(since2, name).mockReturnValue(true)
  let changes = false
  for (const { file, prefix } of recorded) changes ||= (await play(file, 1)).fingerprint.slice(0, 8) !== prefix
  expect(changes).toBe(true)
})

it('leaves the speed layer of version 2 behind the log, unless catchesUp is switched on', async () => {
  expect((await play(BACKLOG, 2)).problems).toHaveLength(1)
  vi.spyOn(since3, 'catchesUp').mockReturnValue(true)
  expect((await play(BACKLOG, 2)).problems).toEqual([])
})

it('lets a job of version 3 outwait the loss of a block', async () => {
  const script = [
    { at: '0ms', do: { crash: 'w1 w4 w5' } },
    { at: '60s', do: { restart: 'w1' } },
  ]
  expect((await play({ script, expect: ['the result is exact'], until: '80s' }, 3)).problems).toEqual([])
  const fails = { script, expect: ['the job has failed'], tells: /knows no replica of block 1/, until: '80s' }
  expect((await play(fails, 4)).problems).toEqual([])
})

it('lets Jobs End catch the reducer of version 1 that never gives up', async () => {
  const script = [{ at: '0ms', do: { cut: 'w1 | w2 w3 w4 w5 w6' } }]
  expect((await play({ script, expect: ['violation of "Jobs End"'], until: '300s' }, 1)).problems).toEqual([])
})

it.runIf(IS_EXHAUSTIVE)('has a fault plan that finds the faults of version 1', () => {
  const failures = (isHarsh: boolean) =>
    Array.from({ length: 45 }, (_, i) => faultRun(lab, plan, i + 1, { isHarsh, version: '1' }).failure).join('\n')
  expect(failures(true)).toContain('does not finish after healing')
  const mild = failures(false)
  expect(mild).toContain('under a cut that stays')
  expect(mild).toContain('does not outlive a restart')
})
