import { hueColor, hueInk, hueSoft } from '../../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../../ui/motion/Appear.tsx'
import { wordsWidth } from '../../../../../ui/stage/figures/Bubble.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import { Assembly, Petitioner, Plinth, type SceneProps } from '../Assembly.tsx'
import { fit, type Frame, ownerIn } from '../frame.ts'
import { hasPictogram, Pictogram } from './Pictogram.tsx'
import { CHOSEN_HUE, OPEN_HUE, type Slot, slotsOf, speechOf } from './slots.ts'

/** Multi-Paxos: the log is a scroll of slots, and each server stands on its own copy. */
export function LogScene({ view, world, frame, isFast }: SceneProps) {
  const { servers } = view
  const slots = slotsOf(view, 4, frame.isNarrow ? 4 : Math.max(4, Math.min(6, Math.floor(frame.width / 190))))
  return (
    <>
      <Petitioner view={view} frame={frame} />
      {servers.map(({ id, status }, column) => (
        <Copy
          key={id}
          isDown={status === 'down'}
          frame={frame}
          column={column}
          cells={slots.map(({ slot, copies }) => ({ slot, kind: copies[column] ?? 'empty' }))}
        />
      ))}
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map(({ role, promised }, column) => ({
          isCrowned: role === 'leader',
          isGlad: role === 'leader',
          gaze: promised === null ? 0 : Math.sign(ownerIn(promised) - column),
        }))}
        speeches={!isFast && servers.map((server, i) => speechOf(view, server, i, slots))}
      />
      <Scroll leader={view.leader} frame={frame} slots={slots} needed={view.acceptQuorum} />
    </>
  )
}

const hueOfState = (state: string) =>
  state === 'empty' ? null : state === 'open' || state === 'voted' ? OPEN_HUE : CHOSEN_HUE

interface CopyProps {
  frame: Frame
  column: number
  isDown: boolean
  cells: readonly { slot: number; kind: Slot['copies'][number] }[]
}

/** One server's copy of the slots in view. */
const Copy = memoByValue(function Copy({ frame, column, isDown, cells }: CopyProps) {
  const { step, font, isTight } = frame
  const label = step >= 250 ? 76 : 0
  const pitch = Math.min(isTight ? 26 : 34, (step - label - 14) / cells.length)
  const width = label + pitch * cells.length + 8
  const height = isTight ? 20 : 28
  return (
    <Plinth frame={frame} column={column} width={width}>
      {label > 0 && (
        <text className="note" x={12 - width / 2} y={5} style={{ fontSize: font.small }}>
          its copy
        </text>
      )}
      {cells.map(({ slot, kind }, i) => (
        <g
          key={slot}
          className="paxos-copy"
          data-kind={kind}
          transform={`translate(${label + 4 - width / 2 + (i + 0.5) * pitch} 0)`}
        >
          <rect
            x={1.5 - pitch / 2}
            y={-height / 2}
            width={pitch - 3}
            height={height}
            rx={Math.min(5, pitch / 4)}
            style={kind === 'empty' ? undefined : { fill: hueColor(isDown ? null : hueOfState(kind)) }}
          />
          {kind !== 'empty' && pitch >= 10 + 8 * String(slot).length && (
            <text
              className="title mid"
              y={5}
              style={{ fontSize: font.small, fill: hueInk(isDown ? null : hueOfState(kind)) }}
            >
              {slot}
            </text>
          )}
        </g>
      ))}
    </Plinth>
  )
})

interface ScrollProps {
  frame: Frame
  slots: readonly Slot[]
  needed: number
  leader: string | null
}

