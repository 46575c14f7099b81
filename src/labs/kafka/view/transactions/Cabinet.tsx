import { Appear, type Box, Label, middleOf, Presence } from '../../../../ui/index.ts'
import { divide } from '../parts/rack-layout.ts'
import { AbortedBoot, Boot } from './Boot.tsx'
import { SIDES } from '../../view-model/boots.ts'
import { Frame, frameOf } from '../parts/Board.tsx'

export interface Pair {
  colour: string
  /** The values of the boots that are there. */
  boots: readonly string[]
  aborted?: readonly string[]
  /** Once it is known, the boots that never come are outlined. */
  outcome: 'half' | 'neither' | 'both' | null
  /** The reason for the outcome. */
  note?: string
}

/** Kafka promises nothing about pairs, so half of one is harm only if its transaction was aborted. */
export const isHarmful = ({ aborted = [] }: Pair): boolean => aborted.length > 0

/** A wall cabinet with a ledge for each pair of boots. */
export function Cabinet({ box, heading, pairs }: { box: Box; heading: string; pairs: readonly Pair[] }) {
  const ledges = divide(frameOf(box).body, pairs.length, box.height < 110 ? 'x' : 'y', 0)
  return (
    <>
      <Frame {...{ box, heading }} surface="kafka-back" />
      {pairs.map((pair, i) => (
        <Ledge key={pair.colour} {...pair} box={ledges[i] as Box} />
      ))}
    </>
  )
}

function Ledge({ box, ...pair }: Pair & { box: Box }) {
  const { colour, boots, aborted, outcome, note = '' } = pair
  const color = outcome !== 'half' ? 'var(--ok)' : isHarmful(pair) ? 'var(--warn)' : 'var(--notice)'
  const hasWord = outcome !== null && box.width > 180
  const size = Math.min(box.height - 16, box.width * (box.width > 180 ? (hasWord ? 0.235 : 0.28) : 0.44))
  const x = hasWord ? box.x + size * 1.1 + 8 : middleOf(box).x
  const y = box.y + box.height - 6
  const words = { x: box.x + box.width - 7, anchor: 'end' } as const
  const verdict = {
    text: outcome === 'half' ? 'only one' : (outcome ?? ''),
    size: Math.max(14, size * 0.38),
    weight: 680,
    color,
  }
  return (
    <>
      <rect className="kafka-wood" x={box.x} y={y} width={box.width} height={6} />
      <Presence>
        {SIDES.map((side) => `${colour} ${side}`)
          .filter((value) => outcome !== null || boots.includes(value))
          .map((value) => (
            <Appear key={value} x={x + size * (value.endsWith('left') ? -0.54 : 0.54)} y={y}>
              <title>{boots.includes(value) ? value : `${value} is missing`}</title>

              {aborted?.includes(value) ? (
                <AbortedBoot x={0} y={0} size={size} value={value} />
              ) : (
                <Boot x={0} y={0} size={size} value={value} isMissing={!boots.includes(value)} />
              )}
            </Appear>
          ))}
      </Presence>
      {hasWord && <Label {...words} {...verdict} y={y - 18} />}
      {hasWord && box.width > 215 && <Label {...words} text={note} y={y - 41} size={14} color="var(--dim)" />}
    </>
  )
}
