import { actionPhase, phase, type Phase, type ProcessId, who } from '../../../../kit/index.ts'
import { positionOf } from '../../protocol/store/positions.ts'
import type { ChangeView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { arrangedPhases } from './phases.ts'
import { copiesText, list, type StoreContext, verb } from './words.ts'

const BEGINS = { join: 'joining', leave: 'leaving', move: 'movedToken' } as const

/** A server that restarts with a wiped disk joins too. */
const wasAdded = ({ done }: StoreContext, id: ProcessId): boolean =>
  done.some((one) => one.type === 'join' && one.process.id === id) &&
  !done.some((one) => one.type === 'restart' && one.process === id)

/** Servers announce their changes, the keys travel, and then the owners switch. The count is that of the stage. */
export function membershipPhases(now: StoreContext, own: ChangeView['parts'][number]): Phase[] {
  const { view, events, actedAt } = now
  const change =
    view.change?.parts.some(({ server }) => server === own.server) && !view.change.isRemoval ? view.change : null
  const parts = change?.parts ?? [own]
  const ids = parts.map(({ server }) => server)
  const { server: id, type } = parts.at(-1) ?? own
  const moves = view.servers.flatMap((one) => (ids.includes(one.id) && one.moving) || [])
  const begin = linesOf(events, BEGINS[type]).findLast(({ about }) => about[0] === id)
  const end = linesOf(events, 'joined', 'left', 'moved').findLast(({ about }) => ids.includes(about[0] ?? ''))
  const ended = moves.length === 0 && (end ?? true)
  const drop = linesOf(events, 'droppedCopies').findLast(({ seq }) => seq > (end?.seq ?? Infinity))
  const arc = type === 'join' && ids.length === 1 ? arcOf(view, id) : null
  const keys = change ? copiesText(change.transfers.length, view) : 'keys'
  const [transfer, last] = (
    {
      join: [`gets ${keys}`, arc ? `takes hashes ${arc.from} to ${arc.to} from ${who(arc.next)}` : 'is in the ring'],
      leave: [`hands over ${keys}`, 'leaves'],
      move: ['exchanges keys', 'takes its new place'],
    } as const
  )[type]
  const isAdded = parts.every((one) => one.type === 'join' && wasAdded(now, one.server))
  return arrangedPhases([
    begin?.at === actedAt &&
      (isAdded ? phase('action', `You added ${list(ids)}${arc ? ` at ${arc.to}` : ''}`, begin) : actionPhase(now)),
    phase(
      'announce',
      `${list(ids)} ${verb(ids, 'tells', 'tell')} the others`,
      moves.every(({ waitsFor }) => waitsFor[0]) && (begin ?? true),
    ),
    change?.transfers.length === 0
      ? !ended && phase('transfer', `${list(ids)} ${verb(ids, 'waits', 'wait')} for them`)
      : phase('transfer', verb(ids, `${who(id)} ${transfer}`, `handover of ${keys}`), ended),
    phase('switch', verb(ids, `it ${last}`, 'the owners switch'), ended),
    ended && drop && phase('drop', 'old copies dropped', drop),
  ])
}

/** The arc of a newcomer with one position, and the server that it comes from. */
function arcOf({ coming, servers, size }: StoreContext['view'], id: ProcessId) {
  if (coming === null || coming.at.length > servers.length || coming.at.length < 2) return null
  const i = coming.owner.findIndex((owner) => servers[owner]?.id === id)
  if (i < 0) return null
  const [from, to] = [i - 1, i].map((token) => positionOf(coming.at.at(token) ?? 0, size))
  return { from, to, next: servers[coming.owner[(i + 1) % coming.at.length] ?? 0]?.id }
}
