import {
  type Headline,
  headlines,
  obstacle,
  repairs,
  subjects,
  type SuggestionContext,
  type Suggestions,
  who,
} from '../../../../kit/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import type { ArmiesView, GeneralsView } from '../../view-model/view-types.ts'
import { absence, nextTimer, runAgain, tooLate } from './words.ts'

const NO_PLAN =
  'A sender never learns whether its message arrived, unless another message confirms it. But then that one is the last, and its sender has the same doubt.\nSo each further message only moves the risk to the other army. This is the Two Generals problem.'

function experiments({ world }: SuggestionContext): Suggestions {
  const { capture, copies } = world.config as GeneralsConfig
  return [
    { control: 'lose' },
    capture === 'random' && copies < 5 && { control: 'copies=5', label: 'Send 5 copies of each' },
    { control: 'add-message' },
    capture === 'worst' && { control: 'capture=random', label: 'Let chance capture' },
    capture !== 'network' && { control: 'capture=network', label: 'Be the enemy yourself' },
    capture === 'network' && { control: 'rerun', label: 'Try another night' },
    { control: 'job' },
  ]
}

export function ofArmies(view: GeneralsView, plan: ArmiesView, context: SuggestionContext): Headline {
  const { words, lost, captives, dawn } = plan
  const armies = view.people.filter(({ role }) => role === 'army')
  const absent = armies
    .filter(({ decision = 'open' }) => decision === 'open')
    .map(absence)
    .find((one) => one !== null)
  const loss = lost === null ? undefined : `Message ${lost} of ${words} was ${captives > 0 ? 'captured' : 'lost'}`
  const suggestions = experiments(context)
  const timer = nextTimer(context, ['A1', 'A2'], 'dawn')
  if (timer !== undefined)
    return headlines.waiting(
      `${absent ?? 'Only a joint attack wins'}. The armies decide at dawn.`,
      'They must attack together, because either loses alone. At dawn, each attacks only if it has the messages that it expects. Nobody tells a general that a messenger was lost.',
      { waitsUntil: timer.dueAt, suggestions },
    )
  const asleep = armies.find(({ decision }) => decision === 'open')
  if (asleep?.status === 'up')
    return headlines.busy(`${who(asleep.id)} runs again, and decides late.`, null, { suggestions })
  if (asleep !== undefined)
    return headlines.stuck(
      `${absence(asleep)}, and cannot decide whether to attack.`,
      'It reads its messages and decides only when it runs again. The other army does not wait for that.',
      { suggestions: repairs(context.world, [asleep.id]) },
    )
  const [first, second] = armies.filter(({ decision }) => decision === 'attack')
  const cause = absent ?? loss
  const why = absent ? `${absent}, so it misses the attack. The other army sees only its own messages.` : NO_PLAN
  const late = tooLate(view, context, dawn)
  if (late !== null) return late
  if (second)
    return headlines.good('Both armies attack at dawn, and win. Neither was sure of the other.', why, { suggestions })
  const text = `${cause ? `${cause}, so at` : 'At'} dawn ${first ? `${who(first.id)} attacks alone` : 'nobody attacks'}.`
  const toHeadline = first ? headlines.broken : headlines.calm
  return toHeadline(text, absent ? null : subjects.headline('dawn'), { why, suggestions })
}

/** A payment: A1 is a shop, and A2 a bank. */
export type Call = NonNullable<ArmiesView['call']>

export function ofCall(view: GeneralsView, call: Call, context: SuggestionContext): Headline {
  const { world } = context
  const { number = 1, isAnswered = false } = call.attempts.at(-1) ?? {}
  const suggestions = [{ control: 'lose' }, { control: 'job', label: 'Pay again' }, runAgain(view)]
  const why =
    'The shop cannot tell a lost request from a lost answer, so it asks again. The bank must remember each payment, and charge for it only once.'
  if (call.times > 1) return headlines.broken(`Ada is charged ${call.times} times.`, why, { suggestions })
  if (isAnswered) {
    const text = `Ada is charged once, and the shop knows it${number > 1 ? ` after ${number} requests` : ''}.`
    return headlines.good(text, why, { suggestions })
  }
  const way = view.people.some(({ id }) => id === 'B') ? ['A1', 'B', 'A2'] : ['A1', 'A2']
  const isGone = view.people.some(
    ({ status, hasForgotten, role }) => hasForgotten || (status === 'down' && role !== 'client'),
  )
  const isBlocked = way.slice(1).some((id, i) => obstacle(world, way[i] as string, id) !== null)
  const text = `The shop has no answer to request ${number}`
  if (isGone)
    return headlines.stuck(
      `${text}, and a machine has crashed.`,
      'Nobody has a disk here, so a crash loses the payment for good.',
      { isHopeless: true, suggestions: [runAgain(view)] },
    )
  if (isBlocked)
    return headlines.stuck(
      `${text}: ${world.cuts.length > 0 ? 'the way to the bank is cut' : 'a machine on the way is paused'}.`,
      why,
      { suggestions: repairs(world) },
    )
  const asking = headlines.busy('The shop asks the bank to charge Ada, and waits for the answer.', why, {
    suggestions,
    isRoutine: number > 2,
  })
  if (world.flights.length > 0) return asking
  const retry = nextTimer(context, ['A1'], 'repeat')
  if (retry) return { ...asking, state: 'waiting', waitsUntil: retry.dueAt }
  return headlines.warning(`${text}, and never retries. Was Ada charged?`, why, { suggestions })
}
