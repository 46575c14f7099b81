import { who } from '../../../../kit/index.ts'
import type { Log } from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { entryMark } from '../describe.ts'

/** Shortens an entry's text to fit a cell: an append becomes `x+=1`. */
export const entryText = (text: string): string => text.replaceAll(' ← … ', '+=').replaceAll(' ← ', '=')

/** A crashed server has forgotten its commit index, so its entries look committed if another server knows that. */
export function logsOf({ servers }: RaftView): Log[] {
  const known = new Map(
    servers.flatMap(({ entries }) => entries.flatMap((one) => (one.committed ? [[one.index, one.term]] : []))),
  )
  return servers.map(({ id, status, entries, snapshot, commitIndex, lastApplied }) => {
    const to = snapshot?.compactedTo ?? 0
    return {
      id,
      isFaded: status === 'down',
      snapshot: { to, text: ['snapshot', '…'], label: `${who(id)} holds entries 1 to ${to} as a snapshot` },
      lines: [
        { after: lastApplied, label: `applied up to entry ${lastApplied}`, width: 1 },
        { after: commitIndex, label: `commit index ${commitIndex}`, width: 2.5 },
      ],
      entries: entries
        .filter(({ index }) => index > to)
        .map(({ index, term, text, hue, committed, synced }) => {
          const isKept = status === 'down' && known.get(index) === term
          const state = committed ? 'committed' : isKept ? 'committed elsewhere' : 'not committed'
          return {
            ...entryMark(id, { index, term, text, committed }),
            place: index,
            text: entryText(text),
            tag: `term ${term}`,
            label: `${who(id)}, entry ${index}: ${plainText(text)}, term ${term}, ${state}, ${synced ? '' : 'not yet '}on disk`,
            hue,
            committed: committed || isKept,
            isOnDisk: synced,
          }
        }),
    }
  })
}
