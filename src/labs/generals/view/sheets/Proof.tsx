import { range } from 'd3'
import { Arrow, between, type Box, Cross, hueColor, Label, useShows } from '../../../../ui/index.ts'
import { armyName } from '../../view-model/describe.ts'
import { Warrior } from '../figures/Warrior.tsx'
import { Pane, placeOf, Sheet, type SheetProps } from './Sheet.tsx'

const MOST_NIGHTS = 5

/** The impossibility proof: nights with one message fewer each, down to the night of this run. */
export function Proof(props: SheetProps) {
  const { rows = [], words = 0, lost = null } = props.view.armies ?? {}
  const hasLast = useShows('conclusion')
  const all = rows.filter(({ arrived }) => arrived >= (lost ?? words + 1) - 1).slice(-MOST_NIGHTS)
  const skips = !useShows('between') && all.length > 3
  const nights = skips ? all.toSpliced(2, all.length - 3) : all
  const blindAt = (arrived = words) => rows[words - arrived - 1]?.blind ?? null
  const compared = hasLast ? blindAt((skips ? all[2] : all.at(-1))?.arrived) : null
  return (
    <Sheet of={props} title="Promises: attack if nothing is lost, never alone, never without an order">
      {(room) =>
        nights.map(({ arrived }, i) => {
          const places = Math.max(2, nights.length)
          const isLast = i === nights.length - 1
          return (
            <Night
              key={arrived}
              {...{ words, arrived }}
              box={placeOf(room, i + (places - nights.length) / 2, places)}
              narrow={room.narrow}
              name={skips && isLast ? 'Your night' : `Night ${words - arrived + 1}`}
              blind={blindAt(arrived)}
              marked={i >= nights.length - 2 ? compared : null}
              isOpen={isLast && (skips || !hasLast)}
            />
          )
        })
      }
    </Sheet>
  )
}

interface ExchangeProps {
  box: Box
  words: number
  arrived: number
  /** The army whose side is compared with the neighbouring night. */
  marked: string | null
}

function Night(props: ExchangeProps & { name: string; narrow: boolean; blind: string | null; isOpen: boolean }) {
  const { box, words, arrived, name, narrow, blind, isOpen } = props
  const { width, height } = box
  const text = narrow ? { x: width * 0.69, width: width * 0.6 } : { x: width / 2, width: width - 12 }
  const [top, middle, bottom] = narrow ? [height / 2 - 19, height / 2, height / 2 + 19] : [18, height - 54, height - 18]
  const size = narrow ? 14 : 18
  const drawing = narrow
    ? { x: 22, y: 6, width: width * 0.27, height: height - 12 }
    : { x: width * 0.18, y: 34, width: width * 0.64, height: height - 114 }
  const duty = arrived === 0 ? ['✕ attack without an order', '✕ attack, no order'] : 'both must attack'
  const tone = arrived === 0 && !isOpen ? 'var(--bad)' : undefined
  return (
    <Pane box={box}>
      <Label {...text} text={name} y={top} size={size} weight={700} />
      <Exchange {...props} box={drawing} />
      {!isOpen && (
        <Label
          {...text}
          text={blind ? `To ${armyName(blind)}, this is night ${words - arrived}` : 'Every message arrives'}
          y={middle}
          lines={narrow ? 1 : 2}
          size={size - 1}
          weight={640}
          color={blind ? `color-mix(in srgb, ${hueColor(blind === 'A1' ? 1 : 2)} 75%, var(--ink))` : undefined}
        />
      )}
      <Label {...text} text={isOpen ? '?' : duty} y={bottom} size={size} weight={700} color={tone} />
    </Pane>
  )
}

/** The messages of one night. Time runs downwards. */
function Exchange({ box, words, arrived, marked }: ExchangeProps) {
  const head = box.height > 110 ? box.height * 0.3 : 0
  const pitch = (box.height - head - 8) / words
  const number = { size: pitch > 20 ? 18 : 14, weight: 700 }
  const at = (n: number) => ({ x: box.x + (n % 2) * box.width, y: box.y + head + 6 + n * pitch })
  return (
    <>
      {[0, 1].map((side) => (
        <g key={side} transform={`translate(${at(side).x} ${box.y + head})`}>
          {marked === `A${side + 1}` && (
            <rect x={-20} width={40} height={box.height - head + 4} rx={10} fill={hueColor(side + 1)} opacity={0.2} />
          )}
          <path d={`M0 0V${box.height - head}`} stroke={hueColor(side + 1)} strokeWidth={4} opacity={0.45} />
          {head > 0 && <Warrior rank="general" size={head * 0.85} hue={side + 1} facing={side ? 'left' : 'right'} />}
        </g>
      ))}
      {range(Math.min(words, arrived + 1)).map((n) => {
        const isLost = n === arrived
        const color = hueColor(1 + (n % 2))
        const to = between(at(n), at(n + 1), isLost ? 0.6 : 1)
        return (
          <g key={n}>
            <Arrow from={at(n)} to={to} color={color} width={pitch > 20 ? 3 : 2} dashed={isLost} gap={isLost ? 8 : 2} />
            {isLost && <Cross {...to} width={4} color="var(--bad)" />}
            {pitch > 8 && !isLost && <Label {...number} text={`${n + 1}`} x={to.x + (n % 2 ? -11 : 11)} y={to.y - 4} />}
          </g>
        )
      })}
    </>
  )
}
