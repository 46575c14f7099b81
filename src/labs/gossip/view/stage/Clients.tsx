import { use } from 'react'
import { type Inputs, type JudgedAnswer, type Micros, ms } from '../../../../kit/index.ts'
import {
  AskWhy,
  between,
  type Box,
  Bubble,
  bubbleBox,
  Client,
  fitLine,
  hasExpired,
  linesOf,
  middleOf,
  Person,
  setInputs,
  signed,
  type Speech,
  useInputs,
  useMarkedFaults,
  WhyMark,
} from '../../../../ui/index.ts'
import { asksOf } from '../../narration/subjects.ts'
import { askedBy, asksInput, CLIENTS, whySilent } from '../../view-model/clients.ts'
import type { GossipView, ServerView } from '../../view-model/view-types.ts'
import { isTie, nameIn } from '../../view-model/words.ts'
import type { PartProps } from '../picture-props.ts'
import type { Sign } from './sign-words.ts'

/** An answer stays this long, and after that while it still holds. */
const STAYS = ms(1500)

/** Requests are actions on a server, so the ledger has no answers to them. */
interface Answer extends Speech {
  promise: JudgedAnswer['promise']
  at: Micros
  /** The value alone, if no title fits. */
  bare?: string
  isWrite?: boolean
}

const TONES = { kept: 'ok', allowed: 'warn', broken: 'bad' }

const lookOf = (promise: Answer['promise']) =>
  ({ promise, color: `var(--${TONES[promise]})`, mood: promise === 'kept' ? 'happy' : 'worried' }) as const

/** A good answer from before `faultAt` or a join is left out. */
function clientsOf({ view, layout, at }: PartProps, inputs: Inputs, faultAt: Micros = 0) {
  const since = Math.max(faultAt, view.newcomer?.begunAt ?? 0)
  return layout.clients.map((place, i) => {
    const client = CLIENTS[i] as (typeof CLIENTS)[number]
    const server = askedBy(client.id, view.servers, inputs)
    const said = speechOf(view, client.id, server, at)
    return { ...client, ...place, asks: server.id, speech: said && !hasExpired(said, since) ? said : null }
  })
}

/** Ada and Ben, each with the answer to their last request. */
export function Clients(props: PartProps) {
  const clients = clientsOf(props, useInputs(), useMarkedFaults()?.since)
  return clients.map(({ id, name, spot, asks, speech, bubble }, i) => (
    <g key={id}>
      <Client
        {...{ id, name, spot, asks }}
        mood={speech?.mood ?? 'calm'}
        facing={facingOf(i)}
        onAsk={(server) => setInputs({ [asksInput(id)]: server, client: id })}
      />
      {speech && bubble && <AnswerBubble {...{ id, speech }} within={bubble} />}
    </g>
  ))
}

/** In a story they make no requests, and watch from the corners that a crowd leaves them. */
export const Onlookers = ({ layout }: Pick<PartProps, 'layout'>) =>
  layout.clients.map(({ spot: { x }, box }, i) => (
    <Person key={x} who={CLIENTS[i]?.name ?? ''} x={x} y={box.y + box.height - 14} size={76} facing={facingOf(i)} />
  ))

const facingOf = (place: number) => (place === 0 ? 'right' : 'left')

/** Without room for a bubble, the answer to a read is a sign in the nearest free place. It gives way to a traced path. */
export function answerSigns(props: PartProps, inputs: Inputs, faultAt: Micros | undefined): Sign[] {
  if (!props.hasClients || props.pointed !== null) return []
  return clientsOf(props, inputs, faultAt).flatMap(({ id, name, box, speech, bubble }): Sign[] => {
    if (speech === null || speech.isWrite || bubble) return []
    const head = { x: middleOf(box).x, y: box.y - 22 }
    const middle = middleOf(props.layout.field)
    const at = [0, 0.2, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1].map((share) => between(head, middle, share))
    const title = speech.title.at(-1) ?? ''
    const words = [
      `${name}: ${fitLine(title, 160, 14, 700)}\n${speech.text.at(-1)}`,
      `${name}\n${fitLine(title, 74, 14, 500)}`,
    ]
    const tone = speech.promise === 'kept' ? 'right' : 'wrong'
    return [{ kind: 'answer', id, at: [...at, { ...middle, y: middle.y - 30 }], words, tone }]
  })
}

function speechOf(
  { answers, rumours, lostWrite, record }: GossipView,
  client: string,
  server: ServerView,
  now: Micros,
): Answer | null {
  const silence = whySilent(server)
  if (silence !== null) return { title: ['✕ No answer'], text: [silence], at: now, ...lookOf('broken') }
  const last = answers.find((one) => one.client === client && one.server === server.id)
  if (last === undefined) return null
  const { answer, missing, isWrite, at } = last
  const holds = answer === server.news && (missing ?? answer) === (rumours[0]?.id ?? null)
  const bare = answer === null ? 'nothing' : nameIn(rumours, answer)
  const value = answer === null ? bare : `“${bare}”`
  const isRival = isWrite && answer === record?.loser?.id
  const says = (promise: 'kept' | 'allowed', ...text: string[]): Answer => {
    const verbs = !isWrite ? ['Got ', ''] : promise === 'kept' ? ['Wrote ', ''] : ['']
    const title = verbs.map((verb) => signed({ promise }, `${verb}${value}`))
    const subject = isWrite ? asksOf('news', answer ?? '') : asksOf('read', client, server.id)
    return { title, bare, text, at, isWrite, subject, ...lookOf(promise) }
  }
  if (isRival && server.knows) return says('allowed', 'overwritten')
  if (!holds && !isRival && now - at > STAYS) return null
  if (isWrite) return says('kept', `${server.id} has it`)
  if (missing === null && lostWrite !== null && at >= lostWrite.at)
    return says('allowed', `“${lostWrite.name}” is lost`, 'a write is lost')
  if (missing === null) return says('kept', answer === null ? 'no news yet' : 'the newest news')
  if (answer === null) return says('allowed', `${server.id} has not heard yet`, 'not heard yet')
  const reason = isTie(answer, missing) ? 'wins the tie' : 'is newer'
  return says('allowed', `“${nameIn(rumours, missing)}” ${reason}`, 'out of date')
}

/** It is a button, because these clients have no list of requests to ask *Why?* from. */
function AnswerBubble({ id, speech, within }: { id: string; speech: Answer; within: Box }) {
  const ask = use(AskWhy)
  const { bare, promise, color, subject: why } = speech
  const size = 14
  const to = { x: middleOf(within).x, y: within.y + within.height - 3 }
  const titles = [speech.title, bare ?? []].flat()
  const { title, text } = linesOf({ ...speech, title: titles }, size, within.width - 2 * size)
  const { lines: _, ...box } = bubbleBox({ to, size, within, title, text })
  const bubble = <Bubble {...{ to, size, within, title, text, color }} />
  return (
    <g data-theme="paper" data-answer={id} data-tone={TONES[promise]}>
      {ask && why ? (
        <WhyMark id={`answer ${id}`} label={`${title}, ${text}`} why={why}>
          <rect {...box} rx={10} fill="transparent" />
          {bubble}
        </WhyMark>
      ) : (
        bubble
      )}
    </g>
  )
}
