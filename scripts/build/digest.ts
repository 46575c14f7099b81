import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'

/** What editors and file managers leave. */
const LITTER = /\/\.DS_Store$|\.swp$|~$/

/** By path. A server asks at every page load, and reads only the files that were touched. */
const known = new Map<string, { version: string; digest: string }>()

/** A hash over the names and contents of these files and folders of `root`, without those that `ignored` matches. */
export function digestOf(root: string, paths: readonly string[], ignored?: RegExp): string {
  const hash = createHash('sha256')
  const add = (path: string): void => {
    const file = resolve(root, path)
    const stats = ignored?.test(path) || LITTER.test(path) ? undefined : statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) return
    if (stats.isDirectory()) for (const name of readdirSync(file).toSorted()) add(`${path}/${name}`)
    else hash.update(`${path}\0${contentDigest(file, `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`)}`)
  }
  for (const path of paths) add(path)
  return hash.digest('hex')
}

function contentDigest(file: string, version: string): string {
  const before = known.get(file)
  if (before?.version === version) return before.digest
  const digest = createHash('sha256').update(readFileSync(file)).digest('hex')
  known.set(file, { version, digest })
  return digest
}
