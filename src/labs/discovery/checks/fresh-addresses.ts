import { type Event, type Micros, monitor, type World } from '../../../kit/index.ts'
import { addressOf, generationAt, previousGeneration } from '../protocol/rules.ts'
import type { Discovery, Note } from '../types.ts'
import { listOf } from '../view-model/states.ts'
import type { Outage, Ticks, Toll } from '../view-model/view-types.ts'

type W = World<Discovery>

const MOST_TICKS = 120
const MOST_RECENT = 60
const MOST_ADDRESSES = 24
const NO_TICKS: Ticks = { times: [], count: 0, last: 0 }
export const NO_TOLL: Toll = {
  outage: null,
  failed: NO_TICKS,
  network: null,
  served: NO_TICKS,
  lookups: NO_TICKS,
  checks: [],
  copies: [],
  piles: {},
  forwarded: {},
  dead: [],
}

/** It reports no violation, because no method can promise this. It measures what the latest death has cost. */
export const freshAddresses = monitor<Discovery, { toll: Toll }, Toll>({
  name: 'Fresh Addresses',
  says: 'No request goes to an address whose instance has died.',
  source: 'this lab',
  on: ['noted', 'crashed', 'started', 'sent', 'cut', 'mended'],
  begin: () => ({ toll: NO_TOLL }),
  shows: ({ toll }) => toll,
  unpromised: ({ toll }) => (toll.outage === null ? null : 'Every method needs time to notice a death.'),
  // The stage shows the failed requests, so the header needs no badge.
  unpromisedLabel: '',
  watch(memory, event, world) {
    memory.toll = follow(memory.toll, event, world)
    return null
  },
})

function follow(toll: Toll, event: Event<Discovery>, world: W): Toll {
  if (event.type === 'noted') return onNote(toll, event.note, event.process, world)
  if (event.type === 'sent') return onSent(toll, event, world)
  if (event.type === 'started') return event.process === toll.outage?.address ? mark(toll, 'endedAt', world) : toll
  if (event.type === 'cut') return { ...toll, network: { cutAt: event.at, healedAt: null } }
  if (event.type === 'mended') return { ...toll, network: toll.network && { ...toll.network, healedAt: event.at } }
  if (event.type !== 'crashed') return toll
  const durable = world.durable(event.process)
  if (durable?.kind === 'instance') return die(toll, addressOf(event.process, durable.generation), world)
  return world.ids('balancer').includes(event.process) ? die(toll, event.process, world) : toll
}

function onSent(toll: Toll, { message, process, to, at }: Extract<Event<Discovery>, { type: 'sent' }>, world: W): Toll {
  if (message.type === 'Request' && process === 'lb1')
    return { ...toll, forwarded: { ...toll.forwarded, [to]: (toll.forwarded[to] ?? 0) + 1 } }
  if (message.type === 'Reply' && message.result === 'ok' && to !== message.origin)
    return { ...toll, served: thinnedTick(toll.served, at) }
  if (message.type === 'CheckReply') {
    // Behind a load balancer, only its own checks decide.
    if (world.config.lookup === 'balancer' && to !== 'lb1') return toll
    const check = { at, address: message.address, passed: message.status === 'passing' }
    return { ...toll, checks: [...toll.checks.slice(1 - MOST_RECENT), check] }
  }
  if (message.type === 'Answer' && message.id < 0 && to === 'c1') {
    const copy = { at, addresses: message.rows.map(({ address }) => address) }
    return { ...toll, copies: [...toll.copies.slice(1 - MOST_RECENT), copy] }
  }
  const isLookup = message.type === 'Query' && message.id < 0 && world.config.lookup === 'dns'
  return isLookup ? { ...toll, lookups: tick(toll.lookups, at) } : toll
}

function onNote(toll: Toll, note: Note, id: string, world: W): Toll {
  switch (note.type) {
    case 'stopped':
      return die(toll, note.address, world)
    case 'started':
      return die(toll, addressOf(id, previousGeneration(generationAt(note.address))), world)
    case 'failed': {
      const pile = note.address !== null && { [note.address]: (toll.piles[note.address] ?? 0) + 1 }
      const piles = Object.fromEntries(Object.entries({ ...toll.piles, ...pile }).slice(-MOST_ADDRESSES))
      return { ...toll, failed: tick(toll.failed, world.now), piles }
    }
    case 'status':
    case 'removed': {
      const isNews = note.type !== 'status' || note.status === 'critical'
      const hasRegistry = world.config.lookup !== 'hardcoded' && world.config.lookup !== 'balancer'
      return isNews && hasRegistry && note.row.address === toll.outage?.address ? mark(toll, 'noticedAt', world) : toll
    }
    case 'list':
      return settle(toll, world)
    default:
      return toll
  }
}

const tick = ({ times, count }: Ticks, at: Micros): Ticks => ({
  times: count < MOST_TICKS ? [...times, at] : times,
  count: count + 1,
  last: at,
})

/** Keeps times from the whole period, so that a late gap still shows. */
function thinnedTick({ times, count }: Ticks, at: Micros): Ticks {
  const slotOf = (time = -Infinity) => Math.floor((time * 1.5 * MOST_TICKS) / (at + 1 - (times[0] ?? 0)))
  const kept = times.length < 2 * MOST_TICKS ? times : times.filter((time, i) => slotOf(time) !== slotOf(times[i - 1]))
  return { times: [...kept, at], count: count + 1, last: at }
}

function die(toll: Toll, address: string, world: W): Toll {
  if (toll.dead.includes(address)) return toll
  const outage = { address, diedAt: world.now, noticedAt: null, endedAt: null }
  // A load balancer returns at the same address.
  const dead = world.has(address) ? toll.dead : [...toll.dead, address].slice(-MOST_ADDRESSES)
  return settle({ ...toll, outage, dead, failed: NO_TICKS, served: NO_TICKS, lookups: NO_TICKS }, world)
}

const mark = (toll: Toll, field: keyof Pick<Outage, 'noticedAt' | 'endedAt'>, { now }: W): Toll =>
  toll.outage?.[field] === null ? { ...toll, outage: { ...toll.outage, [field]: now } } : toll

/** An outage lasts while any list has the address. A DNS answer may omit it by chance, and name it again. */
function settle(toll: Toll, world: W): Toll {
  const { outage } = toll
  if (outage === null || (world.has(outage.address) && outage.endedAt !== null)) return toll
  const isListed = [...world.ids('client'), ...world.ids('balancer')].some((id) =>
    listOf(world, id)?.list.some(({ address }) => address === outage.address),
  )
  return isListed ? { ...toll, outage: { ...outage, endedAt: null } } : mark(toll, 'endedAt', world)
}
