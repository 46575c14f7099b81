import { type Inquiry, isNote, type ProcessId, who } from '../../../../../kit/index.ts'
import type { Entry } from '../../../protocol/log/entry.ts'
import type { Raft } from '../../../types.ts'
import { holders } from '../bars.ts'
import { entryWords, isWriteEntry, logIn, requestOf } from '../lookups.ts'
import { drawRequest } from '../requests/request.ts'
import { drawCommit, drawShortfall, markLogging } from './commit.ts'
import { commitOf, erasedIn, originOf } from './copies.ts'
import { drawLoss, type Erasure } from './loss.ts'
import { drawRisk } from './risk.ts'
import { drawChange } from './membership.ts'

/** One of the entries that a follower erased: by default the first write. */
export function drawErasure(
  inquiry: Inquiry<Raft>,
  erasure: Erasure,
  isAsked: (entry: Entry) => boolean = isWriteEntry,
): void {
  const entries = erasedIn(inquiry.trace, erasure)
  const entry = entries.find(isAsked) ?? entries[0]
  if (entry !== undefined) drawLoss(inquiry, entry, erasure)
}

/** An item of a server: the entry at an index such as `3`, or the one that it erased there, `erased 3`. */
export function drawItem(inquiry: Inquiry<Raft>, id: ProcessId, item: string): void {
  const { trace } = inquiry
  const index = Number(item.replace('erased ', ''))
  if (item.startsWith('erased')) {
    const erasure = trace
      .notes('truncated', { process: id })
      .findLast(({ note }) => note.entries.some((one) => one.index === index))
    if (erasure) drawErasure(inquiry, erasure, (entry) => entry.index === index)
    return
  }
  const entry = logIn(trace.world, id).at(index - 1)
  if (entry !== undefined && !drawLoss(inquiry, entry) && !drawRisk(inquiry, entry)) drawEntry(inquiry, entry, id)
}

function drawEntry(inquiry: Inquiry<Raft>, entry: Entry, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const request = requestOf(trace, entry)
  if (request) return drawRequest(inquiry, request)
  const logged = originOf(trace, entry)
  if (logged === undefined) return
  const { event, leader } = logged
  if (isNote(event, 'configProposed')) return drawChange(inquiry, event)
  const commit = commitOf(trace, entry)
  const isNoop = entry.command.type === 'noop'
  const text = entryWords(trace, entry)
  sketch.ask(isNoop ? `Why is entry ${entry.index} a no-op?` : `Why is ${text} ${commit ? '' : 'not '}committed?`)
  sketch.bars(holders(trace, entry))
  sketch.show(leader, id)
  const tell = `${who(leader)} begins term ${entry.term} with an empty entry. A leader commits older entries only with one of its own term.`
  if (isNoop) sketch.mark(event, 'new leader: logs a no-op', { tell })
  else markLogging(inquiry, logged)
  if (commit) drawCommit(inquiry, logged, commit)
  else drawShortfall(inquiry, logged, trace.end)
}
