import { formatDuration, grounds, listOf, names, valueRow, who } from '../../../../kit/index.ts'
import type { Version } from '../../protocol/store/versions.ts'
import { answersTo } from './requests.ts'
import {
  type Declared,
  copyOf,
  heldText,
  hint,
  hintsIn,
  includes,
  moving,
  type RingHandled,
  valueText,
  version,
} from './facts.ts'

const { has, lacks, trigger, away } = grounds

const keysText = (keys: readonly string[]): string => listOf(keys, { max: 3 })

/** The version of a key that a handler has added to its server's copy. */
function gained({ config, before, after }: RingHandled, key: string): Version | undefined {
  return copyOf(config, after, key)?.siblings.find((one) => !includes(copyOf(config, before, key), one))
}

export const copyNotes: Declared['notes'] = {
  keepsHint({ key, server }, { self, config, after, trigger: event }) {
    const it = hintsIn(config, after, key)
      .find(({ owner }) => owner === server)
      ?.versions.siblings.at(-1)
    const isStandIn = event.type === 'delivered' && event.message.type === 'WriteReplica'
    return {
      question: `Why did ${who(self)} keep a hint for ${who(server)}?`,
      label: `hint for ${who(server)}`,
      says: `${who(server)} owns ${key}, but does not answer. ${who(self)} ${isStandIn ? 'stands in, and ' : ''}keeps the write for it as a hint.`,
      grounds: [it && lacks(version(config, key, it), server), away(server), isStandIn && trigger],
      makes: hint(config, key, server),
      key,
      about: [server],
    }
  },
  repaired({ key, servers: [server = '', ...others] }, { self, config, tests, scene, before }) {
    const newest = tests.flatMap(([rule, , values]) => (rule === 'get.repair' ? values.versions : [])).at(0)
    const state = scene.stateOf(server)
    const old = server === self ? null : state && copyOf(config, state, key)
    const read = [...before.open].findLast(([, request]) => request.type === 'get' && request.key === key)
    const it = newest?.siblings.find((one) => !includes(old, one))
    return {
      question: `Why did ${who(self)} repair ${key} on ${names([server, ...others])}?`,
      label: `repairs ${who(server)}`,
      says: `The answers to a read differ: ${names([server, ...others])} lacked ${heldText(newest ?? null)}. So ${who(self)} repairs ${others[0] ? 'those copies' : 'that copy'}.`,
      grounds: [it && lacks(version(config, key, it), server), read && answersTo(...read)],
      sends: (message) => message.type === 'WriteReplica' && message.repair,
      key,
      about: [server, ...others],
    }
  },
  healed({ from, keys }, handled) {
    const { self, config } = handled
    const [key = ''] = keys
    const it = gained(handled, key)
    return {
      question: `Why did ${who(self)} get ${keysText(keys)} by anti-entropy?`,
      label: 'anti-entropy',
      says: `${who(self)} and ${who(from)} compare their copies from time to time. They differ, so ${who(self)} takes ${it ? version(config, key, it).name : 'what it lacks'}.`,
      grounds: [it && lacks(version(config, key, it)), it && has(version(config, key, it))],
      key,
    }
  },
  overruled({ key, lost, by }, { self, config, scene }) {
    const stamp = (it: Version) => `stamped ${formatDuration(Math.round(it.stamp / 1000) * 1000)}`
    const why =
      lost.stamp === by.stamp
        ? 'the stamps are equal, and the greater value wins'
        : 'the higher timestamp wins, whichever write came later'
    return {
      question: `Why did ${who(self)} drop ${valueText(lost)} for ${valueText(by)}?`,
      label: `drops ${valueText(lost)}`,
      says: `${who(self)} keeps “${valueText(by)}” and drops “${valueText(lost)}”: ${why}.`,
      grounds: [
        has(version(config, key, by)),
        grounds.clock(...scene.world.ids('server')),
        trigger,
        has(version(config, key, lost)),
      ],
      card: [valueRow(valueText(by), stamp(by), 'decides'), valueRow(valueText(lost), stamp(lost), 'struck')],
      key,
      series: `drops ${key} ${lost.stamp}`,
    }
  },
  droppedCopies: ({ keys }, { self }) => ({
    question: `Why did ${who(self)} drop ${keysText(keys)}?`,
    label: 'drops its copy',
    says: `${who(self)} no longer owns ${keysText(keys)}, and every owner has confirmed its own copy.`,
    key: keys[0],
  }),
  joining: (_, { self }) => ({
    question: `Why is ${who(self)} joining?`,
    label: 'announces itself',
    says: `${who(self)} announces its place on the ring.`,
    isRoutine: true,
  }),
  leaving: (_, { self }) => ({
    question: `Why is ${who(self)} leaving?`,
    label: 'announces it',
    says: `${who(self)} announces that it leaves.`,
    isRoutine: true,
  }),
  joined: ({ keys }, { self }) => ({
    question: `Why did keys move to ${who(self)}?`,
    label: 'has joined',
    says: `Every member has sent ${who(self)} the keys of its part of the ring, ${keys} in all. Only now does it own them.`,
    grounds: [trigger, has(moving)],
  }),
  left: (_, { self }) => ({
    question: `Why did ${who(self)}’s keys move?`,
    label: 'has left',
    says: `The next owners have confirmed all of ${who(self)}’s keys, so it may leave.`,
    grounds: [trigger, has(moving)],
  }),
  moved: (_, { self }) => ({
    question: `Why did ${who(self)} take a new place on the ring?`,
    label: 'has moved',
    says: `The keys that change owner have been handed over, so ${who(self)} takes its new place.`,
    grounds: [trigger, has(moving)],
  }),
  repairFailed: ({ server }, { self }) => ({
    question: `Why did ${who(self)}’s repair fail?`,
    label: 'repair fails',
    says: `A repair needs every owner, and ${who(server)} does not answer.`,
    grounds: [trigger, away(server)],
  }),
}

