import { formatDuration } from '../../../base/units.ts'
import { capitalize } from '../../../kit/text.ts'
import type { WorldView } from '../../../lab/narration/world-view.ts'
import type { Caption } from '../../../ui/lab-view.ts'
import { aheadText, roughly } from '../narration/labels.ts'
import { type ClocksConfig, isLastWrite } from '../protocol/config.ts'
import type { ClocksView, EventView } from '../view-model/view-types.ts'
import { eventsOf, eventText, idOf } from './order.ts'
import { useSelection } from './selection.ts'
import { showsNtp, subjectOf } from './subject.ts'

export function caption(view: ClocksView, world: WorldView): Caption {
  if (showsNtp(view, world)) return ntpCaption(view)
  const config = world.config as ClocksConfig
  const selection = useSelection.getState()
  const { first, second, relations } = subjectOf(eventsOf(view), config, selection)
  if (first === undefined)
    return { text: 'Nobody has a plan for dinner yet.', hint: 'Try this: propose a day, then tell a friend.' }
  const hint = isLastWrite(config)
    ? 'Try this: let another clock pick the winner. Is anything still lost?'
    : 'Try this: click any two events to compare them.'
  if (second === undefined)
    return selection.events.length === 0
      ? { hint: 'Try this: let another friend propose a day.' }
      : { text: `${eventText(first)}.`, hint: 'Click a second event to compare the two.', overrides: true }
  const order = relations.get(idOf(second))
  const [a, b] = order === 'before' ? [second, first] : [first, second]
  const text =
    order === 'neither'
      ? `${nameOf(a)} and ${nameOf(b)} are concurrent: neither knew of the other.`
      : `${nameOf(a)} happened before ${nameOf(b)}.`
  return selection.events.length === 0 ? { text, hint } : { text, hint, overrides: true }
}

/** What an event is called: its plan, `send` or `receive`. */
export const nounOf = ({ kind, values }: EventView): string =>
  kind === 'decided' ? values.join() : kind === 'told' ? 'send' : 'receive'

const nameOf = (event: EventView): string => `${capitalize(event.friend)}’s ${nounOf(event)}`

function ntpCaption({ friends: [friend] }: ClocksView): Caption {
  const hint = 'Try this: set a time server’s clock wrong, then ask for the time. Who believes it?'
  if (friend === undefined || friend.error === null) return { hint }
  const name = capitalize(friend.id)
  if (friend.asking.length > 0) return { text: `${name} has asked for the time and waits for the reply.`, hint }
  const bound = formatDuration(roughly(friend.error))
  return { text: `${name}’s clock is ${aheadText(friend.ahead)}. She only knows that it is within ${bound}.`, hint }
}
