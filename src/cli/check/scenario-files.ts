import { readdir } from 'node:fs/promises'
import { join, relative, resolve, sep } from 'node:path'
import { BadInput, badInputText } from '../bad-input.ts'
import { didYouMeanScenario } from '../built-in.ts'
import { fileOf, folderOf, STDIN } from '../files.ts'
import { home } from '../home.ts'
import { isHuntNotes } from '../hunt/notes.ts'
import { FOLDERS } from '../replay.ts'
import type { Unreadable } from './checked.ts'

/** The files that the arguments name, without duplicates, and the arguments that name none. */
export async function scenarioFiles(given: readonly string[]): Promise<{ files: string[]; missing: Unreadable[] }> {
  const files = new Set<string>()
  const missing: Unreadable[] = []
  for (const each of given) {
    try {
      for (const file of await filesAt(each)) files.add(file)
    } catch (error) {
      missing.push({ file: each, problem: badInputText(error) })
    }
  }
  return { files: [...files], missing }
}

async function filesAt(given: string): Promise<string[]> {
  if (given === STDIN) return [given]
  const folder = fileOf(folderOf(given))
  const files = await filesBelow(folder)
  if (files.length === 0) throw new BadInput(`${folder}: expected scenarios (.json, .yaml, .yml) below it, found none`)
  return files
}

async function filesBelow(folder: string): Promise<string[]> {
  try {
    const found = await readdir(folder, { recursive: true, withFileTypes: true })
    const files = found.filter((entry) => entry.isFile() && /\.(json|ya?ml)$/i.test(entry.name))
    const paths = files.map((entry) => join(entry.parentPath, entry.name))
    const shown = paths.filter((path) => isScenarioPlace(folder, relative(folder, path))).toSorted()
    const ofHunts = await Promise.all(shown.map(isHuntNotes))
    return shown.filter((_, i) => ofHunts[i] === false)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOTDIR') return [folder]
    const found = code === 'ENOENT' ? `none${didYouMeanScenario(folder)}` : `an error (${code})`
    throw new BadInput(
      `${folder}: expected a folder with scenarios, a file with one, or the name of a lab, found ${found}`,
    )
  }
}

/** A lab's own folder has other files too, and so has the folder of all labs or comparisons. */
function isScenarioPlace(folder: string, path: string): boolean {
  if (HIDDEN.test(path)) return false
  const above = [resolve(folder), resolve(folder, '..')]
  const root = [home.labs, home.comparisons].find((each) => above.includes(resolve(each)))
  return root === undefined || FOLDERS.includes(relative(root, resolve(folder, path)).split(sep)[1] ?? '')
}

const HIDDEN = /(^|[\\/])(\.|node_modules[\\/])/
