import type { ProcessId } from '../../../../kernel/types.ts'
import { short } from '../../narration/labels.ts'
import type { CellView, GeneralsView, LogView } from '../../view-model/view-types.ts'
import { clientName, personOf } from '../describe.ts'
import { valueOf } from './plan.ts'

/** How far one replica has got with one sequence number. Requests are given by their digests. */
export interface Progress {
  id: ProcessId
  isLoyal: boolean
  /** The primary's proposal to this replica; empty before it arrives. */
  told: string
  /** Whether the primary's own log has another request. */
  isFooled: boolean
  /** The prepares that it holds, those for `told` first. The pre-prepare counts as the primary's. */
  heard: readonly { from: ProcessId; digest: string }[]
  matching: number
  /** The commits for `told`, once it has prepared. */
  ready: number
  executed: string | null
}

type Numbered = LogView['numbers'][number]

/** The number that the stage shows: a divergence, else the first that a loyal replica has not executed, else the last. */
export function focusOf(view: GeneralsView, { numbers, replicas, split }: LogView): Numbered | undefined {
  const used = numbers.filter(({ cells }) => cells.some(({ state }) => state !== 'empty'))
  const isOpen = ({ cells }: Numbered) =>
    cells.some(({ digest, state }, i) => {
      const { traitor, status } = personOf(view, replicas[i]?.id ?? '') ?? {}
      return digest !== '' && state !== 'executed' && traitor === null && status === 'up'
    })
  return used.find(({ number }) => number === split?.number) ?? used.find(isOpen) ?? used.at(-1)
}

export function progressOf(view: GeneralsView, { replicas, quorum }: LogView, cells: readonly CellView[]): Progress[] {
  return cells.map(({ votes, digest, state, view: number }, i) => {
    const id = replicas[i]?.id ?? ''
    const first = Math.max(0, number) % cells.length
    const primary = replicas[first]?.id ?? ''
    const prepares = votes.flatMap((vote) =>
      vote.type === 'Prepare' ? vote.by.map((from) => ({ from, digest: vote.digest })) : [],
    )
    // Its log differs from its vote if it has fetched another request since.
    const told = prepares.find(({ from }) => from === id)?.digest ?? digest
    const all = told === '' ? [] : [{ from: primary, digest: told }, ...prepares.filter(({ from }) => from !== primary)]
    const heard = all.toSorted(
      (a, b) => Number(b.digest === told) - Number(a.digest === told) || a.from.localeCompare(b.from),
    )
    const matching = heard.filter((one) => one.digest === told).length
    const commits = votes.find((vote) => vote.type === 'Commit' && vote.digest === told)?.by.length ?? 0
    const proposed = cells[first]?.view === number ? cells[first].digest : ''
    return {
      id,
      isLoyal: personOf(view, id)?.traitor === null,
      told,
      isFooled: told !== '' && proposed !== '' && proposed !== told,
      heard,
      matching,
      ready: matching >= quorum ? commits : 0,
      executed: state === 'executed' ? digest : null,
    }
  })
}

/** The last row that anybody has reached; −1 before the first proposal. A replica's own vote does not count. */
export function phaseOf(all: readonly Progress[]): number {
  if (all.some(({ ready, executed }) => ready > 1 || executed !== null)) return 2
  if (all.some(({ id, heard }) => heard.filter(({ from }) => from !== id).length > 1)) return 1
  return all.some(({ told }) => told !== '') ? 0 : -1
}

export interface Remark {
  id: ProcessId
  text: string
  bad?: boolean
}

/** What one or two replicas say about the number in focus, the more important one first. */
export function remarksOf(all: readonly Progress[], log: LogView, number: number, phase: number): Remark[] {
  const { split, quorum, replicas } = log
  if (split !== null)
    return all
      .filter(({ id }) => split.ids.includes(id))
      .map(({ id, executed }) => ({ id, text: `My line ${number} says\n${short(executed ?? 'nothing')}.`, bad: true }))
  const primary = all.find((_, i) => replicas[i]?.leads)
  if (primary === undefined || primary.told === '' || replicas.some(({ active }) => !active)) return []
  const backups = all.filter((one) => one !== primary && one.isLoyal)
  const fooled = backups.find(({ isFooled }) => isFooled)
  const backup = fooled ?? backups[1]
  const remarks: Remark[] = []
  if (backup?.told) remarks.push({ id: backup.id, text: thoughtOf(backup, primary.id, quorum) })
  if (fooled !== undefined && !primary.isLoyal)
    remarks.push({
      id: primary.id,
      text: `I told ${fooled.id} “${valueOf(short(fooled.told))}”, but\n${clientName(primary.told.split(':')[0] ?? '')} asked for “${valueOf(short(primary.told))}”.`,
    })
  else if (phase === 0) remarks.push({ id: primary.id, text: `Everyone: line ${number} is\n${short(primary.told)}.` })
  return remarks
}

function thoughtOf({ told, executed, heard, matching }: Progress, primary: ProcessId, quorum: number): string {
  if (executed !== null)
    return matching < quorum || executed !== told
      ? 'Too few matched, so I\ncopied the others’ line.'
      : 'Enough of us are ready.\nI write it in my book.'
  if (matching >= quorum) return 'We heard the same.\nBut do the others know?'
  return heard.length > matching
    ? 'Others heard something\nelse. I write nothing.'
    : `Did ${primary} tell the others\nthe same?`
}
