import { castName, type Micros, type Sentence } from '../../../kit/index.ts'
import { valueIn } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import type { AnswerView, GossipView } from '../view-model/view-types.ts'

export const readIn = ({ details }: Sentence) =>
  details?.type === 'read' ? (details as { type: 'read' } & Omit<AnswerView, 'at' | 'isWrite'>) : null

/** The write or read of Ada or Ben that an event line tells. */
export function requestIn(line: Sentence & { at: Micros }, { lostWrites }: GossipView) {
  const action = line.action as Gossip['action'] | undefined
  if (action?.type === 'write' && action.client !== undefined) {
    const write = {
      client: castName(action.client),
      text: `write ${action.value}`,
      told: `accepted by ${line.about[0]}`,
    }
    const loss = lostWrites.findLast(
      (one) => one.server === line.about[0] && one.at === line.at && valueIn(one.rumour) === action.value,
    )
    const note = loss?.isBeaten ? 'an earlier write has won' : 'no server has it any more'
    return loss ? { ...write, flaw: { word: 'lost', note } } : write
  }
  const told = readIn(line)
  if (told === null) return null
  const { client, server, answer, missing } = told
  if (client === null) return null
  const read = { client: castName(client), text: `read via ${server}`, told: valueIn(answer ?? 'nothing') }
  return missing === null ? read : { ...read, flaw: { word: 'stale', note: `the newest was ${valueIn(missing)}` } }
}
