import { who } from '../../../../base/names.ts'
import type { CutContents, CutCount } from '../../../../features/cuts/cut-model.ts'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import type { Sheet } from './cut-sheet.ts'

interface CutTableProps {
  sheet: Sheet
  contents: CutContents
  counted: CutCount
  isAsked: boolean
}

/** At the end of each lane, its state at the cut. */
export function CutTable({ sheet, contents, counted, isAsked }: CutTableProps) {
  const { isUpright, isRowAcross, end, top, bottom, cell, lanePitch, across, point } = sheet
  const { heading, columns = [], marks } = counted
  const count = contents.lanes[0]?.values.length ?? 0
  const offset = (i: number): number => (i - (count - 1) / 2) * cell
  const middle = end + 22 + (isRowAcross ? 22 : Math.max(count * cell, isUpright ? 0 : textWidth(heading, 14))) / 2
  const placeOf = (lane: number, i: number) =>
    isRowAcross ? point(middle, across(lane) + offset(i)) : point(middle + offset(i), across(lane))
  const width = isUpright && !isRowAcross ? Math.min(34, lanePitch - 4) : cell - 3
  const height = isUpright ? 20 : Math.min(34, lanePitch - 6)
  const title = isUpright ? point(end + 11, (top + bottom) / 2) : point(middle, top - (count > 1 ? 20 : 12))
  const account = contents.lanes.map(({ id, values }) => `${who(id)} ${values.join(', ')}`).join('; ')
  const isListed = isRowAcross && columns.length > 0
  return (
    <g role="img" aria-label={`${heading} at the cut: ${account}`}>
      <Label
        text={isListed ? `${heading} [${columns.join(', ')}]` : heading}
        {...title}
        size={14}
        weight={640}
        color="var(--dim)"
      />
      {[...(isListed ? [] : columns).entries()].map(([i, letter]) => (
        <Label
          key={i}
          text={letter}
          {...point(middle + offset(i), isUpright ? 6 : top - 3)}
          size={14}
          color="var(--dim)"
        />
      ))}
      {isListed &&
        contents.lanes.map(({ id }, lane) => (
          <rect
            key={id}
            className="frontier-row"
            {...sheet.box(middle - 11, middle + 11, across(lane) + offset(-0.5), across(lane) + offset(count - 0.5))}
            rx={7}
          />
        ))}
      {contents.lanes.flatMap(({ id, values }, lane) =>
        [...values.entries()].map(([i, value]) => {
          const { x, y } = placeOf(lane, i)
          const own = marks?.[lane]?.[i] ?? null
          const mark = isAsked && own === 'bad' ? null : own
          return (
            <g key={`${id} ${i}`} className="frontier-cell" data-mark={mark ?? undefined}>
              {mark !== null && <rect x={x - width / 2} y={y - height / 2} {...{ width, height }} rx={6} />}
              <Label text={String(value)} {...{ x, y }} size={isUpright || lanePitch < 26 ? 16 : 20} weight={640} />
            </g>
          )
        }),
      )}
    </g>
  )
}
