import { clientName } from '../../../../kit/index.ts'
import {
  Appear,
  Label,
  type LabProps,
  Mark,
  Marks,
  memoByValue,
  Plate,
  type Point,
  Presence,
  type Size,
  useShows,
} from '../../../../ui/index.ts'
import { SUBSIDY } from '../../protocol/block.ts'
import type { Action } from '../../types.ts'
import type { BlockView, ChainView } from '../../view-model/view-types.ts'
import { type BlockLook, Coin, colorIn, Cube, Link } from '../marks.tsx'
import { blockColorOf } from './branches.ts'
import { type MineLayout, NARROWEST } from './layout.ts'

interface Placed extends Point {
  block: BlockView
  color: string
  look: BlockLook
  /** Its parent stands right before it. */
  isLinked: boolean
  /** The block before it does not have the hash that it names as its parent. */
  isTorn: boolean
  /** It is invalid because an earlier block is. */
  isStranded: boolean
  /** Whether only the second branch has its hash, and its parent's. */
  isNew: { id: boolean; parent: boolean }
  press: { label: string; command: { type: 'act'; process: string; action: Action } } | null
}

function place(view: ChainView, { xOf, middle, lanes }: MineLayout): Placed[] {
  const rows = [{ blocks: view.trunk, state: 'followed' }, ...view.branches]
  const [first, second] = view.branches.map(({ blocks }) => new Set(blocks.map(({ id }) => id)))
  const isNew = (id: string) => second?.has(id) === true && !first?.has(id)
  return rows.flatMap(({ blocks, state }, row) =>
    blocks.map((block, i) => ({
      block,
      x: (xOf(block.height) + xOf(block.height - block.span + 1)) / 2,
      y: lanes[row - 1]?.y ?? middle,
      color: blockColorOf(view, block, row - 1),
      look: lookOf(block, state),
      isLinked: i > 0,
      isTorn: i > 0 && blocks[i - 1]?.id !== block.parent,
      isStranded: blocks[i - 1]?.isInvalid === true,
      isNew: { id: isNew(block.id), parent: isNew(block.parent) },
      press: pressOf(view, block, state),
    })),
  )
}

function lookOf({ isInvalid, isSecret }: BlockView, state: string): BlockLook {
  if (isInvalid) return 'invalid'
  if (state === 'abandoned') return 'stale'
  return isSecret || state === 'stored' ? 'secret' : 'valid'
}

/** Pressing a secret block publishes it with those before it. Pressing one with a real hash edits it in a copy. */
function pressOf({ config }: ChainView, { isSecret, height, miner, id }: BlockView, state: string): Placed['press'] {
  const act = (process: string, action: Action) => ({ type: 'act', process, action }) as const
  if (isSecret)
    return { label: `Publish block ${height}`, command: act(miner, { type: 'publish', all: false, height }) }
  if (config.topic !== 'work' || state !== 'followed' || height === 0) return null
  return { label: `Change block ${height}, hash ${id.slice(0, 8)}`, command: act('n1', { type: 'edit', height }) }
}

/** Two branches that are longer than this show no hashes: then their lengths matter. */
const MOST_WITH_HASHES = 6

/** Blocks that are too narrow for a face. */
function barsOf(all: Placed[], layout: MineLayout, heightOf: (block: BlockView) => number, isReal: boolean) {
  return all.map(({ block, x, y, color, look }) => {
    const width = layout.step * block.span
    const height = heightOf(block)
    const bar = { x: x - width / 2, y: y + layout.blockHeight / 2 - height, width: Math.max(0.5, width - 1), height }
    return (
      <g key={`${block.id} ${y}`} data-look={look}>
        <rect {...bar} fill={colorIn(look, color)} opacity={look === 'secret' ? 0.6 : 1} />
        {block.payment !== null && !isReal && <Coin {...{ x, y }} r={8} amount={block.payment.amount} />}
      </g>
    )
  })
}

