import { readFile, rename, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { jsonIn } from '../../base/formats/json.ts'
import { BadInput } from '../bad-input.ts'
import { makeFolder } from '../files.ts'
import type { Found, HuntTargetNames } from '../../hunt/task.ts'

/** The state needed to resume a hunt. */
export interface Notes {
  format: 1
  /** Identifies the hunt and the engine. Only a matching hunt can resume. */
  hunt: HuntTargetNames & { labVersion: string; engine: string; first: number; last: number; shard: string }
  /** The first seed of every finished batch. */
  done: number[]
  /** For each batch that `--time` cut short, by its first seed: how many seeds are done. */
  begun?: Record<number, number>
  runs: number
  events: number
  undecided: number
  found: Found[]
}

const FILE = 'hunt.json'

/** Whether this file is a hunt's state file. */
export async function isHuntNotes(path: string): Promise<boolean> {
  return basename(path) === FILE && parse(await readFile(path, 'utf8')) !== null
}

/** The notes of the same hunt in this folder, if there are any. */
export async function readNotes(folder: string, fresh: Notes): Promise<Notes> {
  await makeFolder(folder, '--out')
  const file = join(folder, FILE)
  const text = await readFile(file, 'utf8').catch(() => null)
  if (text === null) return fresh
  const old = parse(text)
  if (old === null)
    throw new BadInput(`${file}: expected the notes of a hunt, found something else; choose another --out`)
  if (JSON.stringify(old.hunt) === JSON.stringify(fresh.hunt)) return old
  throw new BadInput(`${file}: expected the notes of the same hunt, found those of another; choose another --out`)
}

/** Writes atomically, through a temporary file. */
export async function writeNotes(folder: string, notes: Notes): Promise<void> {
  const file = join(folder, FILE)
  await writeFile(`${file}.new`, `${JSON.stringify(notes)}\n`)
  await rename(`${file}.new`, file)
}

function parse(text: string): Notes | null {
  const value = jsonIn(text) as Notes | null | undefined
  return value?.format === 1 && Array.isArray(value.done) && Array.isArray(value.found) ? value : null
}
