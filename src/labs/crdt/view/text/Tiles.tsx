import { type Box, clamp, Label, middleOf, Plate, StagePart, Stroke } from '../../../../ui/index.ts'
import { idText } from '../../narration/words.ts'
import { type Char, isVisible } from '../../protocol/char-list.ts'
import { isSameId } from '../../protocol/ids.ts'
import { type AppProps, chipWidth, HINT, IdChip, Tombstone } from '../apps/parts.tsx'
import { colorOf, lineOf, softOf } from '../authors.ts'

export const tilesHeight = ({ box, showsIds }: AppProps): number =>
  showsIds && box.height >= 90 ? clamp(box.height * 0.66, 58, 164) : 0

const LEAST_TILE = 45
const NONE = { counter: 0, actor: '' }
const SYMBOLS: Record<string, string> = { ' ': '␣', '\n': '↵', '\t': '⇥', '\u200d': '+', '\ufe0e': '◌', '\ufe0f': '◌' }

/** The latest operation that touched a character. */
const ageOf = ({ id, deletedBy }: Char): number => Math.max(id.counter, ...deletedBy.map(({ counter }) => counter))

/** The place that all laptops show: their first difference, or else the latest change. */
function focusOf([{ chars = [] } = {}, ...others]: readonly { chars?: readonly Char[] }[]): number {
  const differs = (char: Char, i: number) => others.some((one) => !isSameId(one.chars?.[i]?.id ?? NONE, char.id))
  const difference = chars.findIndex(differs)
  if (difference >= 0) return difference
  if (others.some((one) => one.chars?.length !== chars.length)) return chars.length
  return chars.reduce((best, char, i) => (ageOf(char) >= ageOf(chars[best] ?? char) ? i : best), 0)
}

/** The stored characters, each over its id. If edits name positions, it shows those instead. */
export function Tiles(props: AppProps) {
  const { view, device, box } = props
  const height = tilesHeight(props)
  if (height === 0) return null
  const byPosition = view.mistakes.sendPositions
  const chars = byPosition ? device.chars.filter(isVisible) : device.chars
  const longest = Math.max(...view.devices.map((one) => one.chars.length))
  const room = box.width - 28
  const hasTitle = height >= 126
  const hasArrows = !byPosition && height >= 76
  const above = (hasTitle ? 26 : 4) + (hasArrows ? 20 : 4)
  const high = height - above - (hasTitle ? 40 : 28)
  const step = clamp(room / Math.max(1, longest), LEAST_TILE, Math.max(LEAST_TILE, high))
  const most = Math.floor(room / step + 0.01)
  const first = clamp(focusOf(view.devices) - 2, 0, Math.max(0, chars.length - most))
  const top = box.y + box.height - height
  const part = chars.length > most ? `, ${most} of ${chars.length}` : ''
  const title = [`Characters and their ${byPosition ? 'positions' : 'ids'}${part}`, byPosition ? 'Positions' : 'Ids']
  const shown = chars.slice(first, first + most)
  const width = step - (step > 56 ? 12 : 6)
  const leftOf = (i: number) => box.x + 14 + i * step
  return (
    <StagePart name="ids">
      <path d={`M${box.x + 14},${top}h${room}`} stroke="var(--line)" />
      {hasTitle && <Label {...HINT} text={title} x={box.x + 14} y={top + 15} size={15} width={room} />}
      {shown.map((char, i) => {
        const after = shown.findIndex(({ id }) => isSameId(id, char.left ?? NONE))
        const hasArrow = hasArrows && lineOf(char.id.actor) && (after >= 0 || (char.left === null && first === 0))
        // A longer arrow ends further left, so that two to one tile stay apart.
        const to = after < 0 ? box.x + 8 : leftOf(after) + width * (i - after > 1 ? 0.3 : 0.72)
        const tile = { x: leftOf(i), y: top + above, width, height: Math.min(high, step * 1.3) }
        return (
          <g key={`${first + i} ${idText(char.id)}`}>
            <Tile char={char} position={byPosition ? first + i : null} box={tile} />
            {hasArrow && <Arrow tile={tile} to={to} color={colorOf(char.id.actor)} isLong={i - after > 1} />}
          </g>
        )
      })}
    </StagePart>
  )
}

/** Points at the character that another was typed after, or at the start. */
function Arrow({
  tile: { x, y, width },
  to,
  color,
  isLong,
}: {
  tile: Box
  to: number
  color: string
  isLong: boolean
}) {
  const from = x + width * 0.35
  const peak = y - (isLong ? 26 : 17)
  return (
    <>
      <Stroke d={`M${from},${y}C${from},${peak} ${to},${peak} ${to},${y - 7}`} color={color} width={2.2} />
      <path d={`M${to - 5},${y - 8}h10l-5,8z`} fill={color} />
    </>
  )
}

function Tile({ char, position, box }: { char: Char; position: number | null; box: Box }) {
  const { actor } = char.id
  const { x, y, width, height } = box
  const isDeleted = !isVisible(char)
  const color = isDeleted ? 'var(--dim)' : colorOf(actor)
  const paint = lineOf(actor) ? { fill: softOf(actor), stroke: color } : { fill: 'none', stroke: 'var(--line-strong)' }
  const text = SYMBOLS[char.char] ?? char.char.replace(/\p{M}/u, '◌$&')
  const under = { x: x + width / 2, y: y + height + 16, size: width > 44 ? 17 : 14 }
  return (
    <g data-tile={isDeleted ? 'tombstone' : 'visible'}>
      {isDeleted ? <Tombstone {...box} /> : <Plate box={box} {...paint} />}
      <Label
        text={text}
        {...middleOf(box)}
        size={Math.max(15, Math.min(width, height) * 0.7)}
        weight={640}
        color={color}
      />
      {position === null ? (
        <IdChip id={char.id} {...under} x={under.x - chipWidth(char.id, under.size) / 2} />
      ) : (
        <Label text={`${position}`} {...under} size={under.size + 3} color="var(--dim)" />
      )}
    </g>
  )
}
