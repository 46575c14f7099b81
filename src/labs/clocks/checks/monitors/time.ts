import {
  type Event,
  formatDuration,
  type Micros,
  monitor,
  type ProcessId,
  who,
  type World,
} from '../../../../kit/index.ts'
import { roughly } from '../../narration/labels.ts'
import { isChained } from '../../protocol/config.ts'
import type { Clocks } from '../../types.ts'
import { countedEvent, hardwareAhead } from '../../view-model/observe.ts'

/** Processes whose clock was set wrong. NTP's guarantees do not cover them. */
type Wrong = Set<ProcessId>

/** RFC 5905: the largest drift that NTP assumes. */
const WANDER_PPM = 15

function learn(wrong: Wrong, event: Event<Clocks>, world: World<Clocks>): void {
  if (event.type !== 'adjusted') return
  const { offset, driftPpm } = world.clock(event.process)
  const servers = world.ids('time')
  const isServer = servers.includes(event.process)
  // In a chain, a server below stratum 1 corrects its own clock, but passes on what a wrong server above it says.
  const below = isServer && isChained(world.config) ? servers.slice(servers.indexOf(event.process) + 1) : []
  const hasReceiver = isServer && (!isChained(world.config) || event.process === servers[0])
  if (Math.abs(driftPpm) > WANDER_PPM || (hasReceiver && (offset !== 0 || driftPpm !== 0)))
    for (const id of [event.process, ...below]) wrong.add(id)
}

const remembers = {
  on: ['noted', 'adjusted'] as const,
  begin: (): Wrong => new Set(),
  copy: (wrong: Wrong): Wrong => new Set(wrong),
}

const off = (by: Micros): string => formatDuration(roughly(Math.abs(by)))

export const truthInside = monitor<Clocks, Wrong>({
  ...remembers,
  name: 'Truth Inside',
  says: 'If a time server is right, the true time lies within the interval that a friend gets from its answer.',
  source: 'RFC 5905 §11.2',
  watch(wrong, event, world) {
    learn(wrong, event, world)
    if (event.type !== 'noted' || event.note.type !== 'sampled') return null
    const { server, sample, distance } = event.note
    if (wrong.has(server) || wrong.has(event.process)) return null
    const error = sample.ahead + hardwareAhead(world, event.process)
    if (Math.abs(error) <= distance) return null
    const text = `${who(event.process)} is ${off(error)} wrong about the time of ${server}, but claims an error of at most ${off(distance)}`
    return { text, nodes: [event.process, server] }
  },
})

export const liarsOutvoted = monitor<Clocks, Wrong>({
  ...remembers,
  name: 'Liars Are Outvoted',
  says: 'While most of the time servers that answer are right, a friend does not set its clock wrong.',
  source: 'Marzullo 1984; RFC 5905 §11.2.1',
  watch(wrong, event, world) {
    learn(wrong, event, world)
    if (event.type !== 'noted' || event.note.type !== 'corrected' || world.config.sync === 'single') return null
    const { answered, ahead, distance } = event.note
    const liars = answered.filter((server) => wrong.has(server))
    if (2 * liars.length >= answered.length || wrong.has(event.process)) return null
    const error = ahead + hardwareAhead(world, event.process)
    // Both the true time and the majority's intersection are within `distance` of a correct server.
    if (Math.abs(error) <= 2 * distance) return null
    const text = `${who(event.process)} sets its clock ${off(error)} wrong, though only ${liars.length} of ${answered.length} time servers are wrong`
    return { text, nodes: [event.process, ...liars] }
  },
})

export const durationsNotNegative = monitor<Clocks>({
  name: 'Durations Are Not Negative',
  says: 'A measured duration is never negative, even if a clock is set back.',
  source: 'golang/go#12914',
  on: ['noted'],
  watch(_memory, event) {
    if (event.type !== 'noted' || event.note.type !== 'answered' || event.note.took >= 0) return null
    const { by, took } = event.note
    return {
      text: `${who(event.process)} measures a reply from ${who(by)} after −${off(took)}`,
      nodes: [event.process, by],
    }
  },
})

/** The highest time that each friend's own clock has shown. */
type Highest = Map<ProcessId, Micros>

function show(highest: Highest, process: ProcessId, shown: Micros): Micros {
  const most = Math.max(highest.get(process) ?? shown, shown)
  highest.set(process, most)
  return most
}

export const stampsStayNear = monitor<Clocks, Highest>({
  name: 'Stamps Stay Near',
  says: 'A hybrid stamp is at most maxOffset ahead of what the friend’s own clock has shown.',
  source: 'Kulkarni et al. 2014, corollary 1; cockroachdb/cockroach#7326',
  on: ['noted', 'started'],
  begin: () => new Map(),
  watch(highest, event, world) {
    if (event.type === 'started') show(highest, event.process, event.at + hardwareAhead(world, event.process))
    const happened = countedEvent(event, world)
    if (event.type !== 'noted' || happened === null) return null
    const { process } = event
    const { wall, hybrid } = happened
    const ahead = hybrid.l - show(highest, process, wall)
    if (ahead <= world.config.maxOffset) return null
    return { text: `${who(process)} gives out a hybrid stamp ${off(ahead)} ahead of its own clock`, nodes: [process] }
  },
})
