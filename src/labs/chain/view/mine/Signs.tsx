import { clientName, listOf, percent, plural, sidesOf } from '../../../../kit/index.ts'
import {
  Countdown,
  Label,
  type LabProps,
  textWidth,
  useIsFreePlay,
  useShows,
  type Wordings,
} from '../../../../ui/index.ts'
import { nextAnnouncement } from '../../view-model/announcement.ts'
import { powerOf } from '../../view-model/running-share.ts'
import type { BranchView, ChainView } from '../../view-model/view-types.ts'
import { count } from '../marks.tsx'
import { colorOf, type Depth, isEven } from './branches.ts'
import type { MineLayout } from './layout.ts'

const blocksText = (length: number): string => `${count(length)} ${length === 1 ? 'block' : 'blocks'}`

function nameOf({ state, founder, follower, isAttackers, blocks }: BranchView, other: BranchView): Wordings {
  if (state === 'copy') return `${founder}’s copy`
  if (state === 'stored') return ['Only on disk', 'On disk']
  if (state === 'secret' && blocks.at(-1)?.isSecret !== false)
    return [`${founder}’s secret branch`, `${founder}, in secret`]
  if (isAttackers) return `${founder}’s branch`
  if (!other.isAttackers) return `${follower}’s branch`
  return other.state === 'followed' ? 'Honest branch' : 'Public branch'
}

function verdictOf({ state, work }: BranchView, other: BranchView): string {
  if (state === 'abandoned') return 'stale'
  return work > other.work ? 'heavier' : work < other.work ? 'lighter' : 'a tie'
}

/** The people whose node is on this side of the cut. */
function usersOf({ wallets, nodes }: ChainView, lane: number): string[] {
  const names = wallets.filter((_, i) => nodes[i]?.branch === lane).map((id) => clientName(id))
  return names.length === 0 ? [] : [`with ${listOf(names)}`]
}

function powerText(miners: ChainView['nodes'], sides: readonly string[][]): Wordings {
  const share = percent(Math.round(powerOf(miners) * 1000) / 1000)
  const parts = sides.filter((side) => powerOf(miners.filter(({ id }) => side.includes(id))) > 0).length
  return parts > 1 ? [`${share}, but cut in ${parts}`, `${share}, cut`] : [`${share} of the power`, `${share} power`]
}

/** The name of the chain or of each branch, with its size and its share of the hash power. */
export function Signs({ view, world, layout }: LabProps<ChainView> & { layout: MineLayout }) {
  const hasVerdicts = useShows('verdicts')
  const hasPower = useShows('power')
  const hasSecret = useShows('secret')
  const hasUsers = useShows('payment')
  const sides = useIsFreePlay() ? sidesOf(world) : []
  const { branches, edited, nodes } = view
  const linesOf = (branch: BranchView, other: BranchView, lane: number): Wordings[] => {
    const miners = nodes.filter((node) => node.branch === lane && !node.isStray)
    const size = blocksText(branch.length)
    const verdict =
      hasVerdicts && hasSecret && edited === null && branch.length + other.length > 0
        ? `: ${verdictOf(branch, other)}`
        : ''
    const work = `work ${count(Number(branch.work.toFixed(branch.work < 10 ? 1 : 0)))}`
    const power = hasPower && branch.state !== 'abandoned' && branch.state !== 'stored' ? powerText(miners, sides) : ''
    if (branch.state === 'secret' && !hasSecret) return ['? blocks', power]
    if (branch.state === 'copy' && edited !== null)
      return [edited.broken > 0 ? `${branch.length - edited.broken} valid, ${edited.broken} broken` : size, power]
    const hidden = branch.state === 'secret' ? (miners[0]?.hidden ?? 0) : 0
    if (hidden > 0 && hidden < branch.length) return [[`${size}, ${hidden} secret`, size], power]
    return isEven(view) ? [[size + verdict, size], power] : [size, hasVerdicts ? [work + verdict, work] : power]
  }
  return layout.lanes.map(({ sign }, lane) => {
    const branch = branches[lane]
    const other = branches[1 - lane]
    const facts = branch && other ? linesOf(branch, other, lane) : [`${blocksText(view.height)} mined`]
    const users =
      hasUsers && view.isSplit && view.config.topic === 'forks' && !layout.narrow && layout.bore >= 84
        ? usersOf(view, lane)
        : []
    const lines = [...facts, ...users]
    const pitch = layout.narrow ? 17 : 21
    const at = { x: sign.x, width: sign.width, anchor: 'start', size: layout.narrow ? 14 : 15 } as const
    const y = sign.y + sign.height / 2 - (lines.length * pitch) / 2
    return (
      <g key={lane === 0 ? 'upper' : 'lower'} data-branch={branch && other && verdictOf(branch, other)}>
        <Label
          {...at}
          text={branch && other ? nameOf(branch, other) : 'The chain'}
          y={y}
          size={layout.narrow ? 15 : 19}
          weight={700}
          color={`color-mix(in srgb, ${colorOf(view, lane)} 80%, var(--ink))`}
        />
        {lines.map((text, i) => (
          <Label key={String(text)} {...at} text={text} y={y + (i + 1) * pitch} weight={i === 0 ? 640 : 400} />
        ))}
      </g>
    )
  })
}

