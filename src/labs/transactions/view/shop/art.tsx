import { castOf } from '../../../../kit/index.ts'
import { Stroke } from '../../../../ui/index.ts'
import { type MarkAt, paint } from '../marks.tsx'

/* The shop's drawings. Each stands on its point or the origin, and has the same colours in both themes. */

/** The theme's colours, by hue. */
const TONES = ['grey', 'blue', 'orange', 'green', 'pink', 'gold', 'teal', 'violet']

/** The colour of a customer, and of their orders. */
export const toneOf = (id: string): string => TONES[/^c\d/.test(id) ? castOf(id).hue : 0] ?? 'grey'

const DARK = '#39425a'
const STEEL = '#aab4c4'
const CREAM = '#fffaf0'
const COFFEE = '#6b4428'
export const WOOD = '#b9834f'

type Place = Omit<MarkAt, 'tone'>

const placed = ({ x = 0, y = 0, scale = 1 }: Place): string => `translate(${x} ${y}) scale(${scale})`

export function Coins(place: Place) {
  return [0, 1, 2, 3].map((i) => (
    <g key={i} transform={`${placed(place)} translate(${(i % 2) * 3} ${-9 - i * 9})`}>
      <path d="M-19,-3v5a19,7 0 0 0 38,0v-5z" fill="#cf9416" />
      <ellipse cy={-3} rx={19} ry={7} fill="#f6c944" />
    </g>
  ))
}

export const Bean = (place: Place) => (
  <g transform={`${placed(place)} translate(0 -16) rotate(70)`}>
    <ellipse rx={15} ry={21} fill={COFFEE} />
    <Stroke d="M1,-18c-9,12 7,24 -2,36" color={CREAM} width={2.5} />
  </g>
)

export const Cup = ({ tone, ...place }: MarkAt) => (
  <g transform={placed(place)}>
    <path d="M-15,-1l-5,-46h40l-5,46z" fill={CREAM} stroke="#b9a98c" strokeWidth={2} strokeLinejoin="round" />
    <path d="M-23,-47v-7h4l2,-6h34l2,6h4v7z" fill={DARK} />
    <path d="M-18.5,-33h37l-1.9,17h-33.2z" fill={paint(tone)} />
  </g>
)

const KEYS = [-81, -62].flatMap((y) => [-41, -19, 3, 25].map((x) => ({ x, y })))

/** A saga's till has its receipt in place of the display. */
export function Till({ hasDisplay }: { hasDisplay: boolean }) {
  return (
    <>
      {hasDisplay && (
        <>
          <path d="M-42,-90v-44l7,5 7,-5 7,5 7,-5v44z" fill={CREAM} stroke={STEEL} />
          <path d="M-36,-118h16m-16,8h16" stroke={STEEL} strokeWidth={2} />
          <path d="M26,-90v-24" stroke={DARK} strokeWidth={7} />
          <rect x={-2} y={-144} width={58} height={32} rx={7} fill={DARK} />
          <Stroke d="M20,-128h2m9,0h14" color="#9fe6cd" width={4} />
        </>
      )}
      <path d="M-64,-32l11,-56q2,-8 10,-8h86q8,0 10,8l11,56z" fill="#5fa8a8" />
      <rect x={-74} y={-34} width={148} height={34} rx={7} fill="#3f8488" />
      <rect x={-16} y={-20} width={32} height={6} rx={3} fill={CREAM} />
      {KEYS.map((corner, i) => (
        <rect
          key={`${corner.x} ${corner.y}`}
          {...corner}
          width={16}
          height={12}
          rx={4}
          fill={i === 7 ? '#f6c944' : CREAM}
        />
      ))}
    </>
  )
}

const HEAP = ['translate(-28 -112) rotate(-20)', 'translate(28 -112) rotate(-70)', 'translate(0 -120)']

export function Sack({ isEmpty }: { isEmpty: boolean }) {
  const bean = <Bean />
  return (
    <>
      {!isEmpty &&
        HEAP.map((place) => (
          <g key={place} transform={`${place} scale(0.85)`}>
            {bean}
          </g>
        ))}
      <path d="M-48,-100c-14,30 -20,62 -14,86q4,14 20,14h84q16,0 20,-14c6,-24 0,-56 -14,-86z" fill="#dcb677" />
      <path d="M48,-100c14,30 20,62 14,86q-4,14 -20,14h-14c22,-20 18,-70 8,-100z" fill="#cda260" />
      <rect x={-56} y={-120} width={112} height={22} rx={11} fill="#c49655" />
      <circle cy={-48} r={30} fill={CREAM} />
      <g transform="translate(-10 -36) rotate(40)">{bean}</g>
    </>
  )
}

