import { useId } from 'react'
import { ownName, who } from '../../../base/names.ts'
import { Appear, Presence } from '../../motion/Appear.tsx'
import type { Size } from '../../use-size.ts'
import { boxAround, type Point } from '../geometry.ts'
import { Mark, Marks } from '../Mark.tsx'
import type { Wordings } from '../text/fit.ts'
import { Label } from '../text/Label.tsx'
import { layOutLogs, type LogFrame, type LogLayout } from './log-layout.ts'
import { LogCell, type LogEntry, Snapshot } from './LogCell.tsx'

export interface Log {
  /** The server. */
  id: string
  entries: readonly LogEntry[]
  /** The last place that a snapshot has replaced. */
  snapshot?: { to: number; text: Wordings; label: string } | undefined
  /** Words in places without an entry. */
  gaps?: readonly { place: number; text: Wordings; color: string }[]
  /** Lines across the log after a place, such as the commit index. */
  lines?: readonly { after: number; label: string; width: number }[]
  /** For a server that is down. */
  isFaded?: boolean
}

interface LogsProps extends LogFrame {
  logs: readonly Log[]
  /** Overrides the size of an entry, to fit it into scenery. */
  cell?: Size
  /** Entries glide to new places, and fall out if they are removed uncommitted. Too slow for a busy log. */
  glides?: boolean
  /** Makes the names buttons. */
  onSelect?(id: string): void
  selected?: string | null
}

/** The logs of several servers, aligned by index. An entry is dashed until it is committed, and then solid. */
export function Logs(props: LogsProps) {
  const { logs, onSelect, selected } = props
  const laid = layOutLogs(
    logs.map(({ id }) => id),
    props,
  )
  const layout = { ...laid, cell: props.cell ?? laid.cell }
  return (
    <g className="logs">
      {/* Each entry names its own index. */}
      <g aria-hidden="true">
        {layout.indexes.map((index) => (
          <Label key={index.text} {...index} size={14} color="var(--dim)" data={{ 'data-index': index.text }} />
        ))}
      </g>
      {layout.names.map(({ text, width, ...at }) => {
        const color = text === selected ? 'var(--accent)' : undefined
        const shown = ownName(text) ? who(text) : text
        const name = <Label key={text} text={shown} {...{ width, color }} {...at} size={14} weight={640} />
        if (onSelect === undefined) return name
        const label = ownName(text) ?? text
        return (
          <Mark key={text} id={text} label={label} selected={text === selected} onPress={() => onSelect(text)}>
            <rect {...boxAround(at, width / 2, 12)} fill="transparent" />
            {name}
          </Mark>
        )
      })}
      <Marks label="Log entries" ids={logs.flatMap(({ entries }) => entries.flatMap(({ id, why }) => (why ? id : [])))}>
        {logs.map((log, i) => (
          <Strip key={log.id} of={props} {...{ log, layout }} origin={layout.at(i, 0)} />
        ))}
      </Marks>
    </g>
  )
}

/** One log. It scrolls when `first` changes. */
function Strip({ of, log, layout, origin }: { of: LogsProps; log: Log; layout: LogLayout; origin: Point }) {
  const { first, length, glides } = of
  const { direction, cell, step } = layout
  const clip = useId()
  const isDown = direction === 'down'
  const at = (cells: number): Point => (isDown ? { x: 0, y: cells * step } : { x: cells * step, y: 0 })
  const along = length * step + 8
  const across = 6 * Math.min(cell.width, cell.height) + cell.width
  const view = isDown
    ? { x: -across / 2, y: -6, width: across, height: along }
    : { x: -6, y: -across / 2, width: along, height: across }
  const isInView = (place: number) => place >= first && place < first + length
  const cells = log.entries
    .filter(({ place }) => isInView(place))
    .map(({ place, ...entry }) => {
      const { x, y } = at(place + 0.5)
      const mark = <LogCell {...entry} {...cell} />
      return glides ? (
        <Appear key={entry.id} {...{ x, y }} falls={!entry.committed}>
          {mark}
        </Appear>
      ) : (
        <g key={entry.id} transform={`translate(${x} ${y})`}>
          {mark}
        </g>
      )
    })
  const covered = Math.min(length, (log.snapshot?.to ?? -1) + 1 - first)
  const span = isDown
    ? { ...at(covered - 0.5), ...cell, height: cell.height + 4 }
    : { ...at(covered / 2), ...cell, width: covered * step }
  return (
    <g
      role="group"
      aria-label={`Log of ${ownName(log.id) ?? log.id}${log.entries.length === 0 && !log.snapshot ? ', empty' : ''}`}
      data-log={log.id}
      data-faded={log.isFaded || undefined}
      transform={`translate(${origin.x} ${origin.y})`}
    >
      {log.snapshot && covered > 0 && <Snapshot {...log.snapshot} {...span} />}
      {log.gaps?.map(({ place, ...words }) => (
        <Label key={place} {...words} {...at(place - first + 0.5)} width={cell.width - 4} size={17} weight={560} />
      ))}
      <clipPath id={clip}>
        <rect {...view} />
      </clipPath>
      <g clipPath={`url(#${clip})`}>
        <g className="log-cells" style={{ transform: `translate(${at(-first).x}px, ${at(-first).y}px)` }}>
          {glides ? <Presence>{cells}</Presence> : cells}
        </g>
      </g>
      {log.lines?.map(
        (line) =>
          isInView(line.after) && <Across key={line.label} {...line} {...at(line.after + 1 - first)} layout={layout} />,
      )}
    </g>
  )
}

function Across({ x, y, label, width, layout }: Point & { label: string; width: number; layout: LogLayout }) {
  const [dx, dy] = layout.direction === 'down' ? [layout.cell.width + 6, 0] : [0, layout.cell.height + 6]
  return (
    <path role="img" d={`M${x - dx / 2} ${y - dy / 2}l${dx} ${dy}`} stroke="var(--ink)" strokeWidth={width}>
      <title>{label}</title>
    </path>
  )
}
