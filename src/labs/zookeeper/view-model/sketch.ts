import type { Shape, Sketch } from '../../../lab/definition/sketch.ts'
import type { ZooView } from './view-types.ts'

/** Tickets on a rail for locks, and one tree for each server for znodes. Zab keeps the ring of servers. */
export const sketch: Sketch<ZooView> = (view) =>
  view.topic === 'locks' ? queue(view) : view.topic === 'znodes' ? trees(view) : null

function queue({ queue: { tickets }, clients }: ZooView): Shape[] {
  const shown = clients.slice(0, 4)
  const columns = shown.flatMap(({ id, status, activity }, hue): Shape[] => {
    const x = 20 + (160 * (hue + 0.5)) / shown.length
    const ticket = tickets.find(({ owner }) => owner === id)
    const worker: Shape = {
      dot: [x, 96, 13],
      hue,
      ...(status === 'down' ? { look: 'down' } : activity === 'holding' && { look: 'filled' }),
    }
    if (ticket === undefined) return [worker]
    return [
      { line: [x, 20, x, 83], hue },
      { box: [x - 16, 34, 32, 22], hue, look: ticket.deleted ? 'dashed' : 'filled' },
      worker,
    ]
  })
  return [{ line: [14, 20, 186, 20] }, ...columns]
}

function trees({ servers, rows }: ZooView): Shape[] {
  return servers.slice(0, 3).flatMap(({ status }, column): Shape[] => {
    const x = 12 + column * 61
    const znodes = rows.slice(0, 4).map(({ depth, copies }, row): Shape => {
      const copy = copies[column] ?? null
      return {
        box: [x + 6 + Math.min(depth, 2) * 8, 20 + row * 16, 26, 10],
        hue: copy?.old ? 1 : 0,
        look: copy === null ? 'dashed' : 'filled',
      }
    })
    return [{ box: [x, 12, 54, 76] }, ...znodes, { dot: [x + 27, 104, 9], ...(status === 'down' && { look: 'down' }) }]
  })
}
