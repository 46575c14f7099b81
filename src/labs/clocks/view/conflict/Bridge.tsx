import { range } from 'd3'
import { hueColor, Stroke } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { Letter } from '../figures/Letter.tsx'
import { hueOf } from '../../view-model/words.ts'
import type { Look } from './look.ts'
import { Words } from '../figures/Labels.tsx'

interface BridgeProps {
  y: number
  width: number
  /** From its deck to the ground. It has no arches on a narrow stage. */
  height: number
  look: Look
  title: string
  ticks: readonly { x: number; text: string }[]
}

const ARCHES = 3
/** The friends and their postboxes stand in front of the bridge’s solid ends. */
const END = 190

/** The scale of timestamps, as a bridge from house to house. */
export function Bridge({ y, width, height, look, title, ticks }: BridgeProps) {
  const deck = look.deck.height
  const span = (width - 2 * END) / ARCHES
  const pier = 13
  const r = span / 2 - pier
  const arches = range(ARCHES).map((i) => `M${END + i * span + pier} ${height}V150a${r} 54 0 0 1 ${2 * r} 0V${height}z`)
  const marks = ticks.map(({ x }) => `M${x} 0v${deck * 0.26}`).join('')
  return (
    <g transform={`translate(0 ${y})`}>
      {look.hasArches && (
        <path fill="var(--stone)" fillRule="evenodd" d={`M0 0H${width}V${height}H0z${arches.join('')}`} />
      )}
      <rect fill="var(--scene-shade)" y={5} width={width} height={deck} rx={look.deck.corner} />
      <rect fill="var(--deck)" width={width} height={deck} rx={look.deck.corner} />
      <path d={marks} stroke="var(--scene-wood-shade)" strokeWidth={2} />
      {ticks.map(({ x, text }) => (
        <Words key={text} text={text} x={x} y={deck * 0.8 - 6} isDim />
      ))}
      <Words text={title} x={width / 2} y={deck + look.deck.title - 6} />
    </g>
  )
}

export type Step = Pick<EventView, 'friend' | 'lamport' | 'kind'>

interface BeadsProps {
  steps: readonly Step[]
  /** The counts of the two latest plans. */
  between: readonly number[]
  x(count: number): number
  y: number
  look: Look
}

/** A bead for each step of a Lamport clock, and a hop for the letter that links the two latest plans. */
export function Beads({ steps, between: [from = 0, to = 0], x, y, look }: BeadsProps) {
  const pitch = x(1) - x(0)
  return steps.map(({ friend, lamport, kind }) => {
    const color = hueColor(hueOf(friend))
    const at = x(lamport)
    const isRead = steps.some((one) => one.kind === 'heard' && one.lamport === lamport + 1)
    const hops = look.hasRemarks && kind === 'told' && isRead && from < lamport && lamport < to
    return (
      <g key={friend + lamport} transform={`translate(${at} ${y})`}>
        {hops && <Stroke d={`M0 0C0-52 ${pitch}-52 ${pitch} 0`} color={color} width={2.5} />}
        {hops && <Letter x={pitch / 2} y={-46} text="" color={color} size={10} />}
        <circle r={look.bead} fill={color} />
      </g>
    )
  })
}
