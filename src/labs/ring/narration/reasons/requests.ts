import { grounds, names, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import { acksNeeded, answersNeeded, isLastWrite, type RingConfig } from '../../protocol/config.ts'
import { levelOf } from '../../protocol/levels.ts'
import { distinct, heardBy } from '../../protocol/quorum.ts'
import type { Request, ServerState } from '../../protocol/state.ts'
import type { Ring } from '../../types.ts'
import {
  type Declared,
  copyOf,
  heldText,
  includes,
  moving,
  openRequest,
  type RingHandled,
  type RingStanding,
  suspicion,
  version,
} from './facts.ts'

const { has, trigger } = grounds

/** `W = 2`, or the level. */
const settingOf = (config: RingConfig, type: Request['type']): string =>
  type === 'get'
    ? levelOf(config, 'r') || `R = ${answersNeeded(config)}`
    : levelOf(config, 'w') || `W = ${acksNeeded(config)}`

const quorumOf = (id: string, { asked }: Request, counted: readonly ProcessId[], isMet: boolean) =>
  grounds.quorum<Ring, ServerState>({
    members: distinct([...asked.map(({ server }) => server), ...counted]),
    counted,
    isMet,
    since: openRequest(id),
    asks: (message) => (message.type === 'ReadReplica' || message.type === 'WriteReplica') && message.request === id,
    answers: (message) =>
      (message.type === 'ReplicaValue' || message.type === 'ReplicaStored') && message.request === id,
  })

/** The answers that a request has had. */
export const answersTo = (id: string, request: Request) =>
  quorumOf(
    id,
    request,
    request.asked.map(({ server }) => server),
    true,
  )

/** A request that a handler has answered. Null if the same handler began and ended it. */
const requestIn = ({ before, after }: RingHandled, operation: string) =>
  [...after.open, ...before.open].find(([, request]) => request.operation === operation)

export function waitingRequest(on: ProcessId, config: RingConfig, id: string, request: Request): RingStanding {
  const heard = heardBy(request)
  return {
    on,
    question: `Why has ${who(on)} not answered ${who(request.client)}?`,
    label: `only ${heard.length}`,
    says: `${who(on)} has ${heard.length === 1 ? '1 answer' : `${heard.length} answers`}, and waits for ${settingOf(config, request.type)}.`,
    grounds: [quorumOf(id, request, heard, false)],
    delays: request.operation,
    isRoutine: true,
  }
}

export const sends: Declared['sends'] = {
  PutReply({ operation, acks }, handled) {
    const { self, config } = handled
    const found = requestIn(handled, operation)
    return {
      question: `Why did ${who(self)} confirm the write?`,
      label: `confirmed (${settingOf(config, 'put')})`,
      says: `The write is confirmed once ${names(acks)} ${acks[1] ? 'have' : 'has'} it, which is enough for ${settingOf(config, 'put')}.`,
      grounds: [found ? quorumOf(...found, acks, true) : trigger],
    }
  },
  GetReply({ operation, from, versions }, handled) {
    const { self, config, scene, trigger: event } = handled
    const found = requestIn(handled, operation)
    const key = found?.[1].key ?? (event.type === 'delivered' && 'key' in event.message ? event.message.key : '')
    const copyOn = (id: ProcessId) => {
      const state = scene.stateOf(id)
      return state && copyOf(config, state, key)
    }
    const sources = versions.siblings.map((it) =>
      has(
        version(config, key, it),
        from.find((id) => includes(copyOn(id), it)),
      ),
    )
    const choice = versions.siblings[1] ? 'all values that no other replaces: ' : from[1] ? 'the newest value: ' : ''
    return {
      question: `Why did ${who(self)} return ${heldText(versions)}?`,
      label: `answered (${settingOf(config, 'get')})`,
      says: `The read hears from ${names(from)}, which is enough for ${settingOf(config, 'get')}. It returns ${choice}${heldText(versions)}.`,
      grounds: [found ? quorumOf(...found, from, true) : trigger, ...sources.slice(0, 2)],
    }
  },
  Refusal({ operation, unavailable }, handled) {
    const { self, config, before, waited, scene } = handled
    const found = requestIn(handled, operation)
    const question = `Why did ${who(self)} refuse the request?`
    if (unavailable) {
      const down = [...before.suspects.keys()]
      const says = `${who(self)} holds ${names(down) || 'too few owners'} down. ${unavailable.level} needs ${unavailable.need} owners and has ${unavailable.alive}, so it does not even try.`
      return {
        question,
        label: 'Unavailable',
        says,
        grounds: [grounds.away(...down), trigger, down[0] !== undefined && has(suspicion(down[0]))],
      }
    }
    if (found === undefined) return null
    const [id, request] = found
    const heard = heardBy(request)
    const rejoining = scene.world.ids('server').filter((one) => scene.stateOf(one)?.moving?.type === 'join')
    const absent = rejoining[0] && request.type === 'get' ? ` A server that is joining answers no reads.` : ''
    const says = `After ${waited}, ${heard[0] ? 'only ' : ''}${names(heard)} ${heard[1] ? 'have' : 'has'} answered. That is too few for ${settingOf(config, request.type)}, so ${who(self)} gives up.${absent}`
    return {
      question,
      label: `only ${heard.length}`,
      says,
      grounds: [quorumOf(id, request, heard, false), ...rejoining.map((one) => has(moving, one))],
    }
  },
}

export const requestNotes: Declared['notes'] = {
  wrote({ key, version: made, beside }, { self, config, after }) {
    const fact = version(config, key, made)
    const rivals =
      copyOf(config, after, key)?.siblings.filter((one) => !includes({ clock: {}, siblings: [made] }, one)) ?? []
    if (beside === 0 || rivals[0] === undefined) {
      const stamp = isLastWrite(config) ? ' stamps it with its own clock, and' : ''
      return {
        question: `Why did ${who(self)} write ${fact.name}?`,
        label: 'writes',
        says: `${who(self)} takes ${fact.name},${stamp} sends it to the owners.`.replace(', sends', ' and sends'),
        isRoutine: true,
      }
    }
    return {
      question: `Why did ${key} get siblings on ${who(self)}?`,
      label: 'keeps both',
      says: `The writer of ${fact.label} had not read ${heldText({ clock: {}, siblings: rivals })}, so its write replaces nothing. ${who(self)} keeps both.`,
      grounds: [trigger, has(version(config, key, rivals[0]))],
      card: [valueRow(key, heldText(copyOf(config, after, key)), 'decides')],
      key,
    }
  },
  passedOn: ({ key, to }, { self }) => ({
    question: `Why did ${who(self)} pass the write on to ${who(to)}?`,
    label: 'no owner',
    says: `${who(self)} does not own ${key}, so it passes the write on to ${who(to)}.`,
    key,
    isRoutine: true,
  }),
  suspects: ({ server }, { self, trigger: event }) => ({
    question: `Why did ${who(self)} mark ${who(server)} unreachable?`,
    label: `${who(server)} is silent`,
    says: `${who(self)} has no answer from ${who(server)} in time, and marks it unreachable.`,
    grounds: [event.type === 'expired' && event.awaits !== null ? trigger : grounds.away(server)],
    about: [server],
    series: `suspects ${server}`,
  }),
}
