import { inset, type Log, Logs, row, useShows } from '../../../../ui/index.ts'
import { epochOf, zxidText } from '../../protocol/data/zxid.ts'
import { pictureRows } from '../../view-model/log-rows.ts'
import type { Entry, ServerView } from '../../view-model/view-types.ts'
import type { ZabLayout } from './layout.ts'

/** The ends of all logs. An entry has the same row in each. */
export function ZabLogs({ servers, layout }: { servers: readonly ServerView[]; layout: ZabLayout }) {
  const { box, rows: length, width } = layout.log
  const { rows, hasSnapshots } = pictureRows(servers, length)
  const placed = (log: readonly Entry[]) =>
    log.flatMap((entry) => (rows.has(entry.zxid) ? { ...entry, place: rows.get(entry.zxid) ?? 0 } : []))
  const committed = new Map(
    placed(servers.flatMap(({ log }) => log)).flatMap((one) => (one.committed ? [[one.place, one]] : [])),
  )
  const cell = { width, height: box.height / length - 4 }
  const hasCommits = useShows('commits')
  const logs = servers.map(
    ({ id, log, snapshot, status }): Log => ({
      id,
      isFaded: status === 'down',
      entries: placed(log).map((entry) => cellOf(entry, hasCommits)),
      snapshot: snapshot > 0 ? { to: hasSnapshots ? 0 : -1, ...snapshotWords(zxidText(snapshot)) } : undefined,
      gaps: [...committed.values()]
        .filter(({ place }) => placed(log).every((entry) => entry.place !== place))
        .map(({ place, zxid, brief }) =>
          zxid <= snapshot
            ? { place, text: [`${brief} in snapshot`, 'in its snapshot', '…'], color: 'var(--dim)' }
            : { place, text: ['missing', '–'], color: 'var(--notice)' },
        ),
    }),
  )
  return (
    <>
      {row(box, logs.length).map((lane) => (
        <rect key={lane.x} {...inset(lane, (lane.width - width) / 2 - 2, -2)} rx={12} fill="var(--panel)" />
      ))}
      <Logs {...{ logs, box, length, cell }} first={0} direction="down" glides />
    </>
  )
}

const snapshotWords = (last: string) => ({
  text: [`snapshot up to ${last}`, `snapshot ${last}`, 'snapshot', '…'],
  label: `A snapshot holds all writes up to ${last}`,
})

function cellOf({ zxid, brief, text, committed, isSession, place }: Entry & { place: number }, hasCommits: boolean) {
  const number = zxidText(zxid)
  const bare = number.replaceAll(/[() ]/g, '')
  return {
    id: String(zxid),
    place,
    text: [`${number}\u2002${brief}`, ...(isSession ? [`${number} session`] : []), number, bare],
    label: `${number} ${text}${hasCommits ? `, ${committed ? 'committed' : 'not committed'}` : ''}`,
    hue: epochOf(zxid),
    committed: committed || !hasCommits,
    isHeading: isSession,
  }
}
