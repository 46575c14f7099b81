import { range } from 'd3'
import { hueColor } from '../../../../ui/hue.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Card, Pill } from '../../../../ui/stage/scene/shapes.tsx'
import { letterText } from '../../narration/labels.ts'
import type { ArmiesView } from '../../view-model/view-types.ts'
import type { Terrain } from './terrain.ts'

/** Before dawn: the messages of the plan, and how far each has got. Of a long plan, those around the current one. */
export const Letters = memoByValue(function Letters(
  props: { terrain: Terrain } & Pick<ArmiesView, 'words' | 'arrived' | 'lost'>,
) {
  const { terrain, words, arrived, lost } = props
  const { width, bottom, narrow, isShort } = terrain
  const [count, step] = [Math.min(words, narrow ? 2 : 3), narrow ? 176 : 250]
  const first = Math.max(1, Math.min(arrived, words - count + 1))
  const [wide, height] = [Math.max(2, count) * step + 16, isShort || narrow ? 108 : 136]
  const fontSize = isShort || narrow ? 14 : 17
  return (
    <g transform={`translate(${width / 2} ${bottom + (isShort ? 4 : 12)})`}>
      <Card x={-wide / 2} y={0} width={wide} height={height} />
      <text className="title mid" y={height * 0.24} style={{ fontSize: fontSize + 1 }}>
        The plan: {words} {words === 1 ? 'message' : 'messages'} before dawn
      </text>
      {range(first, first + count).map((n, i) => (
        <g key={n} transform={`translate(${(i - (count - 1) / 2) * step} ${height * 0.52})`}>
          <Pill text={letterText(n)} color={hueColor(2 - (n % 2))} hollow={n > arrived} />
          <text className="mid" y={height * 0.31} style={{ fontSize, fill: n === lost ? 'var(--bad)' : undefined }}>
            {n % 2 === 1 ? 'A1 to A2' : 'A2 to A1'}:{' '}
            {n <= arrived ? '✓ arrived' : n === lost ? '✕ captured' : 'not there yet'}
          </text>
        </g>
      ))}
    </g>
  )
})
