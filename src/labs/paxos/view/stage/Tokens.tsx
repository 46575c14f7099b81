import { type Box, hueColor, hueInk, Label, type Size, Stroke } from '../../../../ui/index.ts'
import { fits } from './frame.ts'

/** Tokens stand on the origin. They are at most this wide and high. */
interface TokenProps extends Size {
  hue: number | null
  /** A small word above the text, if there is room. */
  verb?: string
  text: string
}

const tint = (hue: number): string => `color-mix(in srgb, ${hueColor(hue)} 16%, var(--panel))`

const BODY =
  'M-22 0l4 -8C-42 -18 -53 -46 -49 -62C-46 -78 -27 -83 -20 -87v-9h-5a4 4 0 0 1 0 -8h50a4 4 0 0 1 0 8h-5v9C27 -83 46 -78 49 -62C53 -46 42 -18 18 -8l4 8z'
const SHADE = 'M22 0l-4 -8C42 -18 53 -46 49 -62C46 -78 27 -83 20 -87v-9h-40v3h32v6C46 -72 46 -26 6 -8h-24l-1 2h27l2 6z'
const HANDLES = 'M-21 -92C-48 -104 -55 -86 -41 -75M21 -92C48 -104 55 -86 41 -75'
const ZIGZAG = `M-35 -71${'l5 -6 5 6'.repeat(7)}`

/** A vote is a vase in the colour of its value. One that is only awaited is an outline. */
export function Vase({ width: most, height: room, hue, verb, text, isOutline }: TokenProps & { isOutline?: boolean }) {
  const height = Math.min(room, most * 1.15)
  const width = Math.min(most, Math.max(height * 1.04, 72))
  const color = hueColor(hue)
  const hasVerb = verb !== undefined && height >= 72 && width >= 70
  const fontSize = Math.max(14, Math.min(24, Math.round(height * 0.19)))
  const fill = isOutline ? 'var(--ink)' : hueInk(hue)
  const y = hasVerb ? -height * 0.27 - fontSize * 0.35 : -height * 0.46
  const words = { text: width < 60 ? [text, text.slice(0, 1)] : text, y }
  return (
    <>
      <g transform={`scale(${width / 100} ${height / 104})`}>
        {isOutline ? (
          <path d={BODY} color={color} fill="var(--unfired)" stroke={color} strokeWidth={2} strokeDasharray="5 5" />
        ) : (
          <>
            <ellipse rx={44} ry={5} fill="var(--scene-shade)" />
            <Stroke d={HANDLES} color={color} width={6} />
            <path d={BODY} fill={color} />
            <path d={SHADE} opacity={0.16} />
            <Stroke d={ZIGZAG} color="#fff" width={1.8} opacity={0.55} />
          </>
        )}
      </g>
      {hasVerb && <Label text={`${verb} `} y={-height * 0.5 - 5} size={height > 100 ? 16 : 14} color={fill} />}
      <Label {...words} width={width * 0.9} size={fontSize} weight={700} color={fill} />
    </>
  )
}

interface ScrollProps extends TokenProps {
  /** A first line, in place of the seal. */
  heading?: string
  isOutline?: boolean
}

/** A promise is a sealed scroll. One that is on its way is an outline. */
export function Scroll({ width: most, height: room, hue, heading, verb, text, isOutline = false }: ScrollProps) {
  const width = Math.min(most, Math.max(room * 1.48, 96))
  const height = Math.min(room, width)
  const roll = Math.max(5, Math.min(height * 0.12, width * 0.07))
  const inner = width - 2 * roll
  const fontSize =
    (height >= 84 && [19, 17].find((one) => width >= 120 + (one - 17) * 20 && fits(verb ?? text, inner, one))) || 14
  const lines = [height >= 64 ? heading : undefined, height >= 44 ? verb : undefined, text].filter(
    (line) => line && fits(line, inner, fontSize),
  )
  const hasSeal = (heading === undefined && height >= 36 + 24 * lines.length) || lines.length === 0
  const r = Math.max(6, height * 0.11)
  const sealY = -height * (lines.length === 0 ? 0.55 : 0.24)
  const middle = -height * (hasSeal ? 0.6 : 0.5)
  return (
    <>
      <Parchment {...{ width, height, roll, hue, isOutline }} />
      {lines.map((line, i) => (
        <Label
          key={line}
          text={line ?? ''}
          {...(line === heading && { className: 'paxos-carved', color: 'var(--clay-ink)' })}
          y={middle + (i - (lines.length - 1) / 2) * fontSize * 1.25}
          size={fontSize}
          weight={640}
        />
      ))}
      {hasSeal && (
        <g transform={`translate(0 ${sealY}) scale(${r / 10})`} fill={hue === null ? 'var(--clay)' : hueColor(hue)}>
          <path d="M-3 0l-8 17 6 -1 3 5 2 -14 2 14 3 -5 6 1 -8 -17z" opacity={0.7} />
          <circle r={10} />
          <circle r={6} fill="none" stroke="#fff" strokeWidth={1.5} opacity={0.6} />
        </g>
      )}
    </>
  )
}

