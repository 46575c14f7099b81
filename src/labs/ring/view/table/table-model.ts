import { sort } from 'd3'
import { type ProcessId, type Status, who } from '../../../../kit/index.ts'
import { quorumOn } from '../../view-model/sides.ts'
import { isLost } from '../../view-model/standing.ts'
import { type Cell, cellOf, isOutOfReach } from '../../view-model/table/cells.ts'
import { serversInView, storingServers } from '../../view-model/table/excerpt.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { positionIn, type Subject } from '../picture/subject.ts'

export interface Column {
  id: ProcessId
  color: string
  status: Status
  hasLeft: boolean
  /** Undefined with virtual nodes. */
  position: string | undefined
  /** Undefined without a cut. */
  side: number | undefined
}

export interface Row {
  name: string
  hash: string
  /** Whether too few of its servers can reach each other for a read or for a write. */
  lacksQuorum: boolean
  /** Whether it is chosen or has moved. */
  isLit: boolean
  isOutOfReach: boolean
  /** How it was lost, from long to short. It then has no cells. */
  loss: readonly string[] | null
  cells: readonly Cell[]
}

/** At most `count` servers, by position. */
export function tableColumns(subject: Subject, count: number): Column[] {
  const { view, chosen, tokens, seats, sides } = subject
  const places = new Map(seats.map(({ id, place }) => [id, place]))
  const servers = sort(storingServers(view), ({ id }) => places.get(id))
  return serversInView(servers, count, chosen, view).map((server) => {
    const { id, status, member } = server
    const index = view.servers.indexOf(server)
    const token = tokens.get(id)
    return {
      id,
      status,
      color: status === 'down' || member === 'left' ? 'var(--dim)' : ownerColor(index),
      hasLeft: member === 'left',
      position: token === undefined ? undefined : positionIn(subject, token),
      side: sides.length > 1 ? sides.findIndex((side) => side.includes(id)) : undefined,
    }
  })
}

const hasQuorum = ({ sides, view }: Subject, key: KeyView): boolean =>
  (sides.length > 1 ? sides : [view.servers.map(({ id }) => id)])
    .map((ids) => quorumOn(ids, key, view))
    .some(({ canRead, canWrite }) => canRead && canWrite)

export function tableRow(subject: Subject, key: KeyView, columns: readonly Column[]): Row {
  const { view, litKeys, flights } = subject
  const cause = key.copies[0] ? `${who(key.copies[0].server)} was removed` : 'its last copy was wiped'
  const loss = isLost(key, view) ? [`lost: ${cause}`, 'lost'] : null
  return {
    name: key.key,
    hash: positionIn(subject, key.place),
    lacksQuorum: !loss && !isOutOfReach(key, view) && !hasQuorum(subject, key),
    isLit: litKeys.has(key.key),
    isOutOfReach: loss !== null || isOutOfReach(key, view),
    loss,
    cells: loss ? [] : columns.map(({ id }) => cellOf(key, id, view, flights)),
  }
}
