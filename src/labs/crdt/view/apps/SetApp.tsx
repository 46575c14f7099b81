import { castName } from '../../../../kit/index.ts'
import { boxAround, clamp, inset, Label, Plate, Stroke, textWidth } from '../../../../ui/index.ts'
import { setProblem } from '../../protocol/refusal.ts'
import type { Tag } from '../../protocol/set.ts'
import type { ItemView } from '../../view-model/view-types.ts'
import { Grocery } from './Grocery.tsx'
import { actOn, type AppProps, Button, chipWidth, EmptyField, HINT, IdChip, WRONG } from './parts.tsx'
import { WordField } from './WordField.tsx'

const LEAST_ROW = 26

/** The rows that fit, present items first, and the field for a new one. A low screen has that in its title bar. */
function layOut({ device: { items }, box }: AppProps) {
  const isInBar = box.height < 100 && box.width >= 320
  const high = box.height < 150 ? 26 : 38
  const space = box.height - (isInBar ? 6 : high + 14)
  const lines = Math.max(1, Math.floor(space / LEAST_ROW))
  const columns = items.length > lines && box.width >= 320 ? 2 : 1
  const kept = new Set(items.toSorted((a, b) => Number(b.isPresent) - Number(a.isPresent)).slice(0, lines * columns))
  const more = items.filter((item) => item.isPresent && !kept.has(item)).length
  const height = Math.min(box.width > 380 ? 104 : 72, space / Math.max(1, Math.ceil(kept.size / columns)))
  const step = (box.width - 10) / columns
  const cellAt = (i: number) => ({
    x: box.x + 10 + (i % columns) * step,
    y: box.y + 4 + Math.floor(i / columns) * height,
  })
  const rows = items
    .filter((item) => kept.has(item))
    .map((item, i) => ({ item, box: { ...cellAt(i), width: step - 10, height } }))
  const [x, y, width] = isInBar
    ? [box.x + 100, box.y - 32, box.width - 226]
    : [box.x + 10, box.y + box.height - high - 7, box.width - 20]
  return { rows, more, field: { x, y, width: width - (more > 0 ? 58 : 0), height: high } }
}

/** A shopping list. Each item has its tags, and a removed one stays as a mark. */
export function SetApp(props: AppProps) {
  const { rows, more, field } = layOut(props)
  const y = field.y + field.height / 2
  return (
    <>
      {rows.map(({ item, box }) => (
        <ItemRow key={item.item} {...props} {...item} box={box} />
      ))}
      <EmptyField box={field} text={['Add an item', 'Add']} size={16} />
      {more > 0 && (
        <Label {...HINT} text={`${more} more`} x={field.x + field.width + 58} y={y} anchor="end" size={14} />
      )}
    </>
  )
}

export function SetFields(props: AppProps) {
  const label = `Add an item on ${castName(props.device.id)}’s laptop`
  return (
    <WordField
      box={layOut(props).field}
      label={label}
      noun="item"
      value=""
      isDown={props.device.status !== 'up'}
      refusal={setProblem(props.device.items.flatMap(({ tags }) => tags).length)}
      onEnter={(item) => actOn(props, { type: 'add', item })}
    />
  )
}

function ItemRow(props: AppProps & ItemView) {
  const { item, isPresent, tags, box, device } = props
  const y = box.y + box.height / 2
  const side = Math.min(box.width < 240 ? 26 : 38, box.height - 4)
  const icon = box.width < 240 ? 0 : Math.min(box.width / 6, box.height * 0.8)
  const size = clamp(box.height * 0.45, 15, box.width < 240 ? 17 : box.width / 11.5)
  const x = box.x + icon + (icon && 8)
  const end = box.x + box.width - 2 * side - 10
  const wide = Math.min(textWidth(item, size), end - x)
  const button = (place: number) => boxAround({ x: end + 6 + side / 2 + place * (side + 4), y }, side / 2, side / 2)
  const press = (type: 'add' | 'remove') => ({ actor: device.id, onPress: () => actOn(props, { type, item }) })
  const isBack = isPresent && [props.view.returned, ...props.view.alsoReturned].includes(item)
  const color = isPresent ? undefined : 'var(--dim)'
  const on = `on ${castName(device.id)}’s laptop`
  return (
    <g data-item={item} data-present={isPresent}>
      {isBack && <Plate {...WRONG} box={inset(box, -4, 0)} />}
      {icon > 0 && <Grocery item={item} x={box.x + icon / 2} y={y} size={icon} isFaint={!isPresent} />}
      <Label text={item} {...{ x, y, size, color }} anchor="start" width={end - x} weight={640} />
      {!isPresent && <Stroke d={`M${x - 3},${y + 1}h${wide + 6}`} width={2.2} />}
      {!props.view.mistakes.removeWithoutMark && !props.view.removeIsFinal && (
        <Tags tags={tags} from={x + wide + 2} to={end} y={y} size={clamp(size * 0.75, 14, 26)} />
      )}
      <Button box={button(0)} text="+" label={`Add ${item} again ${on}`} {...press('add')} />
      {isPresent && <Button box={button(1)} text="×" label={`Remove ${item} ${on}`} {...press('remove')} />}
    </g>
  )
}

/** The newest tags that fit between `from` and `to`. */
function Tags(props: Pick<ItemView, 'tags'> & Record<'from' | 'to' | 'y' | 'size', number>) {
  const { tags, from, to, y, size: wanted } = props
  const fits = (font: number) => tags.reduce((sum, { id }) => sum + chipWidth(id, font) + 6, 0) < to - from
  const size = [wanted, Math.min(wanted, 22), Math.min(wanted, 18)].find(fits) ?? 14
  const placed: (Tag & { x: number })[] = []
  for (const tag of tags.toReversed())
    placed.push({ ...tag, x: (placed.at(-1)?.x ?? to) - chipWidth(tag.id, size) - 6 })
  return placed
    .filter(({ x }) => x > from)
    .map(({ id, x, removed }) => (
      <IdChip key={`${id.actor} ${id.counter}`} id={id} x={x} y={y} size={size} isRemoved={removed} />
    ))
}
