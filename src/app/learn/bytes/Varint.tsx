import { range } from 'd3'
import { useState } from 'react'
import { Label } from '../../../ui/stage/text/Label.tsx'
import type { Size } from '../../../ui/use-size.ts'
import type { MessageBytes } from '../../../wire/inspect/message-bytes.ts'
import { Drawing, isNarrow } from '../../frame/tools/Drawing.tsx'
import { StageSlider } from '../../frame/tools/StageSlider.tsx'
import { bytesText, encodedOf } from './layout.ts'

/** The bits that Protocol Buffers writes for a number in a message. The slider encodes other values. */
export function Varint({ flight, name, hasSlider }: { flight: MessageBytes; name: string; hasSlider: boolean }) {
  const [chosen, choose] = useState<number>()
  const sent = flight.message[name]
  const field = encodedOf(flight).numbered.find((one) => one.name === name)
  if (typeof sent !== 'number' || sent < 0 || field?.type !== 'int64')
    return <p role="alert">bits: expected a field with a whole number from 0 up, found “{name}”.</p>
  const value = (hasSlider ? chosen : undefined) ?? sent
  const { strips } = encodedOf({ ...flight, message: { ...flight.message, [name]: value } })
  const bytes = [...(strips[2]?.pieces.find(({ path, role }) => path[0] === name && role === 'value')?.bytes ?? [])]
  const title = `${name} ${value.toLocaleString('en')} ${bytes.length === 0 ? 'is not sent' : `takes ${bytes.length} ${bytesText(bytes.length)}`}`
  return (
    <>
      <Drawing label={title}>{(room) => <Bits {...{ room, bytes, title }} />}</Drawing>
      {hasSlider && (
        <StageSlider label={name} value={value} text={`${value}`} max={Math.max(300, sent)} onChange={choose} />
      )}
    </>
  )
}

function Bits({ room: { width, height }, bytes, title }: { room: Size; bytes: readonly number[]; title: string }) {
  const narrow = isNarrow(width)
  const [columns, rows] = narrow ? [1, bytes.length] : [bytes.length, 1]
  const cell = Math.min(116, width / (columns * 8.6), (height - 40) / rows - 66)
  const high = cell + 66
  const top = Math.max(40, (height - rows * high) / 2 + 24)
  return (
    <>
      <Label text={title} x={width / 2} y={Math.max(16, top - 46)} size={narrow ? 20 : 30} weight={720} />
      {[...bytes.entries()].map(([i, byte]) => (
        <g
          key={i}
          transform={`translate(${width / 2 + (narrow ? 0 : (i - (columns - 1) / 2) * 8.6 * cell) - 4 * cell} ${top + (narrow ? i * high : 0) + 22})`}
        >
          {range(8).map((place) => {
            const bit = (byte >> (7 - place)) & 1
            const hue = place === 0 ? 'orange' : 'blue'
            return (
              <g key={place} transform={`translate(${(place + 0.5) * cell} 0)`}>
                {place > 0 && (
                  <Label text={`${128 >> place}`} y={-14} size={Math.max(14, cell / 5)} color="var(--dim)" />
                )}
                <rect
                  x={2 - cell / 2}
                  width={cell - 4}
                  height={cell}
                  rx={place === 0 ? cell / 2 : 8}
                  fill={`var(--${hue}${bit ? '' : '-soft'})`}
                />
                <Label
                  text={`${bit}`}
                  y={cell / 2}
                  size={cell / 2}
                  weight={700}
                  color={bit ? 'var(--on-strong)' : undefined}
                />
              </g>
            )
          })}
          <Label
            text={byte < 128 ? 'stop' : 'more'}
            x={cell / 2}
            y={cell + 20}
            size={17}
            weight={700}
            color="var(--orange)"
          />
          <Label
            text={i === 0 ? `${byte & 127}` : `+ ${byte & 127}${' × 128'.repeat(i)}`}
            x={cell * 4.5}
            y={cell + 20}
            width={cell * 6}
            size={22}
            weight={700}
            color="var(--blue)"
          />
        </g>
      ))}
    </>
  )
}
