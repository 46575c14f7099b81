import { type Headline, listOf, plural, repairs, who } from '../../../../../kit/index.ts'
import { UNDER_WAY } from '../../../protocol/membership.ts'
import { partnersOf } from '../../../view-model/circle-view.ts'
import { copyOf } from '../../../view-model/standing.ts'
import { arrivedOf } from '../../../view-model/table/transfers.ts'
import type { ChangeView, RingLabView } from '../../../view-model/view-types.ts'
import { linesOf } from '../../facts.ts'
import { membershipPhases } from '../membership-phases.ts'
import { rule, type StoreFacts } from '../store-facts.ts'
import { areNamed, busy, calm, clip, good, keysText, list, stuck, twoQuorums, warning } from '../words.ts'

const DONE = { join: 'has joined', leave: 'has left', move: 'has moved' } as const
const DUTIES = {
  join: 'fetch the keys that will be its own',
  leave: 'hand its keys to their next owners',
  move: 'exchange the keys that change hands',
} as const
const FETCHES = 'Each key comes from the owner that gives it up, because the others may have missed its latest write.'
const MOVES =
  'On a ring, a key moves only if its next servers clockwise change. With modulo, the remainder of hash ÷ servers picks the server, and most remainders change.'
const SMALL =
  'With few servers or keys, modulo may move less. With more servers, the ring moves an ever smaller share, and modulo nearly all.'
const RESTORES =
  'A removed server hands nothing over. Its keys get new owners, and anti-entropy copies them there from the owners that are left.'

export const MEMBERSHIP_RULES = [
  rule({
    id: 'last-copy-lost',
    when({ view, last, removed, lostWrite }) {
      if (last?.type === 'wipe')
        return lostWrite && `A stored value is lost: ${who(last.process)}’s wiped disk had its last copy.`
      const lost = view.keys.filter(({ copies }) => copies.every(({ server }) => server === removed))
      return removed && lost[0] && `${who(removed)} was removed, and took the only copy of ${keysText(lost)} with it.`
    },
    say: ({ lostWrite }, text) => ({
      ...warning(text, 'A new copy can only be made from another one.'),
      tells: lostWrite,
    }),
  }),
  rule({
    id: 'change-blocked',
    claim: 'certain',
    when: ({ movers }) => movers.find(({ causes }) => causes.length > 0),
    say({ context, view, members }, { id, server, blockers, causes, type }) {
      const why = `${who(id)} must ${DUTIES[type]}, but ${listOf(causes, { max: 3 })}.${type === 'leave' ? '' : ` ${FETCHES}`}`
      const text = `${who(id)} cannot finish ${UNDER_WAY[type]}: ${causes[0]}.`
      const dead = members.find((one) => one.status === 'down' && blockers.includes(one.id))?.id
      const isSpare = view.keys.every((key) => members.some((one) => one.status === 'up' && copyOf(key, one.id)))
      const remove = dead !== undefined && isSpare && { control: `remove-server=${dead}`, label: `Remove ${who(dead)}` }
      const told = stuck(text, why, remove, ...repairs(context.world, blockers))
      return { ...told, about: [id], phases: membershipPhases(context, server, type) }
    },
  }),
  rule({
    id: 'change-interrupted',
    claim: 'certain',
    when: ({ stopped }) =>
      stopped.find(({ status, member }) => status !== 'stalled' && (member === 'joining' || member === 'leaving')),
    say({ key, view: { needs, n, sloppy } }, { id, status, member }) {
      const isNeeded = member === 'joining' && n === 1 && !sloppy && key?.coming?.includes(id)
      const writes = isNeeded
        ? ` Writes of ${clip(key?.key ?? '')} need both ${who(id)} and ${who(key?.owners[0])}.`
        : ''
      const text = `${who(id)} is ${status}, so its ${member === 'joining' ? 'join' : 'leave'} is stuck.${writes}`
      const why = `Until it has ended, ${twoQuorums(needs.w)}. To call it off, remove ${who(id)}.`
      return { ...stuck(text, why), about: [id] }
    },
  }),
  rule({
    id: 'changing',
    claim: 'certain',
    when: ({ movers, view }) => movers.find(({ id }) => id === view.change?.server) ?? movers[0],
    say({ context }, { id, server, type, passesHints }) {
      const text = `${who(id)} is ${UNDER_WAY[type]}, and must first ${passesHints ? 'pass its hints on' : DUTIES[type]}.`
      return { ...busy(text, MOVES), about: [id], phases: membershipPhases(context, server, type) }
    },
  }),
  rule({
    id: 'removed',
    when({ view: { change, keys, keyCount }, removed, stopped, context }) {
      const isOutage = context.world.cuts.length > 0 || stopped.some(({ id }) => id !== removed)
      return change?.isRemoval && change.server === removed && !isOutage && keys.length === keyCount && change
    },
    say: ofRemoval,
  }),
  rule({
    id: 'changed',
    when: ({ changed }) => changed,
    say: (facts, change) => ({
      ...calm(changeText(facts, change), isModuloBetter(change) ? `${MOVES} ${SMALL}` : MOVES),
      about: [change.server],
      phases: membershipPhases(facts.context, change.subject, change.type),
    }),
  }),
]

