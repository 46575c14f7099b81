import { type ProcessId, sidesOf, type WorldView } from '../../../../kit/index.ts'
import { type Box, inset, Label, memoByValue, Tag, tagWidth } from '../../../../ui/index.ts'
import type { Sets } from '../../view-model/focus.ts'
import { READ, WRITE } from '../stage/messages.ts'
import type { CopiesLayout } from './layout.ts'

/** How far the label of a cut reaches into the band beside it, at least. */
const CUT_LABEL = 25
const NAMES = ['written', 'read'] as const
const COLORS = { written: WRITE, read: READ }
const FRAME = { rx: 20, fill: 'currentColor', fillOpacity: 0.07, stroke: 'currentColor', strokeWidth: 3.5 }

/** A frame around each server that confirmed the write, and one around each that answered the read. */
export function Bands({ layout, sets, world }: { layout: CopiesLayout; sets: Sets; world: WorldView }) {
  const hasWall = sidesOf(world).length > 1
  // The cross of a single cut link can stand above the middle of a frame.
  const isBrief = !hasWall && world.cuts.length > 0
  const { columns, frameGap: gap, robot } = layout
  const indent = hasWall ? CUT_LABEL + 2.5 * gap : 16
  const { written, read } = sets
  const boxesOf = (ids: readonly ProcessId[]) => [...columns].flatMap(([id, box]) => (ids.includes(id) ? box : []))
  const boxes = {
    written: boxesOf(written).map((box) => ({ ...inset(box, gap, 0), y: box.y - 4 })),
    read: boxesOf(read).map((box) => ({ ...inset(box, gap + 6, 0), y: box.y + 4 })),
  }
  return (
    <>
      {[...columns].map(([id, column]) => {
        if (!written.includes(id) || !read.includes(id)) return null
        const beside = (column.width - robot) / 2 - gap - 10
        const words = { x: column.x + gap + 10 + beside / 2, y: column.y + 16 + robot * 0.6 }
        return (
          <g key={id} data-overlap={id}>
            <rect className="ring-glow" {...inset(column, gap + 10, 10)} rx={16} />
            {beside > 62 && <Label text="in both" {...words} size={beside > 80 ? 20 : 15} weight={700} />}
          </g>
        )
      })}
      {NAMES.flatMap((name) =>
        boxes[name].map((box) => (
          <rect key={`${name} ${box.x}`} className="ring-set" {...box} {...FRAME} color={COLORS[name]} />
        )),
      )}
      <Labels name="written" ids={written} boxes={boxes.written} {...{ isBrief, indent }} />
      <Labels name="read" ids={read} boxes={boxes.read} indent={16} />
    </>
  )
}

const WORDS = {
  written: ['confirmed the write', 'confirmed', 'wrote', 'W'],
  read: ['answered the read', 'answered', 'read', 'R'],
}

/** The write's labels are on the top edges, and the read's on the bottom edges. They lie over both frames. */
const Labels = memoByValue(function Labels(props: {
  name: keyof Sets
  ids: readonly ProcessId[]
  boxes: Box[]
  indent: number
  isBrief?: boolean
}) {
  const { name, ids, boxes, indent, isBrief } = props
  const width = boxes[0]?.width
  if (width === undefined) return null
  const color = COLORS[name]
  const size = width > 190 ? 16 : 14
  // The label of a cut may stand at the upper right corner.
  const room = Math.min(name === 'written' && width > 150 ? width - 60 : width - 8, width - 2 * (indent - 12))
  const text = WORDS[name].slice(isBrief ? 1 : 0).find((one) => tagWidth(one, size) < room) ?? WORDS[name].at(-1) ?? ''
  const inner = Math.min(width / 2, tagWidth(text, size) / 2 + indent)
  return (
    <g data-set={name} data-servers={ids.toSorted().join(' ')}>
      {boxes.map((box) => (
        <Tag
          key={box.x}
          {...{ text, color, size }}
          {...(name === 'read' ? { x: box.x + width - inner, y: box.y + box.height } : { x: box.x + inner, y: box.y })}
        />
      ))}
    </g>
  )
})
