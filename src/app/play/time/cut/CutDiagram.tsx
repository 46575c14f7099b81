import { useId } from 'react'
import { castOf } from '../../../../base/cast.ts'
import { who } from '../../../../base/names.ts'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { CutContents, CutCount, CutHistory } from '../../../../features/cuts/cut-model.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { Machine } from '../../../../ui/stage/figures/Machine.tsx'
import { Portrait } from '../../../../ui/stage/figures/Portrait.tsx'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import type { Size } from '../../../../ui/use-size.ts'
import { CutEvents } from './CutEvents.tsx'
import { CutHandles, CutLine, Pager, useCutGestures } from './CutHandles.tsx'
import { CutTable } from './CutTable.tsx'
import { columnCount, type Columns, handleColumns, ownCutAt } from './cut-layout.ts'
import { type Sheet, sheetOf } from './cut-sheet.ts'
import type { Moved } from './use-cut.ts'

export interface CutDiagramProps {
  room: Size
  history: CutHistory
  columns: Columns
  moved: Moved
  move(moved: Moved): void
  contents: CutContents
  counted: CutCount | undefined
  fixed: readonly ProcessId[]
  isAsked: boolean
}

const NAME = 20
const FIGURE = 54

/** A lane for each process, its events and messages, the cut, and at the end of each lane its state at the cut. */
export function CutDiagram(props: CutDiagramProps) {
  const { room, history, columns, moved, contents, counted, isAsked, move } = props
  const clip = useId()
  // A lab's own cut passes right after its events.
  const isOwn = moved.columns === undefined && ownCutAt(history, moved.cut) !== undefined
  const wanted = isOwn ? moved.cut.map(() => -1) : moved.columns
  const handles = handleColumns(history, columns, moved.cut, wanted)
  const middle = (Math.min(...handles) + Math.max(...handles)) / 2
  const values = contents.lanes.flatMap((lane) => lane.values)
  const sheet = sheetOf(
    room,
    {
      lanes: history.lanes.length,
      columns: columnCount(columns),
      name: Math.min(150, Math.max(FIGURE, ...history.lanes.map(({ id }) => textWidth(who(id), NAME, 700)))),
      heading: textWidth(counted?.heading ?? '', 14),
      value: Math.max(0, ...values.map((value) => textWidth(String(value), 20))),
      values: counted === undefined ? 0 : values.length / history.lanes.length,
    },
    (shown) => moved.first ?? Math.round(middle - (shown - 1) / 2),
  )
  const nearer = isOwn ? Math.max(0, 0.5 - 42 / sheet.pitch) : 0
  const { pointer, onKey, places } = useCutGestures(
    props,
    sheet,
    handles.map((column) => column - nearer),
  )
  const area = sheet.box(sheet.start, sheet.end, sheet.top, sheet.bottom)
  return (
    <>
      <clipPath id={clip}>
        <rect {...area} rx={14} />
      </clipPath>
      <Names {...{ sheet, history }} />
      <g aria-hidden="true">
        <rect className="frontier-future" {...area} rx={14} />
        <g clipPath={`url(#${clip})`}>
          <CutLine {...{ sheet, places }} />
          <CutEvents {...{ sheet, history, columns, places, isAsked }} cut={moved.cut} />
        </g>
        <Sides {...{ sheet, places }} />
      </g>
      {counted !== undefined && <CutTable {...{ sheet, contents, counted, isAsked }} />}
      <g className="frontier-grip" {...pointer}>
        <rect {...area} fill="transparent" />
        <CutHandles {...{ sheet, history, places, onKey }} cut={moved.cut} fixed={props.fixed} />
      </g>
      <Pager sheet={sheet} onTurn={(first) => move({ ...moved, first })} count={columnCount(columns)} />
    </>
  )
}

/** Where there is room, a numbered server and a member of the cast appear as on the stage. */
function Names({ sheet, history }: { sheet: Sheet; history: CutHistory }) {
  const { isUpright, start, lanePitch, across, point } = sheet
  const isRoomy = !isUpright && lanePitch >= 80
  return history.lanes.map(({ id }, lane) => {
    const x = (start - 12) / 2
    const y = across(lane)
    const name = who(id)
    if (isRoomy && name === id && /^n\d$/.test(id))
      return (
        <g key={id} transform={`translate(${x} ${y})`}>
          <Machine size={FIGURE + 6} text={id} fontSize={16} color={hueColor(castOf(id).hue)} face="calm" status="up" />
        </g>
      )
    const hasFace = isRoomy && name !== id && name[0] === castOf(id).name[0]
    return (
      <g key={id}>
        {hasFace && <Portrait who={id} x={x} y={y - 10} r={FIGURE / 2} />}
        <Label
          text={[name, id]}
          {...(hasFace ? { x, y: y + 31 } : point(isUpright ? 11 : start - 14, y))}
          anchor={isUpright || hasFace ? 'middle' : 'end'}
          size={Math.min(NAME, isUpright || hasFace ? 18 : lanePitch * 0.7)}
          width={isUpright ? lanePitch - 2 : start - 14}
          weight={700}
        />
      </g>
    )
  })
}

/** Says which side of the line is which. */
function Sides({ sheet: { isUpright, top, start, end }, places }: { sheet: Sheet; places: readonly number[] }) {
  if (isUpright) return null
  const x = Math.max(start + 74, Math.min(end - 96, places[0] ?? 0))
  return (
    <>
      <Label text="← before" x={x - 9} y={top - 12} anchor="end" size={14} weight={640} color="var(--accent)" />
      <Label text="after →" x={x + 9} y={top - 12} anchor="start" size={14} weight={640} color="var(--dim)" />
    </>
  )
}
