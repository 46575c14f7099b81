import { between, type Reason, who, type WrongCase } from '../../../kit/index.ts'
import { newestCluster } from '../checks/monitors/memory.ts'
import type { ReadMode } from '../protocol/messages.ts'
import type { Raft } from '../types.ts'
import { operationText, plainText, resultText } from './labels.ts'
import { serverState } from '../view-model/observe.ts'

/** Explains a stale read or a lost write: what the leader did, and what the other server did not know. */
export function whyWrong(found: WrongCase<Raft>): readonly Reason[] | null {
  const { answer, asked, other, then } = found
  const forced = answer.promise === 'allowed' && newestCluster(then)
  if (forced)
    return [
      {
        text: `A new cluster was forced from ${who(forced.founder)}, with only what it knew to be committed.`,
        about: [forced.founder],
        because: [found.event.seq],
      },
      { text: 'The old and the new cluster share no later write.' },
    ]
  if (answer.verdict === 'lost') return whyLost(found)
  if (asked.outcome.type !== 'ok' || other?.outcome.type !== 'ok') return null
  const { from: reader, served } = asked.outcome
  const { from: leader, served: newer, result } = other.outcome
  const { command } = other.what
  const saved = `saved ${command.type === 'put' ? command.value : plainText(operationText(other.what))}`
  const did = result.type === 'value' ? `told ${who(other.client)} ${resultText(result)}` : saved
  const hasWon = newer.term > served.term && result.type !== 'value'
  const because = (leader === reader ? null : between(then, leader, reader))?.because ?? []
  const missed = leader === reader ? 'had not applied that again yet' : 'had not heard of that'
  return [
    { text: hasWon ? `${who(leader)} won term ${newer.term} and ${did}.` : `${who(leader)} ${did}.`, because },
    { text: `${who(reader)} ${missed}, and ${ANSWERED[served.mode]}.`, about: [reader] },
  ]
}

const ANSWERED: Record<ReadMode, string> = {
  dirty: 'answered from its own copy',
  lease: 'answered from its own copy because its clock said that its lease still held',
  readIndex: 'answered before it knew what was committed',
  followerRead: 'answered as of an index that was too old',
  log: 'answered from a log that lacks it',
}

function whyLost({ asked: { outcome, what }, event, then }: WrongCase<Raft>): Reason[] | null {
  if (outcome.type !== 'ok' || !('process' in event)) return null
  const { from, served } = outcome
  const leader = event.type === 'completed' ? null : event.process
  const servers = then.ids('server')
  const holders = servers.filter((id) => serverState(then, id)?.log.at(served.index - 1)?.term === served.term)
  const because = [...(between(then, from, leader ?? from)?.because ?? []), event.seq]
  const had = `${holders.length} of ${servers.length} servers had it`
  return [
    { text: `${who(from)} confirmed ${plainText(operationText(what))} when ${had}.`, about: holders, because },
    { text: `${who(leader ?? 'Another server')} won a later term without it, and the leader’s log wins.` },
  ]
}
