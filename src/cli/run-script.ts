import { must } from '../base/assert.ts'
import type { OpenedScript } from '../files/scenario/opened-file.ts'
import { orBadInput } from './bad-input.ts'
import type { Given } from './command-list.ts'
import { labsOnDisk } from './loaders.ts'
import { print, printJson } from './print.ts'

/** `run FILE.sql [--level LEVEL] [--json]`. An anomaly or a failed statement is a result, so the script always passes. */
export async function runScript({ lab: id, text }: OpenedScript, name: string, options: Given<'level', 'json'>) {
  const lab = await must(labsOnDisk()[id], `the lab ${id}`)()
  const done = orBadInput(must(await lab.scripts?.(), `the script reader of ${id}`).run(text, name, options.level))
  if (options.json === true) printJson(done.data)
  else print(...done.lines)
  return true
}
