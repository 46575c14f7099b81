import {
  actionPhase,
  failedPhase,
  type Micros,
  type Phase,
  phase,
  type PhaseDraft,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import { type GeneralsConfig, START } from '../../protocol/config.ts'
import type { Note } from '../../protocol/notes.ts'
import type { ArmiesView, CouncilView, GeneralsView } from '../../view-model/view-types.ts'
import type { Call } from './armies.ts'

/** What the participants have reported since an instant. */
export const notesSince = ({ events }: SuggestionContext, since: Micros) =>
  events.flatMap(({ details, about: [by = ''], at, seq }) =>
    details && at >= since ? { ...(details as Note), by, at, seq } : [],
  )

/** The phases up to the present one, which cannot end. */
export function halted(draft: PhaseDraft): PhaseDraft {
  const next = draft.find((one): one is Phase => Boolean(one && one.state === 'coming'))
  return [...draft.filter((one) => one && one.state !== 'coming'), next && failedPhase(next.id, next.text)]
}

export function armyPhases(
  { people }: GeneralsView,
  { words, arrived, lost, dawn }: ArmiesView,
  context: SuggestionContext,
): PhaseDraft {
  if (context.actedAt > dawn) return [actionPhase(context)]
  const decisions = notesSince(context, 0).filter((note) => note.type === 'dawned')
  const isNight = people.some(({ decision }) => decision === 'open')
  const isMissing = lost !== null || context.at >= dawn
  const messages = Array.from({ length: isMissing ? arrived : words }, (_, i) =>
    phase(`message ${i + 1}`, `message ${i + 1} arrives`, i < arrived),
  )
  return [
    actionPhase(context),
    ...messages,
    isMissing && arrived < words && failedPhase('missing', `message ${arrived + 1} is missing`),
    ...decisions.map((note) => phase(note.by, `${who(note.by)} ${note.attacks ? 'attacks' : 'stays'}`, note)),
    isNight && phase('dawn', 'decide at dawn'),
  ]
}

export function callPhases({ attempts, times, deed }: Call, context: SuggestionContext): PhaseDraft {
  const { number = 1, isAnswered = false } = attempts.at(-1) ?? {}
  const charged = notesSince(context, 0).findLast((note) => note.type === 'did' && note.deed === deed)
  return [
    actionPhase(context),
    phase('request', `the shop sends request ${number}`, context.request?.cause ?? true),
    phase('charge', `the bank charges${times > 1 ? ` ${times} times` : ''}`, charged ?? times > 0),
    phase('answer', 'the answer arrives', isAnswered),
  ]
}

export function councilPhases({ rounds, outcome }: CouncilView, context: SuggestionContext): PhaseDraft {
  const endOf = (round: number) => START + round * (context.world.config as GeneralsConfig).bound
  if (context.actedAt > endOf(rounds)) return [actionPhase(context)]
  const decisions = notesSince(context, 0).filter(({ type }) => type === 'decided')
  return [
    actionPhase(context),
    ...Array.from({ length: rounds }, (_, i) =>
      phase(
        `round ${i + 1}`,
        `round ${i + 1}: ${i === 0 ? 'C sends orders' : 'pass them on'}`,
        context.at >= endOf(i + 1) && { at: endOf(i + 1) },
      ),
    ),
    phase('decide', 'decide', outcome !== null && (decisions.at(-1) ?? true)),
  ]
}

/** The verdicts that have changed since the user's action, and what a monitor still waits for. */
export function monitorPhases(context: SuggestionContext, awaited: string | undefined): PhaseDraft {
  const verdicts = notesSince(context, context.actedAt).filter(
    (note) => note.type === 'alerted' || note.type === 'cleared',
  )
  return [
    actionPhase(context),
    ...verdicts.map((note) =>
      phase(`verdict ${note.seq}`, `${note.by} calls ${note.about} ${note.type === 'alerted' ? 'down' : 'up'}`, note),
    ),
    awaited !== undefined && phase('wait', awaited),
  ]
}
