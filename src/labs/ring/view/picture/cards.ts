import { useMemo } from 'react'
import { percent, plural, type ProcessId, who } from '../../../../kit/index.ts'
import {
  type Box,
  boxAround,
  fitText,
  polar,
  type Remark,
  textWidth,
  useMarkedFaults,
  useRemarks,
} from '../../../../ui/index.ts'
import { UNDER_WAY } from '../../protocol/membership.ts'
import { stampText } from '../../protocol/store/versions.ts'
import { shownShares } from '../../view-model/shares.ts'
import { copyOf, isLost } from '../../view-model/standing.ts'
import { type Cell, type CellKind, cellOf } from '../../view-model/table/cells.ts'
import { storingServers } from '../../view-model/table/excerpt.ts'
import { arrivedOf } from '../../view-model/table/transfers.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { angleOf } from '../arcs.ts'
import { isProduce } from '../circle/Produce.tsx'
import { conditionOf, hintCount } from '../describe.ts'
import { NAMED } from '../stage/Robot.tsx'
import { cellWordings, valueText } from '../table/cell-words.ts'
import { columnsOf } from '../table/grid.ts'
import { cellText } from '../table/Rows.tsx'
import { platePlace } from './Keys.tsx'
import type { RingLayout } from './layout.ts'
import { mergeBoxes } from './People.tsx'
import { Placer } from './placer.ts'
import { type Drawn, hasMiddle, positionIn, type Subject } from './subject.ts'

/** A few words beside a server, in the style of a cell. */
interface Card {
  kind: CellKind
  /** From long to short. */
  text: readonly string[]
  /** Whether it may be wider than usual, so that a value or its timestamp is not cut off. */
  isWide?: boolean
  /** The key's picture, without which a value would read as a count. */
  fruit?: string | undefined
  /** A copy on a crashed server is grey, as in the table. */
  isDown?: boolean
  /** A second line, if there is room. It never stands alone. */
  below?: Card | undefined
}

/** One server's cards, in their place. */
export interface Stack {
  id: ProcessId
  box: Box
  size: number
  lines: readonly (Omit<Card, 'text' | 'below'> & { text: string; width: number })[]
}

const WIDTHS = { roomy: 140, tight: 90, narrow: 76 }
const WIDEST = 170
export const FRUIT = 24

/** Each server's cards, unless they would cover something. Placing is slow, so it is repeated only for other content. */
export function useStacks(drawn: Drawn, hasNumbers: boolean, numbers: readonly Box[]): Stack[] {
  const { layout, subject } = drawn
  const { view, chosen, isOneKey } = subject
  const faults = useMarkedFaults()?.faults ?? []
  // Without room for words, the badge on the robot must do.
  const hasRoom = layout.kind === 'roomy' && layout.robot >= NAMED && subject.route === null
  const faultCards = (id: ProcessId): Card[] =>
    faults.flatMap(({ about, mark, kind }) =>
      mark && about.includes(id) && (hasRoom || kind === 'wipe')
        ? { kind: kind === 'wipe' ? 'old' : 'empty', text: mark }
        : [],
    )
  const shares = shownShares(subject.circle, view.servers.length, view.size)
  const shown = useRemarks(
    view.servers.flatMap((server, i) =>
      cardsOf(drawn, server, hasNumbers, faultCards(server.id), percent(shares[i] ?? 0)),
    ),
  )
  // The further cards of a server that is pointed at are placed last, so that no other card moves.
  const cards = [0, 1].flatMap((further) =>
    view.servers.map(({ id }) => {
      const own: Card[] = shown.filter(({ beside }) => beside === id)
      const hasName = layout.robot < NAMED && (own.length > 0 || view.servers.length <= 16)
      return { id, cards: further ? own.slice(1) : [...plain(hasName && who(id)), ...own.slice(0, 1)] }
    }),
  )
  const content = JSON.stringify([cards, [...numbers, ...mergeBoxes(layout, view, chosen), ...takenInside(drawn)]])
  return useMemo(() => {
    const [servers, taken]: [typeof cards, Box[]] = JSON.parse(content)
    const placer = new Placer(layout, taken, isOneKey)
    const place = (id: ProcessId, lines: Card[]) => stackOf(id, lines, layout, placer, isOneKey)
    return servers.flatMap(({ id, cards: own }) => {
      const full = own.flatMap((card) => (card.below ? [card, card.below] : card))
      // Arrows end at a server's copy, so its hint stands apart.
      const hints = isOneKey ? full.filter(isHint) : []
      const rest = full.filter((card) => !hints.includes(card))
      const firsts = rest.filter((card) => own.includes(card))
      return [
        rest[0] && (place(id, rest) ?? (rest.length > firsts.length ? place(id, firsts) : null)),
        hints[0] && place(id, hints),
      ].flatMap((stack) => stack ?? [])
    })
  }, [layout, content, isOneKey])
}

