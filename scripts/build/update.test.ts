import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { CODE } from './inputs.ts'
import { page } from './outputs.ts'
import { type Output, update } from './update.ts'

/** Copies the source. It fails halfway if the source says so, and edits the source if that says so. */
const COPY = `const fs = require('fs'), text = fs.readFileSync('src/a.ts', 'utf8')
fs.writeFileSync('out.txt', text)
if (text === 'edit') fs.writeFileSync('src/a.ts', 'edited')
if (text === 'fail') { console.error('no good'); process.exit(1) }`
const output: Output = { name: 'a copy', commands: [[process.execPath, 'copy.cjs']], reads: [CODE], files: ['out.txt'] }

let root = ''
let builds = 0
const write = (path: string, text: string) => writeFileSync(join(root, path), text)
const copy = () => readFileSync(join(root, 'out.txt'), 'utf8')
const updated = (one = output) => update(root, one, (line) => void (builds += Number(line.startsWith('Building'))))

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'netsplit-update-'))
  mkdirSync(join(root, 'src'))
  write('copy.cjs', COPY)
  write('src/a.ts', 'one')
  await updated()
  builds = 0
})
afterEach(() => rmSync(root, { recursive: true }))

it('builds nothing after a source was only touched, or a test was added', async () => {
  utimesSync(join(root, 'src/a.ts'), 0, 0)
  write('src/a.test.ts', '')
  await updated()
  expect(builds).toBe(0)
})

it('builds once after an edit, however many ask', async () => {
  write('src/a.ts', 'second')
  await Promise.all([updated(), updated()])
  expect([builds, copy()]).toEqual([1, 'second'])
})

it('builds again after a source was added or the output was damaged', async () => {
  write('src/b.ts', '')
  await updated()
  write('out.txt', 'o')
  await updated()
  expect([builds, copy()]).toEqual([2, 'one'])
})

it('reports a failed build each time, and recovers when the edit is undone', async () => {
  write('src/a.ts', 'fail')
  await expect(updated()).rejects.toThrow('Could not build a copy.\nno good')
  await expect(updated()).rejects.toThrow('no good')
  write('src/a.ts', 'one')
  await updated()
  expect(copy()).toBe('one')
})

it('builds again after an edit during the build', async () => {
  write('src/a.ts', 'edit')
  await updated()
  await updated()
  expect(copy()).toBe('edited')
})

it('builds what it needs first, and is built again only if that has come out differently', async () => {
  write('second.cjs', "require('fs').cpSync('out.txt', 'second.txt')")
  const commands = [[process.execPath, 'second.cjs']] as const
  const second: Output = { name: 'a second copy', commands, reads: [], needs: [output], files: ['second.txt'] }
  write('src/a.ts', 'two')
  await updated(second)
  expect([builds, readFileSync(join(root, 'second.txt'), 'utf8')]).toEqual([2, 'two'])
  write('src/b.ts', '')
  await updated(second)
  expect(builds).toBe(3)
})

it('builds again when its excerpt of other files has changed', async () => {
  for (const title of ['One', 'One', 'Two']) await updated({ ...output, excerpt: () => title })
  expect(builds).toBe(2)
})

it('builds the page again if any file of it is missing, but not for a template beside it', async () => {
  write('page.cjs', "require('fs').cpSync('src/a.ts', 'dist/program.d.ts')")
  const site: Output = { ...page([], 'dist'), needs: [], commands: [[process.execPath, 'page.cjs']] }
  await updated(site)
  write('dist/netsplit.html', '')
  await updated(site)
  expect(builds).toBe(1)
  rmSync(join(root, 'dist/program.d.ts'))
  await updated(site)
  expect(builds).toBe(2)
})
