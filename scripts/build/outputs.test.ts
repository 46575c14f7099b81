import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { digestOf } from './digest.ts'
import { askIndex, chapterCompiler, chapters, library, localPage, page, schemas, smallSingleFile } from './outputs.ts'
import type { Output } from './update.ts'

const thePage = page([], 'dist')
const OUTPUTS = [askIndex, chapterCompiler, ...chapters.values(), library, localPage, thePage, schemas, smallSingleFile]
const PAGES = [localPage, thePage, smallSingleFile]

/** The names of the outputs that an edit of this file can rebuild. */
function readersOf(path: string): string[] {
  const root = mkdtempSync(join(tmpdir(), 'netsplit-outputs-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), '')
  const isRead = ({ reads, needs = [] }: Output): boolean =>
    reads.some(({ paths, ignored }) => digestOf(root, paths, ignored) !== digestOf(root, [])) || needs.some(isRead)
  return namesOf(OUTPUTS.filter(isRead))
}

const namesOf = (outputs: readonly (Output | undefined)[]): string[] => outputs.map((one) => `${one?.name}`).toSorted()

it.each([
  ['docs/GUIDE.md', [askIndex, ...PAGES]],
  ['src/labs/raft/README.md', [askIndex, ...PAGES]],
  ['src/labs/raft/chapters/raft.md', [askIndex, chapters.get('raft'), thePage]],
  ['index.html', PAGES],
  ['bench/ring.ts', [library]],
  ['src/labs/raft/lab.ts', OUTPUTS],
  ['src/labs/raft/lessons/elections.yaml', OUTPUTS],
  ['package-lock.json', OUTPUTS],
  ['src/labs/raft/tests/votes.test.ts', []],
  ['scripts/check/check.ts', []],
])('an edit of %s rebuilds only what contains it', (path, outputs) => {
  expect(readersOf(path)).toEqual(namesOf(outputs))
})
