import { expect, it } from 'vitest'
import { badNewsOf, sentencesOf } from '../../../tests/labs/what-if/told.testing.ts'
import { played } from '../../../tests/labs/what-if/twins.testing.ts'
import { lab } from '../lab.ts'

it('blames a dead instance for the failed requests while the registry is down', async () => {
  const crashes = ['r1', 'r2', 'f2'].flatMap((process) => [{ type: 'crash', process } as const, 1500])
  const { timeline } = await played(lab, 'watch', [...crashes, 3000])
  expect(await badNewsOf(timeline)).toEqual([
    expect.stringContaining('requests to the foo service failed'),
    'Ada still calls the dead f2',
  ])
  expect(await sentencesOf(timeline)).toContainEqual(
    expect.stringMatching(
      /^Without the crash of instance f2, no request to the foo service fails\. In your run, \d+ requests/,
    ),
  )
})
