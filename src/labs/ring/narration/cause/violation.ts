import { diskLies, type Event, type ProcessId, serverRow, valueRow, who } from '../../../../kit/index.ts'
import { onEnoughDisks, survives } from '../../checks/monitors/acknowledged.ts'
import { replicasConverge } from '../../checks/monitors/convergence.ts'
import { deletedStayDeleted } from '../../checks/monitors/reads.ts'
import { durableCopies } from '../../checks/monitors/copies.ts'
import { distinct } from '../../protocol/quorum.ts'
import { covers, dotText } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { commonView, copyOn } from '../../view-model/cluster.ts'
import { viewKeys } from '../../view-model/key-view.ts'
import { drawCopies } from './copies.ts'
import { exchangeOf, isWrite, versionOf, type Write, writeOf } from './exchange.ts'
import { drawLateCopy } from './late-copy.ts'
import { type Asked, castServers, HUES, valueText, writeText } from './looks.ts'
import { drawLoss } from './loss.ts'
import { lieOf } from './spread.ts'
import { drawSavedWrite, drawWrite } from './write.ts'

/** Explains the violations that are not about the request or the change which ends at their event. */
export function drawBrokenRule(
  asked: Asked,
  { monitor, item, nodes }: NonNullable<Asked['violation']>,
  end: Event<Ring>,
): boolean {
  const { trace } = asked
  const writes = trace.notes('wrote', { until: end })
  switch (monitor) {
    case survives.name: {
      const lost = writes.findLast(({ note: { key, version } }) => `${key} ${dotText(version.dot)}` === item)
      const write = lost && writeOf(trace, lost.note.key, lost.note.version)
      if (write) drawLoss(asked, write, { end })
      return true
    }
    case deletedStayDeleted.name:
      for (const { note } of writes.toReversed()) {
        const isDeletion = note.version.value === null && note.key === item
        const write = isDeletion ? writeOf(trace, note.key, note.version) : undefined
        if (write && drawReturn(asked, write, nodes[0] ?? '', end)) break
      }
      return true
    case onEnoughDisks.name:
      drawTooFewDisks(asked, end)
      return true
    case replicasConverge.name: {
      const key = viewKeys(trace.world, commonView(trace.world)).find(({ agreed }) => !agreed)
      if (key) drawCopies(asked, key.key)
      return true
    }
    default:
      return false
  }
}

function drawTooFewDisks(asked: Asked, end: Event<Ring>): void {
  const { trace, sketch } = asked
  const request = trace.requests().find(({ completed }) => completed === end)
  const write = request && exchangeOf(trace, request)
  if (!isWrite(write) || drawLateCopy(asked, write, end)) return
  drawSavedWrite(asked, write, end)
  const copies = durableCopies(trace.worldAfter(end), write.key)
  const disks = distinct(
    copies.flatMap(({ server, versions }) => (covers(versions.clock, versionOf(write).dot) ? server : [])),
  )
  const lying = write.quorum.filter((id) => diskLies(trace.worldAfter(end), id))
  const lies = lying.map((id) => lieOf(trace, id, end))
  sketch.fault(lies, {
    on: lying[0] ?? write.wrote.process,
    tell: 'A lying disk confirms a write before it has stored it.',
  })
  const early = write.sent.find(({ to }) => write.quorum.includes(to) && !disks.includes(to))
  if (write.config.mistakes.confirmBeforeDisk && early?.end)
    sketch.mark(early.end, 'confirms at once', {
      mistake: 'confirmBeforeDisk',
      verdict: null,
      tell: `With this mistake, ${who(early.to)} confirms the copy while it is only in memory.`,
    })
  sketch.ask(`Why is ${writeText(write)} confirmed with too few copies on disk?`)
  const row = serverRow(
    'on disk',
    distinct([...write.quorum, ...disks]),
    (id) => (lying.includes(id) || !disks.includes(id)) && 'lacks',
  )
  const label = lying[0] ? 'saved, but the disks lie' : 'saved on too few disks'
  sketch.mark(end, label, { verdict: 'broken', shows: [row], tell: 'But too few disks have it.' })
}

/** A server holds a version that a confirmed delete had seen: the old one, or a new one that has its dot. */
function drawReturn(asked: Asked, deletion: Write, server: ProcessId, end: Event<Ring>): boolean {
  const { trace, sketch } = asked
  const { key, wrote, owners, quorum } = deletion
  const siblings = copyOn(trace.worldAfter(end), server, key)?.siblings ?? []
  const version = siblings.find(({ dot, value }) => value !== null && covers(wrote.note.context, dot))
  if (version === undefined || !quorum.includes(server)) return false
  const later = writeOf(trace, key, version)
  if (later === undefined || later.wrote.seq < wrote.seq) return drawLoss(asked, deletion, { end, server })
  const { by, n } = version.dot
  castServers(asked, { key, owners, exchanges: [deletion, later], rival: version })
  drawWrite(asked, deletion, { hasClient: false, servers: [...quorum, later.wrote.process], end })
  sketch.ask(`Why does ${writeText(later)} count as a deleted version?`)
  sketch.mark(later.wrote, 'uses an old number again', {
    shows: [
      valueRow('deleted', `up to ${wrote.note.context[by]}`),
      valueRow(valueText(version), `number ${n}`, 'decides', HUES.rival),
    ],
    tell: `The count of writes was erased with the key, so ${who(later.wrote.process)} gives ${writeText(later)} the number ${n} again.`,
  })
  sketch.mark(end, 'looks like the deleted one', {
    on: server,
    verdict: 'broken',
    tell: `The delete had covered that number, so ${who(server)} seems to hold a deleted version.`,
  })
  return true
}
