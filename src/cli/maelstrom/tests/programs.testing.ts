import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Io } from '../../io.ts'
import { netsplitWith, scratch } from '../../tests/netsplit.testing.ts'
import type { Report } from '../report.ts'

export const EXAMPLE = join(import.meta.dirname, '../../../../examples/maelstrom/node.mjs')
export const { folder, file } = scratch()

/** Runs a JavaScript file with these options. */
export async function maelstrom(options: string, program: readonly string[], io: Partial<Io> = {}) {
  const words = ['maelstrom', 'test', '--seed', '1', ...options.split(' '), '--json', '--out', folder]
  const finished = await netsplitWith(io, ...words, '--bin', process.execPath, '--', ...program)
  if (finished.stdout === '') throw new Error(finished.stderr)
  return { ...finished, report: JSON.parse(finished.stdout) as Report }
}

let programs = 0

/** A program that answers `init`, and runs `code` for any other message. */
export const programWith = (code: string, before = ''): string[] => [
  file(
    `program-${++programs}.cjs`,
    `${before}
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }))
      const reply = (fields) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields })
      if (body.type === 'init') return reply({})
      ${code}
    })`,
  ),
]

/** A zombie has ended, and only waits for its new parent to notice. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return process.platform !== 'linux' || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
  } catch {
    return false
  }
}

/** Starts a child that never ends, and logs both process ids. */
export const WITH_CHILD = `const child = require('child_process').spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' })
  console.error('pids', process.pid, child.pid)`

export const pidsIn = (log: string): number[] => (/pids (\d+) (\d+)/.exec(log) ?? []).slice(1).map(Number)

/** The warnings that do not depend on the machine's speed. */
export const ownWarnings = ({ warnings }: Report): string[] =>
  warnings.filter((text) => !/^(This machine|The clients waited)/.test(text))
