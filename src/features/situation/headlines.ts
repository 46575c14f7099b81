import type { ProcessId } from '../../kernel/types.ts'
import type { Subject } from '../cause/subject.ts'
import { repairs, timerOf } from './faults.ts'
import type { Headline } from './situation.ts'
import type { SuggestionContext } from './suggestion.ts'

/** The answer to *Why?*: the subject that it draws, or else words. Without either, there is nothing to add. */
export type Reason = Subject | string | null | undefined

type InWorld = Pick<SuggestionContext, 'world'>

const inState =
  (state: Headline['state'], usual?: Partial<Headline>) =>
  (text: string, reason?: Reason, more?: Partial<Headline>): Headline => ({
    state,
    text,
    ...(typeof reason === 'string' ? { subject: null, why: reason } : { subject: reason ?? null }),
    ...usual,
    ...more,
  })

/** Each makes a headline in the state of its name, from its text, its reason and any further fields. */
export const headlines = {
  broken: inState('broken'),
  stuck: inState('stuck'),
  waiting: inState('waiting'),
  busy: inState('busy'),
  calm: inState('calm'),
  /** Calm, and good news. */
  good: inState('calm', { tone: 'good' }),
  /** Calm, after harm that the settings or the faults allow. */
  warning: inState('calm', { tone: 'allowed' }),

  /** Waiting for a timer of this process. Null unless that timer is running. */
  waitingFor(
    { world }: InWorld,
    [id, timer]: [ProcessId, string],
    text: string,
    reason?: Reason,
    more?: Partial<Headline>,
  ): Headline | null {
    const waitsUntil = timerOf(world, id, timer)?.dueAt
    return waitsUntil === undefined ? null : headlines.waiting(text, reason, { waitsUntil, about: [id], ...more })
  },

  /** Stuck, because none of the lab's servers runs. `why` says what is left of them. */
  allStopped: (why: string, noun = 'server'): Headline =>
    headlines.stuck(`No ${noun} is running.`, why, { isCertain: true }),

  /** Stuck because of these processes. The way out begins with the first of them that stands still. */
  stuckOn({ world }: InWorld, text: string, reason: Reason, about: readonly ProcessId[]): Headline {
    const stopped = about.filter((id) => world.processes.some((one) => one.id === id && one.status !== 'up'))
    return headlines.stuck(text, reason, { about, suggestions: repairs(world, stopped.slice(0, 1)) })
  },
}
