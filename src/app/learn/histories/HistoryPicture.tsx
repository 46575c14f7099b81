import { ticks } from 'd3'
import { type KeyboardEvent, useRef } from 'react'
import { timeAt } from '../../../base/space-time/time-scale.ts'
import { type ConsistencyModel, judgeModel } from '../../../check/textbook/judge.ts'
import {
  isUnanswered,
  operationText,
  processesOf,
  type TextbookHistory,
  type TextbookOperation,
} from '../../../check/textbook/textbook-history.ts'
import { hueColor, hueSoft } from '../../../ui/hue.ts'
import { Person } from '../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../ui/stage/geometry.ts'
import { Mark } from '../../../ui/stage/Mark.tsx'
import { Label } from '../../../ui/stage/text/Label.tsx'
import { textWidth } from '../../../ui/stage/text/measure.ts'
import type { Drag } from '../../../ui/stage/drag-listener.ts'
import { useDrag } from '../../../ui/stage/use-drag.ts'
import type { Size } from '../../../ui/use-size.ts'
import { type Handle, moved, withNextAnswer, withOperation, without } from './edits.ts'
import { Evidence } from './Evidence.tsx'
import { FRIEND_HUES, hueOf, type Sheet, sheetOf } from './layout.ts'
import './histories.css'

export type Pen = 'write' | 'read' | 'erase'

interface PictureProps {
  history: TextbookHistory
  room: Size
  /** The model whose witness or conflict is drawn. */
  model?: ConsistencyModel | undefined
  /** By default, the history's processes. */
  lanes?: readonly string[]
  /** Lets the user move bars and change answers. */
  onChange?: ((history: TextbookHistory) => void) | undefined
  /** Lets the user add and remove operations too. */
  pen?: Pen
}

type Grip = { lane: string } | { index: number; handle: Handle }

/** A history as a bar for each operation. Writes are solid, reads are outlined, and a colour stands for a value. */
export function HistoryPicture(props: PictureProps) {
  const { history, room, model, onChange, pen } = props
  const sheet = sheetOf(history, props.lanes ?? processesOf(history), room)
  const root = useRef<SVGGElement>(null)
  const drag = useDrag<Grip>(root, {
    pick: (target) => (onChange === undefined ? null : gripOf(target)),
    onDrop: (done) => onChange?.(dragged(props, sheet, done)),
    onClick: (grip) => 'lane' in grip && pen && pen !== 'erase' && onChange?.(appended(history, grip.lane, pen, sheet)),
  })
  const shown = drag === null ? history : dragged(props, sheet, drag)
  const onKey = (event: KeyboardEvent, index: number) => {
    const by = { ArrowLeft: -sheet.step, ArrowRight: sheet.step }[event.key]
    if (by !== undefined && sheet.isTimed) onChange?.(moved(history, index, event.shiftKey ? 'end' : 'bar', by))
    else if (event.key === 'Delete' && pen !== undefined) onChange?.(without(history, index))
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <g ref={root} className="textbook-picture" data-pen={pen} data-moves={(onChange && sheet.isTimed) || undefined}>
      <Lanes sheet={sheet} />
      {[...shown.operations.entries()].map(([i, one]) => {
        const label = `${one.process}: ${barText(one)}${one.time ? `, from ${one.time.filter(Number.isFinite).join(' to ')}` : ''}`
        const bar = <Bar one={one} box={sheet.boxOf(shown, i)} hue={hueOf(shown, one)} />
        return onChange === undefined ? (
          <g key={i} role="img" aria-label={label}>
            {bar}
          </g>
        ) : (
          <g key={i} role="presentation" data-index={i} onKeyDown={(event) => onKey(event, i)}>
            <Mark
              id={`${i}`}
              label={label}
              onPress={() => onChange((pen === 'erase' ? without : withNextAnswer)(history, i))}
            >
              {bar}
            </Mark>
          </g>
        )
      })}
      {model && <Evidence history={shown} found={judgeModel(shown, model)} {...{ model, sheet }} />}
    </g>
  )
}

