import { existsSync, readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { parse } from 'yaml'
import { type EarlierPlans, loadPlans, planOfFile, planWith } from '../files/saved-runs/earlier-plans.ts'
import type { SharedPlan } from '../files/saved-runs/shared-run.ts'
import { builtInFiles } from './built-in.ts'
import { home } from './home.ts'
import { labsOnDisk } from './loaders.ts'

/** A ready-made scenario, lesson or challenge by its name and digest. */
export async function planOnDisk(id: string, digest: string): Promise<SharedPlan | null> {
  if (!/^[\w-]+\/[\w-]+$/.test(id)) return null
  const path = builtInFiles().find((file) => file.id === id)?.path
  const today = path === undefined ? null : await currentPlan(id, path)
  return await planWith(id, digest, today, () => readEarlierPlans(dirname(id)))
}

export async function currentPlan(id: string, path: string): Promise<SharedPlan | null> {
  return await planOfFile(labsOnDisk(), id, parse(await readFile(path, 'utf8')))
}

/** `owner` is the name of a lab or comparison. */
export function earlierPlansFolder(owner: string): string {
  return join(existsSync(join(home.comparisons, owner)) ? home.comparisons : home.labs, owner, 'earlier-plans')
}

const unpacked = new Map<string, EarlierPlans>()

/** Empty for a lab that was never released. */
export async function readEarlierPlans(owner: string): Promise<EarlierPlans> {
  const folder = earlierPlansFolder(owner)
  if (!unpacked.has(folder) && existsSync(folder)) {
    const read = async (name: string) => JSON.parse(await readFile(join(folder, name), 'utf8')) as string
    const names = readdirSync(folder).filter((name) => name.endsWith('.json'))
    unpacked.set(folder, await loadPlans(names.map((name) => [name, () => read(name)])))
  }
  return unpacked.get(folder) ?? {}
}
