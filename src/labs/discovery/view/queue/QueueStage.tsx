import { type Flying, formatDuration, who } from '../../../../kit/index.ts'
import {
  arcOver,
  Label,
  type LabProps,
  type Look,
  Machine,
  Outdoors,
  Person,
  type Room,
  Scene,
  Server,
  Stroke,
} from '../../../../ui/index.ts'
import type { DiscoveryConfig } from '../../protocol/config.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'
import { timeText } from '../../view-model/words.ts'
import { LoadChart } from './LoadChart.tsx'

/** A longer queue is drawn closer together, up to `MOST_DRAWN` requests. */
const PLACES = 20
const MOST_DRAWN = 150
const AWAITED = { fill: 'var(--blue)', stroke: 'var(--panel)' }
const ABANDONED = { fill: 'var(--panel)', stroke: 'var(--warn)' }

const least = (narrow: boolean) => (narrow ? { width: 320, height: 340 } : { width: 640, height: 290 })

function layoutOf({ width, height, narrow }: Room) {
  const font = narrow ? 13 : height > 380 ? 17 : 14
  const floor = height * (narrow ? 0.28 : 0.32)
  const size = Math.min(floor * 0.66, width * 0.15)
  const edge = narrow ? 38 : width * 0.09
  const caller = { x: edge, y: floor - size / 2, width: size, height: size }
  const instance = { ...caller, x: width - edge }
  const spots = new Map(Object.entries({ c1: caller, f1: instance }))
  const top = floor + font * (narrow ? 4.2 : 2.4)
  const chart = { x: 8, y: top, width: width - 16, height: height - top - 8 }
  function route(from: string, to: string) {
    const a = spots.get(from)
    const b = spots.get(to)
    return a && b ? arcOver({ x: a.x, y: floor - size * 1.3 }, { x: b.x, y: floor - size * 1.3 }, size * 0.1) : null
  }
  return { spots, route, caller, instance, font, floor, size, narrow, chart }
}

const lookOf = ({ type }: Flying): Look => ({ color: 'var(--blue)', hollow: type === 'Reply' })

/** One caller, one instance and the queue between them, over a chart of each second. */
export function QueueStage(props: LabProps<DiscoveryView>) {
  const { load } = props.view
  const config = props.world.config as DiscoveryConfig
  const mood = load.queue[0] === false ? 'worried' : 'happy'
  return (
    <Scene
      {...props}
      label="A caller, a queue and an instance"
      layout={layoutOf}
      least={least}
      message={lookOf}
      mostPills={0}
      cuts="none"
      under={({ floor, size }, room) => <Outdoors {...room} horizon={floor} hills={size * 0.4} ground="sand" />}
    >
      {(layout) => {
        const { caller, size, floor, font, narrow, chart } = layout
        return (
          <>
            <Person x={caller.x} y={floor} size={size * 1.2} who={who('c1')} facing="right" mood={mood} />
            <Label text={who('c1')} x={caller.x} y={floor + font} size={font} weight={660} />
            <Server id="f1" label={`f1 has ${load.queue.length} requests in its queue`}>
              <Machine size={size} color="var(--blue)" text="f1" face={mood} />
            </Server>
            <Queue queue={load.queue} {...{ config, layout }} />
            <LoadChart box={chart} workTime={config.workTime} {...{ load, font, narrow }} />
          </>
        )
      }}
    </Scene>
  )
}

function Queue(props: { queue: readonly boolean[]; config: DiscoveryConfig; layout: ReturnType<typeof layoutOf> }) {
  const { queue, config, layout } = props
  const { workTime, queueLimit } = config
  const { caller, instance, size, floor, font, narrow } = layout
  const left = caller.x + size * 0.6
  const right = instance.x - size * 0.65
  const drawn = queue.slice(0, MOST_DRAWN)
  const pitch = (right - left) / Math.max(PLACES, drawn.length)
  const tall = size * 0.42
  const wide = pitch * 0.82
  const wall = right - queueLimit * pitch - 3
  const abandoned = queue.filter((isAwaited) => !isAwaited).length
  const words = { x: (left + right) / 2, width: right - left, size: font, weight: 660 }
  const flap = wide > 12 ? `l${wide / 2} ${tall / 2.5}l${wide / 2} ${-tall / 2.5}` : ''
  const envelope = (i: number) => `M${right - i * pitch - wide} ${floor - 8 - tall}v${tall}h${wide}v${-tall}z${flap}`
  const limit = queueLimit > 0 ? ` (limit ${queueLimit})` : ''
  const wait = `${queue.length} in the queue${limit} × ${formatDuration(workTime)} = ${timeText(queue.length * workTime)} of waiting`
  const waste = `${who('c1')} has stopped waiting for the ${abandoned} hollow ${abandoned === 1 ? 'one' : 'ones'}`
  return (
    <>
      <Stroke d={`M${left} ${floor - 3}H${right}`} width={5} />
      <g strokeLinejoin="round" strokeWidth={Math.min(1.5, pitch / 5)}>
        {[...drawn.entries()].map(([i, isAwaited]) => (
          <path key={i} d={envelope(i)} style={isAwaited ? AWAITED : ABANDONED} />
        ))}
      </g>
      {queueLimit > 0 && wall > left - pitch * 2 && (
        <Stroke d={`M${wall} ${floor}v${-tall - 14}`} color="var(--ink)" width={5} />
      )}
      <Label text={wait} {...words} y={floor - tall - 16 - font * 0.7} from="last" lines={2} />
      {abandoned > 0 && (
        <Label text={waste} {...words} y={floor + font * 1.1} from="first" lines={narrow ? 2 : 1} color="var(--warn)" />
      )}
    </>
  )
}
