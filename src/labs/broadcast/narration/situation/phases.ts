import {
  actionPhase,
  castName,
  failedPhase,
  type Phase,
  phase,
  phasesInOrder,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import type { Note } from '../../protocol/notes.ts'
import type { BankView, BroadcastView, ChatView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { coins, shortQuote } from '../labels.ts'

/** The steps of the latest messages or snapshot, unless they had ended before the user's last action. */
export function stepsOf(view: BroadcastView, context: SuggestionContext): Phase[] | undefined {
  const { last, actedAt } = context
  const steps = (view.topic === 'order' ? ofMessages(view, context) : [ofSnapshot(view, context)])
    .filter((own) => own.some(({ state, at = -1 }) => state === 'coming' || at >= actedAt))
    .flat()
  if (last === undefined || steps.length === 0) return undefined
  const action = last.type === 'act' ? undefined : actionPhase(context)
  const orderOf = ({ seq = Number.MAX_VALUE }: Phase) => seq
  return phasesInOrder(steps.concat(action ?? []).toSorted((a, b) => orderOf(a) - orderOf(b)))
}

/** Two messages: a question and its answer, or two that race. */
function ofMessages({ servers, order }: ChatView, { events, world, last, actedAt }: SuggestionContext): Phase[][] {
  if (world.workload !== null) return []
  const lines = events.flatMap((line) => {
    const note = line.details as Note | undefined
    return note && 'post' in note ? { ...line, post: note.post, key: `${note.post.sender} ${note.post.number}` } : []
  })
  return lines
    .filter(({ fact, at }) => fact === FACT.posted && (last?.type !== 'act' || at >= actedAt))
    .slice(-2)
    .map((posted) => {
      const { post, key } = posted
      const [[numbered] = [], [held] = [], shown = []] = [FACT.numbered, FACT.arrived, FACT.shown].map((fact) =>
        lines.filter((line) => line.key === key && line.fact === fact),
      )
      const readers = new Set([...(order === 'total' ? [] : [post.sender]), ...shown.flatMap(({ about }) => about)])
        .size
      return [
        phase(`posted ${key}`, `${castName(post.sender)} writes`, posted),
        order === 'total'
          ? phase(`numbered ${key}`, numbered ? `number ${numbered.post.place}` : 'get a number', numbered)
          : [],
        held ? phase(`held ${key}`, `${held.about[0]} holds back`, held) : [],
        phase(
          `shown ${key}`,
          `${shortQuote(post)} at ${readers} of ${servers.length}`,
          readers === servers.length && (shown.at(-1) ?? posted),
        ),
      ].flat()
    })
}

function ofSnapshot({ photo, mistakes, coins: all }: BankView, { events }: SuggestionContext): Phase[] {
  if (photo === null) return []
  const { balances, links, isComplete, problem, total } = photo
  const recorded = balances.filter((one) => one !== null).length
  const closed = links.filter(({ state }) => state === 'closed').length
  const records = events.filter(({ fact }) => fact === FACT.recorded).slice(-recorded)
  const end = isComplete && (events.findLast(({ fact }) => fact === FACT.closed || fact === FACT.recorded) ?? true)
  return [
    phase('started', 'first markers', records[0] ?? true),
    phase(
      'balances',
      `${recorded} of ${balances.length} balances`,
      recorded === balances.length && (records.at(-1) ?? true),
    ),
    mistakes.balancesOnly ? [] : phase('links', `${closed} of ${links.length} links`, end),
    (isComplete && problem ? failedPhase : phase)('total', isComplete ? `${total} of ${coins(all)}` : 'add up', end),
  ].flat()
}
