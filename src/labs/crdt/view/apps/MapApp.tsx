import { capitalize, castName } from '../../../../kit/index.ts'
import { type Box, clamp, inset, Label, Mark, middleOf, Plate, textWidth } from '../../../../ui/index.ts'
import { authorOf, idText, ownerOf } from '../../narration/words.ts'
import type { FieldView } from '../../view-model/view-types.ts'
import { colorOf, softOf } from '../authors.ts'
import { type AppProps, chipWidth, EmptyField, FIELD, HINT, IdChip, WRONG } from './parts.tsx'
import { WordField } from './WordField.tsx'

interface Row extends FieldView {
  field: Box
  /** The first conflict, or a write that waits, stands below its field, or beside it on a low screen. */
  conflict: Box | null
}

/** A dashed slip beside a field. */
const Slip = ({ box, ...words }: { box: Box; text: string[]; size: number; weight: number }) => (
  <>
    <Plate box={box} rx={10} fill="var(--gold-soft)" stroke="var(--notice)" dashed />
    <Label {...words} box={inset(box, 5)} least={15} color="var(--notice)" />
  </>
)

const vectorHeight = ({ showsVector, box }: AppProps): number => (showsVector && box.height >= 150 ? 36 : 0)
const hasSlip = ({ writes, held }: FieldView): boolean => writes.length > 1 || held !== null

function layOut(props: AppProps): Row[] {
  const { fields } = props.device
  const box = { ...props.box, height: props.box.height - vectorHeight(props) }
  const shown = fields.slice(0, Math.max(2, Math.floor(box.height / 32)))
  const conflicts = shown.filter(hasSlip).length
  const isBelow = (box.height - 10) / (shown.length + 0.75 * conflicts) >= 36
  const units = shown.length + (isBelow ? 0.75 * conflicts : 0)
  const unit = Math.min(80, (box.height - 8) / units)
  const indent = box.width < 240 ? 48 : 72
  const x = box.x + indent
  const width = box.width - indent - 10
  const gap = unit * 0.16
  let y = box.y + (box.height - unit * units + gap) / 2
  return shown.map((one) => {
    const field = { x, y, width, height: unit - gap }
    y += unit
    if (!hasSlip(one)) return { ...one, field, conflict: null }
    const half = { ...field, width: width / 2 }
    if (!isBelow) return { ...one, field: { ...half, width: half.width - 3 }, conflict: { ...half, x: x + half.width } }
    y += 0.75 * unit
    return { ...one, field, conflict: { x, y: y - 0.75 * unit, width, height: 0.75 * unit - gap } }
  })
}

const invoke = ({ device, dispatch }: AppProps, operation: object): void =>
  dispatch({ type: 'invoke', client: ownerOf(device.id), operation })
const write = (props: AppProps, key: string, value: string): void => invoke(props, { type: 'write', key, value })

/** A calendar entry. Each field shows its winning write, and who changed it. */
export function MapApp(props: AppProps) {
  const nameOf = ({ field }: Row) => ({ ...field, x: props.box.x + 4, width: field.x - props.box.x - 12 })
  const rows = layOut(props).map((row) => (
    <g key={row.key} data-field={row.key}>
      <Label text={capitalize(row.key)} box={nameOf(row)} anchor="end" size={18} color="var(--dim)" />
      <Value {...row} showsIds={props.showsIds} />
      {row.held === null ? <Conflict {...props} row={row} /> : <Held {...row} showsIds={props.showsIds} />}
    </g>
  ))
  return [...rows, vectorHeight(props) > 0 && <VersionVector key="version vector" {...props} />]
}

