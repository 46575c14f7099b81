import { m } from 'framer-motion'
import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor, hueInk } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { shorten } from '../../narration/words.ts'
import { counterOf, epochOf, zxidText } from '../../protocol/data/zxid.ts'
import type { Entry, Phase, ServerView } from '../../view-model/view-types.ts'

const PHASES: readonly Phase[] = ['election', 'discovery', 'synchronization', 'broadcast']

/** Each server's log, with one column for each zxid, under the phase that the newest leader is in. */
export const Logs = memo(function Logs({ servers, box }: { servers: readonly ServerView[]; box: Box }) {
  const { isRoomy, pad, head, row, cell } = sizesOf(box, servers.length)
  const left = box.x + pad + 40
  const all = [...new Set(servers.flatMap(({ log }) => log.map(({ zxid }) => zxid)))].toSorted((a, b) => a - b)
  const zxids = all.slice(-Math.floor((box.x + box.width - pad - left + 6) / cell.width))
  const xOf = (zxid: number): number => left + (zxids.indexOf(zxid) + 0.5) * cell.width
  return (
    <g role="group" aria-label="Transaction logs">
      <Phases
        servers={servers}
        x={box.x + pad}
        y={box.y + (isRoomy ? 22 : 8)}
        width={box.width - 2 * pad}
        height={isRoomy ? 40 : 30}
      />
      <text className="note" x={box.x + pad} y={box.y + head - 8}>
        zxid
      </text>
      {zxids.map((zxid) => (
        <text key={zxid} className="note mid" x={xOf(zxid)} y={box.y + head - 8}>
          {counterOf(zxid) > 999 ? `${epochOf(zxid)}, …${String(counterOf(zxid)).slice(-3)}` : zxidText(zxid)}
        </text>
      ))}
      {servers.map(({ id, log, snapshot, status }, i) => {
        const y = box.y + head + row * (i + 0.5)
        return (
          <g key={id} data-log={id}>
            <Name id={id} status={status} x={box.x + pad} y={y} row={row} />
            <path
              className="zk-branch"
              d={`M${left} ${y}H${box.x + box.width - pad}`}
              style={{ stroke: 'var(--line)' }}
            />
            <Snapshot
              left={left}
              y={y}
              width={zxids.filter((zxid) => zxid <= snapshot).length * cell.width - 6}
              height={cell.height}
            />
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
      {isRoomy && (
        <text className="note" x={box.x + pad} y={box.y + box.height - 18}>
          A zxid is (epoch, counter). Dashed: logged. Solid: committed.
        </text>
      )}
    </g>
  )
})

function Phases({ servers, x, y, width, height }: { servers: readonly ServerView[] } & Box) {
  const leaders = servers.filter(({ role }) => role === 'leader').toSorted((a, b) => b.epoch - a.epoch)
  const now = PHASES.indexOf(leaders[0]?.phase ?? 'election')
  const step = width / PHASES.length
  return (
    <g role="img" aria-label={`Phase: ${PHASES[now]}`}>
      <rect x={x} y={y} width={width} height={height} rx={height / 2} fill="var(--grey-soft)" />
      <m.g initial={false} animate={{ x: now * step }}>
        <rect
          x={x + 3}
          y={y + 3}
          width={step - 6}
          height={height - 6}
          rx={height / 2 - 3}
          fill="var(--panel)"
          stroke="var(--ink)"
          strokeWidth={1.5}
        />
      </m.g>
      {PHASES.map((phase, i) => (
        <text
          key={phase}
          className={i === now ? 'mid zk-strong' : 'mid note'}
          x={x + step * (i + 0.5)}
          y={y + height / 2 + 5}
          style={{ fontSize: step > 140 ? 16 : 14 }}
        >
          {phase === 'synchronization' && step < 130 ? 'Sync' : capitalize(phase)}
        </text>
      ))}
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

function sizesOf(box: Box, servers: number) {
  const isRoomy = box.width > 480 && box.height > 300
  const pad = isRoomy ? 24 : 12
  const head = isRoomy ? 118 : 70
  const row = (box.height - head - (isRoomy ? 40 : 6)) / servers
  const cell = {
    width: isRoomy ? (box.width > 600 && row > 80 ? 104 : 82) : 62,
    height: Math.min(76, row - Math.min(12, row * 0.15)),
  }
  return { isRoomy, pad, head, row, cell }
}