/** A bar along the blocks that confirm the payment, and a flag where the merchant will ship. */
export function Confirmations({ view, depth, layout }: { view: ChainView; depth: Depth; layout: MineLayout }) {
  const { config, nodes, payment } = view
  const { lane, holder, tip, flag, isUndone } = depth
  const { xOf, step, bore, width } = layout
  const side = lane === 0 ? -1 : 1
  const y = (layout.lanes[lane]?.y ?? 0) + side * (bore / 2 + 12)
  const had = tip - holder.height + 1
  const from = xOf(holder.height) - step * 0.42
  const to = xOf(tip) + step * 0.42
  const end = flag === null ? to : xOf(flag) + step * 0.42
  const words =
    flag === null ? plural(had, 'confirmation') : `${had} of ${plural(config.confirmations, 'confirmation')}`
  const seen = payment?.atMerchant ?? had
  const isUnseen =
    seen < had && (nodes[1]?.status !== 'up' || nodes[1].isStray || (view.isSplit && nodes[1].branch !== lane))
  const text = isUndone ? `${words}, undone` : isUnseen ? `${words}, Ben knows of ${seen}` : words
  const size = layout.narrow ? 13 : 15
  const length = textWidth(text, size, 700) + 16
  // The words follow the bar or, where it reaches the edge, stand on it.
  const x = Math.min(end + (flag === null ? 2 : 16), width - length - 2)
  return (
    <g className="chain-depth" data-undone={isUndone || undefined} data-confirmations={had}>
      {flag !== null && <path className="chain-to-come" d={`M${to} ${y}H${end}`} />}
      <path d={`M${from} ${y - side * 7}V${y}H${to}v${-side * 7}`} />
      {flag !== null && <path className="chain-flag" d={`M${end} ${y + 10}v-19l13 5l-13 5`} />}
      <rect className="chain-earth" x={x} y={y - 9} width={length} height={18} rx={8} />
      <Label text={text} x={x + 8} y={y} anchor="start" size={size} weight={700} color="currentColor" />
    </g>
  )
}

/** A bracket under the public blocks that an attacker's own branch lacks. */
export function Lead({ view: { branches, isSplit, edited }, layout }: { view: ChainView; layout: MineLayout }) {
  const hasSecret = useShows('secret')
  const [upper, lower] = branches
  const lane = layout.lanes[1]
  if (!upper || !lower || !lane || isSplit) return null
  if (lower.state !== 'copy' && !(lower.state === 'secret' && hasSecret)) return null
  const { xOf, step, middle, narrow } = layout
  // A broken block is no progress.
  const reached = lower.height - (edited?.broken ?? 0)
  const from = xOf(reached + 1) - step * 0.42
  const to = xOf(upper.height) + step * 0.42
  const text = `${blocksText(upper.height - reached)} behind`
  const size = narrow ? 15 : 20
  const half = textWidth(text, size, 700) / 2 + 10
  const x = Math.max((from + to) / 2, lane.end + half + 8)
  if (upper.height <= reached || x > to - 8 || x + half > layout.width) return null
  return (
    <g className="chain-depth" data-behind={upper.height - reached}>
      <path d={`M${from} ${middle - 7}v7H${to}v-7M${x} ${middle}V${lane.y - size}`} />
      <Label text={text} x={x} y={lane.y} size={size} weight={700} />
    </g>
  )
}

/** After a cut, the time until the branches meet at the latest. */
export function Announcement({ view, world, layout }: LabProps<ChainView> & { layout: MineLayout }) {
  const { width, middle, narrow } = layout
  const timer = nextAnnouncement(view, world)
  if (!useIsFreePlay() || timer === undefined) return null
  const x = width - (narrow ? 18 : 30)
  return (
    <>
      <Label text="next announcement" x={x - 20} y={middle} anchor="end" size={14} weight={620} color="var(--notice)" />
      <Countdown timer={timer} x={x} y={middle} />
    </>
  )
}
