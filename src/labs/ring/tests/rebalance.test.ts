import { expect, it } from 'vitest'
import { Random, stream } from '../../../base/random.ts'
import { ms, seconds } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import { healAll } from '../../../kit/testing/fault-runs.ts'
import { cutOff, usualFault } from '../../../kit/testing/faults.ts'
import { sample } from '../../../kit/testing/sample.testing.ts'
import type { RingConfig } from '../protocol/config.ts'
import { NOTHING, valuesOf } from '../protocol/store/versions.ts'
import type { Ring } from '../types.ts'
import { quietRing } from './quiet-ring.testing.ts'

type Quiet = ReturnType<typeof quietRing>

const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`)
const ONE_COPY = { n: 1, r: 1, w: 1, streamCopies: true, dropMoved: true, antiEntropyInterval: 0, readRepair: false }
const JOIN = { type: 'join', process: { id: 'n5', role: 'server' } } as const

function stocked(change: Partial<RingConfig> = {}): Quiet {
  const ring = quietRing(4, { ...ONE_COPY, ...change })
  for (const key of KEYS)
    ring.world.apply({ type: 'invoke', client: 'c1', operation: { type: 'put', key, value: 'first' } })
  ring.wait(seconds(1))
  ring.notes.length = 0
  return ring
}

const setN = ({ world }: Quiet, n: number) => world.apply({ type: 'configure', config: { n } })
const valuesOn = (ring: Quiet, id: string, key: string) => valuesOf(ring.copy(id, key) ?? NOTHING)
const misplaced = ({ servers, copy, owners }: Quiet) =>
  KEYS.filter((key) => servers().some((id) => owners(key).includes(id) !== (copy(id, key) !== null)))
const transfers = ({ notes }: Quiet) =>
  notes.flatMap((note) => (note.type === 'streamed' ? note.keys.map((key) => `${note.why} ${key}`) : []))

it.each(['join', 'leave'])('a %s sends each moved key once, not as a repair, and leaves no copy behind', (why) => {
  const ring = stocked({ antiEntropyInterval: ms(80), hash: 'md5' })
  const before = KEYS.map((key) => ring.owners(key)[0])
  if (why === 'join') ring.world.apply(JOIN)
  else ring.leave(ring.owners('k0')[0])
  ring.wait(seconds(4))
  const moved = KEYS.filter((key, i) => ring.owners(key)[0] !== before[i])
  expect(moved).not.toEqual([])
  expect(transfers(ring).toSorted()).toEqual(moved.map((key) => `${why} ${key}`).toSorted())
  expect(ring.notes.filter(({ type }) => type === 'healed')).toEqual([])
  expect(misplaced(ring)).toEqual([])
})

it('a higher N sends the copies at once, and a lower N drops them', () => {
  const ring = stocked()
  setN(ring, 3)
  expect(ring.world.flights().some(({ message }) => message.type === 'HandOff')).toBe(true)
  ring.wait(ms(60))
  expect(misplaced(ring)).toEqual([])
  setN(ring, 2)
  ring.wait(seconds(1))
  expect(misplaced(ring)).toEqual([])
  expect(transfers(ring).toSorted()).toEqual([...KEYS, ...KEYS].map((key) => `copies ${key}`).toSorted())
})

it.each([
  ['crash', 'restart'],
  ['pause', 'resume'],
] as const)('the copies are made after a %s', (stop, start) => {
  const ring = stocked()
  const [process] = ring.owners('k0')
  ring.world.apply({ type: stop, process })
  setN(ring, 3)
  ring.wait(seconds(2))
  expect(misplaced(ring)).toContain('k0')
  ring.world.apply({ type: start, process })
  ring.wait(seconds(3))
  expect(misplaced(ring)).toEqual([])
})

it('a former owner keeps its copy until the owner has the newest value', () => {
  const ring = stocked({ n: 2, sloppyQuorum: false })
  const [owner, former] = ring.owners('k0')
  ring.world.apply({ type: 'crash', process: owner })
  ring.write('k0', 'second', former)
  setN(ring, 1)
  ring.wait(seconds(3))
  expect(valuesOn(ring, former, 'k0')).toEqual(['second'])
  ring.world.apply({ type: 'restart', process: owner })
  ring.wait(seconds(4))
  expect([owner, former].map((id) => valuesOn(ring, id, 'k0'))).toEqual([['second'], []])
})

it('a server that owns a dropped key again uses no dot twice', () => {
  const ring = stocked({ n: 2, streamCopies: false })
  const [owner, former] = ring.owners('k0')
  ring.write('k0', 'second', former)
  setN(ring, 1)
  ring.wait(seconds(1))
  setN(ring, 2)
  ring.write('k0', 'third', former)
  expect(valuesOn(ring, owner, 'k0')).toEqual(['third'])
})

function disturbance({ world, servers, tokens }: Quiet, random: Random): Command<Ring> {
  const process = random.pick(servers())
  const dice = random.unit()
  if (dice < 0.15) return { type: 'configure', config: { n: 1 + random.int(3) } }
  if (dice < 0.2) return { type: 'join', process: { id: `n${servers().length + 1}`, role: 'server' } }
  if (dice < 0.25 && process !== 'n1') return { type: 'act', process, action: { type: 'leave' } }
  if (dice < 0.3)
    return {
      type: 'act',
      process,
      action: { type: 'moveToken', token: tokens(process)[0] ?? 0, to: random.int(4_294_967_295) },
    }
  const odds = { restart: 0.4, resume: 0.5, mend: 0.7, crash: 0.85, pause: 0.9 }
  return usualFault<Ring>(random, world, process, random.unit(), odds) ?? cutOff<Ring>(random, world, process)
}

const SEEDS = sample(
  Array.from({ length: 60 }, (_, i) => i + 1),
  20,
)

it('loses no confirmed write while keys move under crashes and cuts', () => {
  let drops = 0
  for (const seed of SEEDS) {
    const random = new Random(stream(seed, 'rebalance'))
    const ring = stocked({
      tokens: 1,
      gossipInterval: ms(100),
      handoffInterval: ms(50),
      suspectFor: ms(150),
      sloppyQuorum: random.chance(0.5),
    })
    // Blind writes replace nothing, so every confirmed value must stay.
    for (let step = 0; step < 80; step++) {
      const operation = { type: 'put', key: random.pick(KEYS), value: `v${step}`, blind: true } as const
      ring.world.apply({ type: 'invoke', client: random.pick(ring.world.ids('client')), operation })
      ring.wait(random.int(ms(random.pick([30, 400]))))
      ring.world.apply(disturbance(ring, random))
    }
    healAll(ring.world)
    ring.wait(seconds(5))
    const stored = KEYS.flatMap((key) => ring.owners(key).flatMap((id) => valuesOn(ring, id, key)))
    const confirmed = ring.outcomes.flatMap((outcome) => (outcome.type === 'written' ? outcome.values : []))
    expect(
      confirmed.filter((value) => !stored.includes(value)),
      `seed ${seed}`,
    ).toEqual([])
    expect(ring.violations(), `seed ${seed}`).toEqual([])
    drops += ring.notes.filter(({ type }) => type === 'droppedCopies').length
  }
  expect(drops).toBeGreaterThan(SEEDS.length)
})
