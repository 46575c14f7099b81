import { type SyntheticEvent, useCallback, useRef, useState } from 'react'
import { type Flying, type ProcessId, sidesOf } from '../../../../kit/index.ts'
import {
  Card,
  Label,
  type LabProps,
  type Look,
  Outdoors,
  type Placed,
  polar,
  type Room,
  Scene,
  tagWidth,
  useInputs,
} from '../../../../ui/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { tokensFor } from '../../protocol/store/view.ts'
import type { Facts } from '../../view-model/facts.ts'
import { isBurst, isBusy, keyOnStage } from '../../view-model/focus.ts'
import { type Moves, movesOf, type TokenDrag, withToken } from '../../view-model/moves.ts'
import { notedShares, plainShares, shownShares } from '../../view-model/shares.ts'
import type { CircleView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { angleOf, positionText } from '../arcs.ts'
import { Band } from '../circle/Band.tsx'
import { useFollowed, useHovered } from '../selection.ts'
import { lookOf } from '../stage/messages.ts'
import { useTokenDrag } from '../stage/use-token-drag.ts'
import { type Cast, layoutOf, type SandboxLayout } from './layout.ts'
import { People, Wires } from './People.tsx'
import { Placer } from './placer.ts'
import { Replicas, stacksOf } from './Replicas.tsx'
import { Badges, badgesOf, Dots, Followed, Middle } from './Ring.tsx'
import { Settings } from './Settings.tsx'
import { Shares } from './Shares.tsx'
import { bannersOf, Slices, Verdict } from './Sides.tsx'
import './sandbox.css'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 400 } : { width: 760, height: 330, isRigid: true })

/** Free play: the ring with its keys, the copies of one of them, two clients, the shares and the settings. */
export function Sandbox(props: LabProps<RingLabView>) {
  const { view, world } = props
  const root = useRef<HTMLDivElement>(null)
  const drag = useTokenDrag(root, props)
  const [pointed, setPointed] = useState<ProcessId>()
  const point = ({ target }: SyntheticEvent) =>
    setPointed((target as Element).closest<SVGElement>('[data-server]')?.dataset['server'])
  const planned = view.coming as CircleView
  const circle = drag === null ? planned : withToken(planned, drag)
  const [followed, hovered] = [useFollowed(), useHovered()]
  const of = keyOnStage(view, world, hovered ?? followed)
  const config = world.config as RingConfig
  const { tokens, seats } = seatsOf(view, config, drag)
  const sides = sidesOf(world)
  const cast = JSON.stringify({ seats, sides, isPlain: circle.at.length <= view.servers.length } satisfies Cast)
  const layout = useCallback((room: Room, all: readonly Placed[]) => layoutOf(JSON.parse(cast), room, all), [cast])
  const lit = drag?.server ?? pointed
  const moves = movesOf(view, circle, drag)
  const under = (laid: SandboxLayout, { width, height }: Room) => (
    <>
      <Outdoors {...{ width, height }} horizon={height - (laid.kind === 'narrow' ? 58 : 72)} hills={70} ground="sand" />
      <Wires {...{ view, world, of }} />
      <Band layout={laid} {...{ view, circle, lit }} />
      <Slices layout={laid} />
    </>
  )
  return (
    <div
      ref={root}
      className="ring-surface ring-sandbox"
      onPointerOver={point}
      onPointerLeave={() => setPointed(undefined)}
      onFocus={point}
      onBlur={() => setPointed(undefined)}
    >
      <Scene
        {...props}
        {...{ layout, under, least, message }}
        label="The ring"
        island="none"
        mostPills={isBusy(world) || isBurst(view) ? 0 : 6}
        over={(laid) => <Settings frame={laid} view={view} />}
      >
        {(laid, room) => (
          <>
            <Picture
              layout={laid}
              {...{ view, room, circle, of, sides, tokens, moves, lit }}
              isDragged={drag !== null}
            />
            <People layout={laid} {...{ view, world, of }} at={props.at} dispatch={props.dispatch} />
            <ShareCard layout={laid} {...{ view, circle, config, lit }} isDragged={drag !== null} />
          </>
        )}
      </Scene>
    </div>
  )
}

