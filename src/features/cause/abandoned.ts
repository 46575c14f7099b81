import { who } from '../../base/names.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Inquiry, Requested } from './sketch.ts'

/** Explains a request that its client's crash has ended. For any other request, it draws nothing and returns false. */
export function drawAbandoned<T extends LabTypes>(
  { trace, sketch }: Pick<Inquiry<T>, 'trace' | 'sketch'>,
  request: Requested<T>,
): boolean {
  const { client, invoked, abandoned, text } = request
  if (abandoned === null) return false
  const name = who(client)
  const sent = trace.trips().filter(({ from, sent }) => from === client && trace.isSameStep(sent, invoked))
  sketch.ask(`Why does ${name} get no answer?`)
  sketch.arrow(sent, 'request')
  sketch.mark(invoked, 'asks', { tell: `${name} asks: ${text}.` })
  const tell = `The crash ends the request, so ${name} never learns its result.`
  if (!sketch.fault(abandoned, { tell })) sketch.mark(abandoned, '', { tell: `${name} stops. ${tell}` })
  sketch.mark(abandoned, 'no answer', { verdict: 'allowed' })
  return true
}
