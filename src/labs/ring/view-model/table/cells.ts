import type { Flying, ProcessId } from '../../../../kit/index.ts'
import { stampText, type Version } from '../../protocol/store/versions.ts'
import type { Facts } from '../facts.ts'
import { type Holding, holdingOf } from '../focus.ts'
import { becomesOwner, isInConflict, isLost } from '../standing.ts'
import type { KeyView, RingLabView } from '../view-types.ts'

/** A `conflict` was written without seeing another copy. `moved`: the latest change of the ring took the copy away. */
export type CellKind =
  | 'fresh'
  | 'old'
  | 'conflict'
  | 'unconfirmed'
  | 'saving'
  | 'siblings'
  | 'deleted'
  | 'leftover'
  | 'hint'
  | 'coming'
  | 'missing'
  | 'moved'
  | 'empty'

/** What one server's disk holds of one key. */
export interface Cell {
  server: ProcessId
  kind: CellKind
  /** Its own copy. Null is a tombstone. */
  values: readonly (string | null)[]
  /** Its timestamp, if that will decide a conflict. */
  stamp: string | undefined
  hints: readonly { for: ProcessId; value: string }[]
  /** The server that takes this copy over in the latest change of the ring. */
  movesTo: ProcessId | undefined
  /** Whether that change brings the copy here. */
  isNew: boolean
  /** Whether any change brings it here, also one that the picture is not about. */
  isDue: boolean
}

export function cellOf(key: KeyView, server: ProcessId, view: RingLabView, flights: readonly Flying[]): Cell {
  const holding = holdingOf(key, server, view)
  const transfers = view.change?.transfers.filter((one) => one.key === key.key) ?? []
  const movesTo = transfers.find(({ from }) => from === server)?.to
  const isNew = transfers.some(({ to }) => to === server)
  const isDue = isNew || becomesOwner(key, server)
  const belongs = holding.isOwner || isDue
  const isLastCopy = !key.copies.some((copy) => key.owners.includes(copy.server)) && isStranded(key, view)
  const lack = (): CellKind => {
    if (holding.hints.length > 0) return 'hint'
    if (!belongs) return movesTo === undefined ? 'empty' : 'moved'
    if (isDown(server, view)) return 'missing'
    return flights.some((flight) => flight.to === server && carries(flight, key.key)) ? 'coming' : 'missing'
  }
  const [rival] = holding.isOwner && isInConflict(key, server, view) ? holding.versions : []
  const kind = kindOfCopy(holding)
  const spare = holding.hints.length > 0 ? 'hint' : 'leftover'
  return {
    server,
    kind: holding.versions.length === 0 ? lack() : belongs || isLastCopy ? kind : spare,
    stamp: rival && view.lastWrite ? stampText(rival) : undefined,
    values: holding.versions.map((one) => (kind === 'fresh' && isPlaceholder(one, view) ? 'stored' : one.value)),
    hints: holding.hints.map((hint) => ({ for: hint.for, value: hint.value })),
    movesTo,
    isNew,
    isDue,
  }
}

/** A key that was given only by its position has the value 1, which means nothing. */
const isPlaceholder = ({ value, stamp }: Version, { givenSize }: RingLabView): boolean =>
  givenSize !== undefined && stamp === 0 && value === '1'

function carries(flight: Flying, key: string): boolean {
  const { keys = [] }: Facts = flight.facts ?? {}
  return keys.includes(key)
}

function kindOfCopy({ versions, lag, isSaving }: Holding): CellKind {
  if (isSaving && lag !== 'old' && lag !== 'conflict') return 'saving'
  if (lag !== null && lag !== 'missing') return lag
  return versions.length > 1 ? 'siblings' : versions[0]?.value === null ? 'deleted' : 'fresh'
}

const isDown = (server: ProcessId, { servers }: RingLabView): boolean =>
  servers.some(({ id, status }) => id === server && status === 'down')

const isStranded = ({ copies }: KeyView, view: RingLabView): boolean =>
  copies.every(({ server }) => isDown(server, view) || view.removed.includes(server))

/** Whether a key is stored, and all its owners or all its copies are down. A restart would bring it back. */
export const isOutOfReach = (key: KeyView, view: RingLabView): boolean =>
  key.copies.length > 0 && !isLost(key, view) && (key.owners.every((id) => isDown(id, view)) || isStranded(key, view))

/** Like `isOutOfReach`, but a paused owner does not answer either. */
export const hasNoRunningOwner = (key: KeyView, view: RingLabView): boolean =>
  isOutOfReach(key, view) ||
  (key.copies.length > 0 &&
    !isLost(key, view) &&
    !view.servers.some(({ id, status }) => status === 'up' && key.owners.includes(id)))
