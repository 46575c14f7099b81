import { createContext, runInContext } from 'node:vm'
import { compile } from '../../features/program/compile.ts'
import { LOCK } from '../../features/program/lock.ts'
import { GLOBALS } from '../../features/program/names.ts'
import type { CompiledProgram, ProgramBox, ProgramMaker } from '../../features/program/running.ts'

/**
 * Runs programs in this process, at full speed. A `node:vm` context separates them from the engine but is no security
 * boundary, so this is only for the user's own programs.
 */
export function trustedBox(): ProgramBox {
  const context = createContext({})
  const codec: unknown = runInContext(withLocals(LOCK), context)
  const makers = new Map<string, ProgramMaker | null>()
  const makerOf = (source: string): ProgramMaker | null => {
    const compiled = compile(source)
    if (!compiled.ok) return null
    const program = runInContext(withLocals(compiled.text), context) as CompiledProgram
    return (...given) => program(codec, ...given)
  }
  return (source) => {
    if (!makers.has(source)) makers.set(source, makerOf(source))
    return makers.get(source) ?? null
  }
}

/** Reading a global of a context is slow, so each is read once. */
const withLocals = (expression: string): string => `(({ ${GLOBALS.join(', ')} }) => ${expression})(globalThis)`
