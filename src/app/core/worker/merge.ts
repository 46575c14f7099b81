import { getOrInsert } from '../../../base/collections/maps.ts'
import { withPageText } from '../names.ts'
import { lastChangeOf, type OperationRecord, recordAt } from '../../../check/history.ts'
import { trimOperations, trimStories } from '../../../features/run/kept.ts'
import type { Chronicle } from '../../../engine/messages.ts'
import { reuseUnchanged } from './reuse-unchanged.ts'
import type { PageState } from '../state.ts'

type ChronicleLists = Pick<PageState, 'stories' | 'operations' | 'violations' | 'expectations'>

/** Merges an engine update, replacing everything after event `after`. Unchanged lists keep their identity. */
export function mergeChronicle(known: ChronicleLists, news: Chronicle): ChronicleLists {
  const { after } = news
  return {
    stories: trimStories(mergeList(known.stories, news.stories.map(withPageText), after)),
    operations: trimOperations(mergeOperations(known.operations, news.operations, after)),
    violations: mergeList(known.violations, news.violations.map(withPageText), after),
    expectations: reuseUnchanged(known.expectations, news.expectations),
  }
}

function mergeList<T extends { seq: number }>(known: readonly T[], news: readonly T[], after: number): readonly T[] {
  const kept = (known.at(-1)?.seq ?? 0) <= after ? known : known.filter(({ seq }) => seq <= after)
  return news.length === 0 ? kept : [...kept, ...news]
}

/** An operation that began before `after` and changed later is sent again and replaces its old record. */
function mergeOperations(
  known: readonly OperationRecord[],
  news: readonly OperationRecord[],
  after: number,
): readonly OperationRecord[] {
  const settled = lastEvent(known) <= after
  if (news.length === 0 && settled) return known
  const merged = settled ? known.slice() : wound(known, after)
  for (const record of news) {
    // Operations that began after `after` are new. Updated ones are near the end, so search backwards.
    const place = record.callSeq > after ? -1 : merged.findLastIndex(({ id }) => id === record.id)
    if (place === -1) merged.push(record)
    else merged[place] = record
  }
  if (settled) lastEvents.set(merged, Math.max(lastEvent(known), lastEvent(news)))
  return merged
}

/** Rewinds the operations to their state at event `after`. */
function wound(known: readonly OperationRecord[], after: number): OperationRecord[] {
  return known.filter((record) => record.callSeq <= after).map((record) => recordAt(record, after))
}

const lastEvents = new WeakMap<readonly OperationRecord[], number>()

/** The highest event number in these operations, cached per list. */
function lastEvent(operations: readonly OperationRecord[]): number {
  return getOrInsert(lastEvents, operations, () =>
    operations.reduce((most, record) => Math.max(most, lastChangeOf(record)), 0),
  )
}
