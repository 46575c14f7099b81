import {
  actionPhase,
  failedPhase,
  type Phase,
  phase,
  type PhaseDraft,
  phasesInOrder,
  plural,
  type SuggestionContext,
  type ToldEvent,
  who,
} from '../../../../kit/index.ts'
import { MERCHANT } from '../../protocol/config.ts'
import type { Action, Note } from '../../types.ts'
import type { ChainView, PaymentView } from '../../view-model/view-types.ts'

/** The phases of the edit, the payment or the double spend. Undefined if it had ended before the user's last action. */
export function chainPhases(view: ChainView, context: SuggestionContext): Phase[] | undefined {
  const draft = view.config.topic === 'work' ? ofRewrite(view, context) : ofPurchase(view, context)
  const phases = draft.filter((one) => one !== false && one !== undefined)
  const action = actionPhase(context)
  if (phases.length === 0) return undefined
  if (action === undefined || phases.some(({ seq }) => seq === action.seq)) return phasesInOrder(phases)
  const place = phases.findIndex(({ state, seq = 0 }) => state === 'coming' || seq > (action.seq ?? 0))
  return place < 0 ? undefined : phasesInOrder(phases.toSpliced(place, 0, action), ['reach', 'pay'])
}

const lastAction = ({ events }: SuggestionContext, type: Action['type']): ToldEvent | undefined =>
  events.findLast(({ action }) => (action as Action | undefined)?.type === type)

type Start = Pick<Phase, 'seq'> | undefined

const noteAfter = ({ events }: SuggestionContext, start: Start, id: string, type: Note['type']) =>
  events.findLast(({ details, about, seq }) => details?.type === type && about[0] === id && seq > (start?.seq ?? 0))

/** The event with which an attacker has ended its latest attack by publishing. */
export const publicationOf = (context: SuggestionContext, id: string): ToldEvent | undefined =>
  noteAfter(context, lastAction(context, 'strategy'), id, 'published')

function ofRewrite({ edited, branches: [own, copy] }: ChainView, context: SuggestionContext): PhaseDraft {
  if (!own || !copy?.isAttackers || copy.state === 'secret') return []
  const edit = lastAction(context, 'edit')
  const after = (type: Note['type']) => noteAfter(context, edit, copy.founder, type) ?? true
  const broken = edited?.broken ?? 0
  const redo = broken > 0 ? `${plural(broken, 'block')} to mine again` : 'mined again'
  const lead = edited ? `get ahead: ${copy.length - broken} against ${own.length}` : 'published'
  return [
    phase('edit', `block ${copy.height - copy.length + 1} changed`, edit ?? true),
    phase('redo', redo, broken === 0 && after('edited')),
    phase('race', lead, !edited && after('published')),
    copy.state === 'abandoned'
      ? failedPhase('follow', 'overtaken')
      : phase('follow', 'all follow it', own.state === 'abandoned'),
  ]
}

function ofPurchase(view: ChainView, context: SuggestionContext): PhaseDraft {
  const { payment, nodes, config } = view
  if (payment === null) return []
  const { from, atMerchant, isShipped, isAtMerchant, isConflicted, undone } = payment
  const payer = nodes.find(({ id }) => id === from)
  if (payer?.strategy === 'selfish' || payer?.strategy === 'withhold') return []
  const start = payer ? lastAction(context, 'strategy') : context.request?.cause
  const atBen = (type: Note['type']) => noteAfter(context, start, MERCHANT, type) ?? true
  const seen = `${atMerchant} of ${plural(config.confirmations, 'confirmation')}`
  const isOpen = !isShipped && !isConflicted
  const hasArrived = isAtMerchant || atMerchant > 0 || !isOpen
  return [
    phase('pay', `${who(from)} pays`, start ?? true),
    (!payer || !hasArrived) && phase('reach', hasArrived ? 'n2 gets it' : 'n2 must get it', hasArrived),
    isOpen && phase('confirm', seen),
    (isOpen || isShipped) && phase('ship', 'Ben ships', isShipped && atBen('shipped')),
    payer && (payer.strategy === 'honest' ? endOfRace(payment, context) : race(view, from)),
    (isConflicted || undone > 0) && failedPhase('undo', 'payment undone', atBen('undone')),
    isShipped && !isConflicted && undone > 0 && phase('again', 'mined again', atMerchant > 0 && atBen('confirmed')),
  ]
}

const race = ({ branches: [own, secret] }: ChainView, id: string): Phase =>
  phase('race', `${id}’s branch: ${plural(secret?.length ?? 0, 'block')} against ${own?.length ?? 0}`)

function endOfRace({ from }: PaymentView, context: SuggestionContext): Phase {
  const published = publicationOf(context, from)
  if (published) return phase('race', `${from} publishes`, published)
  const gaveUp = noteAfter(context, lastAction(context, 'strategy'), from, 'gaveUp')
  return failedPhase('race', `${from}’s attack ends`, gaveUp)
}
