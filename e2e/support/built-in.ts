import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { isTestedInFull } from '../../src/kit/testing/exhaustive.testing.ts'

const LABS = join(import.meta.dirname, '../../src/labs')

/** The labs that the page offers. */
export const labsOnPage = readdirSync(LABS).filter((lab) => existsSync(join(LABS, lab, 'view/index.tsx')))

/** The labs that the page's sweeps visit: the main three, or all in an exhaustive check. */
export const sweptLabs = labsOnPage.filter(isTestedInFull)

/** A lab's built-in files of one kind, each with its id, such as `raft/leader-crash`. */
export function builtIn(lab: string, kind: 'scenarios' | 'lessons' | 'challenges'): { id: string; path: string }[] {
  const folder = join(LABS, lab, kind)
  const files = existsSync(folder) ? readdirSync(folder).toSorted() : []
  return files.map((file) => ({ id: `${lab}/${file.replace(/\.\w+$/, '')}`, path: join(folder, file) }))
}
