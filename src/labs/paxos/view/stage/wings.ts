import { type ProcessId, sidesOf, type WorldView } from '../../../../kit/index.ts'

/** For each client, the end of the row that is on its side of a cut. Clients that may stand at either are left out. */
export type Wings = Readonly<Record<ProcessId, 'left' | 'right' | 'neither'>>

export function wingsOf(world: Pick<WorldView, 'processes' | 'cuts'>): Wings {
  const sides = sidesOf(world)
  const last = world.processes.findLast(({ beside }) => beside === null)?.id ?? ''
  return Object.fromEntries(
    world.processes.flatMap(({ id, beside }) => {
      const side = sides.find((ids) => ids.includes(beside ?? ''))
      const isLeft = side === sides[0]
      const isRight = side?.includes(last)
      return side === undefined || (isLeft && isRight) ? [] : [[id, isLeft ? 'left' : isRight ? 'right' : 'neither']]
    }),
  )
}

/** The places that the latest cut gave the clients, and since when. */
export interface Places {
  wings: Wings
  since: number
}

/** A client moves only if a cut forces it to, and stays there after healing. Returns `before` if nobody moves. */
export function placesAfter(before: Places, forced: Wings, at: number): Places {
  const kept = Object.entries(before.wings).filter(([, wing]) => wing !== 'neither' && at >= before.since)
  const wings = { ...Object.fromEntries(kept), ...forced }
  const isSame = Object.keys({ ...before.wings, ...wings }).every((id) => wings[id] === before.wings[id])
  return isSame ? before : { wings, since: at }
}