function ofRemoval({ view, config, context }: StoreFacts, { server, transfers }: ChangeView): Headline {
  const arrived = arrivedOf(view)
  const missing = transfers.filter((one) => !arrived.includes(one))
  const [fact, copies] = [`${who(server)} was removed`, plural(transfers.length, 'copy', 'copies')]
  if (missing.length === 0) {
    const joiner = linesOf(context.events, 'joined').findLast(({ at }) => at > context.actedAt)?.about[0]
    const lead = joiner ? `${fact}, and ${who(joiner)} has joined` : fact
    return transfers.length === 0
      ? calm(`${lead}. No key needs a new server.`, RESTORES)
      : good(`${lead}. The other servers have restored ${copies} from their own.`, RESTORES)
  }
  const lack = `${fact}, and ${plural(missing.length, 'copy is', 'copies are')} missing.`
  const hasSources = view.keys.every((key) => key.owners.some((id) => id !== server && copyOf(key, id)))
  if (!hasSources || config.mistakes.noHealing || context.unaccounted.length > 0) return warning(lack, RESTORES)
  return config.antiEntropyInterval > 0
    ? { ...busy(`${fact}. The other servers must restore ${copies}.`, RESTORES), isRoutine: true }
    : stuck(`${lack} Anti-entropy is off.`, RESTORES, { control: 'anti-entropy', label: 'Turn on anti-entropy' })
}

const isModuloBetter = ({ byModulo, transfers }: ChangeView): boolean =>
  byModulo !== null && byModulo.length < transfers.length

function changeText({ view, config, context }: StoreFacts, change: ChangeView): string {
  const { type, server } = change
  // The keys that went with the disk are in no count.
  if (type === 'join' && context.done.some((one) => one.type === 'wipe' && one.process === server))
    return `${who(server)} has joined again, after losing all that was on its disk.`
  return (config.tokens > 1 && arcsText(view, change)) || outcomeText(view, change)
}

/** A few stored keys would hide that virtual nodes spread a change over many servers. */
function arcsText({ servers, coming }: RingLabView, { type, server, circle }: ChangeView): string | null {
  if (type === 'move' || circle === null || coming === null) return null
  const index = servers.findIndex(({ id }) => id === server)
  const others = partnersOf(index, circle, coming).flatMap((i) => servers[i]?.id ?? [])
  if (others.length === 0) return null
  const names = others.length > 3 ? `${others.length} servers` : list(others)
  return `${who(server)} ${DONE[type]}. Its arcs ${type === 'join' ? 'come from' : 'go to'} ${names}.`
}

/** With one copy it names keys, and otherwise it counts copies. */
function outcomeText(view: RingLabView, change: ChangeView): string {
  const { type, server, transfers, byModulo } = change
  const { keys, n, circle } = view
  const [one, many] = n === 1 ? ['key', 'keys'] : ['copy', 'copies']
  const total = keys.reduce((sum, { owners, coming }) => sum + (coming ?? owners).length, 0)
  const what =
    n === 1 && transfers.length < total && areNamed(transfers) && !isModuloBetter(change)
      ? `Only ${keysText(transfers)}`
      : `${transfers.length} of ${plural(total, one, many)}`
  const others = [...new Set(transfers.flatMap(({ from, to }) => (type === 'join' ? (from ?? []) : to)))].toSorted()
  const way = `, ${type === 'join' ? 'from' : 'to'} ${others.length > 3 ? `${others.length} servers` : list(others)}`
  const verb = arrivedOf(view).length === transfers.length ? 'moved' : 'must move'
  const moved = transfers.length === 0 ? 'No key needs a new server' : `${what} ${verb}${others.length > 0 ? way : ''}`
  const text = `${who(server)} ${DONE[type]}. ${moved}.`
  if (circle === null || !byModulo?.length) return text
  return isModuloBetter(change)
    ? `${text} At this small size, modulo would move ${byModulo.length}.`
    : `${text} Modulo would move ${plural(byModulo.length, one, many)}.`
}