/** The sack, slumped, with its beans on the counter. */
export const Spill = () => (
  <>
    <path d="M-66,0q-16,0 -12,-22q8,-38 44,-50q26,-14 48,-2q22,10 40,34l-6,40z" fill="#dcb677" />
    <path d="M-66,0q-16,0 -12,-22q40,18 130,6l-4,16zM-20,-74q22,12 22,34q10,-22 -4,-37z" fill="#cda260" />
    <ellipse cx={52} cy={-26} rx={17} ry={28} fill="#c49655" />
    <ellipse cx={55} cy={-25} rx={10} ry={20} fill={COFFEE} />
    <ellipse cx={-30} cy={-38} rx={22} ry={16} fill={CREAM} transform="rotate(-16 -30 -38)" />
    <Bean x={70} scale={0.55} />
    <Bean x={94} scale={0.55} />
    <Bean x={80} y={-13} scale={0.55} />
    <Bean x={-31} y={-30} scale={0.55} />
  </>
)

/** `makes` is the colour of the order that it is making. */
export function Brewer({ isBroken, makes }: { isBroken: boolean; makes: string | null }) {
  return (
    <>
      <rect x={-38} y={-92} width={76} height={82} fill="#6f7a91" />
      <rect x={-48} y={-138} width={96} height={50} rx={10} fill={STEEL} />
      <rect x={-48} y={-14} width={96} height={14} rx={5} fill={DARK} />
      {makes !== null && <Stroke d="M-6,-46q-5,-5 0,-9t0,-9M6,-46q-5,-5 0,-9t0,-9" color={CREAM} width={3} />}
      <path d="M-16,-88v10q0,9 9,9h14q9,0 9,-9v-10z" fill={DARK} />
      <circle cx={-22} cy={-113} r={13} fill={CREAM} />
      <Stroke d="M-17,-78h-27" color={DARK} width={7} />
      <Stroke d="M-22,-113l5,-6" color={DARK} width={3} />
      <Stroke d="M14,-36q11,0 9,7t-11,5" color={CREAM} width={3} />
      <Stroke d="M10,-113h0m18,0h0" color={DARK} width={10} />
      <path d="M-14,-40h28v10q0,15 -14,15t-14,-15z" fill={CREAM} />
      {makes !== null && <path d="M-14,-36h28v7h-28z" fill={paint(makes)} />}
      {isBroken && (
        <g transform="translate(22 -132)" stroke="#d63c30" strokeWidth={5}>
          <circle r={28} fill={DARK} />
          <path d="M-6,-20h12v8l6,9v22h-24v-22l6,-9z" fill="#fff" stroke="none" />
          <path d="M-20,20L20,-20" />
        </g>
      )}
    </>
  )
}

/** The hatch in which a finished drink waits. */
export function Shelf() {
  return (
    <>
      <rect x={-62} y={-112} width={124} height={112} rx={6} fill={WOOD} />
      <rect x={-52} y={-112} width={104} height={98} fill="#ecd5b3" />
      <rect x={-52} y={-112} width={104} height={30} fill="#dfc197" />
      <rect x={-70} y={-14} width={140} height={14} rx={5} fill="#a06d3c" />
      {[-2, -1, 0, 1, 2].map((i) => (
        <path
          key={i}
          d={`M${i * 24 - 12},-140h24L${i * 30 + 15},-106a15,13 0 0 1 -30,0z`}
          fill={i % 2 === 0 ? '#d4714f' : CREAM}
        />
      ))}
    </>
  )
}

/** A small database, centred on the origin. */
export const Cylinder = (place: Place) => (
  <g transform={placed(place)}>
    <path d="M-9,-7v14a9,3.8 0 0 0 18,0v-14z" fill="#8fc4c4" />
    <path d="M-9,0a9,3.8 0 0 0 18,0" fill="none" stroke={paint('tx-paint')} strokeWidth={1.5} />
    <ellipse cy={-7} rx={9} ry={3.8} fill={CREAM} />
  </g>
)

const LEAF = 'M0,0c-17,-30 -14,-66 0,-92c14,26 17,62 0,92z'

export const Plant = (place: Place) => (
  <g transform={placed(place)}>
    {[-42, -20, 0, 22, 44].map((turn, i) => (
      <path
        key={turn}
        d={LEAF}
        transform={`translate(0 -48) rotate(${turn})`}
        fill={i % 2 === 0 ? '#5f9f78' : '#7bb791'}
      />
    ))}
    <path d="M-30,-56h60l-8,56h-44z" fill="#c9835f" />
    <rect x={-34} y={-62} width={68} height={13} rx={4} fill="#b8714e" />
  </g>
)
