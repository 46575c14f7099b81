import { hueColor, hueSoft } from '../../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../../ui/motion/Appear.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import type { SlotView } from '../../../view-model/view-types.ts'
import { Assembly, Petitioner, type SceneProps } from '../Assembly.tsx'
import { columnX, fit, fits, type Frame, ownerIn } from '../frame.ts'
import { RowHeadings } from '../RowHeadings.tsx'
import { hasPictogram, Home, Pictogram } from './Home.tsx'
import { CHOSEN_HUE, OPEN_HUE, type Slot, slotsOf, speechOf, verdictOf } from './slots.ts'

/** Multi-Paxos: below each server hangs its own copy of the log, and equal slots line up. */
export function LogScene({ view, world, frame, isFast }: SceneProps) {
  const { servers } = view
  const { groundY, bottomY, isNarrow, isTight } = frame
  const top = groundY + (isTight ? 22 : 32)
  const height = bottomY - top - (isTight ? 12 : 20)
  const slots = slotsOf(view, 3, Math.max(3, Math.min(6, Math.floor(height / (isTight ? 30 : 40)))))
  const pitch = Math.min(100, height / slots.length)
  const { data = [], executed = 0 } = servers.toSorted((a, b) => b.executed - a.executed)[0] ?? {}
  const held = (name: string) => data.find(({ key }) => key === name)?.value
  const isHome =
    executed === 0 ? slots.every(({ text }) => text === '' || hasPictogram(text)) : held('lamp') !== undefined
  return (
    <>
      <Petitioner view={view} frame={frame} />
      {isHome && !isNarrow && <Home frame={frame} isLit={held('lamp') === 'on'} isOpen={held('door') === 'open'} />}
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map(({ role, promised }, column) => ({
          isCrowned: role === 'leader',
          isGlad: role === 'leader',
          gaze: promised === null ? 0 : Math.sign(ownerIn(promised) - column),
        }))}
        speeches={!isFast && servers.map((server, i) => speechOf(view, server, i, slots))}
      />
      <g role="group" aria-label="Log" transform={`translate(0 ${top})`}>
        {slots.map((slot, i) => (
          <SlotRow
            key={slot.slot}
            frame={frame}
            y={(i + 0.5) * pitch}
            pitch={pitch}
            slot={slot}
            {...verdictOf(view, slot)}
          />
        ))}
        {servers.map(({ id, status }, column) => (
          <Scroll
            key={id}
            {...{ frame, id, column, pitch }}
            isDown={status === 'down'}
            entries={slots.map(({ slot, copies }) => ({ slot, ...copies[column] }))}
          />
        ))}
      </g>
    </>
  )
}

interface SlotRowProps extends ReturnType<typeof verdictOf> {
  frame: Frame
  y: number
  pitch: number
  slot: Slot
}

const SlotRow = memoByValue(function SlotRow({
  frame,
  y,
  pitch,
  slot: { slot, text },
  state,
  verdict,
  count,
}: SlotRowProps) {
  const { margin, width, isNarrow } = frame
  const title = `Slot ${slot}`
  return (
    <g
      transform={`translate(0 ${y})`}
      data-row={title}
      data-state={state}
      role="img"
      aria-label={`${title}: ${text || 'empty'} ${verdict}`}
    >
      <rect className="paxos-slot" x={margin} y={2 - pitch / 2} width={width - 2 * margin} height={pitch - 4} rx={8} />
      {!isNarrow && <RowHeadings {...{ frame, pitch, title, verdict, count }} note="" />}
    </g>
  )
})

type Entry = Pick<SlotView, 'slot'> & Partial<Pick<SlotView, 'kind' | 'text'>>

interface ScrollProps {
  frame: Frame
  id: string
  column: number
  pitch: number
  isDown: boolean
  entries: readonly Entry[]
}

const Scroll = memoByValue(function Scroll({ frame, id, column, pitch, isDown, entries }: ScrollProps) {
  const { step, isTight, font } = frame
  const width = Math.min(272, step - (step > 200 ? 36 : step > 100 ? 14 : 6))
  const [roll, height] = [isTight ? 20 : 28, pitch * entries.length]
  const lip = Math.min(6, width / 20)
  return (
    <g
      className="paxos-scroll-mark"
      data-down={isDown || undefined}
      transform={`translate(${columnX(frame, column)} 0)`}
    >
      <rect className="paxos-sheet" x={-width / 2} y={-8} width={width} height={height + 14} />
      <rect
        className="paxos-roll"
        x={-width / 2 - lip}
        y={-roll - 2}
        width={width + 2 * lip}
        height={roll}
        rx={roll / 2}
      />
      <rect
        className="paxos-roll"
        x={-width / 2 - lip}
        y={height + 2}
        width={width + 2 * lip}
        height={roll / 2}
        rx={roll / 4}
      />
      <text className="title mid" y={font.small * 0.34 - roll / 2 - 2} style={{ fontSize: font.small }}>
        {fit([`${id}’s log`, id], width, font.small)}
      </text>
      <Presence>
        {entries.map((entry, i) => (
          <Appear key={`${entry.slot} ${entry.text ?? ''}`} x={0} y={(i + 0.5) * pitch}>
            <EntryMark
              entry={entry}
              isDown={isDown}
              width={width - (width > 150 ? 20 : 6)}
              height={pitch - (pitch > 50 ? 12 : 5)}
              frame={frame}
            />
          </Appear>
        ))}
      </Presence>
    </g>
  )
})

function EntryMark(props: { entry: Entry; isDown: boolean; width: number; height: number; frame: Frame }) {
  const { entry, isDown, width, height, frame } = props
  const { slot, kind = 'empty', text = '' } = entry
  const hue = isDown ? null : kind === 'voted' ? OPEN_HUE : CHOSEN_HUE
  const size = width >= 200 && height >= 40 ? 20 : frame.font.small
  const icon = hasPictogram(text) && width >= 200 ? Math.min(38, height - 12) : 0
  const mark = isDown ? '' : kind === 'voted' ? 'voted' : '✓'
  const hasMark = kind !== 'empty' && width >= 230 && fits(`${text} ${mark}`, width - icon - 16, size - 1)
  const texts =
    kind === 'empty'
      ? [frame.isNarrow ? `slot ${slot}` : '', '']
      : [...(hasMark || mark !== '✓' ? [] : [`${text} ✓`]), text, text.replaceAll(' ', '')]
  return (
    <g className="paxos-entry" data-kind={kind}>
      <title>{`Slot ${slot}: ${text} ${kind}`}</title>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={8}
        style={kind === 'empty' ? undefined : { fill: hueSoft(hue), stroke: hueColor(hue) }}
      />
      {icon > 0 && <Pictogram command={text} x={30 - width / 2} size={icon} />}
      <text
        className={kind === 'empty' ? 'note mid' : icon > 0 || hasMark ? 'title' : 'title mid'}
        x={icon > 0 ? 60 - width / 2 : hasMark ? 14 - width / 2 : 0}
        y={size * 0.34}
        style={{ fontSize: size }}
      >
        {fit(texts, width - icon - 4, size)}
      </text>
      {hasMark && (
        <text
          className="note end"
          x={width / 2 - 12}
          y={6}
          style={mark === '✓' ? { fontSize: 20, fill: hueColor(hue) } : { fontSize: 16 }}
        >
          {mark}
        </text>
      )}
    </g>
  )
}