/** Every block in view. Its height is its work, so a branch's area is the work that decides. */
export function Blocks({ view, dispatch, layout }: LabProps<ChainView> & { layout: MineLayout }) {
  const all = place(view, layout)
  const { step, blockHeight } = layout
  const isReal = view.config.topic === 'work'
  const showsHashes = isReal && view.branches.every(({ length }) => length <= MOST_WITH_HASHES)
  const showsReward = useShows('coins', false)
  // A block that a cheat has mined again still names its first miner.
  const showsMiner = !isReal || view.branches.length === 0
  const most = Math.max(...all.map(({ block }) => block.work))
  const heightOf = ({ work }: BlockView) =>
    isReal || most === 0 ? blockHeight : Math.max(2, blockHeight * Math.min(1, (work || 1) / most))
  if (step < NARROWEST || all.some(({ block }) => block.span > 1)) return barsOf(all, layout, heightOf, isReal)
  const width = Math.round(step - Math.min(isReal ? 24 : 18, step * (isReal ? 0.17 : 0.2)))
  return (
    <Marks label="Blocks" ids={all.filter(({ press }) => press !== null).map(({ block }) => block.id)}>
      <Presence>
        {all.map(({ block, x, y, press, ...rest }) => {
          const size = { width, height: Math.round(heightOf(block)), gap: Math.round(step - width) }
          const drop = block.height === 0 && view.trunk.length === 1 ? 0 : Math.round((blockHeight - size.height) / 2)
          const face = <Face {...{ block, drop, showsHashes, showsReward, showsMiner }} {...size} {...rest} />
          return (
            <Appear key={rest.look === 'invalid' ? `broken ${block.height} ${y}` : block.id} x={x - 2} y={y + 3}>
              {press === null ? (
                face
              ) : (
                <Mark id={block.id} label={press.label} onPress={() => dispatch(press.command)}>
                  {face}
                </Mark>
              )}
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
}

interface FaceProps
  extends Pick<Placed, 'block' | 'color' | 'look' | 'isLinked' | 'isTorn' | 'isStranded' | 'isNew'>,
    Size {
  /** The distance to its parent, and how far it stands below the middle of its tunnel. */
  gap: number
  drop: number
  showsHashes: boolean
  showsReward: boolean
  showsMiner: boolean
}

const Face = memoByValue(function Face(props: FaceProps) {
  const { block, width, height, gap, drop, color, look, isLinked, isTorn } = props
  const hasHashes = props.showsHashes && width >= 40 && height >= 50
  const line = height / (height >= 100 ? 4.3 : 3.2)
  const link = hasHashes
    ? `${height / 2 - line * 0.6}c${gap} 0 0 ${-line} ${gap} ${-line}`
    : `${Math.max(0, height / 2 - 20)}h${gap}`
  const tear = `M${-(width + gap) / 2} ${height / 2 - line * 1.1}m-7 -4h14m-14 8h14m-3 -15l-8 22`
  return (
    <g className="chain-block" data-block={block.height} data-look={look} transform={`translate(0 ${drop})`}>
      <Cube {...{ width, height, color, look }} />
      {isTorn && hasHashes && <path className="chain-torn" d={tear} />}
      {isLinked && !isTorn && <Link d={`M${-width / 2 - gap} ${link}`} />}
      {hasHashes ? <Header {...props} line={line} /> : <Contents {...props} />}
    </g>
  )
})

/** The block's number, and the followed payment if it holds it, or its reward. */
function Contents({ block, width, height, look, showsReward, showsMiner }: FaceProps) {
  const { height: number, isInvalid, miner } = block
  const payment = block.payment ?? (showsReward && number > 0 ? { amount: SUBSIDY, to: miner } : null)
  const fits = (text: string) => width >= Math.max(2, text.length) * 8.5 + 2 && height >= 18
  if (payment === null) {
    const text = [`#${number}`, `${number}`].find(fits)
    const note = isInvalid ? (width >= 54 ? 'invalid' : '✕') : `by ${miner}`
    const hasNote = (showsMiner || isInvalid) && number > 0 && height >= 46 && width >= (isInvalid ? 20 : 54)
    return (
      <>
        {text && <Label text={text} y={hasNote ? -10 : 0} size={width > 56 ? 18 : 14} weight={640} />}
        {hasNote && <Label text={note} y={11} size={14} color={isInvalid ? 'var(--fault)' : 'var(--dim)'} />}
      </>
    )
  }
  const to = `${width >= 50 ? 'to ' : ''}${clientName(payment.to)}`
  const hasName = height >= 42 && width >= 34
  const title = hasName && height >= 70 ? [`#${number}`, `${number}`].find(fits) : undefined
  const [taken, y] = title ? [46, 0] : hasName ? [22, -8] : [4, 0]
  const r = Math.max(9, Math.min(19, (height - taken) / 2, width / 2 + (title ? -3 : 1)))
  return (
    <>
      {title && <Label text={title} y={-r - 11} size={width > 56 ? 16 : 14} weight={640} />}
      <Coin y={y} r={r} amount={payment.amount} isUndone={look === 'stale'} />
      {hasName && <Label text={to} y={y + r + (title ? 11 : 9)} size={width > 64 ? 15 : 14} weight={640} />}
    </>
  )
}

/** A hash's colours, so that one finds it again as the next block's parent. New ones are dark, and misses plain. */
function paintOf(hash: string, height: number, isNew: boolean) {
  const hue = (height * 137 + (isNew ? 140 : 0)) % 360
  if (!isNew) return { tint: `color-mix(in oklab, oklch(0.75 0.19 ${hue}) 48%, var(--panel))`, ink: undefined }
  return hash.startsWith('00')
    ? { tint: `oklch(0.45 0.13 ${hue})`, ink: '#fff' }
    : { tint: 'var(--panel)', ink: undefined }
}

function rowsOf({ block: { id, parent, nonce, height }, isNew }: FaceProps, hasNonce: boolean) {
  const rows = [
    { name: 'hash', value: id.slice(0, 4), ...paintOf(id, height, isNew.id) },
    { name: 'parent', value: parent.slice(0, 4), ...paintOf(parent, height - 1, isNew.parent) },
    { name: 'nonce', value: `${nonce}`, tint: 'none', ink: undefined },
  ]
  return rows.slice(0, height === 0 ? 1 : hasNonce ? 3 : 2)
}

/** What is hashed, and the hash. Narrow blocks leave out the names of the fields. */
function Header(props: FaceProps & { line: number }) {
  const { block, width, height, line, look, isLinked, isTorn, isStranded, showsMiner } = props
  const { payment, miner } = block
  const hasNames = width >= 100
  const edge = width / 2 - (hasNames ? 7 : 4)
  const [size, chip] = width >= 118 ? [18, 52] : [hasNames ? 15 : 14, Math.min(42, width - 4)]
  const x = hasNames ? edge + 2 - chip / 2 : 0
  const yOf = (fromBottom: number): number => height / 2 - line * (fromBottom + 0.6)
  const top = -height / 2 + line * 0.62
  const color = look === 'invalid' ? 'var(--fault)' : 'var(--ink)'
  const rows = rowsOf(props, height >= 100 && hasNames)
  // In a block without a payment, a cheat changes who gets the reward.
  const isEdited = look === 'invalid' && !isLinked
  const author = isEdited ? { color, weight: 700 } : { color: 'var(--dim)' }
  const title = { x: -edge, y: top, anchor: 'start', weight: 700, size: width < 70 ? 13 : 16 } as const
  // A frame around digits that are wrong.
  const miss = { x, width: chip, height: line * 0.92, rx: 4, fill: 'none', stroke: 'var(--fault)', strokeWidth: 2.5 }
  const mark = look === 'invalid' && (payment === null || width >= 76) ? ' ✕' : ''
  return (
    <>
      {(payment === null || width >= 54) && <Label {...title} text={`#${block.height}${mark}`} color={color} />}
      {payment !== null && <Coin x={width >= 54 ? edge - 10 : 0} y={top} r={12} amount={payment.amount} />}
      {payment === null && block.height > 0 && hasNames && (showsMiner || !isLinked) && (
        <Label text={`by ${clientName(miner)}`} x={edge} y={top} anchor="end" size={14} {...author} />
      )}
      {block.height === 0 && (
        <Label text={['first block', 'first']} y={yOf(1)} width={width - 4} size={14} color="var(--dim)" />
      )}
      {rows.map(({ name, value, tint, ink }, i) => (
        <g key={name}>
          {hasNames && <Label text={name} x={-edge} y={yOf(i)} anchor="start" size={14} color="var(--dim)" />}
          <Plate x={x} y={yOf(i)} width={chip} height={line * 0.84} rx={5} fill={tint} />
          <Label text={value} className="mono" x={x} y={yOf(i)} size={size} weight={i === 0 ? 700 : 400} color={ink} />
        </g>
      ))}
      {isTorn && <Plate {...miss} y={yOf(1)} />}
      {look === 'invalid' && !isStranded && <Plate {...miss} y={yOf(0)} />}
    </>
  )
}
