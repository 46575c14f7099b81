import { Appear, Label, memoByValue, Presence } from '../../../../../ui/index.ts'
import { columnX, type Frame } from '../frame.ts'
import { Plaque, Scroll, Vase } from '../Tokens.tsx'
import type { Holding } from '../../../view-model/claims.ts'

interface PedestalProps {
  frame: Frame
  column: number
  id: string
  /** Of the key. */
  name: string | null
  /** The words for a key without a value. */
  blank: string
  holding: Holding
  isDown: boolean
}

const MARBLE = {
  fill: 'var(--marble)',
  stroke: 'color-mix(in srgb, var(--stone-shade) 78%, var(--ink))',
  strokeWidth: 1.5,
}

/** The block of marble under a server. Its niche holds what the server has on disk for the key. */
export const Pedestal = memoByValue(function Pedestal(props: PedestalProps) {
  const { frame, column, id, name, blank, holding, isDown } = props
  const { step, footY, groundY, font } = frame
  const isTight = frame.isTight || step < 240
  const { kind, text, hue, round } = holding
  const half = Math.min(104, step / 2 - (step > 150 ? 18 : 5))
  const height = groundY - footY
  const [cap, base, lip] = isTight ? [9, 26, 3] : [16, 34, 9]
  const niche = { width: 2 * half - 2 * cap * (half > 40 ? 1 : 0.3), height: height - cap * 1.6 - base }
  const size = { width: niche.width - (isTight ? 4 : 36), height: niche.height - cap * 1.3, hue }
  const plate = { y: height - base / 2 - 1.5, width: 2 * half, size: font.small, weight: 640 }
  const slab = { x: -half - lip, width: 2 * (half + lip), rx: 3 }
  const hollow = { ...niche, x: -niche.width / 2, y: cap * 1.6, rx: cap * 0.6, fill: 'var(--stone-shade)' }
  const label = `On the disk of ${id}: ${kind} ${text}`
  return (
    <g role="img" aria-label={label} transform={`translate(${columnX(frame, column)} ${footY})`}>
      {round !== null && <title>{`${kind} in ballot ${round}`}</title>}
      <ellipse cy={height} rx={half * 1.25} ry={cap / 2} fill="var(--scene-shade)" />
      <rect x={-half} width={2 * half} height={height} {...MARBLE} />
      <path d={`M${half} 0v${height}h${-cap / 2}V${cap * 1.25}H${-half}V0z`} fill="var(--stone)" />
      <rect {...slab} height={cap} {...MARBLE} />
      <rect {...hollow} />
      <rect {...slab} y={height - base} height={base} {...MARBLE} />
      <rect {...slab} y={height - 5} height={5} fill="var(--stone-shade)" />
      <Presence>
        <Appear key={`${kind} ${text} ${name}`} x={0} y={height - base - 3}>
          {kind === 'promised' && (
            <Scroll {...size} verb="promised" text={size.width >= 70 ? `ballot ${round}` : `${round}`} />
          )}
          {kind === 'voted' && <Vase {...size} width={size.width * 0.72} verb={kind} text={text} />}
          {kind === 'saved' && <Plaque {...size} verb={kind} text={text} />}
          {kind === 'nothing' && (
            <Label text={['nothing yet', '–']} className="note" y={3 - niche.height / 2} width={niche.width} />
          )}
        </Appear>
      </Presence>
      {isDown && <rect {...hollow} opacity={0.55} />}
      {isDown && frame.style.crashLabelAt === 'pedestal' && (
        <Label text="crashed" color="var(--fault)" y={height + font.normal * 1.15} size={font.normal} weight={640} />
      )}
      {name !== null && <Label text={[...plateOf(name, holding, blank), name, '']} {...plate} />}
    </g>
  )
})

/** The words on the base. They add the round of a vote, or the saved value if the niche shows something else. */
function plateOf(name: string, { kind, saved, round }: Holding, blank: string): string[] {
  if (kind === 'saved') return []
  if (kind === 'voted' && saved === null) return [`vote of ballot ${round}`, `ballot ${round}`]
  return [`${name}: ${saved ?? blank}`]
}