/** A server stands at its token. One that has many, or none, stands at the hash of its first. */
function seatsOf({ servers, coming }: RingLabView, config: RingConfig, drag: TokenDrag | null) {
  const { at, owner } = coming as CircleView
  const tokens = new Map<ProcessId, number>()
  if (at.length <= servers.length)
    for (const [i, token] of at.entries())
      tokens.set(servers[owner[i] as number]?.id ?? '', token === drag?.token ? drag.to : token)
  const seats = servers.map(({ id }) => ({
    id,
    place: tokens.get(id) ?? tokensFor(id, { ...config, tokens: 1 })[0] ?? 0,
  }))
  return { tokens, seats }
}

/** Hints and repairs travel with their name and their value. Comparisons of hashes are not drawn. */
function message(flight: Flying): Look | null {
  const look = flight.type === 'Tree' ? null : lookOf(flight)
  const { errand }: Facts = flight.facts ?? {}
  return look && errand && flight.payload ? { color: 'var(--green)', text: `${errand}: ${flight.payload}` } : look
}

interface PictureProps {
  layout: SandboxLayout
  room: Room
  view: RingLabView
  circle: CircleView
  of: KeyView | null
  sides: Cast['sides']
  tokens: ReadonlyMap<ProcessId, number>
  moves: Moves | null
  lit: ProcessId | undefined
  isDragged: boolean
}

/** Everything that must keep clear of everything else. */
function Picture({ room, of, sides, tokens, moves, lit, isDragged, ...drawn }: PictureProps) {
  const { layout, view, circle } = drawn
  const [badges, banners] = [badgesOf(drawn), bannersOf(layout, sides, of)]
  const placer = new Placer(
    layout,
    room,
    [...badges, ...banners].map(({ box }) => box),
  )
  const stacks = stacksOf(layout, placer, view, of)
  const name =
    of === null
      ? ''
      : `${of.key.length > 12 ? `${of.key.slice(0, 11)}…` : of.key} at ${positionText(of.place, view.size, circle.at.length > 12 ? [] : circle.at)}`
  const size = layout.kind === 'roomy' ? 16 : 14
  const box =
    of && placer.beside(polar(layout.centre, angleOf(of.place), layout.radius), 18, tagWidth(name, size), size + 10)
  return (
    <>
      <Dots {...drawn} {...{ moves, of }} />
      {of && box && <Followed {...drawn} {...{ of, name, box }} />}
      <Badges badges={badges} />
      <Replicas {...{ layout, view, stacks, tokens }} />
      <Middle
        {...drawn}
        {...{ lit, of }}
        moves={isDragged ? moves : null}
        taken={[...stacks.map((one) => one.box), ...(box ? [box] : [])]}
      />
      {banners.map((banner) => (
        <Verdict key={banner.side} {...{ banner, sides, view, of }} />
      ))}
    </>
  )
}

function ShareCard(
  props: Pick<PictureProps, 'layout' | 'view' | 'circle' | 'lit' | 'isDragged'> & { config: RingConfig },
) {
  const { layout, view, circle, config, lit, isDragged } = props
  const noted = useInputs((inputs) => inputs['plainShares'])
  const sharesIn = (one: CircleView) => shownShares(one, view.servers.length, view.size)
  const isSplit = config.tokens > 1
  const former = isDragged ? view.coming : isSplit && notedShares(view, noted) ? null : view.change?.circle
  const before = former ? sharesIn(former) : isSplit ? plainShares(view, config, noted) : null
  const { x, y } = layout.shares
  return (
    <>
      <Card {...layout.shares} rx={14} />
      {layout.kind === 'roomy' && <Label text="Share of the ring" x={x + 12} y={y + 19} anchor="start" weight={700} />}
      <Shares
        box={layout.bars}
        ids={view.servers.map(({ id }) => id)}
        shares={sharesIn(circle)}
        before={before}
        lit={lit}
      />
    </>
  )
}
