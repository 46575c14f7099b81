import { listOf, obstacle, plural, type ProcessId, repairs, type Situation, who } from '../../../../kit/index.ts'
import { positionOf } from '../../protocol/store/positions.ts'
import type { Action } from '../../types.ts'
import { homeOf } from '../../view-model/controls.ts'
import { arrivedOf } from '../../view-model/table/transfers.ts'
import type { ChangeView, KeyView, ServerView } from '../../view-model/view-types.ts'
import { linesOf } from '../facts.ts'
import { membershipPhases } from './membership-phases.ts'
import { clip, keysText, list, type Now, type Teller } from './words.ts'

const DOING = { join: 'joining', leave: 'leaving', move: 'moving' } as const
const DONE = { join: 'has joined', leave: 'has left', move: 'has moved' } as const
const DUTIES = {
  join: 'fetch the keys that will be its own',
  leave: 'hand its keys to their next owners',
  move: 'exchange the keys that change hands',
} as const

/** A join, departure or move: what it waits for, or how many keys it has moved. */
export const aboutMembership: Teller = (now) => {
  const { view, last, events, actedAt } = now
  const { change } = view
  const server = view.servers.find(({ id }) => id === change?.server)
  if (change && server && server.status !== 'up' && isRemoval(last)) return aboutRemoval(now, change)
  const mover = view.servers.find(({ moving, status }) => moving !== null && status === 'up')
  const blocked = mover && whyBlocked(now, mover)
  if (mover && blocked) return { ...blocked, phases: membershipPhases(now, mover, mover.moving?.type ?? 'join') }
  const hasJustEnded = linesOf(events, 'joined', 'left', 'moved').some(({ at }) => at > actedAt)
  const isLatest = last === undefined || last.type === 'act' || last.type === 'join' || hasJustEnded
  if (!change || !server || (mover === undefined && !isLatest)) return null
  const { id, status, moving } = server
  if (status !== 'up') return null
  return {
    state: mover === undefined ? 'calm' : 'busy',
    text:
      moving === null
        ? outcomeText(now, change)
        : `${id} is ${DOING[change.type]}, and must first ${DUTIES[change.type]}.`,
    about: [id],
    phases: membershipPhases(now, server, change.type),
    why: whyMoved(now, change),
    suggestions: change.type === 'leave' && moving === null ? reconnections(now, id) : [],
  }
}

/** With one copy it names keys, and otherwise it counts copies. */
function outcomeText({ view }: Now, { type, server, transfers, byModulo }: ChangeView): string {
  const { keys, n, circle } = view
  const [one, many] = n === 1 ? ['key', 'keys'] : ['copy', 'copies']
  const total = keys.reduce((sum, { owners, coming }) => sum + (coming ?? owners).length, 0)
  const isNamed = n === 1 && transfers.length < total && keysText(transfers) !== `${transfers.length} keys`
  const what = isNamed ? `Only ${keysText(transfers)}` : `${transfers.length} of ${plural(total, one, many)}`
  const others = [...new Set(transfers.flatMap(({ from, to }) => (type === 'join' ? (from ?? []) : to)))].toSorted()
  const way =
    others.length === 0
      ? ''
      : `, ${type === 'join' ? 'from' : 'to'} ${others.length > 3 ? `${others.length} servers` : list(others)}`
  const verb = arrivedOf(view).length === transfers.length ? 'moved' : 'must move'
  const moved = transfers.length === 0 ? 'No key needs a new server' : `${what} ${verb}${way}`
  const modulo = circle !== null && byModulo?.length ? ` Modulo would move ${plural(byModulo.length, one, many)}.` : ''
  return `${server} ${DONE[type]}. ${moved}.${modulo}`
}

