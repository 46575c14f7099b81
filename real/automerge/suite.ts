import { parseArgs } from 'node:util'
import { SetupError, type Suite } from '../suite.ts'
import { compare, KINDS } from './compare.ts'

export const suite: Suite = {
  async run(_sandbox, args) {
    const { seeds } = parseArgs({ args: [...args], options: { seeds: { type: 'string', default: '1..1000' } } }).values
    const [, first = 1, last = 0] = /^(\d+)\.\.(\d+)$/.exec(seeds)?.map(Number) ?? []
    if (first > last) throw new SetupError(`--seeds: expected a range such as 1..1000, found “${seeds}”`)
    const passed = KINDS.map((kind) => {
      const runs = Array.from({ length: last - first + 1 }, (_, i) => ({
        seed: first + i,
        ...compare(kind, first + i),
      }))
      const sum = (field: 'steps' | 'concurrent' | 'conflicts') => runs.reduce((total, run) => total + run[field], 0)
      const different = runs.filter(({ difference }) => difference !== null)
      const counts = `${sum('steps')} steps, ${sum('concurrent')} merges of concurrent updates, ${sum('conflicts')} steps with conflicts`
      console.log(`  ${kind}: ${runs.length} runs, ${counts}, ${different.length} different`)
      for (const { seed, difference } of different.slice(0, 3)) console.log(`\nseed ${seed}\n${difference}`)
      return different.length === 0 && sum('concurrent') > 0
    })
    return passed.every(Boolean)
  },
}