const isHint = ({ kind }: Card): boolean => kind === 'hint'

/** One key leaves the ring's inside free, but for its plate and the words about a lost write. */
export function takenInside(drawn: Drawn): Box[] {
  const { centre, keyOrbit, plate, clearing } = drawn.layout
  const { isOneKey, chosen } = drawn.subject
  if (!isOneKey || chosen === null) return []
  const at = polar(centre, angleOf(platePlace(drawn, chosen.place)), keyOrbit)
  return [
    boxAround(at, Math.max(plate * 0.7, Math.min(44, textWidth(chosen.key, 14, 700) / 2 + 6)), plate * 0.7),
    ...(hasMiddle(drawn.subject) ? [boxAround(centre, clearing - 8, 48)] : []),
  ]
}

function stackOf(id: ProcessId, cards: Card[], layout: RingLayout, placer: Placer, isOneKey: boolean) {
  const { kind, robot, zoom, spots, centre } = layout
  const small = kind === 'narrow' ? 13 : 14
  const place = (most: number, size: number, widest = most): Stack | null => {
    const isLarge = size > small
    const lines = cards.map((card) => {
      const room = (card.isWide ? widest : most) - 10
      const text = fitText(card.text, { width: room, size, least: size, font: 640 }).lines.join(' ')
      const fruit = most === WIDTHS.roomy ? card.fruit : undefined
      return { ...card, text, fruit, width: textWidth(text, size, 640) + (isLarge ? 22 : 12) + (fruit ? FRUIT : 0) }
    })
    const width = Math.max(...lines.map((line) => line.width))
    const height = lines.length * (isLarge ? size * 2 : 23)
    const box = placer.beside(spots.get(id) ?? centre, robot / 2 + 5, width, height, cards.every(isHint))
    return box && { id, lines, box, size }
  }
  return (
    (isOneKey && kind === 'roomy' && zoom > 1 ? place(WIDEST + 20, 20) : null) ??
    (isOneKey && kind === 'roomy' && robot >= NAMED ? place(WIDTHS[kind], 16, WIDEST) : null) ??
    (robot >= NAMED ? place(WIDTHS[kind], small, WIDEST) : null) ??
    place(WIDTHS[kind], small) ??
    place(62, small)
  )
}

/** Words without a frame, from long to short. */
const plain = (first: string | false | null, ...shorter: string[]): Card[] =>
  first ? [{ kind: 'empty', text: [first, ...shorter] }] : []

