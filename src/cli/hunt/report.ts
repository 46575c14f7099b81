import { join } from 'node:path'
import { fewestOf, smallestOf } from '../../hunt/choice.ts'
import type { Kept, HuntTargetNames } from '../../hunt/task.ts'
import { SETTLES } from '../../hunt/trial.ts'
import { huntJunitXml } from '../check/junit.ts'
import type { Given } from '../command-list.ts'
import { writeOutput } from '../files.ts'
import { printJson, printText } from '../print.ts'
import type { Notes } from './notes.ts'

type Totals = Pick<Notes, 'runs' | 'events' | 'undecided' | 'found'>

/** What a hunt, or one shard of it, found. */
export interface HuntPart extends Totals {
  huntTarget: HuntTargetNames
  shrunk: readonly Kept[]
}

export type HuntReportOptions = Given<'junit' | 'out', 'json'>

/** Reports the parts as one hunt, with the smallest scenario of each violated property. Returns the exit code. */
export async function tellHunt(parts: readonly HuntPart[], { json, junit, out }: HuntReportOptions): Promise<number> {
  const { huntTarget } = parts[0] as HuntPart
  const sum = (key: 'runs' | 'events' | 'undecided'): number => parts.reduce((all, part) => all + part[key], 0)
  const found = parts.flatMap((part) => part.found).toSorted((a, b) => a.seed - b.seed)
  const totals = { runs: sum('runs'), events: sum('events'), undecided: sum('undecided') }
  const shrunk = parts.flatMap((part) => part.shrunk)
  // The runs that one machine would shrink are among those that the shards shrank.
  const kept = [...new Set(found.map(({ monitor }) => monitor))].map((monitor) =>
    smallestOf(fewestOf(found, monitor).flatMap(({ seed }) => shrunk.filter((each) => each.seed === seed))),
  )
  if (out !== undefined)
    for (const { name, scenario } of kept)
      await writeOutput(join(out, `${name}.json`), '--out', `${JSON.stringify(scenario, null, 2)}\n`)
  const title = titleOf(huntTarget)
  if (junit !== undefined) await writeOutput(junit, '--junit', huntJunitXml(title, kept))
  const unsettled = found.filter(({ monitor }) => monitor === SETTLES).length
  if (json === true) printJson({ ...huntTarget, ...totals, broken: found.length, unsettled, found, kept })
  else tell(title, { ...totals, found }, kept, out)
  return kept.length === 0 ? 0 : 1
}

/** Prints each violated property with its number of seeds, an example, the shrunk scenario and how to run it. */
function tell(title: string, notes: Totals, kept: readonly Kept[], out: string | undefined): void {
  if (kept.length === 0)
    return printText(`${title}: nothing broke in ${notes.runs} runs, ${notes.events} events${openText(notes)}`)
  printText(`${title}: ${notes.found.length} of ${notes.runs} runs broke something${openText(notes)}`)
  for (const each of kept) {
    const seeds = notes.found.filter(({ monitor }) => monitor === each.monitor)
    const { commands, servers } = each
    printText(`\n${each.monitor}, on ${seeds.length} of ${notes.runs} seeds`)
    printText(`  seed ${each.seed}: ${each.text}`)
    printText(
      `  shrunk from ${commands.before} to ${commands.after} commands and from ${servers.before} to ${servers.after} servers in ${each.runs} runs`,
    )
    if (!each.confirmed) printText('  the scenario, run by itself, does not show it: please report this')
    if (out !== undefined) printText(`  netsplit run ${join(out, `${each.name}.json`)}`)
  }
  if (out === undefined) printText('\n--out FOLDER writes each as a scenario, to run or to drop on the page')
}

const titleOf = ({ lab, mistake, faults }: HuntTargetNames): string =>
  `${lab}${mistake === null ? '' : ` with ${mistake}`}${faults === null ? '' : ` under ${faults}`}`

const openText = ({ undecided }: Totals): string =>
  undecided === 0 ? '' : `; in ${undecided} some property was too much to decide`
