import { mean } from 'd3'
import { useState } from 'react'
import { type Flying, type ProcessId, sidesOf } from '../../../../kit/index.ts'
import { type LabProps, useInputs, useShows } from '../../../../ui/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { keyPlace } from '../../protocol/placement.ts'
import type { Dropped } from '../../protocol/state.ts'
import { tokenAt } from '../../view-model/circle-view.ts'
import { isKey } from '../../view-model/draft.ts'
import { isBurst, isBusy, keyOnStage, lossOf } from '../../view-model/focus.ts'
import { type Move, dragMoves, type TokenDrag, withToken } from '../../view-model/moves.ts'
import { MOST_NUMBERED, notedShares, plainShares, shownShares } from '../../view-model/shares.ts'
import { keysByHash } from '../../view-model/table/excerpt.ts'
import { type Quorum, quorumsOf } from '../../view-model/table/quorums.ts'
import type { CircleView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { angleOf, CIRCLE, positionText } from '../arcs.ts'
import { useChoices, useFollowed, useHovered } from '../selection.ts'
import type { Cast, RingLayout } from './layout.ts'

/** What the ring and the table both show. */
export interface Subject extends Pick<Cast, 'seats' | 'sides' | 'isPlain'> {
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
  /** The keys that the drag in progress would move. */
  dragged: readonly Move[] | null
  /** The chosen key, or the ones that move. */
  litKeys: ReadonlySet<string>
  shares: readonly number[]
  formerShares: readonly number[] | null
  isBusy: boolean
}

export function useSubject({ view: whole, world, guide }: LabProps<RingLabView>, drag: TokenDrag | null): Subject {
  const config = world.config as RingConfig
  const planned = whole.coming as CircleView
  const circle = drag === null ? planned : withToken(planned, drag)
  const [hovered, picked, sides] = [useHovered(), usePicked(), sidesOf(world)]
  const [hasMoves, hasKeys, isFollowing] = [useShows('moves'), useShows('keys'), useShows('followed')]
  const isTroubled =
    sides.length > 1 || whole.servers.some(({ status, member }) => status === 'down' && member !== 'left')
  const isMoving = whole.servers.some(({ moving }) => moving !== null)
  const isNews =
    useIsChangeNewer(whole, picked) && hasMoves && hovered === null && drag === null && (isMoving || !isTroubled)
  const view = isNews ? whole : { ...whole, change: null }
  const dragged = drag && hasMoves ? dragMoves(whole, circle, drag) : null
  const name = hovered ?? picked
  const hasChosen = hasKeys && view.change === null && drag === null && (isFollowing || name !== null)
  const chosen = hasChosen ? (unwrittenKey(view, config, name) ?? keyOnStage(view, world, name)) : null
  const route = useRoute(view, guide === 'beats' ? null : chosen)
  const noted = useInputs((inputs) => inputs['plainShares'])
  const sharesIn = (one: CircleView) => shownShares(one, view.servers.length, view.size)
  const isSplit = config.tokens > 1 && view.givenSize === undefined
  const former = drag ? planned : isSplit && notedShares(view, noted) ? null : whole.change?.circle
  return {
    ...seatsOf(view, circle),
    view,
    circle,
    sides,
    chosen,
    dragged,
    route,
    loss: chosen && guide !== 'beats' && !isBusy(world) ? lossOf(chosen, view) : null,
    flights: world.flights,
    keys: hasKeys ? keysByHash(view, chosen) : [],
    quorums: chosen && view.n > 1 && guide !== 'beats' && !isBusy(world) ? quorumsOf(chosen, view) : [],
    litKeys: new Set((dragged ?? view.change?.transfers ?? (chosen ? [chosen] : [])).map(({ key }) => key)),
    shares: sharesIn(circle),
    formerShares: former ? sharesIn(former) : isSplit ? plainShares(view, config, noted) : null,
    isBusy: isBusy(world) || isBurst(view),
  }
}

/** The key that the user has typed, clicked or asked for, whichever came last. */
function usePicked(): string | null {
  const [followed, typed] = [useFollowed(), useInputs((inputs) => inputs['key'])]
  const [last, setLast] = useState({ followed, typed, picked: followed })
  if (last.followed === followed && last.typed === typed) return last.picked
  const picked = last.followed === followed && typed !== undefined && isKey(typed) ? typed : followed
  setLast({ followed, typed, picked })
  return picked
}

/** The route of this key's latest request, until the user clicks a key. */
function useRoute({ route, clients }: RingLabView, key: KeyView | null): Subject['route'] {
  const [operation, choices] = [route?.operation, useChoices()]
  const [last, setLast] = useState({ operation, choices })
  if (last.operation !== operation) setLast({ operation, choices })
  if (route === null || route.key !== key?.key || last.choices !== choices) return null
  const client = clients.find(({ id }) => id === route.legs[0]?.from)
  return client !== undefined && (client.asking?.at === route.at || client.receipt?.operation === operation)
    ? route
    : null
}

/** Whether the ring has changed since the user last picked a key. */
function useIsChangeNewer({ change, coming }: RingLabView, picked: string | null): boolean {
  const [ring, pick] = [change && coming?.digest, `${useChoices()} ${picked}`]
  const [last, setLast] = useState({ ring, pick })
  if (last.ring !== ring) setLast({ ring, pick })
  return last.pick === pick || picked === null
}

/** Where a key would go that no server has heard of. Racks and a mistake change the walk, so they get no preview. */
function unwrittenKey(view: RingLabView, config: RingConfig, key: string | null): KeyView | null {
  const { circle, servers, keys, unstored, keyCount, n } = view
  if (
    key === null ||
    circle === null ||
    keyCount > keys.length ||
    [...keys, ...unstored].some((one) => one.key === key)
  )
    return null
  if (config.mistakes.tokensNotServers || servers.some(({ rack }) => rack !== null)) return null
  const place = keyPlace(config, key)
  const [first, owners] = [tokenAt(circle, place), new Set<ProcessId>()]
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
    place: isPlain ? (tokens.get(id) ?? token ?? 0) : ((i + 0.5) / servers.length) * CIRCLE,
  }))
  return { isPlain, tokens, seats }
}

/** The indices of a cut's sides, as they lie on the ring from left to right. */
export function sidesFromLeft({ sides, seats }: Pick<Subject, 'sides' | 'seats'>): number[] {
  const xOf = (side: number) =>
    mean(
      seats.filter(({ id }) => sides[side]?.includes(id)),
      ({ place }) => Math.cos(angleOf(place)),
    ) ?? 0
  return [...sides.keys()].toSorted((a, b) => xOf(a) - xOf(b))
}

/** A position, with decimals if a key and a numbered token would otherwise seem to share it. */
export function positionIn({ view, circle }: Subject, place: number): string {
  if (circle.at.length > MOST_NUMBERED) return positionText(place, view.size, [])
  const keys = circle.at.includes(place) ? view.keys.map((key) => key.place) : []
  return positionText(place, view.size, [...circle.at, ...keys])
}

/** The props of a part of the ring. */
export interface Drawn {
  layout: RingLayout
  subject: Subject
}