function gripOf(target: Element): Grip | null {
  const { lane, handle = 'bar' } = (target as SVGElement).dataset
  const index = target.closest<SVGElement>('[data-index]')?.dataset['index']
  if (index !== undefined) return { index: Number(index), handle: handle as Handle }
  return lane === undefined ? null : { lane }
}

function dragged({ history, pen }: PictureProps, { scale, step, isTimed }: Sheet, { subject, from, to }: Drag<Grip>) {
  const [a, b] = [from, to].map((point) => Math.round(timeAt(scale, point.x) / step) * step) as [number, number]
  if ('index' in subject) return moved(history, subject.index, subject.handle, b - a)
  if (pen === undefined || pen === 'erase') return history
  return withOperation(history, subject.lane, pen, isTimed ? [Math.min(a, b), Math.max(a, b)] : undefined)
}

function appended(history: TextbookHistory, lane: string, type: 'read' | 'write', { scale, step, isTimed }: Sheet) {
  const free = history.operations.findLast(({ process }) => process === lane)?.time?.[1] ?? Math.round(scale.from)
  const length = Math.ceil((scale.to - scale.from) / 6 / step) * step
  return withOperation(history, lane, type, isTimed ? [free + step, free + step + length] : undefined)
}

function Lanes({ sheet }: { sheet: Sheet }) {
  const { lanes, scale, x, y, left, width, pitch, bottom, isTimed, names, figure } = sheet
  return (
    <g aria-hidden="true">
      {figure > 0 &&
        lanes.map((name) => (
          <g key={name} transform={`translate(${left - names} ${y(name)})`}>
            <rect
              y={3 - pitch / 2}
              width={names + width + 10}
              height={pitch - 6}
              rx={14}
              fill="var(--grey-soft)"
              opacity={0.6}
            />
            <Person
              x={figure / 2}
              y={0.4 * pitch}
              size={0.8 * pitch}
              who={name.toLowerCase()}
              hue={FRIEND_HUES.get(name) ?? null}
              facing="right"
            />
          </g>
        ))}
      {isTimed &&
        ticks(scale.from, scale.to, width / 90).map((time) => (
          <g key={time}>
            <path d={`M${x(time)} ${bottom}v${-pitch * lanes.length}`} stroke="var(--line)" />
            <Label text={`${time}`} x={x(time)} y={bottom + 18} size={14} color="var(--dim)" />
          </g>
        ))}
      {isTimed && <Label text="time" x={left - 12} y={bottom + 18} anchor="end" size={14} color="var(--dim)" />}
      {lanes.map((name) => (
        <g key={name}>
          <Label text={name} x={left - 12} y={y(name)} anchor="end" size={18} weight={700} />
          <path d={`M${left} ${y(name)}h${width}`} stroke="var(--line-strong)" strokeWidth={2} />
          <rect
            data-lane={name}
            x={left}
            y={y(name) - pitch * 0.36}
            width={width}
            height={pitch * 0.72}
            fill="transparent"
          />
        </g>
      ))}
    </g>
  )
}

const barText = (one: TextbookOperation): string => operationText(one) + (isUnanswered(one) ? ', no answer' : '')

/** A label that does not fit stands above its bar. */
function Bar({ one, box, hue }: { one: TextbookOperation; box: Box; hue: number }) {
  const text = barText(one)
  const isSolid = one.type === 'write'
  const fits = textWidth(text, 14, 650) <= box.width - 4
  return (
    <>
      <rect
        {...box}
        className="textbook-bar-shape"
        rx={8}
        fill={isSolid ? hueColor(hue) : hueSoft(hue)}
        stroke={hueColor(hue)}
        strokeWidth={2}
      />
      <Label
        text={text}
        x={box.x + box.width / 2}
        weight={650}
        {...(fits
          ? { y: box.y + box.height / 2, size: box.height > 40 ? 24 : 16, width: box.width - 4 }
          : { y: box.y - 11, size: 14 })}
        color={fits && isSolid ? 'var(--on-strong)' : undefined}
      />
      <rect {...box} data-handle="start" x={box.x - 8} width={12} fill="transparent" />
      <rect {...box} data-handle="end" x={box.x + box.width - 4} width={12} fill="transparent" />
    </>
  )
}
