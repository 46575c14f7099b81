import type { LabProps } from '../../../ui/lab-view.ts'
import type { Box } from '../../../ui/stage/geometry.ts'
import type { Room, Standing } from '../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../ui/stage/scene/Scene.tsx'
import type { FlowView } from '../view-model/view-types.ts'
import { least, machineRow, Machines, Panel, Tallies } from './parts.tsx'

type Layout = ReturnType<typeof plan>
const [BATCH, SPEED] = ['var(--blue)', 'var(--orange)']

function plan(room: Room, processes: readonly Standing[]) {
  const { width, narrow } = room
  const row = machineRow(room, processes)
  const log = { x: width * 0.02, y: 36, width: width * 0.96, height: narrow ? 22 : Math.min(48, room.height / 12) }
  const top = log.y + log.height + (narrow ? 30 : room.height / 7)
  const height = row.floor - top
  const box = (from: number, to: number, y = top, tall = height): Box => ({
    x: width * from,
    y,
    width: width * (to - from),
    height: tall,
  })
  const [batch, speed, answer] = narrow
    ? [
        box(0.02, 0.47, top, height / 2 - 12),
        box(0.53, 0.98, top, height / 2 - 12),
        box(0.02, 0.98, top + height / 2 + 12, height / 2 - 12),
      ]
    : [box(0.02, 0.3), box(0.35, 0.63), box(0.68, 0.98)]
  return { ...row, narrow, log, batch, speed, answer, route: () => null }
}

const hidden = () => null

export function LambdaStage(props: LabProps<FlowView>) {
  const { view } = props
  const { batchLines, sent, rows } = view.lambda
  return (
    <Scene
      {...props}
      label="The Lambda architecture"
      plan={plan}
      least={least}
      message={hidden}
      under={(layout) => <EventLog view={view} layout={layout} />}
    >
      {({ batch, speed, answer, narrow, r }) => (
        <>
          <Panel
            box={batch}
            title="Batch view"
            color={BATCH}
            note={batchLines === 0 ? 'none yet' : `lines 1–${batchLines}, recounted`}
          >
            <Tallies plain box={batch} color={BATCH} rows={rows.map((row) => ({ ...row, count: row.batch }))} />
          </Panel>
          <text className="name mid" x={(batch.x + batch.width + speed.x) / 2} y={batch.y + batch.height / 2}>
            +
          </text>
          <Panel
            box={speed}
            title="Speed view"
            color={SPEED}
            note={sent > batchLines ? `lines ${batchLines + 1}–${sent}, streamed` : 'empty'}
          >
            <Tallies
              plain
              box={speed}
              color={SPEED}
              rows={rows.map((row) => ({ ...row, count: row.count - row.batch }))}
            />
          </Panel>
          <text
            className="name mid"
            x={narrow ? answer.x + answer.width / 2 : (speed.x + speed.width + answer.x) / 2}
            y={narrow ? answer.y - 5 : batch.y + batch.height / 2}
          >
            =
          </text>
          <Panel box={answer} title="Answer" note="of the true count">
            <Tallies box={answer} color="var(--green)" rows={rows} />
          </Panel>
          <Machines view={view} r={r} />
        </>
      )}
    </Scene>
  )
}

/** The log, one box for each line, with a band from each part to the view that covers it. */
function EventLog({ view, layout: { log, batch, speed, narrow } }: { view: FlowView; layout: Layout }) {
  const { appended, batchLines, sent } = view.lambda
  const step = log.width / Math.min(view.lines, 36 * Math.ceil((appended + 1) / 36))
  const y = log.y + log.height + 3
  const band = (from: number, to: number, box: Box) => {
    const [a, b, middle] = [log.x + from * step, log.x + to * step, (y + box.y) / 2]
    const [left, right] = [box.x + 12, box.x + box.width - 12]
    return to <= from
      ? ''
      : `M${a} ${y}H${b}C${b} ${middle} ${right} ${middle} ${right} ${box.y}H${left}C${left} ${middle} ${a} ${middle} ${a} ${y}`
  }
  const running = view.job?.done === false ? view.job.lines : 0
  return (
    <>
      <text className="title" x={log.x} y={22}>
        Event log{!narrow && <tspan className="note"> only ever grows, one line at a time</tspan>}
      </text>
      {running > 0 && (
        <>
          <text className="note end" x={log.x + log.width} y={22}>
            MapReduce recounts lines 1–{running}
          </text>
          <rect x={log.x} y={log.y - 7} width={running * step} height={4} rx={2} fill={BATCH} />
        </>
      )}
      <rect className="df-shelf" {...log} rx={4} />
      {Array.from({ length: appended }, (_, line) => (
        <rect
          key={line}
          x={log.x + line * step}
          y={log.y}
          width={step * 0.85}
          height={log.height}
          rx={Math.min(4, step / 4)}
          fill={line < batchLines ? BATCH : line < sent ? SPEED : 'var(--grey)'}
        />
      ))}
      <path d={band(0, batchLines, batch)} fill={BATCH} opacity={0.16} />
      <path d={band(batchLines, sent, speed)} fill={SPEED} opacity={0.16} />
    </>
  )
}
