import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { home } from '../../../cli/home.ts'
import { labsWithPrograms } from '../../../cli/program/labs.ts'
import { readScenario, type Scenario } from '../../../files/scenario/scenario.ts'

// Test files share their modules, so each process reads the built-in files once.
const folders = new Map<string, Promise<ReadonlyMap<string, Scenario>>>()
const parsed = new Map<string, unknown>()

/** What a built-in YAML or JSON file holds. */
export function parsedFile(path: string): unknown {
  if (!parsed.has(path)) parsed.set(path, parse(readFileSync(path, 'utf8')))
  return structuredClone(parsed.get(path))
}

/** The scenarios in a folder of a lab, by file name without extension. */
export function scenariosOf(lab: string, folder = 'scenarios'): Promise<ReadonlyMap<string, Scenario>> {
  const path = join(home.labs, lab, folder)
  const scenarios = folders.get(path) ?? readFolder(path)
  folders.set(path, scenarios)
  return scenarios
}

async function readFolder(path: string): Promise<Map<string, Scenario>> {
  const labs = labsWithPrograms()
  const scenarios = new Map<string, Scenario>()
  for (const file of readdirSync(path).toSorted()) {
    const read = await readScenario(labs, parsedFile(join(path, file)))
    if (!read.ok) throw new Error(`${file}: ${read.error}`)
    scenarios.set(file.replace(/\.\w+$/, ''), read.value.scenario)
  }
  return scenarios
}
