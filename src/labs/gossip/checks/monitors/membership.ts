import { HANDLED, monitor, type ProcessId } from '../../../../kit/index.ts'
import type { Updates } from '../../protocol/messages.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Gossip } from '../../types.ts'
import { moveOf } from '../../view-model/subject.ts'
import { followJoin } from '../../view-model/newcomer.ts'
import type { GossipView, JoinTrail } from '../../view-model/view-types.ts'
import { changedBy } from './memory.ts'
import { addFalseAlarm, NO_FALSE_ALARMS } from '../../view-model/detection/false-alarms.ts'

/** Stateless: inspects the member list after each handler. */
export const noStrangers = monitor<Gossip>({
  name: 'No strangers',
  says: 'A member list never holds a server that never existed.',
  source: 'SWIM §4.2',
  on: HANDLED,
  watch(_memory, event, world) {
    const changed = changedBy(event, world)
    const stranger = changed?.self.touched.find((node) => !world.has(node))
    if (changed === null || stranger === undefined) return null
    return { text: `${changed.id} holds ${stranger}, which never existed`, nodes: [changed.id] }
  },
})

type Joins = Pick<GossipView, 'seatedAfter' | 'lastMove' | 'falseAlarms'> & { trail: JoinTrail | null }

/** A join is a push/pull, so this covers both the seed and the newcomer. */
export const joinSharesMembers = monitor<Gossip, Joins, Joins>({
  name: 'A join shares the members',
  says: 'After a join or any other push/pull, a server knows every member that its partner lists as alive.',
  source: 'memberlist memberlist.go, Join; state.go, mergeState',
  on: ['commanded', 'refused', 'invoked', 'noted', 'delivered', 'lost'],
  begin: () => ({ trail: null, seatedAfter: [], lastMove: null, falseAlarms: NO_FALSE_ALARMS }),
  shows: (memory) => ({ ...memory }),
  watch(memory, event, world) {
    memory.trail = followJoin(memory.trail, event, world)
    memory.falseAlarms = addFalseAlarm(memory.falseAlarms, event, world)
    if (event.type === 'commanded') memory.lastMove = moveOf(event.command, event.at)
    if (event.type === 'commanded' && event.command.type === 'join' && event.command.sideOf)
      memory.seatedAfter = [...memory.seatedAfter, [event.command.process.id, event.command.sideOf]]
    if (event.type !== 'delivered' || event.message.type !== 'PushPull') return null
    const { process: id, from } = event
    const self = world.state(event.process)
    if (self === null || !belongs(self)) return null
    for (const [node, { standing }] of self.members.news(event.message.members)) {
      if (standing === 'alive' && self.members.get(node) === undefined)
        return { text: `${id} does not know ${node}, although ${from} has listed it`, nodes: [id, from] }
    }
    return null
  },
})

/** Members reported dead in a push/pull become suspects, so that they can refute. */
export const pushPullOnlySuspects = monitor<Gossip>({
  name: 'Push/pull only suspects',
  says: 'A push/pull never marks a server dead: one that the partner reports dead becomes a suspect first.',
  source: 'memberlist state.go, mergeState',
  on: ['delivered'],
  watch(_memory, event, world) {
    const changed = changedBy(event, world)
    if (event.type !== 'delivered' || event.message.type !== 'PushPull' || changed === null) return null
    const { id, self } = changed
    const dead = self.touched.find((node) => self.members.get(node)?.standing === 'dead')
    if (dead === undefined) return null
    return { text: `${id} marks ${dead} dead in a push/pull with ${event.from}`, nodes: [id, dead] }
  },
})

/** A server refutes an accusation against its current incarnation with a higher one. */
export const accusedRefutes = monitor<Gossip>({
  name: 'The accused refutes',
  says: 'A server that hears itself called suspect or dead, and does not leave, is at once in a later incarnation than that.',
  source: 'SWIM §4.2',
  on: ['delivered'],
  watch(_memory, event, world) {
    const changed = changedBy(event, world)
    if (event.type !== 'delivered' || changed === null || !belongs(changed.self)) return null
    const { id, self } = changed
    const accused = accusation('updates' in event.message ? event.message.updates : [], id)
    if (self.incarnation > accused) return null
    return { text: `${id} hears that it is accused in incarnation ${accused} and stays in it`, nodes: [id, event.from] }
  },
})

/** The highest incarnation in which these updates accuse a server; −1 if they do not. */
function accusation(updates: Updates, id: ProcessId): number {
  let highest = -1
  for (const update of updates) {
    if ((update.type === 'suspect' || update.type === 'dead') && update.node === id)
      highest = Math.max(highest, update.incarnation)
  }
  return highest
}

const belongs = ({ phase }: ServerState): boolean => phase === 'member' || phase === 'joining'
