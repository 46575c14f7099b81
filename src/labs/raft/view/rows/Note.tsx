import { type Box, Label, memoByValue, Tag, textWidth } from '../../../../ui/index.ts'
import { frameOf } from './Entries.tsx'
import { LINE } from './layout.ts'
import type { Remark } from './remarks.ts'

interface Props {
  remark: Remark
  box: Box
  font: number
}

/** A remark. Beside a log, it is on a card that points at that log. */
export const Note = memoByValue(function Note({ remark, box, font, isBeside }: Props & { isBeside: boolean }) {
  const fits = remark.lost?.every(
    ({ words }, _, all) => textWidth(words.at(-1) ?? '', font, 680) + 8 < pitchOf(box, all.length),
  )
  if (fits && box.height >= 24) return <Lost {...{ remark, box, font }} />
  if (!isBeside || box.height < 40) return <Words {...{ remark, box, font }} />
  const height = Math.min(box.height - 6, remark.data === undefined ? 22 + 24 * remark.lines.length : 92)
  const card = { ...box, y: box.y + (box.height - height) / 2, height }
  const inner = { ...card, x: card.x + 10, width: card.width - 14 }
  const { color = 'var(--dim)' } = remark
  if (remark.data !== undefined && height >= 54) return <StateMachine {...{ remark, font }} box={card} />
  return (
    <>
      <g style={{ fill: `color-mix(in srgb, ${color} 9%, var(--panel))`, stroke: color }}>
        <rect {...card} rx={10} />
        <path d={`M${card.x + 1} ${card.y + height / 2 - 7}l-9 7l9 7`} />
      </g>
      {remark.sorted && height >= 54 ? (
        <Sorted numbers={remark.sorted} box={inner} font={font} />
      ) : (
        <Words {...{ remark, font }} box={inner} />
      )}
    </>
  )
})

const INDENT = 76
const pitchOf = ({ width }: Box, tiles: number): number => Math.min(112, (width - INDENT) / tiles)

/** Erased entries, as red tiles. A stroke through them would turn “=” into “≠”. */
function Lost({ remark, box, font }: Props) {
  const { lost = [], short } = remark
  const pitch = pitchOf(box, lost.length)
  const width = pitch - Math.min(6, pitch * 0.1)
  const height = Math.min(56, box.height - 8)
  const look = { color: 'var(--bad)', weight: 680 }
  return (
    <g className="raft-deleted" transform={`translate(${box.x} ${box.y + box.height / 2})`}>
      <title>{short}</title>
      <Label {...look} text="Erased" anchor="start" size={font + 2} />
      {lost.map(({ index, words }, i) => (
        <g key={index} data-deleted={index} transform={`translate(${INDENT + (i + 0.5) * pitch} 0)`}>
          <rect {...frameOf(width, height)} />
          <Label {...look} text={words} size={Math.min(22, height * 0.55)} width={width - 4} />
        </g>
      ))}
    </g>
  )
}

function Words({ remark, box, font }: Props) {
  const room = Math.floor(box.height / LINE)
  const lines = room === 1 ? [remark.short] : remark.lines.slice(0, room)
  const leading = Math.min(font * 1.7, box.height / lines.length)
  return lines.map((text, i) => (
    <Label
      key={text}
      text={room === 1 ? [text, remark.lines[0] ?? ''] : text}
      box={box}
      y={box.y + box.height / 2 + (i - (lines.length - 1) / 2) * leading}
      anchor="start"
      size={leading > LINE + 4 ? font + (i === 0 ? 4 : 2) : font}
      weight={i === 0 ? 660 : 420}
      color={i === 0 ? remark.color : undefined}
    />
  ))
}

/** A display of the applied data, which the log feeds. */
function StateMachine({ remark: { data = '', lines }, box, font }: Props) {
  const line = (share: number) => ({ x: box.x + box.width / 2, y: box.y + box.height * share, width: box.width - 12 })
  const detail = lines.slice(1).join(' · ')
  return (
    <g className="raft-machine">
      <rect {...box} rx={14} />
      <path d={`M${box.x - 13} ${box.y + box.height / 2 - 9}l11 9l-11 9z`} />
      <Label {...line(0.36)} text={data} size={box.height * 0.36} weight={700} color="#fff" />
      <Label {...line(0.77)} text={[`state machine${detail && ' · '}${detail}`, detail]} size={font} color="#cfdcee" />
    </g>
  )
}

/** The indexes that the commit rule sorts. The highest that a majority has reached is filled. */
function Sorted({ numbers, box, font }: Omit<Props, 'remark'> & { numbers: readonly number[] }) {
  const pitch = Math.min(52, box.width / numbers.length)
  return (
    <>
      <Label text="Confirmed up to index, sorted" box={box} y={box.y + box.height * 0.22} anchor="start" size={font} />
      {[...numbers.entries()].map(([place, index]) => (
        <Tag
          key={place}
          text={String(index)}
          x={box.x + (place + 0.4) * pitch}
          y={box.y + box.height * 0.68}
          size={Math.min(20, box.height * 0.28)}
          width={pitch}
          color="var(--ink)"
          ink={place === numbers.length >> 1 ? 'var(--panel)' : undefined}
          hollow={place !== numbers.length >> 1}
        />
      ))}
    </>
  )
}
