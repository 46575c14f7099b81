import { Indoors } from '../../../../ui/stage/figures/Scenery.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { ONE_LINE, type Sizes } from './seating.ts'

interface ShopProps {
  side: 0 | 1
  name: string
  rule: string
  sizes: Sizes
  /** Whether a notice covers the counter. */
  hasVerdict: boolean
}

/** A store as a market stall in a hall. Without room for the stall, only its sign and awning remain. */
export const Shop = memoByValue(function Shop({ side, name, rule, sizes, hasVerdict }: ShopProps) {
  const { width, height, floor, left, font, sign, counter } = sizes
  const x = font * 1.2
  const wide = left - font * 1.2
  const goods = Math.min(wide / 285, (floor - counter - sign - font * 0.6) / 66)
  return (
    <g className="sides-shop" data-side={side} pointerEvents="none">
      <Indoors {...{ width, height, floor }} wall={side === 0 ? 'wall-cool' : 'wall'} panels={0} />
      {left === 0 ? (
        <Banner {...{ name, rule, sizes }} />
      ) : (
        <g transform={`translate(${x} 0)`}>
          <ellipse className="sides-shade" cx={wide / 2} cy={floor + 6} rx={wide / 2 + 6} ry={5} />
          <path
            className="sides-wood-shade"
            d={`M4 ${sign}h8V${floor + 6}H4zM${wide - 12} ${sign}h8V${floor + 6}h-8z`}
          />
          <g transform={`translate(${wide / 2} ${floor + 6 - counter})`}>
            {goods > 0.4 && <g transform={`scale(${goods})`}>{APPLES}</g>}
            <rect className="sides-wood" x={4 - wide / 2} width={wide - 8} height={counter} />
            <path
              className="sides-shade"
              d={[0.26, 0.8].map((y) => `M${4 - wide / 2} ${counter * y}h${wide - 8}v2h${8 - wide}z`).join('')}
            />
            {!hasVerdict && (
              <text
                className="sides-painted mid"
                y={counter / 2 + font * 0.7}
                style={{ fontSize: font * 1.6 }}
                aria-hidden="true"
              >
                Fresh apples
              </text>
            )}
            <rect className="sides-wood-shade" x={-wide / 2} width={wide} height={7} rx={3} />
          </g>
          <Awning width={wide} y={sign} font={font} />
          <path
            className="sides-fascia"
            d={`M0 ${sign}V${sign - font * 3.5 + 8}q0-8 8-8H${wide - 8}q8 0 8 8V${sign}z`}
          />
          <text className="sides-title mid" x={wide / 2} y={sign - font * 1.85} style={{ fontSize: font * 1.35 }}>
            {name}
          </text>
          <text className="sides-rule mid" x={wide / 2} y={sign - font * 0.55} style={{ fontSize: font }}>
            {rule}
          </text>
        </g>
      )}
    </g>
  )
})

function Banner({ name, rule, sizes: { width, font } }: Pick<ShopProps, 'name' | 'rule' | 'sizes'>) {
  const isSlim = width < ONE_LINE
  const height = font * (isSlim ? 3.4 : 2.2)
  return (
    <>
      <Awning {...{ width, font }} y={height} />
      <rect className="sides-fascia" width={width} height={height} />
      <text className="sides-title" x={10} y={21} style={{ fontSize: font * 1.2 }}>
        {name}
      </text>
      <text
        className={isSlim ? 'sides-rule' : 'sides-rule end'}
        x={isSlim ? 10 : width - 10}
        y={isSlim ? 39 : 21}
        style={{ fontSize: font }}
      >
        {rule}
      </text>
    </>
  )
}

function Awning({ width, y, font }: { width: number; y: number; font: number }) {
  const count = 2 * Math.round(width / (font * 3.6)) + 1
  const step = width / count
  return Array.from({ length: count }, (_, i) => (
    <path
      key={i}
      className={i % 2 === 0 ? 'sides-trim' : 'sides-canvas'}
      d={`M${i * step} ${y - 1}h${step}v${font * 0.25}a${step / 2} ${font * 0.55} 0 0 1 ${-step} 0z`}
    />
  ))
}

/** Three crates, which stand on the origin. */
const APPLES = [
  { x: -84, light: '#e9765f', shade: '#cf5a48' },
  { x: 0, light: '#a5cc68', shade: '#84ae4b' },
  { x: 84, light: '#f6cf55', shade: '#e0b132' },
].map(({ x, light, shade }) => (
  <g key={x} transform={`translate(${x} 0)`} strokeLinecap="round">
    <path d="M-12-45h0m24 0h0" stroke={shade} strokeWidth={23} />
    <path d="M-12-55l1-6M12-55l1-6" stroke="#7a5230" strokeWidth={2} />
    <path d="M13-58q2-8 11-7q-1 8-11 7z" fill="#5c9a6c" />
    <path d="M-23-30h0m23 0h0m23 0h0" stroke={light} strokeWidth={23} />
    <path d="M-29-34l2-2m21 2l2-2m21 2l2-2" stroke="#fff" strokeWidth={2.5} opacity={0.55} />
    <path d="M-38-26h76L34 0h-68z" fill="#e2b982" />
    <path d="M-36.5-15h73v3h-73zM-28-26h4V0h-4zm52 0h4V0h-4z" fill="#c9975f" />
  </g>
))
