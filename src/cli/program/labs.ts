import type { LabLoaders } from '../../features/definition/definition.ts'
import type { ProgramBox } from '../../features/program/running.ts'
import { labsOnDisk } from '../loaders.ts'
import type { Sandbox } from './sandbox.ts'
import { trustedBox } from './trusted.ts'

let isTrusted = false
let trusted: ProgramBox | null = null
let sandboxed: Sandbox | null = null

/** `--trust`: programs run in this process, and can do whatever it can. */
export function trustPrograms(trusts = true): void {
  isTrusted = trusts
}

export const areProgramsTrusted = (): boolean => isTrusted

/** Frees the sandbox's memory. Call it between runs: no simulation of a program may go on afterwards. */
export function freePrograms(): void {
  sandboxed?.clear()
}

/** A search keeps many states of a program, and must stop before one of them fails for lack of memory. */
export const isSandboxNearlyFull = (): boolean => (sandboxed?.fullness() ?? 0) > 0.75

/** All labs. Loading one that runs users’ programs also loads the sandbox. */
export function labsWithPrograms(): LabLoaders {
  const loaders = Object.entries(labsOnDisk()).map(([name, load]) => {
    const loadWithPrograms = async () => {
      const lab = await load()
      return lab.withPrograms === undefined ? lab : lab.withPrograms(await programBox())
    }
    return [name, Object.assign(loadWithPrograms, { scenario: load.scenario })] as const
  })
  return Object.fromEntries(loaders)
}

async function programBox(): Promise<ProgramBox> {
  if (isTrusted) return (trusted ??= trustedBox())
  sandboxed ??= await (await import('./sandbox.ts')).sandbox()
  return sandboxed
}