const TRANSFERS = {
  join: 'lies on its part of the ring now',
  leave: 'passes to it from a server that gives up its place',
  copies: 'needs more copies, and it is the next server on the ring',
  leftover: 'belongs to it, and a former owner still had it',
}

export const copyRules: Declared['rules'] = Object.fromEntries(
  (['merge.later', 'merge.newer', 'merge.concurrent'] as const).map((rule) => [rule, arrival]),
)

/** A copy that arrives late, or that meets a concurrent one. */
function arrival({ key }: { key: string }, handled: RingHandled) {
  const { self, config, before, after, trigger: event } = handled
  const it = gained(handled, key)
  if (it === undefined || event.type !== 'delivered') return null
  const { message, from } = event
  const fact = version(config, key, it)
  const common = { key, about: [from] }
  const rival = copyOf(config, after, key)?.siblings.find((one) => includes(copyOf(config, before, key), one))
  if (rival)
    return {
      ...common,
      question: `Why did ${key} get siblings on ${who(self)}?`,
      label: 'keeps both',
      says: `Neither writer had seen the other’s value, so neither write replaces the other. ${who(self)} keeps both.`,
      grounds: [has(fact), has(version(config, key, rival))],
      card: [valueRow('has', valueText(rival)), valueRow('gets', valueText(it))],
      series: `siblings ${key}`,
    }
  if (message.type !== 'HandOff') return null
  if (message.why === 'hint')
    return {
      ...common,
      question: `Why did ${who(self)} get ${fact.name} late?`,
      label: 'gets the hint',
      says: `${who(from)} can reach ${who(self)} again, and hands its hint over.`,
      grounds: [has(hint(config, key, self), from), has(fact)],
    }
  return {
    ...common,
    question: `Why did ${who(self)} get ${key}?`,
    label: `gets ${key}`,
    says: `${who(self)} gets ${key}, which ${TRANSFERS[message.why]}.`,
    grounds: [trigger, has(moving, message.why === 'leave' ? from : self)],
    series: `${self} gets keys`,
  }
}

const off = ({ self }: RingHandled, rule: string) => `${who(self)} should ${rule}, but that rule is off.`
const tested = ({ tests }: RingHandled, ...ids: string[]) => tests.some(([rule]) => ids.includes(rule))
const fired = ({ tests }: RingHandled, ...ids: string[]) =>
  tests.some(([rule, hasFired]) => hasFired && ids.includes(rule))

export const mistakes: Declared['mistakes'] = {
  weakQuorum: (one) => fired(one, 'get.quorum', 'put.quorum') && off(one, 'wait for R or W answers'),
  quorumIsLinearizable: (one) =>
    fired(one, 'get.quorum') && `${who(one.self)} returns what it found, and does not first store it on W owners.`,
  lastWriteIsSafe: ({ notes }) =>
    notes.some(({ type }) => type === 'overruled') && 'Last write wins drops a write that was confirmed.',
  noHealing: (one) => fired(one, 'put.quorum', 'get.quorum') && off(one, 'repair the copies that fall behind'),
  moduloPlacement: (one) =>
    one.notes.some(({ type }) => type === 'joining' || type === 'joined' || type === 'left') &&
    'Keys are placed by their hash modulo the number of servers, and not on the ring.',
  tokensNotServers: (one) => fired(one, 'put.quorum') && off(one, 'count each server only once'),
  clocksPerServer: (one) => tested(one, 'put.vector') && off(one, 'give each write a dot of its own'),
  noTombstones: (one) => tested(one, 'put.tombstone') && off(one, 'store a tombstone'),
  dropHints: (one) => tested(one, 'hint.keep') && off(one, 'keep the hint that it confirms'),
  confirmBeforeDisk: (one) => tested(one, 'put.confirm') && off(one, 'confirm only what is on its disk'),
  lastArrivalWins: (one) => tested(one, 'put.store') && off(one, 'compare the versions before it overwrites'),
}