function Parchment(props: Pick<TokenProps, 'width' | 'height' | 'hue'> & { roll: number; isOutline: boolean }) {
  const { width, height, roll, hue, isOutline } = props
  const left = -width / 2
  const color = hue === null ? 'var(--scene-wood)' : hueColor(hue)
  const sheet = { x: left + 2, y: roll / 2 - height, width: width - 4, height: height - roll }
  if (isOutline)
    return <rect {...sheet} rx={6} fill="var(--paper)" stroke="var(--clay)" strokeWidth={2} strokeDasharray="5 5" />
  return (
    <>
      <ellipse rx={width * 0.56} ry={height * 0.05} fill="var(--scene-shade)" />
      <rect {...sheet} fill={hue === null ? 'var(--paper)' : tint(hue)} />
      {[left, -left - roll].map((x) => (
        <g key={x} transform={`translate(${x} ${-height})`}>
          <rect width={roll} height={height} rx={roll / 2} fill="var(--scene-wood-shade)" />
          <rect x={-1} y={roll / 2} width={roll + 2} height={height - roll} rx={2} fill={color} />
        </g>
      ))}
    </>
  )
}

/** A rope across the place of a vote that a newer promise has ruled out. */
export function Barrier({ width, height: room }: Pick<TokenProps, 'width' | 'height'>) {
  const height = Math.min(room * 0.42, width * 0.5)
  const half = Math.min(width * 0.4, height * 1.1)
  const rope = `M${-half} ${-height * 0.85}q${half} ${height * 0.9} ${2 * half} 0`
  const posts = `M${-half} 0V${-height}M${half} 0V${-height}`
  const text = [...(room > 90 && width > 200 ? ['closed by promise'] : []), 'closed', '']
  return (
    <>
      <Stroke d={rope} color="var(--clay)" width={Math.max(2, height * 0.1)} />
      <Stroke d={posts} color="var(--scene-wood-shade)" width={Math.max(3, height * 0.14)} />
      {room > 48 && <Label text={text} className="note" y={-height - 16} width={width} size={room > 90 ? 16 : 14} />}
    </>
  )
}

/** A saved value is an enamel plaque that hangs from a nail. */
export function Plaque({ width: most, height: room, hue, verb, text }: TokenProps) {
  const width = Math.min(most, Math.max(room * 1.5, 72))
  const height = Math.min(room * 0.68, most * 0.7)
  const top = -height - (room - height) * 0.3
  const nail = top - Math.min(room * 0.2, height * 0.3)
  const notch = height * 0.14
  const hasVerb = height >= 56
  const fontSize = Math.max(14, Math.min(30, Math.round(height * 0.36)))
  const words = { width: width - 4, color: hueInk(hue) }
  const y = top + height * (hasVerb ? 0.64 : 0.5)
  const outline = (inset: number) => {
    const across = width - 2 * (inset + notch)
    const down = height - 2 * (inset + notch)
    const turn = `a${notch} ${notch} 0 0 0`
    return `M${-across / 2} ${top + inset}h${across}${turn} ${notch} ${notch}v${down}${turn} ${-notch} ${notch}h${-across}${turn} ${-notch} ${-notch}v${-down}${turn} ${notch} ${-notch}z`
  }
  return (
    <>
      <Stroke d={`M${-width / 4} ${top}L0 ${nail}L${width / 4} ${top}`} color="var(--scene-wood-shade)" />
      <circle cy={nail} r={3.5} fill="var(--scene-wood-shade)" />
      <path d={outline(0)} transform="translate(2 4)" fill="var(--scene-shade)" />
      <path d={outline(0)} fill={hueColor(hue)} />
      {hasVerb && <Stroke d={outline(5)} color="#fff" width={1.5} opacity={0.6} />}
      {hasVerb && <Label {...words} text={[verb ?? '', '']} y={top + height * 0.36 - 5} />}
      <Label {...words} text={text} className="paxos-carved" y={y} size={fontSize} weight={700} />
    </>
  )
}

/** Yellow light on what a story points out. */
export const Spotlight = (box: Box) => (
  <rect {...box} rx={14} fill="#ffd23f" fillOpacity={0.25} stroke="#e0a400" strokeWidth={2.5} />
)
