import { type Speech, useSpeeches, type Wording } from '../../../../ui/index.ts'
import { short } from '../../narration/labels.ts'

import type { ClientView, Exchange, WorkbenchView } from '../../view-model/view-types.ts'

export const isEcho = ({ type, values }: Exchange): boolean => type === 'echo' && values.length > 0

const echoIn = (exchange: Exchange): string | null => (isEcho(exchange) ? short(exchange.values.join(' '), 12) : null)
const wantsId = ({ type, values }: Exchange): boolean => type === 'generate' && values.length === 0

export const repliesOf = ({ clients }: WorkbenchView): string[] =>
  clients.flatMap(({ exchanges }) => exchanges.flatMap(({ reply }) => reply ?? []))

/** The only server's client that speaks, with its latest request. `isWrong` is set if the checks reject this run. */
export function useTalk(view: WorkbenchView, isWrong: boolean): { speech: Speech; exchange: Exchange } | null {
  const wording: Wording<ClientView> = {
    request({ exchanges }) {
      const last = exchanges.at(-1)
      return last?.verdict === 'waiting' ? { title: [requestText(last)] } : null
    },
    answer(_, { exchanges }) {
      const last = exchanges.at(-1)
      return last ? answerWords(last, view, isWrong) : null
    },
  }
  // The lanes show the latest exchange, so it stays after a fault.
  const { speechOf, speakerOf } = useSpeeches(wording, { isLasting: true })
  const speaker = speakerOf(view.clients)
  const speech = speaker && speechOf(speaker)
  const exchange = speaker?.exchanges.at(-1)
  return speech && exchange ? { speech, exchange } : null
}

function requestText(exchange: Exchange): string {
  const value = echoIn(exchange)
  return value ? `Send ${value} back, please.` : wantsId(exchange) ? 'A new id, please.' : short(exchange.request, 20)
}

function answerWords(exchange: Exchange, view: WorkbenchView, isWrong: boolean): Partial<Speech> {
  const { request, reply, verdict } = exchange
  const value = echoIn(exchange)
  const asked = `I sent ${value ?? `“${short(request, 22)}”`}.`
  const mood = view.servers[0]?.status === 'up' ? 'happy' : 'calm'
  const good = (title: string) => ({ title: [title], text: [], color: undefined, mood }) as const
  const bad = (title: string, text = asked) =>
    ({ title: [title], text: [text], color: 'var(--bad)', mood: 'worried' }) as const
  if (reply === null) return bad('No answer!', value ? `Where is my ${value}?` : asked)
  if (verdict !== 'ok') return bad('An error!')
  if (value !== null) return isWrong ? bad('That is not my value!') : good(`I got ${short(reply, 12)} back!`)
  if (view.exercise === 'unique-ids' && repliesOf(view).filter((one) => one === reply).length > 1)
    return bad(`Id ${short(reply, 12)} again?`, 'That one is taken!')
  return good(`I got ${wantsId(exchange) ? 'id ' : ''}${short(reply || 'my reply', 14)}.`)
}