/** All that could stand beside a server. */
export function cardsOf(
  drawn: Drawn,
  server: ServerView,
  hasNumbers: boolean,
  faults: Card[],
  share: string,
): (Card & Remark)[] {
  const { layout, subject } = drawn
  const { view, tokens, balances } = subject
  const { id, member, moving, rack, status } = server
  const ranked = (rank: Remark['rank'], ...cards: Card[][]) =>
    cards.flat().map((card) => ({ ...card, rank, beside: id }))
  if (view.removed.includes(id)) return ranked('state', plain('removed'))
  const token = tokens.get(id)
  const isNamed = layout.robot >= NAMED
  const isMember = member === 'normal' || (member === 'joining' && moving === null && status === 'up')
  const condition = moving ? UNDER_WAY[moving.type] : !isMember && conditionOf(view, { ...server, status: 'up' })
  const place = [hasNumbers && token !== undefined ? `at ${positionIn(subject, token)}` : [], rack ?? []].flat()
  const got = balances || (subject.isStory && place[0]) ? [] : gotCard(id, subject)
  const hints = hintCard(server, subject)
  const copies = (balances ? [] : copyCard(drawn, id)).map((card) => ({
    ...card,
    isDown: status === 'down',
    below: beatenCard(id, subject) ?? hints[0],
    ...(condition && { isWide: true, text: [...card.text.map((text) => `${condition}: ${text}`), ...card.text] }),
  }))
  const state =
    isNamed && !copies[0] && condition
      ? plain(hasNumbers && token !== undefined ? `${condition} ${place[0]}` : condition, condition)
      : []
  // A narrow stage folds the bars away, so the servers carry their shares.
  const hasShare = balances && isNamed && layout.kind === 'narrow' && view.servers.every((one) => !one.moving)
  const ownHints = hints.filter((one) => one !== copies[0]?.below)
  return [
    ...ranked(status === 'down' && server.keys === 0 ? 'loss' : 'fault', faults),
    ...ranked('subject', copies, state, got, ownHints),
    ...ranked(hasShare ? 'state' : 'detail', plain(isMember && `${share} of the ring`, share)),
    ...ranked(isNamed ? 'state' : 'detail', plain(place.join(', '), ...place)),
  ]
}

const differs = ({ kind, stamp }: Cell): boolean => kind === 'old' || kind === 'conflict' || stamp !== undefined

/** A copy stands beside its server during a request or a cut, while the copies differ, and if its cell is too narrow. */
function copyCard({ layout, subject }: Drawn, id: ProcessId): Card[] {
  const { chosen, view, flights, sides, isBusy, isOneKey } = subject
  if (chosen === null || (isLost(chosen, view) && !isOneKey)) return []
  // The envelope shows a hint.
  const cell = { ...cellOf(chosen, id, view, flights), hints: [] }
  const { kind, stamp } = cell
  const value = valueText(cell)
  if (['empty', 'leftover', 'moved', 'hint'].includes(kind)) return []
  const isShown =
    isOneKey ||
    !cellText(cell, columnsOf(layout.table, storingServers(view).length)).includes(value.slice(0, 8)) ||
    (!isBusy && (sides.length > 1 || chosen.owners.some((owner) => differs(cellOf(chosen, owner, view, flights)))))
  const text = stamp ? [`${kind === 'unconfirmed' ? '? ' : ''}${value} ${stamp}`, `${value} *`] : cellWordings(cell)
  const own = !stamp && hasStamps(subject) ? copyOf(chosen, id)?.siblings[0] : undefined
  const fruit = isProduce(chosen.key) ? chosen.key : undefined
  const isWide = kind === 'fresh' || Boolean(stamp ?? own)
  return isShown ? [{ kind, fruit, isWide, text: own ? [`${text[0]} ${stampText(own)}`, ...text] : text }] : []
}

/** The cards show the timestamps that have decided, unless the middle does. */
const hasStamps = (subject: Subject): boolean => subject.beaten !== undefined && !hasMiddle(subject)

/** The write that this server's copy has replaced. Alone, it would read as the copy. */
function beatenCard(id: ProcessId, subject: Subject): Card | undefined {
  if (subject.beaten?.server !== id || !hasStamps(subject)) return undefined
  const { lost } = subject.beaten
  const value = `✕ ${lost.value ?? 'deletion'}`
  return { kind: 'old', isWide: true, text: [`${value} ${stampText(lost)}`, value] }
}

function hintCard(server: ServerView, { chosen, view, flights }: Subject): Card[] {
  const count = hintCount(server)
  if (count === 0) return []
  const noun = count > 1 ? `${count} hints` : 'hint'
  const text = `${noun} for ${server.hints.map((hint) => who(hint.for)).join(', ')}`
  const value = count === 1 && chosen && cellOf(chosen, server.id, view, flights).hints[0]?.value
  return [{ kind: 'hint', text: [value ? `${text}: ${value}` : text, text, noun] }]
}

function gotCard(id: ProcessId, { view }: Subject): Card[] {
  const { length } = arrivedOf(view).filter(({ to }) => to === id)
  const copies = view.n > 1 ? plural(length, 'copy', 'copies') : plural(length, 'key')
  return length === 0 ? [] : [{ kind: 'fresh', text: [`got ${copies}`, `got ${length}`] }]
}
