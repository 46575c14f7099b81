import type { Shape, Sketch } from '../../../lab/definition/sketch.ts'
import type { ShopView } from './shop/view-types.ts'
import type { DatabaseView, TransactionsView } from './view-types.ts'

/** Two sessions around the table, or the desk above its services and the steps of an order. */
export const sketch: Sketch<TransactionsView> = ({ database, shop }) =>
  database === null ? shop && counter(shop) : sessionsAndRows(database)

const sessionHue = (id: string): number | null => [1, 2, 4, 7][Number(id[1]) - 1] ?? null

function sessionsAndRows({ sessions, lines, rows, ring }: DatabaseView): Shape[] {
  const done = lines.slice(-7)
  const columns = sessions.slice(0, 2).flatMap(({ id, next }, column): Shape[] => {
    const bar = (line: number): Shape => ({ box: [6 + column * 154, 12 + line * 14, 34, 10], hue: sessionHue(id) })
    return [
      ...done.flatMap(({ session }, i) => (session === id ? [bar(i)] : [])),
      ...next.slice(0, 7 - done.length).map((_, i): Shape => ({ ...bar(done.length + i), look: 'dashed' })),
      { dot: [54 + column * 92, 60, 9], hue: sessionHue(id), look: 'filled' },
    ]
  })
  const versions = rows.slice(0, 2).flatMap((row, i) =>
    row.versions.slice(-2).map(
      ({ by, committed }, n): Shape => ({
        box: [77 + n * 25, 45 + i * 17, 21, 13],
        hue: sessionHue(by),
        look: committed ? 'filled' : 'dashed',
      }),
    ),
  )
  const edges = ring.edges
    .slice(0, 2)
    .flatMap((_, i): Shape[] => [
      { line: [58, 48 + i * 24, 100, 16 + i * 88] },
      { line: [100, 16 + i * 88, 142, 48 + i * 24] },
    ])
  return [...columns, { box: [71, 38, 58, 44] }, ...versions, ...edges]
}

function counter({ services, tickets }: ShopView): Shape[] {
  const stations = services.map(
    ({ status, lockedFor }, i): Shape => ({
      box: i === 0 ? [68, 8, 64, 20] : [i * 44 - 24, 42, 28, 24],
      hue: Number(lockedFor?.[1]) || null,
      ...(status !== 'up' && { look: 'down' }),
    }),
  )
  const ticket = tickets.at(-1)
  const hue = Number(ticket?.customer[1]) || null
  const steps = (ticket?.cells ?? []).flatMap(({ first, second }, i): Shape[] => [
    { dot: [34 + i * 44, 86, 7], hue, look: first === 'done' ? 'filled' : first === 'failed' ? 'down' : 'dashed' },
    ...(second === 'none'
      ? []
      : [{ dot: [34 + i * 44, 106, 7], hue, look: second === 'due' ? 'dashed' : 'filled' } as const]),
  ])
  return [{ box: [10, 68, 180, 4], look: 'filled' }, ...stations, ...steps]
}
