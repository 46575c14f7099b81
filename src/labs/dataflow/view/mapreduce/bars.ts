import type { Micros } from '../../../../kit/index.ts'
import { rowPacker } from '../../../../ui/index.ts'
import type { FlowView, Span } from '../../view-model/view-types.ts'

export type Bar = Span & { isMap: boolean; part: number; lane: number }

/** Attempts that run at the same time on one worker get different lanes. */
export function barsOf({ tasks }: FlowView): Bar[] {
  const all = tasks.flatMap(({ spans, stage, part }) =>
    spans.map((span) => ({ ...span, isMap: stage === 'map', part })),
  )
  const pack = rowPacker()
  return all
    .toSorted((a, b) => a.since - b.since)
    .map((span) => ({ ...span, lane: pack(span.since, span.until, span.worker) }))
}

/** The time from a worker's own maps to its next attempt or the end of all maps, and the map that it waits for. */
export function idleOf(bars: readonly Bar[], id: string, age: Micros) {
  const endOf = ({ until }: Bar) => until ?? age
  const maps = bars.filter(({ isMap }) => isMap).toSorted((a, b) => endOf(b) - endOf(a))
  const last = maps[0]
  const own = maps.find(({ worker, isBackup }) => worker === id && !isBackup)
  if (last === undefined || own?.state !== 'won') return null
  const from = endOf(own)
  const later = bars.filter((bar) => bar.worker === id && endOf(bar) > from)
  const to = Math.min(endOf(last), ...later.map(({ since }) => since))
  return to > from ? { from, to, part: last.part } : null
}
