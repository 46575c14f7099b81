import { grounds, who } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import type { ClientReply } from '../../protocol/messages.ts'
import type { ServerState } from '../../protocol/state.ts'
import { votersOf } from '../../protocol/voters.ts'
import { resultText } from '../labels.ts'
import {
  type Declared,
  applied,
  entry,
  entryWords,
  keyOf,
  leaderKnown,
  leads,
  type RaftClaim,
  type RaftHandled,
  term,
} from './facts.ts'
import { commit } from './logs.ts'
import { readContacts, votes } from './quorums.ts'
import { leaderIn } from './standing.ts'

const { has, lacks, trigger } = grounds

/** The last write of a key up to an index. */
export const lastWrite = ({ log }: ServerState, key: string | undefined, upTo: number): Entry | undefined =>
  log.slice(0, upTo).findLast((one) => keyOf(one) === key && one.command.type !== 'get')

function readAnswer({ served, serial, result }: ClientReply, handled: RaftHandled): RaftClaim {
  const { self, before, after, trigger: event } = handled
  const request = event.type === 'delivered' && event.message.type === 'ClientRequest' ? event.message : undefined
  const pending = before.reads.find((read) => read.serial === serial && !after.reads.includes(read))
  const key =
    request && 'key' in request.command
      ? request.command.key
      : (pending ?? before.parked.find((read) => read.serial === serial))?.key
  const write = lastWrite(after, key ?? undefined, served.index)
  const value = write && has(applied(write))
  const newer = leaderIn(handled.scene)
  const rival = newer && newer.state.currentTerm > after.currentTerm && has(leads(newer.state.currentTerm), newer.id)
  const unaware = rival ? `${who(self)} has not heard that ${who(newer.id)} leads now. ` : ''
  const answers = `${who(self)} answers “${resultText(result)}”`
  const common = { question: `Why did ${who(self)} answer “${resultText(result)}”?` }
  if (served.mode === 'dirty')
    return {
      ...common,
      label: 'asks nobody',
      says: `${unaware}${answers} from its own data, and asks nobody.`,
      grounds: [rival, trigger, !rival && value],
    }
  if (served.mode === 'lease')
    return {
      ...common,
      label: 'trusts its lease',
      says: `${unaware}By its clock, its lease still holds, so ${answers}.`,
      grounds: [rival, grounds.clock(self), trigger, !rival && value],
    }
  if (pending === undefined)
    return {
      ...common,
      label: 'has caught up',
      says: `${answers}, once it has applied all that the leader had committed.`,
      grounds: [trigger, value],
    }
  const { count, ground } = readContacts(self, after, pending)
  return {
    ...common,
    label: `still leads: ${count}`,
    says: `${count} servers confirm that it still leads, so ${answers}.`,
    grounds: [ground(true), value],
  }
}

export const requestSends: Declared['sends'] = {
  ClientReply(reply, handled) {
    const { after, tests } = handled
    if (reply.served.mode !== 'log') return readAnswer(reply, handled)
    const asked = after.log.at(reply.served.index - 1)
    const top = tests.some(([rule]) => rule === 'commit.advance') ? after.log.at(after.commitIndex - 1) : undefined
    return asked && top && commit(handled, top, asked)
  },
  NotLeader({ leaderHint }, { self, after, scene: { world } }) {
    const common = { question: `Why did ${who(self)} refuse the request?`, isRoutine: leaderHint !== null }
    if (leaderHint !== null)
      return { ...common, label: 'not the leader', says: `${who(self)} does not lead, and names ${who(leaderHint)}.` }
    if (after.role === 'leader')
      return { ...common, label: 'hands over', says: `${who(self)} is handing over, and takes no requests.` }
    const voters = votersOf(after)
    const reached = voters.filter((id) => world.has(id) && world.status(id) === 'up' && !world.isCut(self, id))
    const need = Math.floor(voters.length / 2) + 1
    if (reached.length < need)
      return {
        ...common,
        label: `${reached.length} of ${voters.length}, needs ${need}`,
        says: `${who(self)} knows no leader. It reaches ${reached.length} of ${voters.length} voters, and an election needs ${need}.`,
        grounds: [grounds.away(...voters), after.role !== 'follower' && votes(self, after).ground(false)],
      }
    return {
      ...common,
      label: 'knows no leader',
      says: `${who(self)} does not lead, and knows no leader.`,
      grounds: [after.currentTerm > 0 && has(term(after.currentTerm)), lacks(leaderKnown)],
    }
  },
}

export const requestRules: Declared['rules'] = {
  'request.append': (it, { self }) => ({
    question: `Why did ${who(self)} log ${entryWords(it)}?`,
    label: `logs entry ${it.index}`,
    says: `${who(self)} logs ${entryWords(it)} as entry ${it.index}, and sends it to the others.`,
    isRoutine: true,
  }),
  'request.serial'({ client }, { self, after }) {
    const earlier = after.log.at((after.store.sessions.get(client)?.index ?? 0) - 1)
    return {
      question: `Why did ${who(self)} not apply ${who(client)}’s request again?`,
      label: 'knows this request',
      says: `The retry has the same serial number. ${who(self)} has applied that request, so it only repeats the answer.`,
      grounds: [trigger, earlier && has(entry(earlier))],
      about: [client],
    }
  },
}

export const requestNotes: Declared['notes'] = {
  askedAgain: ({ from, to }, { self, waited }) => ({
    question: `Why did ${who(self)} try again?`,
    label: 'tries again',
    says: `${who(self)} has no result from ${who(from)} after ${waited}, and sends the same request to ${who(to)}.`,
  }),
}
