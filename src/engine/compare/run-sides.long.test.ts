import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { parseDuration } from '../../base/units.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { readSidesFile } from '../../files/scenario/scenario-file.ts'
import { readSides, type Sided } from '../../files/comparison/sides.ts'
import { runSides } from './run-sides.ts'

const root = join(import.meta.dirname, '../../comparisons')
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((file) => /[\\/](scenarios|lessons|challenges)[\\/]/.test(file))
  .toSorted()

async function sidedOf(file: string, seed?: number): Promise<Sided> {
  const change = seed === undefined ? {} : { seed }
  const read = await readSidesFile(labsOnDisk(), readFileSync(join(root, file), 'utf8'), file, change)
  if (read === null || !read.ok) throw new Error(read?.error ?? `${file} has no sides`)
  return read.value
}

describe('a ready-made comparison', () => {
  it.each(files)('%s comes to what it states', async (file) => {
    const { fixedSeed } = await sidedOf(file)
    for (const seed of fixedSeed ? [undefined] : [undefined, 7, 8]) {
      const { expectations, outcome } = await runSides(await sidedOf(file, seed), { strict: true })
      expect(expectations.filter(({ ok }) => !ok)).toEqual([])
      expect(outcome).toBe('passed')
    }
  })
})

it('each answer stands beside that of the other side, and counts as another one by what it means', async () => {
  const { answers, sides } = await runSides(await sidedOf('cap/scenarios/one-cut.yaml'))
  expect(answers.map(({ id, answers: both, verdict }) => [id, ...both.map((one) => one?.text), verdict])).toEqual([
    ['c3#1', 'ok', 'written', 'same'],
    ['c1#1', '0', '0', 'same'],
    ['c1#2', 'unknown', 'written', 'different'],
    ['c3#2', '0', '0', 'same'],
    ['c3#3', 'ok', 'written', 'same'],
    ['c2#1', 'unknown', '1', 'different'],
    ['c1#3', '2', '1 and 2', 'different'],
  ])
  expect(sides.map(({ ladder }) => ladder?.strongest)).toEqual([['linearizable'], ['causal']])
})

/** Runs a comparison with extra script parts. */
async function withCommands(file: string, said: object[], seed?: number): Promise<boolean> {
  const value = parse(readFileSync(join(root, file), 'utf8')) as { script: { at: string }[] }
  const script = [...value.script, ...(said as { at: string }[])].toSorted(
    (a, b) => (parseDuration(a.at) ?? 0) - (parseDuration(b.at) ?? 0),
  )
  const read = await readSides(labsOnDisk(), { ...value, script }, seed === undefined ? {} : { seed })
  if (!read.ok) throw new Error(read.error)
  return (await runSides({ ...read.value, challenge: null })).outcome === 'passed'
}

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']
/** Every way to split five servers into two groups. */
const cuts = Array.from({ length: 15 }, (_, i) => {
  const apart = SERVERS.filter((__, k) => ((i + 1) & (1 << k)) !== 0)
  return `${apart.join(' ')} | ${SERVERS.filter((id) => !apart.includes(id)).join(' ')}`
})
const tried = async (file: string, seed: number): Promise<string[]> => {
  const met: string[] = []
  for (const cut of cuts) if (await withCommands(file, [{ at: '1900ms', do: { cut } }], seed)) met.push(cut)
  return met
}

describe('a challenge for two labs', () => {
  it('is met by its solution', async () => {
    const solution = parse(readFileSync(join(root, 'cap/solutions/same-answers.script'), 'utf8')) as object[]
    for (const seed of [1, 2, 3])
      expect(await withCommands('cap/challenges/same-answers.yaml', solution, seed)).toBe(true)
  })

  it('that is impossible is met by no cut', async () => {
    const seeds = Number(process.env['SEEDS'] ?? 1)
    for (let seed = 1; seed <= seeds; seed++)
      expect(await tried('cap/challenges/all-three.yaml', seed), `seed ${seed}`).toEqual([])
  })
})
