import { Appear, hueColor, Label, LogCell, memoByValue, Plate, Presence, useShows } from '../../../../../ui/index.ts'
import type { SlotView } from '../../../view-model/view-types.ts'
import { columnX, type Frame } from '../frame.ts'
import { hasPictogram, Pictogram } from './Home.tsx'
import { CHOSEN_HUE, OPEN_HUE, slotWordings } from './slots.ts'

export interface Line extends Pick<SlotView, 'slot' | 'kind' | 'text' | 'round'> {
  mark: 'vote' | 'tick' | 'cross' | null
}

interface LedgerProps {
  /** Where the lines of every ledger are, and the thickness of its roll. */
  top: number
  pitch: number
  roll: number
  frame: Frame
  column: number
  lines: readonly Line[]
  /** The server that has its promise. It has no hue if others have promised a newer round. */
  leader: { id: string; round: number; hue: number | null } | null
  isDown: boolean
}

/** A server's log, on a scroll that hangs down the wall. The ribbon along it is the promise for all slots. */
export const Ledger = memoByValue(function Ledger(props: LedgerProps) {
  const { frame, column, lines, leader, isDown, top, pitch, roll } = props
  const { step, groundY } = frame
  const width = Math.min(250, step - (step > 130 ? 38 : 8))
  const end = top + pitch * lines.length + 4
  const ribbon = width > 150 ? 22 : 6
  const entry = { frame, width: width - ribbon - (step > 130 ? 16 : 2), height: pitch - (pitch > 50 ? 10 : 4) }
  const inscription = { x: ribbon / 2 + 3, width: width - ribbon - 16, size: frame.isTight ? 14 : 15, weight: 620 }
  const sheet = { x: -width / 2, y: groundY + 8, width, height: end - groundY - 8 }
  return (
    <g transform={`translate(${columnX(frame, column)} 0)`}>
      <Sheet top={groundY} knob={step > 130 ? 7 : 3} {...{ end, width, roll }} />
      <Presence>
        {lines.map((line, i) => (
          <Appear key={`${line.slot} ${line.text}`} x={ribbon / 2} y={top + (i + 0.5) * pitch}>
            <Entry {...line} {...entry} />
          </Appear>
        ))}
        {leader !== null && (
          <Appear key={leader.id} x={0} y={end + roll / 2}>
            <title>{`Promised ballot ${leader.round}`}</title>
            <Ribbon {...{ width, roll }} hue={leader.hue} length={end + roll / 2 - groundY - 8} />
            <Label {...inscription} text={promiseText(leader)} />
          </Appear>
        )}
      </Presence>
      {isDown && <rect {...sheet} fill="var(--paper-grey)" opacity={0.55} />}
    </g>
  )
})

const promiseText = ({ id, hue, round }: NonNullable<LedgerProps['leader']>) =>
  hue === null
    ? [`promised ballot ${round}`, `ballot ${round}`, 'old']
    : [`all slots promised to ${id}`, `promised to ${id}`, `promise: ${id}`, `for ${id}`, id, '']

function Sheet({ top, end, width, roll, knob }: Record<'top' | 'end' | 'width' | 'roll' | 'knob', number>) {
  const left = -width / 2
  const rod = { x: left - knob, width: width + 2 * knob, height: 11, rx: 5.5 }
  return (
    <>
      <rect x={left + 6} y={top + 8} width={width} height={end + roll - top - 2} rx={6} fill="var(--stone-shade)" />
      <rect x={left} y={top} width={width} height={end - top + 4} fill="var(--paper)" />
      <rect {...rod} y={top - 3} fill="var(--scene-wood)" />
      <rect {...rod} y={end + roll / 2 - 5.5} fill="var(--scene-wood)" />
      <rect x={left - 2} y={end} width={width + 4} height={roll} rx={7} fill="var(--paper-shade)" />
    </>
  )
}

/** It runs down the sheet and on past the last slot. Its seal is on the roll, which is at the origin's height. */
function Ribbon({ width, roll, length, hue }: Record<'width' | 'roll' | 'length', number> & { hue: number | null }) {
  const [inset, half, r] = width > 150 ? [16, 3.5, roll * 0.4] : [5, 1.5, 6]
  const tail = roll / 2 + half * 3 + 2
  return (
    <g transform={`translate(${inset - width / 2} 0)`} fill={hue === null ? 'var(--field)' : hueColor(hue)}>
      <path
        d={`M${-half} ${-length}H${half}V0L${half * 2.6} ${tail}L0 ${tail - half * 2}L${-half * 2.6} ${tail}L${-half} 0z`}
        opacity={0.75}
      />
      <circle r={r} />
      <circle r={r * 0.6} fill="none" stroke="#fff" strokeWidth={1.5} opacity={0.6} />
    </g>
  )
}

/** A vote is dashed, and a command that is known to be chosen is solid. It gets its tick when it is executed. */
function Entry(props: Line & { frame: Frame; width: number; height: number }) {
  const { frame, slot, kind, text, round, mark, width, height } = props
  const outline = { width, height, rx: 7, fill: 'none' }
  const suffix = useShows('rounds', false) && mark === 'vote' && round !== null ? `, ballot ${round}` : ''
  const tick = mark === 'tick' && kind !== 'chosen' && width > 70 ? '✓\u00A0' : ''
  const icon = suffix === '' && hasPictogram(text) && width >= 220 ? Math.min(30, height - 8) : 0
  return (
    <g className="paxos-entry" data-kind={kind}>
      {mark === null ? (
        <>
          <Plate {...outline} stroke="var(--paper-shade)" strokeWidth={1.5} dashed />
          {frame.style.slotNameIn === 'cell' && (
            <Label text={[`slot ${slot}`, '']} className="note" width={width - 4} size={frame.font.small} />
          )}
        </>
      ) : (
        <LogCell
          id={`${slot}`}
          text={slotWordings(text).map((wording) => (mark === 'cross' ? '✕\u00A0' : tick) + wording + suffix)}
          label={`${text} in slot ${slot}, ${kind}`}
          hue={mark === 'tick' ? CHOSEN_HUE : OPEN_HUE}
          committed={mark !== 'vote'}
          {...{ width, height: Math.min(40, height) }}
        />
      )}
      {mark === 'cross' && <Plate {...outline} stroke="var(--bad)" strokeWidth={4} />}
      {icon > 0 && <Pictogram command={text} x={23 - width / 2} size={icon} />}
    </g>
  )
}