/** The latest write that a laptop has seen of each author. */
function VersionVector({ view, device: { seen }, box }: AppProps) {
  const y = box.y + box.height - 19
  const ids = [...new Set([...view.devices.map(({ id }) => id), ...Object.keys(seen)])]
    .toSorted()
    .map((actor) => ({ actor, counter: seen[actor] ?? 0 }))
  const leftOf = (i: number) => ids.slice(i).reduce((x, id) => x - chipWidth(id, 17) - 6, box.x + box.width - 4)
  const room = leftOf(0) - box.x - 20
  return (
    <g data-vector data-stage-part="vector">
      <path d={`M${box.x + 12},${y - 19}h${box.width - 24}`} stroke="var(--line)" />
      {room > 40 && <Label {...HINT} text={['Version vector', 'Vector']} x={box.x + 14} y={y} width={room} />}
      {ids.map((id, i) => leftOf(i) > box.x && <IdChip key={id.actor} id={id} x={leftOf(i)} y={y} size={17} />)}
    </g>
  )
}

function Held({ held, conflict, showsIds }: Row & { showsIds: boolean }) {
  if (held === null || conflict === null) return null
  const cause = showsIds ? idText(held.needs) : authorOf(held.needs.actor)
  const text = [`${held.value} waits for ${cause}`, `${held.value} waits`]
  return (
    <g data-held>
      <Slip box={conflict} text={text} size={clamp(conflict.height * 0.6, 14, 21)} weight={700} />
    </g>
  )
}

function Value({ field, writes: [winner], isChanged, entered, isPremature, showsIds }: Row & { showsIds: boolean }) {
  const { y } = middleOf(field)
  if (winner === undefined || entered !== null)
    return <EmptyField box={field} text={entered === null ? 'Type here' : `Saving ${entered}…`} />
  const { id, value } = winner
  const right = field.x + field.width - 10
  const author = `by ${authorOf(id.actor)}`
  const by = field.width < 150 ? 0 : showsIds ? chipWidth(id, 17) : isChanged ? textWidth(author, 16) : 0
  const paint = isPremature ? WRONG : { ...FIELD, ...(isChanged && { fill: softOf(id.actor) }) }
  const words = { x: field.x + 10, y, anchor: 'start', width: field.width - by - 26 } as const
  return (
    <>
      <Plate {...paint} box={field} />
      <Label {...words} text={value} size={clamp(field.height * 0.55, 17, 32)} weight={700} />
      {by > 0 && showsIds && <IdChip id={id} x={right - by} y={y} size={Math.min(17, field.height * 0.55)} />}
      {by > 0 && !showsIds && (
        <Label text={author} x={right} y={y} anchor="end" size={16} weight={640} color={colorOf(id.actor)} />
      )}
    </>
  )
}

/** A press writes the losing value again, which replaces all of them. */
function Conflict({ row: { key, writes, conflict }, ...props }: AppProps & { row: Row }) {
  const [, loser, ...others] = writes
  if (conflict === null || loser === undefined) return null
  const more = others.length > 0 ? ` +${others.length}` : ''
  const by = props.showsIds ? `(${idText(loser.id)})` : `by ${authorOf(loser.id.actor)}`
  const text = [`Conflict: ${loser.value} ${by}${more}`, `or ${loser.value}${more}`]
  const label = `Choose the conflicting ${key} ${loser.value} on ${castName(props.device.id)}’s laptop`
  return (
    <Mark id={`conflict ${props.device.id} ${key}`} label={label} onPress={() => write(props, key, loser.value)}>
      <Slip box={conflict} text={text} size={clamp(conflict.height * 0.55, 14, 21)} weight={640} />
    </Mark>
  )
}

export function MapFields(props: AppProps) {
  return layOut(props).map(({ key, field, writes }) => (
    <WordField
      key={key}
      box={field}
      label={`${capitalize(key)} on ${castName(props.device.id)}’s laptop`}
      noun="value"
      value={writes[0]?.value ?? ''}
      isDown={props.device.status !== 'up'}
      resends={writes.length > 1}
      onEnter={(value) => write(props, key, value)}
      onClear={() => invoke(props, { type: 'delete', key })}
    />
  ))
}