function whyMoved({ view, config }: Now, change: ChangeView): string {
  const { type, transfers } = change
  if (view.circle === null) return 'The divisor has changed, and with it most remainders.'
  const names = listOf([...new Set(transfers.map(({ key }) => clip(key)))], { max: 6 })
  const next = view.n === 1 ? 'server clockwise changes' : `${view.n} servers clockwise change`
  const sentences = [
    `A key moves only if its next ${next}${transfers.length > 0 ? `: ${names}` : ''}.`,
    type !== 'leave' &&
      `A former owner ${config.dropMoved ? 'drops its copy once the new owners have confirmed theirs' : 'keeps its copy as a leftover'}.`,
  ]
  return `${sentences.filter(Boolean).join(' ')}${type === 'move' ? '' : `\n${moduloText(view, change)}`}`
}

/** The rule, and one key worked out with the table's hash. */
function moduloText({ size, keys, n }: Now['view'], { before, after, byModulo }: ChangeView): string {
  const rule = `With modulo, the remainder of hash ÷ servers picks the ${n > 1 ? 'first ' : ''}server: 0 is the one with the lowest number.`
  const moves = ({ key }: KeyView) => byModulo?.some((one) => one.key === key)
  const example = keys.findLast(moves)
  if (example === undefined) return rule
  const hash = positionOf(example.place, size)
  const sums = [before, after].map(({ length }) => `${hash} mod ${length} = ${hash % length}`).join(', then ')
  const staying = keys.filter((key) => !moves(key))
  return `${rule} For ${clip(example.key)}, ${sums}. It would leave ${staying.length > 0 ? keysText(staying) : 'no key'} in place.`
}

const isRemoval = (last: Now['last']): boolean => last?.type === 'act' && (last.action as Action).type === 'remove'

/** A crashed server that another has taken out of the ring. */
function aboutRemoval({ view, world }: Now, { server, transfers }: ChangeView): Situation {
  const lost = view.keys.filter(({ copies }) => copies.every((copy) => copy.server === server))
  const removed = `${server} was removed while down`
  if (lost.length > 0)
    return {
      state: 'stuck',
      text: `${removed}, and took the only copy of ${keysText(lost)} with it.`,
      why: 'A crashed server cannot hand its keys over. They are still on its disk, but their new owners have nothing.',
      suggestions: repairs(world, [server]),
    }
  return {
    state: 'calm',
    text:
      transfers.length === 0
        ? `${removed}. No key needs a new server.`
        : `${removed}. The others have replaced ${arrivedOf(view).length} of its ${plural(transfers.length, 'copy', 'copies')}.`,
    why: 'A crashed server cannot hand its keys over. Their new owners get them from the other copies, by anti-entropy or read repair.',
    suggestions: [],
  }
}

/** Another server for the clients of one that has left. */
function reconnections({ view, world }: Now, gone: ProcessId): Situation['suggestions'] {
  const to = view.servers.find(({ id, member }) => id !== gone && member === 'normal' && !obstacle(world, gone, id))?.id
  if (to === undefined) return []
  return view.clients
    .slice(0, 2)
    .filter(({ id }) => homeOf(world, id) === gone)
    .map(({ id }) => ({
      label: `Let ${who(id)} ask ${to}`,
      commands: [{ type: 'move', process: id, beside: to }] as const,
    }))
}

/** A newcomer must hear from every member, and a leaver from the servers that take its keys. */
function whyBlocked({ view, world }: Now, { id, moving }: ServerView): Situation | null {
  if (moving === null) return null
  const members = view.servers.filter((one) => one.id !== id && one.member !== 'left').map((one) => one.id)
  const causes = (moving.waitsFor.length > 0 ? moving.waitsFor : members).flatMap(
    (other) => obstacle(world, id, other) ?? [],
  )
  if (causes.length === 0 || (moving.waitsFor.length === 0 && causes.length < members.length)) return null
  return {
    state: 'stuck',
    text: `${id} cannot finish ${DOING[moving.type]}: ${causes[0]}.`,
    about: [id],
    why: `${id} must exchange keys with other servers first, but ${list(causes)}. Until then, the keys keep their old owners.`,
    suggestions: repairs(world, moving.waitsFor),
  }
}
