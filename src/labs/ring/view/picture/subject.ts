import { useMemo, useState } from 'react'
import { type Flying, type ProcessId, sidesOf } from '../../../../kit/index.ts'
import { type Face, type LabProps, useInputs, useMarkedFaults, useShows } from '../../../../ui/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { keyPlace } from '../../protocol/placement.ts'
import type { Dropped } from '../../protocol/state.ts'
import { tokenAt } from '../../view-model/circle-view.ts'
import { isKey } from '../../view-model/draft.ts'
import { actionOf, dropsOf, isBurst, isBusy, isChangeNews, keyOnStage, lossOf } from '../../view-model/focus.ts'
import { type Move, dragMoves, type TokenDrag, withToken } from '../../view-model/moves.ts'
import { MOST_NUMBERED } from '../../view-model/shares.ts'
import { cutsWithin } from '../../view-model/sides.ts'
import { type Balance, balancesOf, type Rings } from '../../view-model/table/balance.ts'
import { cellOf } from '../../view-model/table/cells.ts'
import { counterOf } from '../../view-model/table/counter.ts'
import { keysByHash } from '../../view-model/table/excerpt.ts'
import { type Quorum, quorumsOf } from '../../view-model/table/quorums.ts'
import { isRestoring } from '../../view-model/table/transfers.ts'
import type { CircleView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { CIRCLE, positionText } from '../arcs.ts'
import { useFollowed, useHovered } from '../selection.ts'
import { describeCell } from '../table/cell-words.ts'
import type { Cast, RingLayout } from './layout.ts'

/** What the ring and the table both show. */
export interface Subject extends Pick<Cast, 'seats' | 'sides' | 'cutLinks' | 'isPlain'> {
  /** It has a `change` only while the picture is about that. */
  view: RingLabView
  flights: readonly Flying[]
  /** The ring once all changes are complete, with the dragged token under the pointer. */
  circle: CircleView
  /** Each member's token, if all have just one. */
  tokens: ReadonlyMap<ProcessId, number>
  /** By hash. */
  keys: readonly KeyView[]
  chosen: KeyView | null
  quorums: readonly Quorum[]
  /** The way of the chosen key's request. It takes the place of the walk. */
  route: RingLabView['route']
  /** A lost write of the chosen key. It too takes the place of the walk. */
  loss: Dropped | null
  /** A write that its present value has beaten by timestamp. Unlike `loss`, it outlasts the next read. */
  beaten: ReturnType<typeof dropsOf>[number] | undefined
  /** The keys that the drag in progress would move. */
  dragged: readonly Move[] | null
  counter: ReturnType<typeof counterOf>
  /** The chosen key, or the counted ones. */
  litKeys: ReadonlySet<string>
  /** Whether the picture is only about the chosen key and its copies. */
  isOneKey: boolean
  /** The counts of 1,000 keys, while their tab is open. */
  balances: readonly Balance[] | null
  /** Identifies the latest request or change, so that a click can dismiss it. */
  action: string
  isBusy: boolean
  /** A story's words name positions, so they stay on the ring. */
  isStory: boolean
}

export function useSubject(props: LabProps<RingLabView>, drag: TokenDrag | null): Subject {
  const { view: whole, world, guide } = props
  const config = world.config as RingConfig
  const planned = whole.coming as CircleView
  const isStory = guide === 'beats'
  const circle = drag === null ? planned : withToken(planned, drag)
  const hovered = useHovered()
  const { picked, isTyped } = usePicked(props)
  const sides = sidesOf(world)
  const hasMoves = useShows('moves')
  const hasKeys = useShows('keys')
  const isFollowing = useShows('followed')
  const action = actionOf(whole)
  const isDismissed = useInputs((inputs) => inputs['dismissed'] === action)
  const isNews = useIsChangeNews(props, picked) && !isDismissed && hasMoves && hovered === null && drag === null
  const view = isNews ? whole : { ...whole, change: null }
  const dragged = drag && hasMoves ? dragMoves(whole, circle, drag) : null
  const name = hovered ?? picked
  const hasChosen = hasKeys && view.change === null && drag === null && (isFollowing || name !== null)
  const key = hasChosen ? (unwrittenKey(view, config, name) ?? keyOnStage(view, world, name)) : null
  // The headline of a cut is about the key, unless a join or leave is stuck.
  const isCutTold = sides.length > 1 && view.servers.every(({ moving }) => moving === null)
  const isHeld = Boolean(guide ?? hovered) || isTyped || isDismissed || isCutTold
  const { chosen, counter } = keyOrCounter(view, key, isHeld)
  const keys = hasKeys ? keysByHash(view, chosen) : []
  const former = drag ? planned : ((hasMoves ? whole.change?.circle : null) ?? circle)
  const balances = useBalances(props, [former, circle], keys.length > 0)
  const seating = seatsOf(view, circle)
  const told = isStory || isBusy(world) ? null : chosen
  const isScattered = sides.length > 1 && !seating.isPlain
  const { isOneKey, route } = requestOf(view, isDismissed || balances ? null : told, isScattered)
  const loss = told && lossOf(told, view)
  return {
    ...seating,
    isOneKey,
    // The way of a finished write gives its room to the two timestamps.
    route: loss && route?.isDone && !route.isRead && sides.length < 2 ? null : route,
    view,
    circle,
    sides,
    cutLinks: cutsWithin(sides, world),
    chosen,
    dragged,
    counter,
    isStory,
    keys,
    balances,
    action,
    loss,
    beaten: told ? dropsOf(told, view)[0] : undefined,
    flights: world.flights,
    quorums: told && view.n > 1 ? quorumsOf(told, view) : [],
    litKeys: new Set((dragged ?? (chosen ? [chosen] : (counter?.counted ?? []))).map((one) => one.key)),
    isBusy: isBusy(world) || isBurst(view),
  }
}

/** As in the headline, lost keys and only copies out of reach come before a key that the user is not holding. */
function keyOrCounter(view: RingLabView, key: KeyView | null, isHeld: boolean) {
  const counter = counterOf(view)
  if (key === null || counter === null || counter.counted.some((one) => one.key === key.key))
    return { chosen: key, counter }
  const isWorse = !isHeld && view.activity.about !== 'request' && (view.n === 1 || view.lost.length > 0)
  return isWorse ? { chosen: null, counter } : { chosen: key, counter: null }
}

/** Unless the user or a beat chooses, the tab is open without keys, and while virtual nodes are the subject of free play. */
function useBalances({ view, world, guide }: LabProps<RingLabView>, rings: Rings, hasKeys: boolean) {
  const config = world.config as RingConfig
  const tab = useInputs((inputs) => inputs['record'])
  const noted = useInputs((inputs) => inputs['plainPlaces'])
  const isSplit = config.tokens > 1 && view.givenSize === undefined
  const isSubject =
    isSplit &&
    guide === undefined &&
    view.activity.about === 'ring' &&
    world.workload === null &&
    (view.change === null || isChangeNews(view, world, 0))
  const isWanted = tab === undefined || guide === 'beats' ? !hasKeys || isSubject : tab === 'load'
  const isOpen = useShows('shares', isWanted)
  const hasBoard = useShows('board')
  const about = isOpen && hasBoard ? JSON.stringify([config, noted, rings.map(({ digest }) => digest)]) : null
  // Counting takes milliseconds, and the view is new in every frame.
  const count = () => balancesOf(rings, view, config, guide === 'beats' ? undefined : noted)
  // oxlint-disable-next-line react/exhaustive-deps -- `about` stands for all that the counts depend on
  return useMemo(() => (about === null ? null : count()), [about])
}

/** The key that the user has typed, clicked or asked for, whichever came last. */
function usePicked(props: LabProps<RingLabView>) {
  const followed = useFollowed(props)
  const typed = useInputs((inputs) => inputs['key'])
  const since = `${followed} ${props.view.lastRoute?.at}`
  const [last, setLast] = useState({ since, typed, picked: followed, isTyped: false })
  if (last.since === since && last.typed === typed) return last
  const isTyped = last.since === since && typed !== undefined && isKey(typed)
  const next = { since, typed, picked: isTyped ? typed : followed, isTyped }
  setLast(next)
  return next
}

/** A request shows its key alone. So does a cut among virtual nodes, where no wall could keep keys with their owners. */
function requestOf({ route, lastRoute, activity, clients }: RingLabView, key: KeyView | null, isScattered: boolean) {
  if (key === null) return { isOneKey: false, route: null }
  const client = clients.find(({ id }) => id === route?.legs[0]?.from)
  const isDrawn =
    route?.key === key.key && (client?.asking?.at === route.at || client?.receipt?.operation === route.operation)
  return {
    isOneKey: isDrawn || isScattered || (activity.about === 'request' && lastRoute?.key === key.key),
    route: isDrawn ? route : null,
  }
}

/** Whether the ring has changed since the user last picked a key. In a script or after a finished removal, a fault matters more. */
function useIsChangeNews({ view, world, guide }: LabProps<RingLabView>, picked: string | null) {
  const { change, coming, servers } = view
  const ring = change && coming?.digest
  const actedAt = useMarkedFaults()?.actedAt ?? 0
  const [last, setLast] = useState({ ring, picked })
  if (last.ring !== ring) setLast({ ring, picked })
  const isTroubled =
    sidesOf(world).length > 1 || servers.some(({ status, member }) => status === 'down' && member !== 'left')
  const isRestored = change?.isRemoval && !isRestoring(view)
  if ((guide || isRestored) && isTroubled && servers.every(({ moving }) => moving === null)) return false
  return (last.picked === picked || picked === null) && (guide !== undefined || isChangeNews(view, world, actedAt))
}

/** Where a key would go that no server has heard of. Racks and a mistake change the walk, so they get no preview. */
function unwrittenKey(view: RingLabView, config: RingConfig, key: string | null): KeyView | null {
  const { circle, servers, keys, unstored, keyCount, n } = view
  const isKnown = keyCount > keys.length || [...keys, ...unstored, ...view.lost].some((one) => one.key === key)
  if (key === null || circle === null || isKnown) return null
  if (config.mistakes.tokensNotServers || servers.some(({ rack }) => rack !== null)) return null
  const place = keyPlace(config, key)
  const first = tokenAt(circle, place)
  const owners = new Set<ProcessId>()
  for (let i = 0; i < circle.at.length && owners.size < n; i++)
    owners.add(servers[circle.owner[(first + i) % circle.at.length] ?? 0]?.id ?? '')
  return { key, place, owners: [...owners], coming: null, copies: [], agreed: true }
}

/** A server stands at its token, and stays there when it leaves. Servers with many tokens stand evenly apart. */
function seatsOf({ servers }: RingLabView, { at, owner }: CircleView) {
  const isPlain = at.length <= servers.length && new Set(owner).size === at.length
  const tokens = new Map(isPlain ? Array.from(at, (token, i) => [servers[owner[i] ?? 0]?.id ?? '', token]) : [])
  const seats = servers.map(({ id, token }, i) => ({
    id,
    place: isPlain ? (tokens.get(id) ?? token ?? 0) : ((i - 0.5) / servers.length) * CIRCLE,
  }))
  return { isPlain, tokens, seats }
}

/** A position, with decimals if a key and a numbered token would otherwise seem to share it. */
export function positionIn({ view, circle }: Subject, place: number): string {
  if (circle.at.length > MOST_NUMBERED) return positionText(place, view.size, [])
  const keys = circle.at.includes(place) ? view.keys.map((key) => key.place) : []
  return positionText(place, view.size, [...circle.at, ...keys])
}

/** A server's copy of the chosen key, in words too. It looks worried about an old one that no request is replacing. */
export function holderOf({ chosen, view, flights }: Subject, id: ProcessId) {
  const cell = chosen && cellOf(chosen, id, view, flights)
  const face: Face = cell?.kind === 'old' && view.requests.length === 0 ? 'worried' : 'calm'
  if (!cell || cell.kind === 'empty') return { face, cell: null, holds: [] }
  return { face, cell, holds: [`${chosen.key}: ${describeCell(cell)}`] }
}

/** Whether the middle of the ring is free for words. */
export const hasMiddle = ({ sides, isOneKey, loss, route }: Subject): boolean =>
  sides.length < 2 && (!isOneKey || (loss !== null && route === null))

/** The props of a part of the ring. */
export interface Drawn {
  layout: RingLayout
  subject: Subject
}

/** The keys that have a plate. Beside the counts of 1,000 keys, a few others would only mislead. */
export const keysOnRing = ({ keys, chosen, isOneKey, balances }: Subject): readonly KeyView[] =>
  isOneKey || balances ? keys.filter(({ key }) => key === chosen?.key) : keys
