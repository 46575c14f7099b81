import { count } from '../../search/words.ts'
import { print, printTable } from '../print.ts'
import { type ForeignHistory, placeNames } from '../../check/formats/foreign-history.ts'
import type { Ladder, Rung } from '../../check/consistency/levels.ts'
import type { HistoryVerdict, Partition } from '../../check/linearizability/linearizability.ts'
import { ignoredText } from '../../check/linearizability/unusable.ts'
import type { ModelName } from '../../check/models.ts'
import type { Operation } from '../../check/operation.ts'
import { canonical } from '../../check/plain.ts'
import { inputText, outputText, valueText } from '../../check/words.ts'

interface Report {
  file: string
  name: ModelName
  /** A note about the initial value of the keys, or null. */
  initial: string | null
  history: ForeignHistory
  found: HistoryVerdict
  ladder: Ladder | null
}

/** Prints the verdict key by key, what is wrong with the bad ones, and the levels that the history keeps. */
export function reportHistory({ file, name, initial, history, found, ladder }: Report): void {
  const { operations } = history
  const clients = new Set(operations.map(({ client }) => client)).size
  const ignored = new Set(found.ignored?.map(({ operation }) => operation))
  const lost = operations.filter((one, place) => (ignored.has(place) ? !('output' in one) : one.return === null)).length
  print(`${file} · ${name}`, `${operations.length} operations by ${clients} clients, ${lost} without an answer`)
  if (operations.every((one) => one.return === null)) print('No operation succeeded, so any order fits.')
  if (initial !== null) print(initial)
  print('')
  tellKeys(history, found.partitions)
  const bad = found.partitions.filter((part) => part.verdict === 'illegal')
  for (const part of bad.slice(0, EXPLAINED)) explain(history, part)
  if (bad.length > EXPLAINED) print('', `… and ${bad.length - EXPLAINED} more keys that are not linearizable`)
  if (found.verdict === 'unknown' && found.ignored !== undefined)
    print('', `unknown: ${ignoredText(found.ignored, placeNames(history))}`)
  else print('', `${SENTENCES[found.verdict]} (${count(found.steps, 'step')})`)
  if (ladder !== null) tellLevels(history, ladder)
}

/** Output limits: failing keys explained, table rows, and operations shown per order. */
const EXPLAINED = 5
const ROWS = 40
const SHOWN = 8

const SENTENCES = {
  ok: 'linearizable: one order explains every answer',
  illegal: 'not linearizable: no order explains every answer',
  unknown: 'unknown: the steps ran out; allow more with --max-steps',
} as const

/** If there are too many keys to show, list those that are not linearizable first. */
function tellKeys({ operations }: ForeignHistory, partitions: readonly Partition[]): void {
  const byKey = Map.groupBy(operations, ({ input }) => canonical((input as { key?: unknown }).key ?? null))
  const isLong = partitions.length > ROWS
  const sorted = isLong ? partitions.toSorted((a, b) => URGENCY[a.verdict] - URGENCY[b.verdict]) : partitions
  const rows = sorted
    .slice(0, ROWS)
    .map((part) => [
      part.key === null ? 'all' : valueText(part.key),
      WORDS[part.verdict],
      String(byKey.get(canonical(part.key))?.length),
      part.verdict === 'ok' ? 'all' : part.verdict === 'illegal' ? `at most ${part.longest.length}` : '',
    ])
  printTable(['key', 'verdict', 'operations', 'explained'], rows)
  if (isLong) print(`… and ${partitions.length - ROWS} more keys`)
}

const URGENCY = { illegal: 0, unknown: 1, ok: 2 } as const
const WORDS = { ok: 'linearizable', illegal: 'not linearizable', unknown: 'unknown' } as const

/** Prints the end of the longest valid order, and the operation that cannot follow it. */
function explain(history: ForeignHistory, part: Extract<Partition, { verdict: 'illegal' }>): void {
  const nameOf = placeNames(history)
  const line = (place: number): string => {
    const { client, input, output, return: end } = history.operations[place] as Operation
    const told = end === null ? 'no answer' : outputText(input, output)
    return `  ${nameOf(place).padEnd(12)} process ${String(client).padEnd(4)} ${inputText(input)} · ${told}`
  }
  const whose = part.key === null ? 'The' : `${valueText(part.key)}: the`
  if (part.longest.length === 0) print('', `${whose} first operation cannot have had this answer`)
  else {
    print('', `${whose} longest order that explains its operations ends`)
    if (part.longest.length > SHOWN) print(`  … ${part.longest.length - SHOWN} before`)
    for (const place of part.longest.slice(-SHOWN)) print(line(place))
    print('and cannot take in')
  }
  print(line(part.stuck))
}

/** Prints the consistency levels, strongest first, with their violations. */
function tellLevels(history: ForeignHistory, { rungs, strongest, leftOut }: Ladder): void {
  const nameOf = placeNames(history)
  print('', `strongest level that it keeps: ${strongest.join(', ') || (rungs.some(isOpen) ? 'unknown' : 'none')}`, '')
  printTable(
    ['level', 'kept', 'because of'],
    rungs.toReversed().map(({ level, verdict, why }) => {
      const weakest = rungs.find((rung) => rung.why !== null && rung.why.text === why?.text)
      if (why === null || weakest === undefined) return [level, KEPT[verdict], '']
      if (weakest.level !== level) return [level, KEPT[verdict], `as ${weakest.level}`]
      const where = why.pair.map(nameOf).join(' and ').replace(' and lines ', ' and ')
      return [level, KEPT[verdict], `${where}: ${why.text}`]
    }),
  )
  if (leftOut > 0)
    print(
      `${leftOut} answers may come from several writes of the same value; they cannot be judged, so levels stay open`,
    )
}

const isOpen = ({ verdict }: Rung): boolean => verdict === 'open'

const KEPT = { ok: 'yes', broken: 'no', open: 'open' } as const
