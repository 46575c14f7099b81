import { type Event, plural, say, type Sentence, who } from '../../../kit/index.ts'
import { parseBody, type Reply, statusOf } from '../../../kit/maelstrom.ts'
import { bodyText } from '../protocol/messages.ts'
import type { Maelstrom } from '../types.ts'

const VERDICTS = { ok: 'ok', fail: 'failed', info: 'open' } as const

export function outcomeText({ body }: Reply): { text: string; verdict: 'ok' | 'failed' | 'open' } {
  const answer = body === null ? null : parseBody(body)
  return { text: answer === null ? 'no answer' : bodyText(answer, 60), verdict: VERDICTS[statusOf(answer)] }
}

export function story(event: Event<Maelstrom>): Sentence | null {
  if (event.type === 'noted') {
    const { to, request, writes } = event.note
    const text = `${event.process} answers ${who(to)}’s ${request} from ${plural(writes, 'write')} ago`
    return say(text, [event.process, to])
  }
  if (event.type !== 'completed') return null
  const { process, outcome } = event
  const about = [process, outcome.node]
  if (outcome.body === null) return say(`${who(process)} gets no answer from ${outcome.node} in time`, about)
  return say(`${outcome.node} answers ${who(process)}: ${outcomeText(outcome).text}`, about)
}
