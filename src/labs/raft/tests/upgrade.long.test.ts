import { expect, it } from 'vitest'
import { lab } from '../lab.ts'
import { CHANGES } from '../wire/changes.ts'
import { measureUpgrade } from '../wire/study.ts'
import { oneIn } from '../../../kit/testing/exhaustive.testing.ts'

const MOVE = 'rename AppendEntries.term to epoch, renumber AppendEntries.term to 9'
/** For JSON, strict JSON, TLV and protobuf: `x` where the upgrade fails writes. As in docs/WIRE.md. */
const BROKEN = ['....', '....', '.x..', 'xx..', '..xx', '..xx', 'xx..', '.x..']

const UPGRADES: [string, string][] = [
  ...CHANGES.map(({ change }, i) => [change, BROKEN[i]] as [string, string]),
  [MOVE, 'xxxx'],
  [`copy AppendEntries.term to epoch 9 then ${MOVE}`, '.x..'],
]

it.each(oneIn(4, UPGRADES))('a rolling upgrade with “%s” breaks %s', (change, broken) => {
  const study = measureUpgrade(lab, { change, seeds: [1, 2, 3] })
  let step = study.next()
  while (!step.done) step = study.next()
  expect(step.value.map(({ led, written }) => (led >= 95 && written >= 95 ? '.' : 'x')).join('')).toBe(broken)
})
