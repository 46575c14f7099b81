// oxlint-disable react/no-array-index-key -- a partition or task is identified by its number
import type { Flying } from '../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../ui/lab-view.ts'
import type { Box } from '../../../ui/stage/geometry.ts'
import { curved, pathOf, type Room, type Standing, straight } from '../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../ui/stage/scene/Scene.tsx'
import type { Id } from '../protocol/messages.ts'
import type { FlowView, LineView } from '../view-model/view-types.ts'
import { clip, colorOf, Heading, least, machineRow, Machines, Panel, Tallies, topOf } from './parts.tsx'

type Layout = ReturnType<typeof plan>
const TASKS = [0, 1, 2]

function plan(room: Room, processes: readonly Standing[]) {
  const { width, narrow } = room
  const row = machineRow(room, processes)
  const top = narrow ? 70 : topOf(room)
  const height = row.floor - top - (narrow ? 64 : 0)
  const box = (from: number, to: number, y: number, tall: number): Box => ({
    x: width * from,
    y,
    width: width * (to - from),
    height: tall,
  })
  const pitch = (height + 8) / 3
  return {
    ...row,
    room,
    route: () => null,
    mostPills: 16,
    spout: narrow ? box(0.02, 0.98, 6, 56) : box(0.02, 0.2, top + height / 2 - 90, 180),
    splits: TASKS.map((i) => ({
      x: width * (narrow ? 0.18 : 0.29),
      y: top + (i + 0.5) * pitch - 4,
      r: Math.min(narrow ? 32 : 44, pitch / 2 - 4),
    })),
    counts: TASKS.map((i) =>
      narrow ? box(0.5, 0.98, top + i * pitch, pitch - 8) : box(0.51, 0.71, top + i * pitch, pitch - 8),
    ),
    acker: narrow ? box(0.02, 0.98, row.floor - 56, 60) : box(0.75, 0.98, top, height),
  }
}

function toSplit({ spout, splits, room }: Layout, task: number) {
  const { x = 0, y = 0, r = 0 } = splits[task] ?? {}
  if (room.narrow) return curved({ x: spout.x + 8, y: spout.y + spout.height }, { x: x - r, y }, 'y')
  return curved({ x: spout.x + spout.width, y: spout.y + spout.height / 2 }, { x: x - r, y })
}

function toCount({ splits, counts }: Layout, from: number, to: number, spread = 0) {
  const [{ x = 0, y = 0, r = 0 } = {}, box] = [splits[from], counts[to] as Box]
  return curved({ x: x + r, y }, { x: box.x, y: box.y + box.height * (0.5 + spread) })
}

/** A tuple's `hue` is its place in its line, which fans the words out. */
function look({ label, payload, hue }: Flying, laid: object) {
  const layout = laid as Layout
  const task = Number(label.at(-1))
  const text = layout.room.narrow ? undefined : (payload ?? undefined)
  if (label.startsWith('to split')) return { color: 'var(--grey)', route: toSplit(layout, task) }
  if (label.includes(' to count'))
    return { text, color: colorOf(task), route: toCount(layout, Number(label[6]), task, (((hue ?? 0) % 5) - 2) * 0.19) }
  const box = layout.counts[task]
  if (!label.startsWith('ack by count') || box === undefined || layout.room.narrow) return null
  const y = box.y + box.height / 2
  return { color: colorOf(task), hollow: true, route: straight({ x: box.x + box.width, y }, { x: layout.acker.x, y }) }
}

export function StormStage(props: LabProps<FlowView>) {
  const { view } = props
  const host = (task: string) => ({
    note: `on ${view.hosts[task] ?? '…'}`,
    isLost: view.machines.some(({ id, status }) => id === view.hosts[task] && status === 'down'),
  })
  return (
    <Scene
      {...props}
      label="A Storm topology"
      plan={plan}
      least={least}
      message={look}
      under={(layout) => <Backdrop layout={layout} />}
    >
      {(layout) => (
        <>
          <Panel
            box={layout.spout}
            title={`${layout.room.narrow ? 'Spout: line' : 'Line'} ${view.line?.number ?? 1}`}
            {...host('spout')}
          >
            <Spout view={view} box={layout.spout} />
          </Panel>
          {layout.splits.map(({ x, y, r }, task) => (
            <g key={task} transform={`translate(${x} ${y})`}>
              <circle className="df-file" data-state={host(`split ${task}`).isLost ? 'lost' : 'running'} r={r} />
              <text className="mid df-count" y={-2}>
                split {task}
              </text>
              <text className="note mid" y={17}>
                {host(`split ${task}`).note}
              </text>
            </g>
          ))}
          {layout.counts.map((box, task) => (
            <Panel key={task} box={box} title={`count ${task}`} color={colorOf(task)} {...host(`count ${task}`)}>
              <Tallies
                box={box}
                rows={view.tallies
                  .filter((row) => row.task === task)
                  .toSorted((a, b) => Number(b.count > b.truth) - Number(a.count > a.truth))}
              />
            </Panel>
          ))}
          <Panel
            box={layout.acker}
            title={layout.room.narrow ? 'Acker' : `Line ${view.line?.number ?? 1}`}
            {...host('acker')}
          >
            {view.line && <Acker line={view.line} box={layout.acker} />}
          </Panel>
          <Machines view={view} r={layout.r} />
        </>
      )}
    </Scene>
  )
}

