import { type Flying, plural } from '../../../../kit/index.ts'
import {
  curved,
  Indoors,
  Label,
  type LabProps,
  type Look,
  pathOf,
  type Room,
  Scene,
  StagePart,
} from '../../../../ui/index.ts'
import { factsOf } from '../../view-model/message-facts.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { Ada, Robot } from '../parts/Cast.tsx'
import { least } from '../parts/layout.ts'
import { LostWord } from '../parts/marks.tsx'
import { Layers } from './Layers.tsx'
import { COLORS, type Drawn, type LambdaLayout, laneOf, layout, stretchOf } from './layout.ts'
import { Log } from './Log.tsx'

export function LambdaStage(props: LabProps<FlowView>) {
  const { view } = props
  const { line } = view
  const lost = [0, 1, 2].flatMap((task) => line?.tuples.find((one) => one.state === 'lost' && one.task === task) ?? [])
  const under = (laid: LambdaLayout, room: Room) => (
    <>
      <Indoors {...room} floor={laid.bench.y + laid.bench.height - 12} panels={0} />
      <Ribbons view={view} layout={laid} />
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, least, under }}
      label="One word in the log, the batch view and the speed view"
      message={(flight, laid) => lookOf(flight, { view, layout: laid })}
    >
      {(laid, room) => (
        <>
          <StagePart name="log">
            <Log view={view} layout={laid} />
          </StagePart>
          <Layers view={view} layout={laid} />
          {line &&
            lost.map(({ task, word }) => (
              <LostWord key={task} word={word} at={laneOf({ view, layout: laid }, line.number, task)(0.5)} />
            ))}
          <Robot view={view} id="m1" title="master" color="var(--gold)" />
          <Workers view={view} layout={laid} room={room} />
          <StagePart name="answer">
            <Robot view={view} id="s1" title="store" color="var(--gold)" />
            <Ada side="left" brief={typeof view.answer === 'number' ? `got ${view.answer}` : '?'} />
          </StagePart>
        </>
      )}
    </Scene>
  )
}

/** A band from each view's lines to the view. */
function Ribbons(drawn: Drawn) {
  const { batchLines, begun } = drawn.view.lambda
  return (['batch', 'speed'] as const).map((layer) => {
    const from = layer === 'batch' ? stretchOf(drawn, 0, batchLines) : stretchOf(drawn, batchLines, begun)
    const to = drawn.layout[layer]
    const edge = (a: number, b: number) => curved({ x: a, y: from.y + from.height }, { x: b, y: to.y + 2 }, 'y')
    const back = pathOf(edge(from.x + from.width, to.x + to.width - 6), 1, 0).replace('M', 'L')
    const fill = `color-mix(in srgb, ${COLORS[layer]} 32%, var(--panel))`
    return from.width > 0 && <path key={layer} d={pathOf(edge(from.x, to.x + 6)) + back} fill={fill} />
  })
}

/** The workers serve both layers. Where there is room, each says what it does for them. */
function Workers({ view, layout: { bench, spots }, room }: Drawn & { room: Room }) {
  const workers = view.machines.filter(({ rack }) => rack !== null)
  const width = bench.width / (workers.length + 1)
  const y = bench.y + bench.height + 14
  const hasDuties = width > 150 && room.height - y > 30
  return (
    <>
      {!hasDuties && (
        <Label text="These workers run both layers" x={bench.x + (bench.width + width) / 2} y={y} size={14} />
      )}
      {workers.map(({ id, status }) => {
        const running = view.tasks.filter(({ worker, state }) => worker === id && state === 'running').length
        const tasks = Object.keys(view.hosts).filter((task) => view.hosts[task] === id && task !== 'total')
        const roles = [...new Set(tasks.map((task) => task.split(' ')[0]))].join(', ')
        const place = { x: spots.get(id)?.x ?? 0, width: width - 6, size: 14, weight: 600 }
        const duty = (layer: 'speed' | 'batch', ...wordings: string[]) =>
          status === 'up'
            ? { text: wordings.map((words) => `${layer}: ${words}`), color: COLORS[layer] }
            : { text: wordings.map((words) => `✕ ${layer}: ${words}`), color: 'var(--fault)' }
        return (
          <g key={id}>
            <Robot view={view} id={id} face={running > 0 ? 'calling' : 'calm'} />
            {hasDuties && tasks.length > 0 && (
              <Label {...duty('speed', roles, plural(tasks.length, 'task'))} {...place} y={y} />
            )}
            {hasDuties && running > 0 && <Label {...duty('batch', plural(running, 'task'))} {...place} y={y + 19} />}
          </g>
        )
      })}
    </>
  )
}

function lookOf({ type, facts, payload }: Flying, drawn: Drawn): Look | null {
  if (type === 'Ask' || type === 'Answer') return { color: 'var(--dim)' }
  const { task = 0, line = 1 } = factsOf({ facts })
  return type === 'Word' ? { text: payload ?? undefined, color: COLORS.speed, route: laneOf(drawn, line, task) } : null
}
