import {
  actionPhase,
  crashOf,
  cutOff,
  failedPhase,
  headlines,
  obstacle,
  phase,
  type Phase,
  phasesInOrder,
  repairs,
  type Situate,
  subjects,
  type SuggestionContext,
} from '../../../kit/index.ts'
import type { PingView } from '../view-model/view-types.ts'
import { FACT } from './story.ts'

export const situate: Situate<PingView> = ({ servers }, context) => {
  const { world } = context
  const running = servers.filter(({ status }) => status === 'up')
  const asker = running.find(({ id, neighbour }) => obstacle(world, id, neighbour) !== null)
  const [first] = running
  if (first === undefined) return { ...headlines.allStopped('Nobody is left to ping.'), suggestions: repairs(world) }
  if (asker === undefined)
    return headlines.calm('Each server pings the next one and counts the answers.', null, {
      phases: stepsOf(context),
      suggestions: [crashOf(first.neighbour), cutOff([first.neighbour], world), { control: 'ask' }],
    })
  const { id, neighbour } = asker
  // Until a ping has timed out, there is no event to explain, and `why` is the answer.
  const subject = subjects.event(missesOf(context, id).at(-1))
  return headlines.stuck(`${id} gets no answer from ${neighbour}. It cannot tell a crash from a cut link.`, subject, {
    phases: stepsOf(context, id),
    about: [id, neighbour],
    why: `${id} waits for a pong, but ${obstacle(world, id, neighbour)}.`,
    suggestions: repairs(world, [neighbour]),
  })
}

/** The pings of a server that have timed out since the user's last action. */
export const missesOf = ({ events, actedAt }: SuggestionContext, id: string) =>
  events.filter(({ fact, about, at }) => fact === FACT.missed && about[0] === id && at >= actedAt)

/** A client's request and its report, or else a fault and the first ping that `asker` misses. */
function stepsOf(context: SuggestionContext, asker?: string): Phase[] | undefined {
  const { last, request } = context
  if (last?.type === 'invoke' && request !== undefined) {
    const { cause, verdict, answeredAt: at } = request
    const isMissed = verdict === 'failed' || verdict === 'open'
    const end = isMissed
      ? failedPhase('report', 'no answer', { at })
      : phase('report', 'ping, pong and report', verdict === 'ok' && { at })
    return phasesInOrder([phase('asked', cause.text, cause), end])
  }
  if (asker === undefined) return undefined
  const [missed] = missesOf(context, asker)
  return phasesInOrder([
    actionPhase(context),
    missed ? failedPhase('pong', `${asker}’s ping timed out`, missed) : phase('pong', `${asker} pings, and waits`),
  ])
}
