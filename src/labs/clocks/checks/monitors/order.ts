import { brokenByLie, monitor, who } from '../../../../kit/index.ts'
import { compareHybrid, compareVectors } from '../../protocol/logical-clocks.ts'
import type { Clocks } from '../../types.ts'
import { beginOrder, copyOrder, eventName, happenedBefore, learnOrder, LEARNS, type TrueOrder } from './true-order.ts'

const remembers = { source: '', on: LEARNS, begin: beginOrder, copy: copyOrder }

/** Judged before the Clock Condition, which a repeated stamp breaks too. */
export const stampsRise = monitor<Clocks, TrueOrder>({
  ...remembers,
  name: 'Stamps Rise',
  says: 'A friend gives each of its events a higher Lamport number and a higher hybrid stamp than all before, also after a crash.',
  source: 'Kulkarni et al. 2014, theorem 1; twitter-archive/snowflake#6',
  unpromised: ({ lie }) => lie,
  watch(memory, event, world) {
    memory.lie ??= brokenByLie(event, world)
    const learnt = learnOrder(memory, event, world)
    const earlier = learnt?.before.find(({ friend }) => friend === learnt.placed.friend)
    if (learnt === null || earlier === undefined || memory.lie !== null) return null
    const a = earlier.event
    const b = learnt.placed.event
    if (a.lamport < b.lamport && compareHybrid(a.hybrid, b.hybrid) < 0) return null
    const { friend } = learnt.placed
    return {
      text: `${who(friend)} numbers an event ${b.lamport}, and the one before it has ${a.lamport}`,
      nodes: [friend],
    }
  },
})

export const clockCondition = monitor<Clocks, TrueOrder>({
  ...remembers,
  name: 'Clock Condition',
  says: 'If one event happened before another, its Lamport number is lower.',
  source: 'Lamport 1978',
  watch(memory, event, world) {
    const learnt = learnOrder(memory, event, world)
    const wrong = learnt?.before.find((placed) => placed.event.lamport >= learnt.placed.event.lamport)
    if (learnt === null || wrong === undefined) return null
    const text = `${eventName(wrong)} has the number ${wrong.event.lamport} and happened before ${eventName(learnt.placed)}, which has ${learnt.placed.event.lamport}`
    return { text, nodes: [wrong.friend, learnt.placed.friend] }
  },
})

const TRUTH = { before: 'happened before', concurrent: 'neither happened before nor after' }
const SAID = { before: 'before', after: 'after', equal: 'that they are one', concurrent: 'neither' }

/** Each event is compared with this many recent events of each friend. */
const COMPARED = 3

export const exactOrder = monitor<Clocks, TrueOrder>({
  ...remembers,
  name: 'Exact Order',
  says: 'The vector clock of one event is below that of another exactly if it happened before it.',
  source: 'Fidge 1988; Mattern 1989',
  watch(memory, event, world) {
    const placed = learnOrder(memory, event, world)?.placed
    if (placed === undefined) return null
    for (const events of memory.events.values()) {
      for (const other of events.slice(-COMPARED)) {
        if (other === placed) continue
        const said = compareVectors(other.event.vector, placed.event.vector)
        const truth = happenedBefore(other, placed) ? 'before' : 'concurrent'
        if (said === truth) continue
        const text = `${eventName(other)} ${TRUTH[truth]} ${eventName(placed)}, and their vectors say ${SAID[said]}`
        return { text, nodes: [other.friend, placed.friend] }
      }
    }
    return null
  },
})
