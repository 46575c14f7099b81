import { isRoutine } from '../../narration/database/words.ts'
import type { DatabaseView, LineView } from '../../view-model/view-types.ts'
import { fit, wrap } from '../Label.tsx'
import type { Space } from './space.ts'

/** A statement that has run, or is planned. It keeps its key when it runs, and so slides to its place in time. */
export interface Card {
  key: string
  session: string
  text: string
  state: LineView['state'] | 'next' | 'later'
  /** Its place in time; null until it runs. */
  number: number | null
  /** Its answer in full, or what it waits for. */
  says: string
  /** Its transaction is not on the ring. */
  isPast?: boolean
  rows: readonly string[]
  answer: readonly string[]
  height: number
}
export type PlacedCard = Card & { x: number; y: number }

const MOST_ROWS = 5
const CLAUSE = /\s+(?=(?:FROM|SET|WHERE|VALUES|ORDER BY|RETURNING|ON CONFLICT)\b)|(?<=ISOLATION LEVEL)\s+/i

export const sideOf = (session: string): number => (Number(session[1]) + 1) % 2

export function metricsOf({ size, cards: { font } }: Space) {
  return {
    lead: Math.max(font + 3, size(26, 16)),
    pad: size(13, 4),
    inset: size(18, 7),
    answerFont: size(17, font > 13 ? 14 : 13),
  }
}

/** Places the statements in one order of time. If they do not fit, it leaves out earlier transactions, the last planned statements, then the oldest. */
export function placeCards(database: DatabaseView, space: Space): PlacedCard[] {
  const { size, cards: box } = space
  const fits = (placed: readonly PlacedCard[]): boolean => placed.every(({ y, height }) => y + height <= box.bottom)
  const every = cardsOf(database, space)
  const all = fits(stack(every, space, size(22, 8), size(12, 5))) ? every : every.filter(({ isPast }) => !isPast)
  const roomy = stack(all, space, size(42, 10), size(30, 6))
  if (fits(roomy)) return roomy
  for (let cards = all; ; ) {
    const placed = stack(cards, space, size(22, 8), size(12, 5))
    const surplus =
      cards.findLast(({ state }) => state === 'later') ??
      cards.find(({ state, text }) => state === 'done' && /^begin$/i.test(text)) ??
      cards[0]
    if (fits(placed) || cards.length <= 1) return placed
    cards = cards.filter((card) => card !== surplus)
  }
}

function stack(cards: readonly Card[], { cards: { top, left } }: Space, lag: number, gap: number): PlacedCard[] {
  const free = [top, top]
  let last = top - lag
  return cards.map((card) => {
    const side = sideOf(card.session)
    last = Math.max(free[side] ?? 0, last + lag)
    free[side] = last + card.height + gap
    return { ...card, x: left[side] ?? 0, y: last }
  })
}

function cardsOf({ lines, sessions, ring }: DatabaseView, space: Space): Card[] {
  const counts = new Map<string, number>()
  const sharesSides = sessions.some(
    ({ id, next }) => id > 'T2' && (next.length > 0 || lines.some((line) => line.session === id)),
  )
  const card = (session: string, text: string, state: Card['state'], says: string, number: number | null): Card => {
    counts.set(session, (counts.get(session) ?? 0) + 1)
    const body = bodyOf(sharesSides ? `${session}: ${text}` : text, says, space)
    return { key: `${session} ${counts.get(session)}`, session, text, state, says, number, ...body }
  }
  const waitOf = (session: string): string =>
    `waits for ${sessions.find(({ id }) => id === session)?.waitsFor.join(', ')}`
  const planned = sessions
    .flatMap(({ id, next }) => next.slice(0, 12).map(({ text, turn }, i) => ({ id, text, turn, isNext: i === 0 })))
    .toSorted((a, b) => a.turn - b.turn)
  return [
    ...lines.map(({ session, transaction, text, state, answer }, i) => ({
      ...card(session, text, state, state === 'waits' ? waitOf(session) : (answer ?? ''), i + 1),
      isPast: state !== 'asked' && transaction !== '' && !ring.nodes.some(({ id }) => id === transaction),
    })),
    ...planned.map(({ id, text, isNext }) => card(id, text, isNext ? 'next' : 'later', '', null)),
  ]
}

function bodyOf(text: string, says: string, space: Space): Pick<Card, 'rows' | 'answer' | 'height'> {
  const { lead, pad, inset, answerFont } = metricsOf(space)
  const room = space.cards.width - 2 * inset
  const length = room / (space.cards.font * 0.6)
  // The first line leaves room for the play mark, the tick or the number.
  const [head = '', ...clauses] = text.split(CLAUSE)
  const rows = cut(
    [
      ...wrap(head, length - 2),
      ...clauses.flatMap((clause) =>
        (clause.length > length ? clause.split(/(?<= =) /) : [clause]).flatMap((part) => wrap(part, length)),
      ),
    ],
    MOST_ROWS,
  )
  const answer = isRoutine(says) ? [] : cut(wrap(brief(says), (room - 12) / (answerFont * 0.55)), 3)
  return { rows, answer, height: (rows.length + answer.length + (answer.length > 0 ? 0.4 : 0)) * lead + 2 * pad }
}

/** PostgreSQL's longest error, without its explanation. */
const brief = (says: string): string => says.replace(/ due to read\/write.*|, commands ignored.*/, '')

const cut = (rows: readonly string[], most: number): readonly string[] =>
  rows.length <= most ? rows : [...rows.slice(0, most - 1), fit(`${rows[most - 1]}..`, rows[most - 1]?.length ?? 0)]
