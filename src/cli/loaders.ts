import { existsSync, readdirSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { join } from 'node:path'
import type { ConfigFileReader } from '../features/definition/config-file.ts'
import type { AnyLab, LabLoaders } from '../features/definition/definition.ts'
import type { FigureCheck } from '../features/definition/figures.ts'
import { type Kind, kindsIn, type KindsModule } from '../practice/question.ts'
import { home } from './home.ts'
import { withScenarios } from './scenario/lab-scenarios.ts'

/** Finds the labs on disk: every folder with a `lab.ts`. */
export function labsOnDisk(): LabLoaders {
  const labs = modulesAt<{ lab: AnyLab }>('lab.ts')
  return Object.fromEntries(labs.map(({ name, load }) => [name, withScenarios(name, async () => (await load()).lab)]))
}

export interface LabFigureCheck {
  lab: string
  figureCheck: FigureCheck
}

/** The figure checks of all labs and comparisons that have a `figures.ts`. */
export async function figureChecksOnDisk(): Promise<LabFigureCheck[]> {
  const found: LabFigureCheck[] = []
  for (const root of [home.labs, home.comparisons])
    for (const { name, load } of modulesAt<{ figureChecks: readonly FigureCheck[] }>('checks/figures.ts', root))
      for (const figureCheck of (await load()).figureChecks) found.push({ lab: name, figureCheck })
  return found
}

/** The reader of configuration files of each lab that has a `config-file/reader.ts`. */
export function configReaders(): ConfigReaders {
  const readers = modulesAt<{ configFile: ConfigFileReader }>('config-file/reader.ts')
  return Object.fromEntries(readers.map(({ name, load }) => [name, async () => (await load()).configFile]))
}

export type ConfigReaders = Readonly<Record<string, () => Promise<ConfigFileReader>>>

/** The kinds of practice questions of all labs. */
export async function practiceKinds(): Promise<Kind[]> {
  const modules = modulesAt<KindsModule>('practice/kinds.ts').map(async ({ path, load }) => [path, await load()])
  return kindsIn(Object.fromEntries(await Promise.all(modules)))
}

/** The module at this path in each folder that has one, with the folder's name. */
function modulesAt<Module>(file: string, root = home.labs) {
  const names = readdirSync(root).filter((name) => existsSync(join(root, name, file)))
  return names.toSorted().map((name) => {
    const path = join(root, name, file)
    return { name, path, load: (): Promise<Module> => import(pathToFileURL(path).href) }
  })
}
