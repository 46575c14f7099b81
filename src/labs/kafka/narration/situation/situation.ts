import { chainOf, eventOf, type Sentence, type Situate } from '../../../../kit/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { Operation } from '../../protocol/producer/state.ts'
import { readersOf } from '../../view-model/shares.ts'
import { modeOf } from '../../view-model/stage-mode.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { group } from './group.ts'
import { replication } from './replication.ts'
import { transaction } from './transaction.ts'
import { quote, withArticles } from './words.ts'
import { failoverPhases } from './phases.ts'

/** Follows the picture on the stage. */
export const situate: Situate<KafkaView> = (view, context) => {
  const now = { ...context, view, config: context.world.config as KafkaConfig }
  const mode = modeOf(view, context.inputs['mode'])
  const { cause: _, ...told } = { copies: replication, group, transactions: transaction }[mode](now)
  const asked = context.request?.operation as Operation | undefined
  const request =
    asked &&
    `You ${asked.type === 'send' ? `sent ${mode === 'group' ? 'records up to ' : ''}${quote(asked)}` : ASKED[asked.type]}`
  return {
    ...told,
    text: withArticles(told.text),
    why: told.why && withArticles(told.why),
    phases: told.phases ?? failoverPhases(now),
    causes: chainOf(context, request).map((cause) => ({
      ...cause,
      text: cause.text + sequelOf(eventOf(context, cause), view),
    })),
  }
}

/** Why an expelled consumer is still drawn as a reader. */
function sequelOf(event: Sentence | undefined, view: KafkaView): string {
  if (event?.fact !== FACT.expelled) return ''
  const readers = view.partitions.flatMap((partition) => readersOf(view, partition))
  const reader = readers.find(({ id }) => id === event.about[0])
  if (reader === undefined) return ''
  return view.groups[0]?.members.some(({ id }) => id === reader.id) ? ', but is a member now' : ', but does not know it'
}

const ASKED = { begin: 'began a transaction', commit: 'asked to commit', abort: 'asked to abort' }
