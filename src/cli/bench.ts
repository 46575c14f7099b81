import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { BadInput } from './bad-input.ts'
import type { Given } from './command-list.ts'
import { home } from './home.ts'

/** `bench [--json] [--only A,B]`: runs the benchmarks in a child process that can trigger garbage collection. */
export function benchCommand(rest: readonly string[], options: Given<'only', 'json'>): number {
  if (rest.length > 0) throw new BadInput(`bench: expected options alone, found “${rest[0]}”`)
  const args = [
    ...(options.json === true ? ['--json'] : []),
    ...(options.only === undefined ? [] : [`--only=${options.only}`]),
  ]
  const program = fileURLToPath(home.programs.bench)
  return spawnSync(process.execPath, ['--expose-gc', program, ...args], { stdio: 'inherit' }).status ?? 1
}
