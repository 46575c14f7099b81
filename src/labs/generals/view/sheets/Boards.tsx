import { type Box, type Cell, hueColor, middleOf, TableStage } from '../../../../ui/index.ts'
import { personOf } from '../../view-model/describe.ts'
import type { LieutenantView } from '../../view-model/view-types.ts'
import { hueOfOrder } from '../figures/paint.ts'
import { Warrior } from '../figures/Warrior.tsx'
import type { SheetProps } from './Sheet.tsx'

/** The loyal lieutenants' boards side by side, with a row for each lieutenant's order. */
export function Boards(props: SheetProps) {
  const { council } = props.view
  if (council === null) return null
  const lies = (id: string) => Boolean(personOf(props.view, id)?.traitor)
  const loyal = council.lieutenants.filter(({ id }) => !lies(id))
  const verdict = council.outcome && (council.outcome.good ? ': ✓ they agree' : ': ✕ they split up')
  const rows = council.lieutenants.map(({ id: from }, row) => ({
    lit: lies(from) && 'var(--bad)',
    cells: [
      { text: [`${lies(from) ? 'Traitor ' : ''}${from} says C said`, from] },
      ...loyal.map(({ id, reports }): Cell => {
        const value = reports[row]?.value ?? ''
        const first = council.told.find((one) => one.from === from && one.to === id)?.value ?? value
        const text = first === value ? value : [`${first} → ${value}`, `now ${value}`]
        return { text, plate: { color: hueColor(hueOfOrder(value)), look: first === value ? undefined : 'framed' } }
      }),
    ],
  }))
  return (
    <TableStage
      of={props}
      className="generals"
      title={`The loyal lieutenants’ boards after ${council.rounds} rounds${verdict ?? ''}`}
      heads={['', ...loyal.map(headOf)]}
      rows={[...rows, { cells: [{ text: ['Decision', ''] }, ...loyal.map(decisionOf)] }]}
    />
  )
}

const feetIn = (box: Box, size: number) => ({
  x: middleOf(box).x - 1.9 * size,
  y: box.y + box.height - 2,
  size: box.height * 0.72,
})

const headOf = ({ id, decided }: LieutenantView): Cell => ({
  text: id,
  color: 'var(--ink)',
  room: [0, 2.2],
  draw: (box, size) =>
    box.width > 6 * size && (
      <Warrior {...feetIn(box, size)} rank="general" hue={hueOfOrder(decided)} facing="front" does={decided} />
    ),
})

function decisionOf({ reports, decided }: LieutenantView): Cell {
  const votes = reports.filter(({ value }) => value === decided).length
  const plate = { color: hueColor(hueOfOrder(decided)), look: 'solid' } as const
  return decided ? { text: `${votes} to ${reports.length - votes}: ${decided}`, plate } : {}
}
