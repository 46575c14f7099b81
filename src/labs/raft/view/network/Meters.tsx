import type { ReactNode } from 'react'
import { type Micros, ms, plural, who } from '../../../../kit/index.ts'
import {
  type Box,
  Card,
  grid,
  hueColor,
  hueSoft,
  inset,
  Label,
  Plate,
  row,
  type TimeLane,
  TimeLanes,
  useShows,
} from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import type { RaftConfig } from '../../protocol/config.ts'
import { termHue } from '../../view-model/term-hue.ts'
import type { WaitView } from '../../view-model/view-types.ts'
import type { NetworkLayout } from './layout.ts'
import { piecesOf } from './pieces.ts'
import { roundedTime } from '../describe.ts'
import type { PartProps } from '../part-props.ts'

export type MeterProps = PartProps<NetworkLayout> & { at: Micros }

/** Up to this many requests get a named bar each. More are columns. */
const MOST_BARS = 2
const COLUMNS = 40
const MOST_DOTS = 60
const MOST_BLOCKS = 24

const colorOf = ({ to, answered }: WaitView) => (to === null ? 'var(--dim)' : answered ? 'var(--ok)' : 'var(--warn)')

type CardProps = { layout: NetworkLayout; title: string; color?: string | undefined; children(box: Box): ReactNode }

/** A card with a headline. Its content gets the rest. */
export function Meter({ layout, title, color, children }: CardProps) {
  const { meter, font } = layout
  const { x, y, width, height } = inset(meter, font, font * 0.7)
  const top = font * 1.8
  return (
    <>
      <Card {...meter} rx={14} />
      <Label text={title} x={x} y={y + font * 0.6} anchor="start" size={font + 1} weight={700} {...{ width, color }} />
      {children({ x, y: y + top, width, height: height - top })}
    </>
  )
}

/** How long each request took. The longest possible bar is the client's timeout. */
export function Waits({ view, world, layout, at }: MeterProps) {
  const { waits, latencies } = view.network
  const { clientTimeout, clientRetry } = world.config as RaftConfig
  const shareOf = ({ from, to }: WaitView) => Math.min(1, ((to ?? at) - from) / clientTimeout)
  const trip = useShows('distances') ? (latencies[1] ?? null) : null
  if (waits.length <= MOST_BARS && world.workload === null)
    return (
      <Meter layout={layout} title={`How long ${who('c1')} waits`}>
        {(box) => (
          <TimeLanes
            box={{ ...box, height: (box.height * waits.length) / MOST_BARS }}
            domain={[0, clientTimeout]}
            ticks={null}
            lanes={waits.map((wait) => laneOf(wait, at, trip, clientRetry))}
          />
        )}
      </Meter>
    )
  const over = waits.filter(({ to }) => to !== null)
  const missed = over.filter(({ answered }) => !answered).length
  const title = `Time per write: ${missed === 0 ? '✓ all' : `⚠\uFE0E ${over.length - missed} of`} ${over.length} answered`
  return (
    <Meter layout={layout} title={title} color={missed === 0 ? undefined : 'var(--warn)'}>
      {(box) =>
        row(box, COLUMNS).map(({ x, width }, i) => {
          const wait = over[i]
          const height = wait === undefined ? 1 : Math.max(3, box.height * shareOf(wait))
          const style = { fill: wait === undefined ? 'var(--line-strong)' : colorOf(wait) }
          return <rect key={x} y={box.y + box.height - height} width={width * 0.75} {...{ x, height, style }} rx={2} />
        })
      }
    </Meter>
  )
}

/** One request, in the pieces that its time went into. */
function laneOf(wait: WaitView, at: Micros, trip: Micros | null, retry: Micros): TimeLane {
  const taken = (wait.to ?? at) - wait.from
  const color = colorOf(wait)
  const verdict =
    wait.to === null ? roundedTime(taken) : wait.answered ? `✓ ${roundedTime(taken)}` : '⚠\uFE0E no answer'
  return {
    id: `${wait.from}`,
    name: plainText(wait.text),
    result: { note: verdict, color },
    spans: piecesOf(taken, wait.answered, trip, retry).map(({ from, length, text, isWasted }) => ({
      from,
      to: from + length,
      text,
      look: 'soft',
      color: isWasted ? 'var(--warn)' : color,
    })),
  }
}

export const Traffic = ({ view: { network }, layout, at }: MeterProps) => (
  <Meter layout={layout} title={`${network.sent} messages in ${roundedTime(at)}`}>
    {(box) =>
      grid(box, MOST_DOTS)
        .slice(0, network.sent)
        .map((dot) => <rect key={`${dot.x} ${dot.y}`} {...inset(dot, 1.5, 1.5)} rx={3} style={{ fill: hueColor(1) }} />)
    }
  </Meter>
)

/** The longest election timeout, and the last server's round trip to its neighbour, on one scale. */
export function Timeout({ view: { servers, network, settings }, layout }: MeterProps) {
  const bars = [
    { name: 'Timeout', time: settings.electionTimeoutMax, color: 'var(--warn)' },
    { name: 'Round trip', time: 2 * (network.latencies.at(-1) ?? 0), color: hueColor(1) },
  ]
  const longest = Math.max(ms(800), ...bars.map(({ time }) => time))
  const lanes = bars.map(({ name, time, color }) => ({
    id: name,
    name,
    spans: [{ from: 0, to: time, color, text: roundedTime(time), spills: true }],
  }))
  return (
    <Meter layout={layout} title={`${who(servers.at(-1)?.id)}’s longest timeout, and its round trip`}>
      {(box) => <TimeLanes {...{ box, lanes }} domain={[0, longest]} ticks={null} />}
    </Meter>
  )
}

/** Each term begins with an election. */
export function Elections({ view, layout, at }: MeterProps) {
  const terms = Math.max(...view.servers.map(({ term }) => term))
  const title = `${plural(terms, 'election')} in ${roundedTime(at)}`
  return (
    <Meter layout={layout} title={title} color={terms > 1 ? 'var(--warn)' : undefined}>
      {(box) =>
        row(box, Math.max(12, Math.min(terms, MOST_BLOCKS)))
          .slice(0, terms)
          .map((cell, i) => {
            const block = { ...cell, width: cell.width * 0.82 }
            const hue = termHue(i + 1)
            const text = cell.width > layout.font * 1.9 ? `${i + 1}` : ''
            return (
              <g key={cell.x}>
                <Plate box={block} rx={6} fill={hueSoft(hue)} stroke={hueColor(hue)} />
                <Label text={text} box={block} size={layout.font} weight={660} />
              </g>
            )
          })
      }
    </Meter>
  )
}
