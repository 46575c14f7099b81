import { type ProcessId, shorten } from '../../../kit/index.ts'
import { type Body, jsonOf, parseBody, typeOf } from '../../../kit/maelstrom.ts'

export interface Message {
  readonly type: string
  /** JSON, exactly as the program printed it. */
  readonly body: string
  /** The sender that the line names, if it is another: a node may forward a request in the client's name. */
  readonly src?: ProcessId
}

export const messageOf = (body: Body): Message => ({ type: typeOf(body), body: jsonOf(body) })

/** A body in a few words, without its ids: `cas key: "x", from: 1, to: 2`. */
export function bodyText(body: Body, most = 80): string {
  const fields = Object.entries(body)
    .filter(([name]) => !['type', 'msg_id', 'in_reply_to'].includes(name))
    .map(([name, value]) => `${name}: ${jsonOf(value)}`)
  return shorten(`${typeOf(body)} ${fields.join(', ')}`.trim(), most)
}

export const messageText = ({ body }: Pick<Message, 'body'>, most?: number): string => bodyText(parseBody(body), most)

/** Clients have no latency, as in Maelstrom, because it would hide anomalies. */
export const isLocal = (from: ProcessId, to: ProcessId): boolean => CLIENT.test(from) || CLIENT.test(to)

const CLIENT = /^c\d+$/
