import { memo } from 'react'
import { hueColor, hueInk } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { shorten } from '../../narration/words.ts'
import { counterOf, epochOf, zxidText } from '../../protocol/data/zxid.ts'
import type { Entry, ServerView } from '../../view-model/view-types.ts'
import { Ballot } from './Ballot.tsx'
import type { ZabPlan } from './layout.ts'

/** Each server's log, with one column for each zxid. */
export const Logs = memo(function Logs({ servers, plan }: { servers: readonly ServerView[]; plan: ZabPlan }) {
  const { lanes, cell, card, isTall } = plan
  const { left, row, top } = lanes
  const all = [...new Set(servers.flatMap(({ log }) => log.map(({ zxid }) => zxid)))].toSorted((a, b) => a - b)
  const zxids = all.slice(-Math.floor((lanes.right - left + 6) / cell.width))
  const xOf = (zxid: number): number => left + (zxids.indexOf(zxid) + 0.5) * cell.width
  const head = top + (row - lanes.height) / 2 - 8
  const foot = top + row * servers.length + 14
  return (
    <g role="group" aria-label="Transaction logs">
      {zxids.map((zxid) => (
        <text key={zxid} className="note mid" x={xOf(zxid)} y={head}>
          {counterOf(zxid) > 999
            ? `${epochOf(zxid)}, …${String(counterOf(zxid)).slice(-3)}`
            : `${cell.width > 100 ? 'zxid ' : ''}${zxidText(zxid)}`}
        </text>
      ))}
      {card === null && (
        <text className="note" x={lanes.right + 16} y={head}>
          Last election
        </text>
      )}
      {servers.map((server, i) => {
        const { id, log, snapshot, status } = server
        const y = top + row * (i + 0.5)
        const covered = zxids.filter((zxid) => zxid <= snapshot).length
        return (
          <g key={id} data-log={id}>
            {card === null ? (
              <Ballot server={server} servers={servers} x={lanes.right} y={y} height={lanes.height} />
            ) : (
              <Name id={id} status={status} x={card.x + 12} y={y} row={row} />
            )}
            <Snapshot left={left} y={y} width={covered * cell.width - 6} height={cell.height} />
            <Presence>
              {log
                .filter(({ zxid }) => zxids.includes(zxid))
                .map((entry) => (
                  <Appear key={entry.zxid} x={xOf(entry.zxid)} y={y} falls={!entry.committed}>
                    <Cell entry={entry} width={cell.width - 6} height={cell.height} />
                  </Appear>
                ))}
            </Presence>
          </g>
        )
      })}
      {isTall && <Key x={left + 4} y={foot} />}
    </g>
  )
})

function Key({ x, y }: { x: number; y: number }) {
  const color = 'var(--dim)'
  const swatch = { y: -9, width: 18, height: 18, rx: 5, stroke: color, strokeWidth: 2 }
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect {...swatch} fill="var(--panel)" strokeDasharray="4 3" />
      <text className="note" x={26} y={5}>
        proposed
      </text>
      <rect {...swatch} x={116} fill={color} />
      <text className="note" x={142} y={5}>
        committed
      </text>
      <text className="note" x={244} y={5}>
        A zxid numbers a log entry: (leader’s epoch, counter).
      </text>
    </g>
  )
}

function Snapshot({ left, y, width, height }: { left: number; y: number; width: number; height: number }) {
  if (width <= 0) return null
  return (
    <>
      <rect x={left + 3} y={y - height / 2} width={width} height={height} rx={10} fill="var(--grey-soft)" />
      <text className="note mid" x={left + 3 + width / 2} y={y + 5}>
        {width > 70 ? 'snapshot' : 'snap'}
      </text>
    </>
  )
}

function Cell({
  entry: { zxid, lines, text, committed },
  width,
  height,
}: {
  entry: Entry
  width: number
  height: number
}) {
  const epoch = epochOf(zxid)
  const size = width > 90 ? 19 : width > 70 && height > 48 ? 16 : 14
  const shown =
    height >= 38
      ? lines
      : height >= 17
        ? [lines.join('').includes('=') ? lines.join('').replace(' ', '') : lines[0]]
        : []
  return (
    <g
      role="img"
      aria-label={`${zxidText(zxid)} ${text}, ${committed ? 'committed' : 'logged'}`}
      data-committed={committed}
    >
      <title>{text}</title>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={Math.min(10, height / 3)}
        fill={committed ? hueColor(epoch) : 'var(--panel)'}
        stroke={hueColor(epoch)}
        strokeWidth={2}
        strokeDasharray={committed ? undefined : '5 4'}
      />
      {shown.map((line, i) => (
        <text
          key={line}
          className="mid"
          y={shown.length === 1 ? 5 : i === 0 ? -4 : size}
          style={{ fontSize: size, fontWeight: i === 0 ? 680 : 500, fill: committed ? hueInk(epoch) : 'var(--ink)' }}
        >
          {shorten(line, Math.floor(width / (size * 0.56)))}
        </text>
      ))}
    </g>
  )
}

function Name({ id, status, x, y, row }: Pick<ServerView, 'id' | 'status'> & { x: number; y: number; row: number }) {
  return (
    <text
      className={status === 'down' ? 'title zk-bad' : 'title'}
      x={x}
      y={y + 6}
      textDecoration={status === 'down' ? 'line-through' : undefined}
      style={{ fontSize: Math.min(20, Math.max(14, row * 0.6)) }}
    >
      {id}
    </text>
  )
}
