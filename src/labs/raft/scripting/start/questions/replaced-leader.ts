import { type Lab, listOf, MS, playTrial } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { readServer } from '../read.ts'
import {
  campaign,
  cut,
  delay,
  depose,
  nextTerm,
  type Question,
  quiet,
  sidesOf,
  startedServers,
  timeout,
  write,
} from './moves.ts'

export const replacedLeader = (lab: Lab<Raft>): Question => ({
  label: 'Can a replaced leader still commit?',
  fields: [{ name: 'successor', label: 'Successor', says: 'The server that replaces the leader.', example: 'n2' }],
  answer(given, start, context) {
    const field = given.field('successor')
    const servers = startedServers(start, context.servers)
    const successor = readServer(field, start, context.servers)
    const { first, near, far } = sidesOf(servers, [successor]) ?? field.refuse('this takes at least three servers')
    const old = first.id
    const late = near.slice(1)
    // With three servers, it is the successor's own answer that comes late.
    const slow = late.length > 0 ? late.map((id) => delay(old, id, 140)) : [delay(successor, old, 140)]
    const { run, notes, violations } = playTrial(
      lab,
      quiet(context),
      {
        0: [...depose(start), ...campaign(first, nextTerm(servers))],
        205: [cut(near, far), ...slow, write(old, 1)],
        250: [...near.map((id) => delay(successor, id, 400)), timeout(successor)],
      },
      900,
    )
    const won = notes.find(({ process, note }) => process === successor && note.type === 'becameLeader')
    const commit =
      won && notes.find(({ at, process, note }) => at > won.at && process === old && note.type === 'committed')
    return [
      {
        title: `Can ${old} commit after ${successor} has won?`,
        text:
          won && commit && violations.length === 0
            ? `Yes, and it is harmless. ${old} leads, and copies a write to ${successor}. At ${won.at / MS} ms ${successor} wins the next term with ${listOf(far)}. At ${commit.at / MS} ms a late answer completes the majority of ${old}, which commits. Both majorities share a server that had the entry before it voted, so the winner has it too.`
            : 'Not in the run that was tried, which proves nothing. Try equal logs.',
        trials: [{ label: 'Play it', run }],
      },
    ]
  },
})
