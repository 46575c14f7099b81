import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { xSync } from 'tinyexec'
import { ROOT } from '../../build/outputs.ts'

/** Git ignores it, but the library's tests reach the labs through it. */
const GENERATED = 'src/labs.generated.ts'

function git(args: string[], env: Record<string, string> = {}): string {
  const { exitCode, stdout, stderr } = xSync('git', args, { nodeOptions: { cwd: ROOT, env, maxBuffer: 2 ** 26 } })
  if (exitCode !== 0) throw new Error(`git ${args.join(' ')}: ${stderr.trim()}`)
  return stdout
}

const entries = (args: string[]): string[] => git(args).split('\0').filter(Boolean)

/** The path of a file in Git's own folder, which neither `npm ci` nor a check deletes. */
export const gitPath = (name: string): string => resolve(ROOT, git(['rev-parse', '--git-path', name]).trim())

export const isRevision = (name: string): boolean =>
  xSync('git', ['cat-file', '-e', `${name}^{tree}`], { nodeOptions: { cwd: ROOT } }).exitCode === 0

/** The id of a Git tree with the files as they are, committed or not. It leaves the user's index alone. */
export function snapshot(): string {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  const env = { GIT_INDEX_FILE: join(folder, 'index') }
  try {
    copyFileSync(gitPath('index'), env.GIT_INDEX_FILE)
    git(['add', '--all'], env)
    return git(['write-tree'], env).trim()
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The files that differ between two commits or trees, each with its number of added and removed lines. */
export function changesBetween(base: string, tree: string): Map<string, number> {
  const rows = entries(['diff', '--numstat', '--no-renames', '-z', base, tree, '--']).map((row) => row.split('\t'))
  return new Map(rows.map(([added, removed, path = '']) => [path, Number(added) + Number(removed) || 0]))
}

/** The path of every file of the project. */
export function projectFiles(): string[] {
  const paths = [GENERATED, ...entries(['ls-files', '--cached', '--others', '--exclude-standard', '-z'])]
  return paths.filter((path) => existsSync(join(ROOT, path)))
}