function Backdrop({ layout }: { layout: Layout }) {
  const { room, spout, splits, counts, acker } = layout
  const middle = (box: Box) => box.x + box.width / 2
  const paths = TASKS.flatMap((from) => [toSplit(layout, from), ...TASKS.map((to) => toCount(layout, from, to))])
  return (
    <>
      <path className="df-edge" d={paths.map((route) => pathOf(route)).join('')} />
      {!room.narrow && (
        <>
          <Heading room={room} x={middle(spout)} title="Spout" note="keeps a line until it is done" />
          <Heading room={room} x={splits[0]?.x ?? 0} title="Split bolt" note="one tuple per word" />
          <Heading room={room} x={middle(counts[0] as Box)} title="Count bolt" note="count, of the true count" />
          <Heading room={room} x={middle(acker)} title="Acker" note="XOR: two equal ids cancel" />
        </>
      )}
    </>
  )
}

function Spout({ view: { line, lines, isPoem }, box }: { view: FlowView; box: Box }) {
  const text = line?.text ?? ''
  if (box.height < 100)
    return (
      <text x={12} y={45}>
        {clip(text, box.width - 20)}
      </text>
    )
  const rows = text.match(new RegExp(`.{1,${Math.floor((box.width - 24) / 9)}}(\\s|$)|.{1,10}`, 'gu')) ?? []
  return (
    <>
      {rows.slice(0, 4).map((row, i) => (
        <text key={i} x={12} y={52 + i * 22} style={{ fontSize: 16 }}>
          {clip(row, box.width - 6, 16)}
        </text>
      ))}
      <text className={line?.isReplay ? 'note df-bad' : 'note'} x={12} y={box.height - 32}>
        {line?.isReplay ? 'replayed' : line?.isOpen ? 'waits for its acks' : 'done'}
      </text>
      <text className="note" x={12} y={box.height - 12}>
        {isPoem ? 'Poe, The Raven' : `${lines} lines`}
      </text>
    </>
  )
}

/** A 64-bit number as 8 × 8 dots. */
function Bits({ id, x, y, size, color }: { id: Id; x: number; y: number; size: number; color: string }) {
  let d = ''
  for (let i = 0; i < 64; i++)
    if (((id[i >> 5] ?? 0) >> (i & 31)) & 1) d += `M${(i & 7) + 0.6} ${(i >> 3) + 0.6}h.8v.8h-.8z`
  return (
    <g transform={`translate(${x} ${y}) scale(${size / 9})`} style={{ color }}>
      <rect className="df-truth" width={9} height={9} rx={1} />
      <path d={d} fill="currentColor" />
    </g>
  )
}

function Acker({ line: { tuples, checksum }, box }: { line: LineView; box: Box }) {
  const isZero = checksum[0] === 0 && checksum[1] === 0
  const missing = tuples.filter(({ acked }) => !acked)
  const color = missing.length === 1 ? colorOf(missing[0]?.task ?? 0) : 'var(--grey)'
  if (box.height < 100)
    return (
      <>
        <Bits id={checksum} x={box.width - 110} y={8} size={44} color={color} />
        <text x={12} y={47}>
          {isZero ? 'Checksum 0' : clip(`Not 0: waits for “${missing[0]?.word ?? 'the line'}”`, box.width - 126)}
        </text>
      </>
    )
  const big = Math.min(104, box.height / 4.6, box.width - 130)
  const pitch = (box.height - big - 84) / 5
  const size = Math.min(52, pitch - 6, (box.width - 110) / 2.6)
  const [first, second] = [box.width - 2 * size - 36, box.width - size - 12]
  return (
    <>
      <text className="note end" x={first + size} y={48}>
        emitted
      </text>
      <text className="note end" x={second + size} y={48}>
        acked
      </text>
      {tuples.map(({ word, id, task, acked }, i) => (
        <g key={i} transform={`translate(0 ${56 + i * pitch})`}>
          <text className="df-count" x={12} y={size / 2 + 5} style={{ fill: colorOf(task) }}>
            {clip(word, first - 14)}
          </text>
          <Bits id={id} x={first} y={0} size={size} color={colorOf(task)} />
          <path
            className="df-edge"
            style={{ opacity: 1 }}
            transform={`translate(${second - 12} ${size / 2})`}
            d="M-7 0a7 7 0 1 0 14 0a7 7 0 1 0 -14 0h14M0 -7v14"
          />
          {acked ? (
            <Bits id={id} x={second} y={0} size={size} color={colorOf(task)} />
          ) : (
            <rect className="df-part" x={second} width={size} height={size} rx={5} />
          )}
        </g>
      ))}
      <path d={`M12 ${box.height - big - 24}H${box.width - 12}`} stroke="var(--ink)" strokeWidth={2} />
      <Bits id={checksum} x={12} y={box.height - big - 12} size={big} color={color} />
      <text className="title" x={big + 24} y={box.height - big / 2 - 16}>
        Checksum
      </text>
      <text className="note" x={big + 24} y={box.height - big / 2 + 6}>
        {isZero ? 'is 0' : 'is not 0'}
      </text>
    </>
  )
}
