import { asSentence, type Headline, joinSentences, plural, repairs, subjects, who } from '../../../../../kit/index.ts'
import { UNDER_WAY } from '../../../protocol/membership.ts'
import { partnersOf } from '../../../view-model/circle-view.ts'
import { followedOf } from '../../../view-model/focus.ts'
import { copyOf, isLost } from '../../../view-model/standing.ts'
import { arrivedOf, isRestoring } from '../../../view-model/table/transfers.ts'
import type { ChangeView, RingLabView } from '../../../view-model/view-types.ts'
import { linesOf } from '../../facts.ts'
import { membershipPhases } from '../membership-phases.ts'
import { headlineCase, type StoreFacts } from '../store-facts.ts'
import {
  areNamed,
  busy,
  calm,
  clip,
  copiesOfKey,
  copiesText,
  deedsText,
  good,
  keysText,
  list,
  stoppedText,
  stuck,
  twoQuorums,
  warning,
} from '../words.ts'
import { lostText } from './losses.ts'

const DONE = { join: 'joined', leave: 'left', move: 'moved' } as const
const DUTIES = {
  join: 'fetch the keys that will be its own',
  leave: 'hand its keys to their next owners',
  move: 'exchange the keys that change hands',
} as const
const MOVES =
  'On a ring, a key moves only if its next servers clockwise change. With modulo, the remainder of hash ÷ servers picks the server, and most remainders change.'
const WHOLE = 'Modulo divides the whole hash, of which the ring shows only the position.'
const SMALL =
  'With few servers or keys, modulo may move less. With more servers, the ring moves an ever smaller share, and modulo nearly all.'
const RESTORES =
  'A removed server hands nothing over. Its keys get new owners, and anti-entropy copies them there from the owners that are left.'

const changeOf = (server: string) => subjects.headline('change', { about: [server] })

/** If the user has selected a key, *Why?* is about that key, whether it moves or stays. */
function selectedKey({ context: { inputs, view } }: StoreFacts, server: string) {
  const key = inputs['followed']
  const isSelected = key !== undefined && inputs['dismissed'] !== undefined && followedOf(view, inputs) === key
  return isSelected ? { subject: subjects.headline('place', { key, about: [server] }) } : {}
}

export const MEMBERSHIP_CASES = [
  headlineCase('refuses-to-start', {
    claim: 'certain',
    when({ context: { events, actedAt }, stopped }) {
      const refusals = linesOf(events, 'refusesToStart').filter(({ at }) => at >= actedAt)
      return stopped.find(({ id, member }) => member === 'normal' && refusals.some(({ about }) => about[0] === id))
    },
    say({ view }, { id }) {
      const text = joinSentences(
        `${who(id)} refuses to start: its disk is empty, but it is still a member.`,
        view.lost[0] && [lostText(view.lost), ''],
      )
      const why = `Cassandra does not let a server with an empty disk take a member’s place. Remove ${who(id)} from the ring and restart it. It then joins as a new server, and fetches its keys.`
      return stuck(text, why, {
        suggestions: [{ control: `remove-server=${id}`, label: `Remove ${who(id)}` }],
        about: [id],
      })
    },
  }),
  headlineCase('change-blocked', {
    claim: 'certain',
    when: ({ movers }) => movers.find(({ causes }) => causes.length > 0),
    say({ context, view, members }, { id, blockers, causes, type }) {
      const reasons = [causes.slice(0, causes[2] ? 1 : 2).join(', and '), causes[0]]
      const text = joinSentences(
        reasons.map((reason) => `${who(id)} cannot finish ${UNDER_WAY[type]}: ${reason}.`),
        view.lost[0] && [lostText(view.lost), ''],
      )
      const dead = members.find((one) => one.status === 'down' && blockers.includes(one.id))?.id
      const isSpare = view.keys.every(
        (key) => isLost(key, view) || members.some((one) => one.status === 'up' && copyOf(key, one.id)),
      )
      const remove = dead !== undefined && isSpare && { control: `remove-server=${dead}`, label: `Remove ${who(dead)}` }
      const told = stuck(text, changeOf(id), { suggestions: [remove, ...repairs(context.world, blockers)] })
      return { ...told, about: [id], phases: membershipPhases(context, { server: id, type }) }
    },
  }),
  headlineCase('change-interrupted', {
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
      return stuck(text, why, { about: [id] })
    },
  }),
  headlineCase('changing', {
    claim: 'certain',
    when: ({ movers, view }) => movers.find(({ id }) => id === view.change?.server) ?? movers[0],
    say(facts, { id, type, passesHints }) {
      const { context, view } = facts
      const parts = view.change?.isRemoval === false ? view.change.parts : []
      const text = parts[1]
        ? `${partsText(view, parts)}.`
        : `${who(id)} is ${UNDER_WAY[type]}, and must first ${passesHints ? 'pass its hints on' : DUTIES[type]}.`
      return busy(text, MOVES, {
        ...selectedKey(facts, id),
        about: [id],
        phases: membershipPhases(context, { server: id, type }),
      })
    },
  }),
  headlineCase('removed', {
    when(facts) {
      const { change, keys, keyCount } = facts.view
      const isNews = isRestoring(facts.view) || !outageOf(facts)
      return change?.isRemoval && change.server === facts.removed && isNews && keys.length === keyCount && change
    },
    say: (facts, change) => ({ ...ofRemoval(facts, change), ...selectedKey(facts, change.server) }),
  }),
  headlineCase('changed', {
    when: ({ changed }) => changed,
    say: (facts, change) =>
      calm(changeText(facts, change), change.byModulo ? `${MOVES} ${isModuloBetter(change) ? SMALL : WHOLE}` : MOVES, {
        ...(change.parts.length === 1 && !isModuloBetter(change) && { subject: changeOf(change.server) }),
        ...(!isRejoin(facts, change) && selectedKey(facts, change.server)),
        ...(isRejoin(facts, change) && facts.view.lost[0] && { subject: copiesOfKey(facts.view.lost[0]) }),
        about: [change.server],
        phases: membershipPhases(facts.context, change),
      }),
  }),
]

