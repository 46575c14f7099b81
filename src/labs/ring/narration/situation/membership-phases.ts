import { actionPhase, phase, type Phase, plural, type ProcessId, type ToldEvent, who } from '../../../../kit/index.ts'
import { positionOf } from '../../protocol/store/positions.ts'
import type { ChangeView, ServerView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { arrangedPhases } from './phases.ts'
import { list, type StoreContext } from './words.ts'

const BEGINS = { join: 'joining', leave: 'leaving', move: 'movedToken' } as const

/** A parcel that is sent again counts once. */
const countCopies = (lines: readonly ToldEvent[], holder: 0 | 1): number =>
  new Set(lines.flatMap(({ about, keys = [] }) => keys.map((key) => `${about[holder]} ${key}`))).size

/** What a server's latest change of the ring has moved so far. Nothing is counted if its beginning is too long ago. */
function transfersOf({ events }: StoreContext, id: ProcessId, type: ChangeView['type']) {
  const begin = linesOf(events, BEGINS[type]).findLast(({ about }) => about[0] === id)
  const since = events.filter(({ seq }) => seq > (begin?.seq ?? Infinity))
  const end = linesOf(since, 'joined', 'left', 'moved').find(({ about }) => about[0] === id)
  const own = since.filter(({ seq, about }) => about[0] === id && seq < (end?.seq ?? Infinity))
  const parcels = linesOf(own, 'streamed')
  return {
    begin,
    end,
    sent: countCopies(parcels, 1),
    receivers: [...new Set(parcels.flatMap(({ about }) => about.slice(1)))].toSorted(),
    healed: countCopies(linesOf(own, 'healed'), 0),
    drops: linesOf(since, 'droppedCopies').filter(({ seq }) => seq > (end?.seq ?? Infinity)),
  }
}

/** A server that restarts with a wiped disk joins too. */
const wasAdded = ({ done }: StoreContext, id: ProcessId): boolean =>
  done.some((one) => one.type === 'join' && one.process.id === id) &&
  !done.some((one) => one.type === 'restart' && one.process === id)

/** A server announces its change, the keys travel, and then the owners switch. */
export function membershipPhases(
  now: StoreContext,
  { id, moving, keys }: ServerView,
  type: ChangeView['type'],
): Phase[] {
  const { begin, end, sent, receivers, healed, drops } = transfersOf(now, id, type)
  const copies = (count: number) => (now.view.n === 1 ? plural(count, 'key') : plural(count, 'copy', 'copies'))
  const droppers = [...new Set(drops.flatMap(({ about }) => about))]
  const isAnnounced = moving === null || moving.waitsFor.length > 0
  const ended = moving === null && (end ?? true)
  const arc = type === 'join' ? arcOf(now.view, id) : null
  const early = healed > 0 ? `, ${healed} by anti-entropy` : ''
  const texts = {
    join: [
      keys > 0 || ended ? `gets ${copies(keys)}${early}` : 'gets its keys',
      arc ? `takes hashes ${arc.from} to ${arc.to} from ${who(arc.next)}` : 'is in the ring',
    ],
    leave: [sent > 0 ? `sends ${copies(sent)} to ${list(receivers)}` : 'hands over any keys', 'leaves'],
    move: ['exchanges keys', 'takes its new place'],
  } as const
  const dropped = countCopies(drops, 0)
  const drop =
    droppers.length === 1 ? `${who(droppers[0])} drops ${copies(dropped)}` : `${plural(dropped, 'leftover')} dropped`
  const isAdded = type === 'join' && wasAdded(now, id) && begin?.at === now.actedAt
  return arrangedPhases([
    isAdded
      ? phase('action', `You added ${who(id)}${arc ? ` at ${arc.to}` : ''}`, begin)
      : begin?.at === now.actedAt && actionPhase(now),
    phase('announce', `${who(id)} tells the others`, isAnnounced && (begin ?? true)),
    phase('transfer', `${who(id)} ${texts[type][0]}`, ended),
    phase('switch', `it ${texts[type][1]}`, ended),
    drops.length > 0 && phase('drop', drop, drops.at(-1)),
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
