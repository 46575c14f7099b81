import { type Event, monitor } from '../../../../kit/index.ts'
import type { Generals } from '../../types.ts'
import type { Attempt, Call } from '../../view-model/view-types.ts'

const MOST_ATTEMPTS = 2

export const doneOnce = monitor<Generals, { call: Call | null }, Call | null>({
  name: 'Done Once',
  says: 'A job that is sent several times runs only once. Nothing guarantees that both armies attack.',
  source: 'Stripe, Idempotent requests',
  on: ['noted', 'sent', 'delivered'],
  begin: () => ({ call: null }),
  shows: ({ call }) => call,
  watch(memory, event) {
    memory.call = follow(memory.call, event)
    if (event.type !== 'noted' || event.note.type !== 'did' || event.note.times < 2) return null
    return { text: 'The bank charges Ada twice for one purchase', nodes: [event.process] }
  },
})

/** The messages do not number their attempts, so each counts for the latest. */
function follow(call: Call | null, event: Event<Generals>): Call | null {
  const last = call?.attempts.at(-1)
  const change = (deed: string, to: Partial<Attempt>): Call | null =>
    call?.deed === deed && last ? { deed, attempts: [...call.attempts.slice(0, -1), { ...last, ...to }] } : call
  if (event.type === 'noted') return event.note.type === 'did' ? change(event.note.deed, { result: 'ran' }) : call
  if (event.type !== 'sent' && event.type !== 'delivered') return call
  const { message, process } = event
  if (message.type === 'Done' && event.type === 'sent' && process === 'A2')
    return change(message.deed, { result: last?.result ?? 'knew' })
  if (message.type === 'Done' && event.type === 'delivered' && process === 'A1')
    return change(message.deed, { isAnswered: true })
  if (message.type !== 'Deed' || event.type !== 'sent' || process !== 'A1') return call
  const earlier = call?.deed === message.deed ? call.attempts : []
  const attempt = { number: (earlier.at(-1)?.number ?? 0) + 1, result: null, isAnswered: false }
  return { deed: message.deed, attempts: [...earlier, attempt].slice(-MOST_ATTEMPTS) }
}
