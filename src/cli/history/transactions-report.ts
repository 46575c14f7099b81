import { mayBeAssumed } from '../../check/linearizability/first-value.ts'
import type { Finding } from '../../check/transactions/finding.ts'
import type { IsolationLevel } from '../../check/transactions/graph.ts'
import type { LevelVerdict, TransactionVerdict } from '../../check/transactions/judge.ts'
import { caveats, placeText } from '../../check/transactions/report-words.ts'
import { drawCycle } from './draw-cycle.ts'
import { print, printJson, printTable } from '../print.ts'

/** Prints what was found: 0 if the level is kept, else 1. */
export function tellTransactions(
  file: string,
  found: TransactionVerdict,
  level: IsolationLevel,
  isJson: boolean,
): number {
  const asked = found.levels.find((one) => one.level === level) as LevelVerdict
  if (isJson) printJson({ level, verdict: asked.verdict, why: asked.why, ...found })
  else report(file, found, asked)
  return asked.verdict === 'ok' ? 0 : 1
}

function report(file: string, found: TransactionVerdict, { level, brokenBy: broken, why }: LevelVerdict): void {
  const { committed, aborted, unknown } = found.counts
  const all = committed + aborted + unknown
  print(
    `${file} · ${found.data}`,
    `${all} transactions: ${committed} committed, ${aborted} aborted, ${unknown} unknown`,
  )
  const main = broken === null ? undefined : found.findings[broken]
  if (why !== null) print('', `unknown: ${why}`)
  else if (main === undefined) print('', `${level}: no anomaly found that it excludes`)
  else {
    print('', `not ${level}: ${main.name}, ${main.common}`, '')
    explain(main)
  }
  const others = found.findings.filter((one) => one !== main && one.excludedBy.includes(level))
  for (const other of others.slice(0, EXPLAINED)) {
    print('', `also ${other.name}, ${other.common}`, '')
    explain(other)
  }
  tellLevels(found, level)
  for (const text of new Set(found.levels.map((one) => one.why)))
    if (text !== null && text !== why) print('', `unknown: ${text}`)
  if (!found.assumed.every(({ value }) => mayBeAssumed(value)))
    print('', 'Give one first value for all keys as --initial 4, or one for each as --initial "{x 4, y 7}".')
  for (const text of caveats(found, level)) print('', text)
}

/** Further anomalies that are explained. */
const EXPLAINED = 5

function explain({ why, count, edges, transactions }: Finding): void {
  if (why !== null) print(`  ${why}${count > 1 ? ` The first of ${count.toLocaleString('en')} cases.` : ''}`)
  if (edges.length > 0) {
    for (const line of drawCycle(edges)) print(`  ${line}`)
    print('')
    for (const edge of edges) print(`  ${edge.from} -${edge.kind}-> ${edge.to}  ${edge.why}`)
  }
  if (transactions.length > 0) print('')
  for (const one of transactions) print(`  ${one.name}  ${placeText(one)}: ${one.steps.join('; ')}`)
}

const KEPT = { ok: 'yes', illegal: 'no', unknown: 'unknown' } as const

function tellLevels({ levels, findings }: TransactionVerdict, asked: IsolationLevel): void {
  print('')
  printTable(
    ['level', 'kept', 'because of'],
    levels
      .toReversed()
      .map(({ level, verdict, brokenBy }) => [level, KEPT[verdict], findings[brokenBy ?? -1]?.name ?? '']),
  )
  const hidden = levels.find(({ brokenBy }) => findings[brokenBy ?? -1]?.excludedBy.includes(asked) === false)
  if (hidden !== undefined) print('', `--level ${hidden.level} shows what breaks it`)
}