const Scroll = memoByValue(function Scroll({ frame, slots, needed, leader }: ScrollProps) {
  const { margin, groundY, isNarrow, isTight, font } = frame
  const roll = isNarrow ? 10 : 26
  const [x, y] = [margin + roll, groundY + 8]
  const [width, height] = [frame.width - 2 * x, Math.min(280, frame.bottomY - y - 8)]
  const across = isNarrow ? 2 : slots.length
  const [pad, heading] = isTight ? [5, height < 130 ? 5 : 28] : [12, 44]
  const cell = { width: (width - 2 * pad) / across, height: (height - heading - pad) / (slots.length / across) }
  return (
    <g role="group" aria-label="Log">
      <rect className="paxos-scroll-sheet" {...{ x, y, width, height }} />
      {[margin, x + width].map((left) => (
        <g key={left} className="paxos-roll">
          <rect x={left + roll * 0.3} y={y - 14} width={roll * 0.4} height={height + 28} rx={roll * 0.2} />
          <rect x={left} y={y - 6} width={roll} height={height + 12} rx={roll * 0.3} />
        </g>
      ))}
      {heading > 5 && (
        <text className="name" x={x + 2 * pad} y={y + heading - (isTight ? 7 : 11)} style={{ fontSize: font.large }}>
          The log
          <tspan className="note" dx={12} style={{ fontSize: font.small, fontWeight: 400 }}>
            {isNarrow ? 'commands, in order' : 'a list of commands that every server runs in this order'}
          </tspan>
        </text>
      )}
      <Presence>
        {slots.map((slot, i) => (
          <Appear
            key={slot.slot}
            x={x + pad + ((i % across) + 0.5) * cell.width}
            y={y + heading + (Math.floor(i / across) + 0.5) * cell.height}
          >
            <SlotMark
              leader={leader}
              slot={slot}
              needed={needed}
              width={cell.width - 2 * pad}
              height={cell.height - pad}
              font={font}
            />
          </Appear>
        ))}
      </Presence>
    </g>
  )
})

interface SlotProps {
  slot: Slot
  needed: number
  leader: string | null
  width: number
  height: number
  font: Frame['font']
}

function statusOf({ state, voters, isRecovered }: Slot, needed: number, leader: string | null): string[] {
  if (state === 'empty') return [leader === null ? '' : `promised to ${leader}`]
  if (state === 'chosen') return isRecovered ? ['✓ recovered and chosen', '✓ recovered'] : ['✓ chosen']
  const count = `${voters.length} of ${needed} votes`
  if (voters.length >= needed)
    return [
      `${voters.join(' and ')} voted, not yet counted`,
      `${voters.length} votes, not yet counted`,
      `${voters.length} votes`,
    ]
  return [`${voters.join(', ')} voted; it needs ${needed} votes`, count]
}

function SlotMark({ slot, needed, leader, width, height, font }: SlotProps) {
  const { state, text } = slot
  const hue = hueOfState(state)
  const size = Math.round(Math.max(15, Math.min(32, height * 0.25, width * 0.115)))
  const status = statusOf(slot, needed, leader)
  const icon = hasPictogram(text) && width >= 200 ? size * 1.4 : 0
  const edge = height / 2 - Math.max(6, height * 0.11)
  return (
    <g
      className="paxos-slot"
      data-row={`Slot ${slot.slot}`}
      data-state={state}
      role="img"
      aria-label={`Slot ${slot.slot}: ${text || 'empty'} ${status[0]}`}
    >
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={12}
        style={hue === null ? undefined : { fill: hueSoft(hue), stroke: hueColor(hue) }}
      />
      <text className="note mid" y={font.small * 0.75 - edge} style={{ fontSize: font.small }}>
        Slot {slot.slot}
      </text>
      <Presence>
        <Appear key={text} x={0} y={0}>
          {icon > 0 && <Pictogram command={text} x={-wordsWidth(text, size, true) / 2 - 8} size={icon} />}
          <text className="name mid" x={icon * 0.55} y={size * 0.33} style={{ fontSize: size }}>
            {fit(text, width - 12, size)}
          </text>
        </Appear>
      </Presence>
      <text className={state === 'empty' ? 'note mid' : 'title mid'} y={edge} style={{ fontSize: font.small }}>
        {fit(status, width - 10, font.small)}
      </text>
    </g>
  )
}
