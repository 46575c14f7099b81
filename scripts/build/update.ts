import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { x } from 'tinyexec'
import { digestOf } from './digest.ts'
import type { Files } from './inputs.ts'

/** Something that is built from the source. */
export interface Output {
  /** For messages: `the page`. */
  name: string
  /** Programs with their arguments, which run in turn. */
  commands: readonly (readonly [string, ...string[]])[]
  /** The source files that they read. */
  reads: readonly Files[]
  /** The outputs that they read, which are built first. */
  needs?: readonly Output[]
  /** The part that they read of any other files. */
  excerpt?: () => unknown
  /** The files and folders that they write. */
  files: readonly string[]
  /** Other outputs' files in these folders. */
  ignored?: RegExp
}

const updates = new Map<string, Promise<unknown>>()

/**
 * Builds an output, unless its inputs and its files are as its last whole build left them. Calls for one output wait for
 * each other. Rejects with what a failed command printed.
 */
export function update(root: string, output: Output, say: (line: string) => void = console.log): Promise<void> {
  const stamp = stampOf(root, output)
  const build = () => buildIfChanged(root, output, say)
  const done = (updates.get(stamp) ?? Promise.resolve()).then(build, build)
  updates.set(stamp, done)
  return done
}

/** Makes the next `update` build. */
export const forget = (root: string, output: Output): void => rmSync(stampOf(root, output), { force: true })

const stampOf = (root: string, { name }: Output): string => join(root, 'node_modules/.cache/stamps', name)

async function buildIfChanged(root: string, output: Output, say: (line: string) => void): Promise<void> {
  const { name, commands, reads, needs = [], excerpt, files, ignored } = output
  await Promise.all(needs.map((needed) => update(root, needed, say)))
  const stamp = stampOf(root, output)
  // Taken before the build, so that an edit during the build causes another.
  const inputs = JSON.stringify([
    commands,
    reads.map((kind) => digestOf(root, kind.paths, kind.ignored)),
    needs.map((needed) => digestOf(root, needed.files)),
    excerpt?.(),
  ])
  const state = () => `${inputs} ${digestOf(root, files, ignored)}`
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === state()) return
  say(`Building ${name}…`)
  const start = performance.now()
  forget(root, output)
  for (const [program, ...args] of commands) {
    const nodeOptions = { cwd: root, env: { NODE_ENV: 'production' } }
    const { exitCode, stdout, stderr } = await x(program, args, { nodeOptions })
    const printed = `${stdout}${stderr}`.trim()
    if (exitCode !== 0) throw new Error(`Could not build ${name}.\n${printed}`)
    if (printed !== '') say(printed)
  }
  mkdirSync(dirname(stamp), { recursive: true })
  writeFileSync(stamp, state())
  say(`Built ${name} in ${Math.round((performance.now() - start) / 1000)} s.`)
}
