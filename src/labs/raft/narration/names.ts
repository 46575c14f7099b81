import { CAST, clientName, hasSites } from '../../../kit/index.ts'

/** For each client, its place in the cast. Ada and Ben stand at the two ends of the bridge, beside n1 and n4. */
const PLACES = [0, 3, 2, 1, 4, 5, 6, 7, 8]

/** A client's name. Servers keep their ids. */
export const nameOf = (id: string): string => CAST[PLACES[Number(/^c(\d)$/.exec(id)?.[1]) - 1] ?? -1]?.name ?? id

/** With sites, the clients are named in their order. */
export const nameIn = (id: string, run: Parameters<typeof hasSites>[0]): string =>
  hasSites(run) ? clientName(id) : nameOf(id)
