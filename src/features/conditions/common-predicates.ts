import { getOrInsert } from '../../base/collections/maps.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import { byPattern, type Predicate } from '../definition/parts/predicate.ts'
import { historyPredicates } from './history-predicates.ts'
import { lossPredicates } from './loss-predicates.ts'
import { siteCalled } from '../sites/own-names.ts'
import { serversAt, siteOf } from '../sites/sites.ts'

export const NO_VIOLATION = 'no violation'
export const VIOLATION = 'violation of MONITOR'

/** Whether it holds for this process, or for each server of this site. */
function each(world: World<LabTypes>, name: string, holds: (id: string) => boolean): boolean {
  const site = siteCalled(world, name)
  return site < 0 ? world.has(name) && holds(name) : serversAt(world, site).every(holds)
}

/** For the labs that have sites. */
export const isInSite = <T extends LabTypes>(): Predicate<T> => ({
  pattern: 'PROCESS is in SITE',
  says: 'It stands at this site.',
  holds: (world, [id = '', site]) => siteOf(world, id) === siteCalled(world, site),
})

/** Built-in predicates, available in every lab. */
const COMMON_PREDICATES: readonly Predicate<LabTypes>[] = byPattern({
  [NO_VIOLATION]: {
    says: 'No monitor has found its property broken so far, and each can still tell.',
    holds: (_world, _args, seen) => seen.violations.length === 0 && seen.undecided().length === 0,
  },
  [VIOLATION]: {
    says: 'This monitor has found its property broken; a name of several words stands in double quotes.',
    holds: (_world, [name], seen) => seen.violations.some((v) => v.monitor === name),
  },
  'PROCESS is up': {
    says: 'It runs.',
    takesSites: true,
    holds: (world, [name]) => each(world, name, (id) => world.status(id) === 'up'),
  },
  'PROCESS is down': {
    says: 'It has crashed and not restarted.',
    takesSites: true,
    holds: (world, [name]) => each(world, name, (id) => world.status(id) === 'down'),
  },
  'PROCESS is paused': {
    says: 'It is stopped; messages and timers wait.',
    takesSites: true,
    holds: (world, [name]) => each(world, name, (id) => world.status(id) === 'paused'),
  },
  'PROCESS is cut from PROCESS': {
    says: 'What the first sends does not reach the second.',
    takesSites: true,
    holds: (world, [from, to]) => each(world, from, (a) => each(world, to, (b) => world.isCut(a, b))),
  },
  'nothing is cut': {
    says: 'Every link is whole.',
    holds: (world) => world.cuts().length === 0,
  },
  'a message from PROCESS to PROCESS is held': {
    says: 'The message waits at the receiver until it is delivered by hand.',
    holds: (world, [from, to]) =>
      world.flights().some((flight) => flight.held && flight.from === from && flight.to === to),
  },
  'TYPE from PROCESS to PROCESS is held': {
    says: 'The same for messages of one type, such as AppendEntries.',
    holds: (world, [type, from, to]) =>
      world.flights().some((f) => f.held && f.message.type === type && f.from === from && f.to === to),
  },
  'NUMBER messages are held': {
    says: 'Exactly this many messages wait at their receivers.',
    holds: (world, [count]) => world.flights().filter(({ held }) => held).length === Number(count),
  },
})

/** The built-in predicates available in this lab. */
export function commonPredicatesOf(lab: AnyLab): readonly Predicate<LabTypes>[] {
  return getOrInsert(ofLabs, lab, () => {
    const own = new Set(lab.predicates.map(({ pattern }) => pattern))
    const ofHistory = lab.history === undefined ? [] : historyPredicates(lab.history)
    return [...COMMON_PREDICATES, ...lossPredicates(), ...ofHistory.filter(({ pattern }) => !own.has(pattern))]
  })
}

const ofLabs = new WeakMap<object, readonly Predicate<LabTypes>[]>()

/** The built-in predicates available in at least one of these labs. */
export function commonSentences(labs: readonly AnyLab[]): readonly Predicate<LabTypes>[] {
  const all = [...COMMON_PREDICATES, ...labs.flatMap(commonPredicatesOf)]
  return [...new Map(all.map((predicate) => [predicate.pattern, predicate])).values()]
}

/** `vacuous` for a sentence about all servers that are not down. */
export const noServerRuns = (world: Pick<World<LabTypes>, 'ids' | 'status'>): string | null =>
  world.ids('server').every((id) => world.status(id) === 'down') ? 'no server is running' : null
