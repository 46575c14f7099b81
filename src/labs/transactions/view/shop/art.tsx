import { paint, Sign } from '../Label.tsx'

/* The shop's drawings. Each stands on the origin. */

const ORDER_TONES = ['blue', 'orange', 'green', 'pink', 'gold']

/** The colour of a customer, and of their orders. */
export const toneOf = (id: string): string => ORDER_TONES[Number(id[1]) - 1] ?? 'grey'

/** What belongs to an order has its colour: pale and dashed until it is committed. */
export interface Owned {
  tone: string
  isOpen: boolean
}

const owned = ({ tone, isOpen }: Owned) => ({
  fill: paint(isOpen ? `${tone}-soft` : tone),
  stroke: paint(isOpen ? tone : 'stage'),
  strokeWidth: 2,
  strokeDasharray: isOpen ? '5 4' : undefined,
})

export function Coins(owner: Owned) {
  return [0, 1, 2, 3].map((i) => (
    <rect key={i} x={-21 + (i % 2) * 4} y={-12 - i * 11} width={40} height={11} rx={5} {...owned(owner)} />
  ))
}

export function Bean({ transform = 'translate(0 -16) rotate(70)', ...owner }: Owned & { transform?: string }) {
  return (
    <g transform={transform}>
      <ellipse rx={15} ry={21} {...owned(owner)} />
      <path
        className="tx-line-art"
        d="M1,-18c-9,12 7,24 -2,36"
        stroke={paint(owner.isOpen ? owner.tone : 'stage')}
        strokeWidth={2.5}
      />
    </g>
  )
}

export const Cup = (owner: Owned) => (
  <path d="M-15,-1l-5,-46h40l-5,46zM-23,-47v-7h4l2,-6h34l2,6h4v7z" {...owned(owner)} />
)

export function Till() {
  return (
    <g className="shop-art">
      <path d="M-42,-94v-40l7,5 7,-5 7,5 7,-5v40M26,-94v-18" />
      <rect x={-2} y={-144} width={58} height={32} rx={7} fill={paint('grey-soft')} />
      <path d="M24,-128h2m8,0h10M-64,-34l11,-54q2,-8 10,-8h86q8,0 10,8l11,54z" />
      <rect x={-74} y={-34} width={148} height={34} rx={7} fill={paint('grey-soft')} />
      <path d="M-14,-17h28" />
      {[0, 1, 2, 3, 4, 5, 6, 7].map((i) => (
        <rect
          key={i}
          x={-41 + (i % 4) * 22}
          y={-81 + (i >> 2) * 19}
          width={16}
          height={12}
          rx={4}
          fill={paint(i === 7 ? 'dim' : 'line-strong')}
          stroke="none"
        />
      ))}
    </g>
  )
}

const HEAP = ['translate(-26 -124) rotate(-60)', 'translate(26 -124) rotate(50)', 'translate(0 -133) rotate(80)']

export function Sack({ isEmpty }: { isEmpty: boolean }) {
  return (
    <g className="shop-art">
      {!isEmpty &&
        HEAP.map((place) => <Bean key={place} tone="dim" isOpen={false} transform={`${place} scale(0.8)`} />)}
      <path
        d="M-48,-100c-14,30 -20,62 -14,86q4,14 20,14h84q16,0 20,-14c6,-24 0,-56 -14,-86z"
        fill={paint('gold-soft')}
      />
      <rect x={-56} y={-120} width={112} height={22} rx={11} fill={paint('gold-soft')} />
      <Bean tone="dim" isOpen={false} transform="translate(0 -48) rotate(30) scale(1.2)" />
    </g>
  )
}

/** `pours` is the colour of the order that it is making. */
export function Machine({ isBroken, pours }: { isBroken: boolean; pours: string | null }) {
  return (
    <g className="shop-art">
      <rect x={-38} y={-92} width={76} height={82} fill={paint('grey-soft')} />
      <rect x={-48} y={-138} width={96} height={50} rx={10} />
      <rect x={-48} y={-14} width={96} height={14} rx={5} />
      {pours !== null && <path d="M0,-68v28" stroke={paint(pours)} strokeWidth={5} />}
      <path d="M-16,-88v10q0,9 9,9h14q9,0 9,-9v-10z" />
      <path d="M-17,-78h-27" strokeWidth={7} />
      <circle cx={-22} cy={-113} r={12} />
      <path d={`M-22,-113l${isBroken ? '-6,5' : '5,-6'}`} />
      <path d="M14,-36q11,0 9,7t-11,5" fill="none" />
      <path className="tx-fades" d="M-14,-40h28v10q0,15 -14,15t-14,-15z" fill={paint(pours ?? 'panel')} />
      {isBroken ? (
        <>
          <path d="M26,-138l-12,17 16,9 -13,24" fill="none" stroke={paint('bad')} strokeWidth={4} />
          <circle cx={36} cy={-138} r={15} fill={paint('bad')} stroke={paint('stage')} />
          <Sign name="cross" tone="on-strong" x={36} y={-138} scale={0.9} />
        </>
      ) : (
        <path d="M10,-113h0m18,0h0" strokeWidth={10} />
      )}
    </g>
  )
}

export function Shelf() {
  return (
    <g className="shop-art">
      <rect x={-66} y={-112} width={132} height={102} fill={paint('grey-soft')} />
      <rect x={-78} y={-14} width={156} height={14} rx={5} />
      {[0, 1, 2, 3, 4].map((i) => (
        <path
          key={i}
          d={`M${-65 + i * 26},-142h26L${-48 + i * 32},-110a16,14 0 0 1 -32,0z`}
          fill={paint(i % 2 === 0 ? 'gold-soft' : 'panel')}
        />
      ))}
    </g>
  )
}

/** The desk's sign, centred on the origin: a clipboard, or a bolt after a crash. */
export function Clipboard({ isDown }: { isDown: boolean }) {
  if (isDown)
    return (
      <path
        className="shop-art"
        d="M7,-34l-28,39h18l-5,29 29,-41h-19z"
        style={{ fill: paint('bad'), stroke: paint('bad') }}
      />
    )
  return (
    <g className="shop-art">
      <rect x={-24} y={-29} width={48} height={62} rx={7} />
      <rect x={-11} y={-35} width={22} height={12} rx={4} fill={paint('dim')} />
      <path d="M-12,-8h24m-24,13h24m-24,13h14" />
    </g>
  )
}
