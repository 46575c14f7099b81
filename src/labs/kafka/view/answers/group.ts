import { listOf, plural } from '../../../../kit/index.ts'
import type { ConsumerView, GroupView, KafkaView } from '../../view-model/view-types.ts'
import { memberName, processOf } from '../../narration/member-name.ts'
import { afterCrash, readersOf } from '../../view-model/shares.ts'
import type { Answer } from './answer.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import { topicOf } from '../../view-model/chosen.ts'

const it = (count: number): string => (count === 1 ? 'it' : 'them')

/** Says what the selected consumer's crash would repeat or skip; without one, who reads what. */
export function groupAnswer(view: KafkaView, group: GroupView, selected: string | null, config: KafkaConfig): Answer {
  const consumer = view.consumers.find(({ id }) => id === selected)
  if (consumer === undefined || consumer.status !== 'up') return shareAnswer(view, group)
  const { id, state, waiting } = consumer
  if (state !== 'outside' && state !== 'lost')
    return { question: `If ${id} crashes now, is a record processed twice, or never?`, ...riskOf(consumer, config) }
  const text =
    state === 'outside'
      ? `${id} is not in the group.`
      : `It is out of the group, and still works on ${plural(waiting, 'record')} of its last poll. It cannot save them; the next owner starts at the saved position.`
  return { question: `Why does ${id} read nothing?`, text, isBad: state === 'lost' }
}

function riskOf(consumer: ConsumerView, { saves }: KafkaConfig): Omit<Answer, 'question'> {
  const { twice, never } = afterCrash(consumer)
  if (saves === 'transaction')
    return {
      text: 'Each result counts once. Its output and position commit together; unfinished work is aborted and done again.',
      isBad: false,
    }
  if (never + twice === 0)
    return { text: 'Neither. Its saved position is exactly after the last record it processed.', isBad: false }
  const text =
    never > 0
      ? `Never: ${plural(never, 'record')}. ${consumer.id} has saved a position past ${it(never)} and has not processed ${it(never)} yet.`
      : `Twice: ${plural(twice, 'record')}. ${consumer.id} has processed ${it(twice)} and not saved its position since, so the next reader gets ${it(twice)} again.`
  return { text, isBad: true }
}

function shareAnswer(view: KafkaView, { protocol, state, members }: GroupView): Answer {
  const question = 'Who reads what?'
  const topic = topicOf(view)
  const idle = topic.filter((partition) => readersOf(view, partition).length === 0)
  if (idle.length === 0) {
    const shared = topic.find((partition) => readersOf(view, partition).length > 1)
    const shares = members
      .toSorted((a, b) => (a.id < b.id ? -1 : 1))
      .map(({ id, owns }) => `${memberName(id)} reads ${owns.join(' ') || 'nothing'}`)
    return {
      question,
      text: `${shares.join(', ')}. ${shared === undefined ? 'Each partition has one reader. Click a consumer to see what its crash would do.' : `${listOf(readersOf(view, shared).map(({ id }) => id))} both read ${shared.id}.`}`,
      isBad: shared !== undefined,
    }
  }
  const waits = idle.length === topic.length ? 'Nothing is read' : `Nobody reads ${listOf(idle.map(({ id }) => id))}`
  if (members.length === 0) return { question, text: `${waits}: the group has no members.`, isBad: true }
  const gone = view.consumers.find(({ id, status }) => status !== 'up' && members.some((one) => one.id === id))
  const previous = members.find(({ id }) => id !== processOf(id))
  const why =
    previous !== undefined
      ? `${memberName(previous.id)} stays a member until its session times out`
      : gone !== undefined
        ? `${gone.id} is ${gone.status}, and stays a member until its session times out`
        : protocol === 'classic'
          ? state === 'stable'
            ? 'the members are waiting for their partitions and saved positions'
            : 'all members have to join again before one of them goes on'
          : 'the old owner must release a partition before the new one starts'
  return { question, text: `${waits}: ${why}.`, isBad: idle.length === topic.length }
}
