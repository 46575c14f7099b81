import {
  actionPhase,
  failedPhase,
  type Phase,
  phase,
  phasesInOrder,
  type SuggestionContext,
  type ToldEvent,
  who,
} from '../../../../kit/index.ts'
import type { ShopNote } from '../../protocol/shop/notes.ts'
import type { CellView, ShopView, TicketView } from '../../view-model/shop/view-types.ts'
import { STEPS } from '../shop/step-words.ts'
import { timedOut } from './two-phase.ts'

/** The order's latest event line of this type, from one service or from any. */
type LineOf = (type: ShopNote['type'], service?: string) => ToldEvent | undefined

/** The phases of an order, with the user's last action in its place. Undefined if the order had ended before that. */
export function orderPhases(shop: ShopView, ticket: TicketView, context: SuggestionContext): Phase[] | undefined {
  const lines = context.events.filter(({ details }) => (details as ShopNote | undefined)?.order === ticket.order)
  const lineOf: LineOf = (type, service) =>
    lines.findLast(({ details, about }) => details?.type === type && (service === undefined || about.includes(service)))
  const phases = shop.commit === 'saga' ? sagaPhases(ticket, lineOf) : twoPhasePhases(shop, ticket, lineOf)
  const action = actionPhase(context)
  if (action === undefined) return phasesInOrder(phases)
  const place = phases.findIndex(({ state, seq = 0 }) => state === 'coming' || seq > (action.seq ?? 0))
  return place < 0 ? undefined : phasesInOrder(phases.toSpliced(place, 0, action))
}

function twoPhasePhases({ customers }: ShopView, ticket: TicketView, lineOf: LineOf): Phase[] {
  const { cells, desk, hasCommit, why, customer, order, state } = ticket
  const count = (test: (cell: CellView) => boolean) => cells.filter(test).length
  const yes = count(({ first }) => first === 'done')
  const votes = phase('vote', `vote: ${yes} of 4 yes`, yes === 4 && (lineOf('prepared') ?? true))
  const aborted = count(({ second }) => second === 'undone')
  if (!hasCommit && (why !== null || (desk === null && aborted > 0)))
    return [
      ...(yes === 4 ? [votes] : []),
      failedPhase('decide', why ?? 'no commit in the log', lineOf('decided')),
      phase('abort', 'services abort and unlock', state === 'failed' && (lineOf('finished') ?? true)),
    ]
  const { length: gone } = timedOut(ticket)
  if (gone > 0)
    return [failedPhase('work', `${gone} of 4 timed out`, lineOf('finished')), phase('decide', 'desk aborts')]
  const worked = yes > 0 || desk?.course === 'voting' ? 4 : count(({ first }) => first === 'ready')
  const committed = count(({ second }) => second === 'committed')
  const isGone = !customers.some((one) => one.order === order)
  return [
    phase('work', `${worked} of 4 lock and work`, worked === 4),
    votes,
    phase('decide', hasCommit ? 'desk logs commit' : 'desk decides', hasCommit && (lineOf('decided') ?? true)),
    phase('commit', hasCommit ? `${committed} of 4 commit` : 'all follow', committed === 4),
    ...(hasCommit && !isGone ? [phase('serve', `serve ${who(customer)}`)] : []),
  ]
}

function sagaPhases({ cells, why, state }: TicketView, lineOf: LineOf): Phase[] {
  const text = ({ service }: CellView, stage: keyof (typeof STEPS)['till']) =>
    `${service}: ${STEPS[service][stage].replace('|', ' ').toLowerCase()}`
  const steps = cells.flatMap((cell) => {
    const { service, first } = cell
    if (service === 'shelf' && state === 'writtenOff')
      return failedPhase(service, 'shelf: written off', lineOf('writtenOff'))
    if (first === 'done') return phase(service, text(cell, 'done'), lineOf('stepDone', service) ?? true)
    if (first === 'failed') return failedPhase(service, text(cell, 'failed'), lineOf('stepRefused', service))
    if (first === 'silent') return failedPhase(service, `${service}: no answer`, lineOf('repeated'))
    return why === null ? phase(service, text(cell, 'open')) : []
  })
  const undos = cells
    .filter(({ first }) => why !== null && (first === 'done' || first === 'silent'))
    .map(({ service, first, second }) =>
      phase(
        `undo ${service}`,
        `${service}: ${service === 'till' && first === 'done' ? 'refund' : 'undo'}`,
        second === 'undone' && (lineOf('stepUndone', service) ?? true),
      ),
    )
  return [...steps, ...undos.toReversed()]
}
