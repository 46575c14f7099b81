import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { main } from '../commands.ts'
import type { Io } from '../io.ts'

export interface Finished {
  status: number
  stdout: string
  stderr: string
}

/** Runs a command line in this process and captures its output. */
export const netsplit = (...args: string[]): Promise<Finished> => netsplitWith({}, ...args)

/** Like `netsplit`, with another standard input, environment, terminal or Ctrl-C. */
export async function netsplitWith(io: Partial<Io>, ...args: string[]): Promise<Finished> {
  const output = { stdout: '', stderr: '' }
  const status = await main(args, {
    stdin: () => Readable.from([]),
    env: {},
    isTerminal: false,
    hasColors: false,
    onInterrupt: () => () => {},
    ...io,
    out: (text) => {
      output.stdout += text
      io.out?.(text)
    },
    err: (text) => {
      output.stderr += text
      io.err?.(text)
    },
  })
  return { status, ...output }
}

/** A new temporary folder, and a function that writes a file into it and returns its path. */
export function scratch(): { folder: string; file: (name: string, content: string | Uint8Array) => string } {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  const file = (name: string, content: string | Uint8Array): string => {
    writeFileSync(join(folder, name), content)
    return join(folder, name)
  }
  return { folder, file }
}