/** The cut and the stopped servers, apart from the removed one. Empty if there are none. */
function outageOf({ stopped, removed, faults, context }: StoreFacts): string {
  const others = stopped.filter(({ id }) => id !== removed)
  const cut = faults.find(({ id }) => id === 'cut')
  return [others[0] && stoppedText(others, context.world), cut?.clause].filter(Boolean).join(', and ')
}

function ofRemoval(facts: StoreFacts, { server, transfers }: ChangeView): Headline {
  const { view, config, context } = facts
  const arrived = arrivedOf(view)
  const missing = transfers.filter((one) => !arrived.includes(one))
  const fact = `${who(server)} was removed`
  const copies = plural(transfers.length, 'copy', 'copies')
  if (missing.length === 0) {
    return transfers.length === 0
      ? calm(`${fact}. No key needs a new server.`, RESTORES)
      : good(`${fact}. The other servers have restored ${copies} from their own.`, RESTORES)
  }
  const lack = `${fact}, and ${plural(missing.length, 'copy is', 'copies are')} missing.`
  const outage = outageOf(facts)
  if (outage) return warning(joinSentences(lack, [asSentence(outage), '']), RESTORES)
  const hasSources = view.keys.every(
    (key) => isLost(key, view) || key.owners.some((id) => id !== server && copyOf(key, id)),
  )
  if (!hasSources || config.mistakes.noHealing || context.unaccounted.length > 0) return warning(lack, RESTORES)
  return config.antiEntropyInterval > 0
    ? busy(`${fact}. The other servers must restore ${copies}.`, RESTORES, { isRoutine: true })
    : stuck(`${lack} Anti-entropy is off.`, RESTORES, {
        suggestions: [{ control: 'anti-entropy', label: 'Turn on anti-entropy' }],
      })
}

const isModuloBetter = ({ byModulo, transfers }: ChangeView): boolean =>
  byModulo !== null && byModulo.length < transfers.length

const isRejoin = ({ context }: StoreFacts, { type, server }: ChangeView): boolean =>
  type === 'join' && context.done.some((one) => one.type === 'wipe' && one.process === server)

function changeText(facts: StoreFacts, change: ChangeView): string {
  const { view, config } = facts
  // The keys that went with the disk are in no count.
  if (isRejoin(facts, change)) return `${who(change.server)} has joined again, after losing all that was on its disk.`
  return (config.tokens > 1 && change.parts.length === 1 && arcsText(view, change)) || outcomeText(view, change)
}

/** A few stored keys would hide that virtual nodes spread a change over many servers. */
function arcsText({ servers, coming }: RingLabView, { type, server, circle }: ChangeView): string | null {
  if (type === 'move' || circle === null || coming === null) return null
  const index = servers.findIndex(({ id }) => id === server)
  const others = partnersOf(index, circle, coming).flatMap((i) => servers[i]?.id ?? [])
  if (others.length === 0) return null
  const names = others.length > 3 ? `${others.length} servers` : list(others)
  return `${who(server)} has ${DONE[type]}. Its arcs ${type === 'join' ? 'come from' : 'go to'} ${names}.`
}

/** With one copy it names keys, and otherwise it counts copies. */
function outcomeText(view: RingLabView, change: ChangeView): string {
  const { type, parts, transfers, total, byModulo } = change
  const { n, circle } = view
  const what =
    n === 1 && parts.length === 1 && transfers.length < total && areNamed(transfers) && !isModuloBetter(change)
      ? `Only ${keysText(transfers)}`
      : `${transfers.length} of ${copiesText(total, view)}`
  const others = [...new Set(transfers.flatMap(({ from, to }) => (type === 'join' ? (from ?? []) : to)))].toSorted()
  const way = `, ${type === 'join' ? 'from' : 'to'} ${others.length > 3 ? `${others.length} servers` : list(others)}`
  const verb = arrivedOf(view).length === transfers.length ? 'moved' : 'must move'
  const moved =
    transfers.length === 0 ? 'No key needs a new server' : `${what} ${verb}${others[0] && !parts[1] ? way : ''}`
  const text = `${partsText(view, parts)}. ${moved}.`
  if (circle === null || !byModulo?.length) return text
  const modulo = isModuloBetter(change)
    ? `At this small size, modulo would move ${byModulo.length}.`
    : `Modulo would move ${copiesText(byModulo.length, view)}.`
  return joinSentences(text, [modulo, ''])
}

function partsText({ servers }: RingLabView, parts: ChangeView['parts']): string {
  const isOver = (id: string) =>
    servers.some((one) => one.id === id && !one.moving && (one.status !== 'down' || !one.member?.endsWith('ing')))
  return deedsText(parts.map(({ server, type }) => ({ server, did: (isOver(server) ? DONE : UNDER_WAY)[type] })))
}
