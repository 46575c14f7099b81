import {
  Cloud,
  curved,
  type LabProps,
  type LookOf,
  memoByValue,
  Outdoors,
  pathOf,
  Scene,
  StagePart,
  Stroke,
  Tree,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { Link, SHARED } from '../marks.tsx'
import { Board } from '../surface/Board.tsx'
import { hasBuyer, MerchantLink, MovingCoin, Street } from '../surface/Street.tsx'
import { Blocks } from './Blocks.tsx'
import { depthsOf, forkHeight, isEven, withoutSecret, withoutStrays, withSybils } from './branches.ts'
import { Gallery } from './Gallery.tsx'
import { Miners } from './Miners.tsx'
import { type Cast, leastRoom, type MineLayout, layoutOf } from './layout.ts'
import { Announcement, Confirmations, Lead, Signs } from './Signs.tsx'
import { Weights } from './Weights.tsx'

/** Blocks and payments travel, and the rest is hidden. A wallet's second payment of a coin says what it is. */
const look: LookOf = ({ type, from, facts, payload }) => {
  if (type === 'block') return { color: SHARED, icon: 'M-5 -5h10v10h-10z' }
  const isSecond = facts !== undefined && 'isToSelf' in facts && from.startsWith('c')
  return type === 'tx' ? { color: 'var(--gold)', text: isSecond ? (payload ?? undefined) : undefined } : null
}

/** The chain as a mine: a tunnel for each branch, with its blocks in columns by height and its miners at the end. */
export function Mine(all: LabProps<ChainView>) {
  const view = useShownView(all.view)
  const props = { ...all, view }
  const hasPayment = useShows('payment')
  const hasMerchant = useShows('merchant')
  const hasOdds = useShows('odds')
  const depths = depthsOf(view)
  const { topic } = view.config
  const hasStreet = topic !== 'work' && (hasPayment || hasMerchant || (hasOdds && topic === 'attacks'))
  const layout = useLayout(layoutOf, castOf(view, hasStreet))
  return (
    <Scene
      {...props}
      className="chain"
      label="The blocks, and the nodes that mine on them"
      layout={layout}
      least={leastRoom}
      message={look}
      island="none"
      under={(laid) => (
        <>
          <Earth width={laid.width} height={laid.height} ground={laid.ground} />
          <Tunnels view={view} layout={laid} />
          <Gallery view={view} layout={laid} />
          {hasMerchant && <MerchantLink layout={laid} />}
        </>
      )}
    >
      {(laid) => (
        <>
          <Signs {...props} layout={laid} />
          <Announcement {...props} layout={laid} />
          <StagePart name="payment">
            <MovingCoin view={view} layout={laid} />
          </StagePart>
          <Blocks {...props} layout={laid} />
          <StagePart name="payment">
            {depths.map((depth) => (
              <Confirmations key={depth.lane} view={view} depth={depth} layout={laid} />
            ))}
          </StagePart>
          <Lead view={view} layout={laid} />
          <Miners view={view} layout={laid} />
          {view.config.topic !== 'work' && <Street view={view} layout={laid} />}
          <Board {...props} layout={laid} />
          {view.config.topic === 'forks' && !hasPayment && !hasMerchant && !isEven(view) && (
            <Weights view={view} layout={laid} />
          )}
        </>
      )}
    </Scene>
  )
}

function useShownView(whole: ChainView): ChainView {
  const view = useIsFreePlay() ? whole : withoutStrays(whole)
  const known = useShows('secret') ? view : withoutSecret(view)
  return useShows('sybils', false) ? withSybils(known) : known
}

function castOf(view: ChainView, hasStreet: boolean): Cast {
  const { trunk, strays, isSplit } = view
  const [first] = trunk
  const fork = forkHeight(view)
  const tips = view.branches.map(({ height }) => height)
  return {
    fork,
    tips,
    seats: view.nodes.map(({ id, branch }) => [id, branch]),
    strays: strays && { ids: strays.ids, height: strays.height },
    from: first === undefined ? 0 : first.height - first.span + 1,
    top: Math.max(fork, ...tips, strays?.height ?? 0, ...depthsOf(view).map(({ flag }) => flag ?? 0)),
    isReal: view.config.topic === 'work',
    isSplit,
    hasStreet,
    hasBuyer: hasBuyer(view),
  }
}

/** The branches’ labels are at the left edge, where no pebbles lie behind them. */
const LABELS_WIDTH = 200

const Earth = memoByValue(function Earth({ width, height, ground }: Record<'width' | 'height' | 'ground', number>) {
  const pebbles = Array.from({ length: Math.round(width / 26) }, (_, i) => {
    const x = ((i * 0.618) % 1) * width
    const y = ground + 20 + ((i * i * 0.137) % 1) * (height - ground - 26)
    return x < LABELS_WIDTH ? '' : `M${x.toFixed(0)} ${y.toFixed(0)}h${2 + (i % 4) * 2}`
  })
  return (
    <g aria-hidden="true">
      <Outdoors width={width} height={ground + 8} horizon={ground - 5} hills={ground * 0.5} />
      {width > 700 && ground > 96 && (
        <>
          <Cloud x={width * 0.56} y={ground * 0.34} size={ground / 300} />
          <Tree x={width * 0.34} y={ground - 2} size={ground / 230} />
          <Tree x={width * 0.37} y={ground} size={ground / 300} shape="slim" />
        </>
      )}
      <rect className="chain-earth" y={ground + 5} width={width} height={Math.max(0, height - ground - 5)} />
      <Stroke d={pebbles.join('')} color="var(--scene-shade)" width={6} />
    </g>
  )
})

function Tunnels({ view, layout }: { view: ChainView; layout: MineLayout }) {
  const { branches } = view
  // Blocks of unequal work stand on the floor of their tunnel.
  const drop = isEven(view) ? 0 : layout.blockHeight * 0.4
  const { left, junction, middle, bore, lanes } = layout
  const box = (from: number, to: number, y: number, height = bore) => ({
    x: from,
    y: y - height / 2,
    width: Math.max(0, to - from),
    height,
    rx: Math.min(18, bore / 4),
  })
  if (branches.length === 0) return <rect className="chain-tunnel" {...box(left - 6, lanes[0]?.end ?? 0, middle)} />
  const half = Math.min(layout.step / 2, 30)
  const trunk = Math.min(bore, layout.blockHeight + 26)
  const fork = (y: number) =>
    curved({ x: junction - half / 3, y: middle }, { x: junction + layout.elbow + half / 2, y: y + drop })
  return (
    <>
      <rect className="chain-tunnel" {...box(left - 6, junction + 14, middle, trunk)} />
      {lanes.map(({ y, end }, i) => (
        <g key={i === 0 ? 'upper' : 'lower'}>
          <rect className="chain-tunnel" data-state={branches[i]?.state} {...box(junction - 2, end, y)} />
          {branches[i]?.length !== 0 && <Link d={pathOf(fork(y))} />}
        </g>
      ))}
    </>
  )
}
