import { hueColor, hueSoft } from '../../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../../ui/motion/Appear.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import type { SlotView } from '../../../view-model/view-types.ts'
import { Assembly, Petitioner, type SceneProps } from '../Assembly.tsx'
import { columnX, fit, type Frame, ownerIn } from '../frame.ts'
import { Ribbon } from '../Ribbon.tsx'
import { RowHeadings } from '../RowHeadings.tsx'
import { Slab } from '../Slab.tsx'
import { quorumName } from '../value/rounds.ts'
import { hasPictogram, Home, Pictogram } from './Home.tsx'
import { CHOSEN_HUE, OPEN_HUE, type Slot, slotsOf, speechOf, verdictOf } from './slots.ts'

/** Multi-Paxos: below each server is its own copy of the log, and equal slots line up. */
export function LogScene({ view, world, frame, isFast }: SceneProps) {
  const { servers } = view
  const { groundY, bottomY, isNarrow, isTight } = frame
  const heading = isTight ? 24 : 38
  const height = bottomY - groundY - heading - (isTight ? 8 : 16)
  const slots = slotsOf(view, 3, Math.max(3, Math.min(6, Math.floor(height / (isTight ? 30 : 40)))))
  const pitch = Math.min(100, height / slots.length)
  const { data = [] } = servers.toSorted((a, b) => b.executed - a.executed)[0] ?? {}
  const held = (name: string) => data.find(({ key }) => key === name)?.value
  const isHome = held('lamp') !== undefined || view.clients.some(({ text }) => hasPictogram(text ?? ''))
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
      <g role="group" aria-label="Log" transform={`translate(0 ${groundY + heading})`}>
        <Table
          frame={frame}
          heading={heading}
          height={pitch * slots.length}
          ids={servers.map(({ id }) => id)}
          leader={view.leader}
        />
        {slots.map((slot, i) => (
          <SlotRow
            key={slot.slot}
            {...{ frame, pitch, slot }}
            {...verdictOf(view, slot)}
            y={(i + 0.5) * pitch}
            quorum={quorumName(view)}
            down={servers.map(({ status }) => status === 'down')}
          />
        ))}
      </g>
    </>
  )
}

interface TableProps {
  frame: Frame
  heading: number
  height: number
  ids: readonly string[]
  leader: string | null
}

/** The columns' names, and a bracket around the slots that the leader's promises cover: all of them. */
const Table = memoByValue(function Table({ frame, heading, height, ids, leader }: TableProps) {
  const { margin, width, font, step, side, isTight } = frame
  const y = isTight ? -6 : -10
  return (
    <>
      <Slab
        x={margin}
        y={-heading}
        width={width - 2 * margin}
        height={heading + height + (isTight ? 3 : 6)}
        edge={isTight ? 4 : 7}
      />
      {ids.map((id, column) => (
        <text key={id} className="title mid" x={columnX(frame, column)} y={y} style={{ fontSize: font.normal }}>
          {fit([`${id}’s log`, id], step - 6, font.normal)}
        </text>
      ))}
      {leader !== null && side >= 240 && !isTight && (
        <g className="paxos-bracket" transform={`translate(${margin + 98} 0)`}>
          <path d={`M0 14q10 0 10 10V${height / 2 - 10}q0 10 10 10q-10 0 -10 10V${height - 24}q0 10 -10 10`} />
          {['all slots', 'promised', `to ${leader}`].map((line, i) => (
            <text key={line} className="title" x={28} y={height / 2 - 15 + i * 20} style={{ fontSize: font.small }}>
              {line}
            </text>
          ))}
        </g>
      )}
    </>
  )
})

interface SlotRowProps extends ReturnType<typeof verdictOf> {
  frame: Frame
  y: number
  pitch: number
  slot: Slot
  /** What a quorum is called. */
  quorum: string
  down: readonly boolean[]
}

const SlotRow = memoByValue(function SlotRow({
  frame,
  y,
  pitch,
  slot,
  state,
  verdict,
  count,
  quorum,
  down,
}: SlotRowProps) {
  const { step, isNarrow } = frame
  const title = `Slot ${slot.slot}`
  const size = { width: Math.min(232, step - (step > 100 ? 16 : 5)), height: pitch - (pitch > 50 ? 12 : 5) }
  return (
    <g
      transform={`translate(0 ${y})`}
      data-row={title}
      data-state={state}
      role="img"
      aria-label={`${title}: ${slot.text || 'empty'} ${verdict}`}
    >
      {!isNarrow && <RowHeadings {...{ frame, pitch, title, verdict, count }} note="" />}
      {slot.state === 'open' && <Ribbon frame={frame} columns={slot.quorum} name={quorum} hue={OPEN_HUE} {...size} />}
      <Presence>
        {down.map((isDown, column) => {
          const { kind = 'empty', text = '' } = slot.copies[column] ?? {}
          // A crash erases what a server knew to be chosen. Its entry keeps the tick if the others know.
          const isTicked = isDown ? slot.state === 'chosen' && text === slot.text : kind !== 'voted'
          return (
            // An entry is identified by its column.
            // oxlint-disable-next-line react/no-array-index-key
            <Appear key={`${column} ${text}`} x={columnX(frame, column)} y={0}>
              <Entry {...{ frame, kind, text, isDown, isTicked }} {...size} slot={slot.slot} />
            </Appear>
          )
        })}
      </Presence>
    </g>
  )
})

interface EntryProps extends Pick<SlotView, 'slot' | 'kind' | 'text'> {
  frame: Frame
  isDown: boolean
  isTicked: boolean
  width: number
  height: number
}

function Entry({ frame, slot, kind, text, isDown, isTicked, width, height }: EntryProps) {
  const hue = isDown ? null : isTicked ? CHOSEN_HUE : OPEN_HUE
  const isWide = width >= 226 && kind !== 'empty'
  const size = isWide && height >= 36 ? 18 : frame.font.small
  const icon = hasPictogram(text) && isWide ? Math.min(34, height - 12) : 0
  const left = icon > 0 ? 56 : 14
  const texts =
    kind === 'empty'
      ? [frame.isNarrow ? `slot ${slot}` : '', '']
      : [...(isTicked && !isWide ? [`${text} ✓`] : []), text, text.replaceAll(' ', '')]
  return (
    <g className="paxos-entry" data-kind={kind}>
      <title>{`Slot ${slot}: ${text} ${kind}`}</title>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={8}
        style={kind === 'empty' ? undefined : { fill: hueSoft(hue), stroke: isTicked ? undefined : hueColor(hue) }}
      />
      {icon > 0 && <Pictogram command={text} x={29 - width / 2} size={icon} />}
      <text
        className={kind === 'empty' ? 'note mid' : isWide ? 'title' : 'title mid'}
        x={isWide ? left - width / 2 : 0}
        y={size * 0.34}
        style={{ fontSize: size }}
      >
        {fit(texts, isWide ? width - left - (isTicked ? 26 : 50) : width - 4, size)}
      </text>
      {isWide && (
        <text
          className="end"
          x={width / 2 - 10}
          y={6}
          style={isTicked ? { fontSize: 18, fill: hueColor(hue) } : { fontSize: 16 }}
        >
          {isTicked ? '✓' : 'voted'}
        </text>
      )}
    </g>
  )
}
