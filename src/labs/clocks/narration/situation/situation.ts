import { type Headline, headlines, repairs, type Situate, type SuggestionContext, who } from '../../../../kit/index.ts'
import type { ClocksConfig } from '../../protocol/config.ts'
import { showsNtp } from '../../view-model/subject.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import { ofNtp } from './ntp.ts'
import { ofPlans } from './plans.ts'

export const situate: Situate<ClocksView> = (view, context) => {
  if (showsNtp(view, context.world)) return ofNtp(view, context)
  if ((context.world.config as ClocksConfig).start) return ofGiven(view, context)
  return ofPlans(view, context)
}

function ofGiven({ friends }: ClocksView, { world, events, inputs }: SuggestionContext): Headline {
  const stopped = friends.find(({ status }) => status !== 'up')
  const why = 'An event happens when its column is due and its message has arrived. Nobody repeats a lost message.'
  if (stopped !== undefined) {
    const text = `${who(stopped.id)} is ${stopped.status}, so its later events wait.`
    return headlines.stuck(text, why, { suggestions: repairs(world) })
  }
  const latest = events.findLast(({ tone }) => tone !== 'user')
  return headlines.calm(
    latest ? `${latest.text.replace(/\.$/, '')}.` : 'All clocks are at 0. Play, and each event gets its stamp.',
    `${why}\nClick an event for its past and future, or two to compare them.`,
    {
      suggestions: [
        inputs['clock'] === 'vector'
          ? { control: 'clock=lamport', label: 'Show Lamport times' }
          : { control: 'clock=vector', label: 'Show vector clocks' },
        { control: 'set-up', label: 'List stamps and cuts' },
      ],
    },
  )
}
