import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { listOf } from '../../../../kit/text.ts'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { type Mood, Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { nameOf, wordOf } from '../names.ts'
import { Clients } from '../parts/Clients.tsx'
import { fitText } from '../parts/fit-text.ts'
import type { LogPlan } from '../parts/log-plan.ts'
import { memoByValue } from '../parts/memo-by-value.ts'
import { figureIn, isFigure } from './transaction-plan.ts'

/** The producers and the consumers as people who say where they stand. Where there is no room, they are papers. */
export function Parties({ view, world, plan }: { view: KafkaView; world: WorldView; plan: LogPlan }) {
  const small = new Map([...plan.papers].filter(([, box]) => !isFigure(plan, box)))
  const party = ({ id, status }: ProducerView | ConsumerView, count: number, speech: Speech, note: string) => {
    const box = plan.papers.get(id)
    const name = count === 1 ? nameOf(id).slice(0, -2) : nameOf(id)
    return (
      box &&
      !small.has(id) && (
        <Party key={id} {...{ id, status, box, name, note }} {...speech} label={describe(view, world, id)} />
      )
    )
  }
  const { isolation } = world.config as KafkaConfig
  return (
    <>
      {small.size > 0 && <Clients view={view} world={world} plan={{ ...plan, papers: small }} />}
      {view.producers.map((one) => party(one, view.producers.length, producerSays(view, one), 'writes records'))}
      {view.consumers.map((one) =>
        party(
          one,
          view.consumers.length,
          consumerSays(view, one),
          isolation === 'read_committed' ? 'reads what is committed' : 'reads everything at once',
        ),
      )}
    </>
  )
}

interface Speech {
  title: string
  text?: string | undefined
  mood: Mood
}

const listed = (values: readonly string[]): string =>
  listOf(values.slice(-3).map((value) => fitText(wordOf(value), 90, 14).lines.join('').replaceAll(' ', '\u00a0')))

const TITLES = {
  open: 'All or nothing!',
  failed: 'I must abort.',
  committing: 'Commit, please!',
  aborting: 'Abort, please!',
  committed: 'Committed.',
  aborted: 'Aborted.',
  unknown: 'Did it commit?',
}

function producerSays({ transactions }: KafkaView, { id, isFenced, requests, status }: ProducerView): Speech {
  if (status === 'down') return { title: 'Crashed', mood: 'worried' }
  if (isFenced) return { title: 'I am fenced.', text: 'I must restart.', mood: 'worried' }
  const last = transactions?.latest.findLast(({ client }) => client === id)
  const name = requests.at(-1)?.transaction === null && last?.state !== 'open' ? null : (last?.name ?? null)
  const own = requests.filter(({ transaction }) => transaction === name)
  const failed = own.filter(({ state }) => state === 'failed' || state === 'unknown')
  const values = (some: typeof own) => listed(some.map(({ value }) => value))
  const verb = own.every(({ state }) => state === 'ok') ? 'I wrote' : 'I’m writing'
  const text =
    failed.length > 0 ? `No receipt for ${values(failed)}.` : own.length > 0 ? `${verb} ${values(own)}.` : undefined
  if (last === undefined || name === null) return { title: 'No transaction', text, mood: 'calm' }
  return {
    title: TITLES[last.state],
    text,
    mood: last.state === 'committed' ? 'happy' : last.state === 'failed' ? 'worried' : 'calm',
  }
}

function consumerSays({ transactions }: KafkaView, { recent, status }: ConsumerView): Speech {
  if (status === 'down') return { title: 'Crashed', mood: 'worried' }
  if (recent.length === 0)
    return {
      title: transactions?.latest.at(-1)?.state === 'aborted' ? 'I see nothing.' : 'I see nothing yet.',
      mood: 'calm',
    }
  return {
    title: 'I have read',
    text: `${recent.length > 3 ? '… ' : ''}${listed(recent.map(({ value }) => value))}.`,
    mood: 'happy',
  }
}

interface PartyProps extends Speech {
  id: ProcessId
  status: Status
  label: string
  box: Box
  name: string
  note: string
}

const Party = memoByValue(function Party({ id, status, label, box, name, note, title, text, mood }: PartyProps) {
  const own = { ...box, x: -box.width / 2, y: -box.height / 2 }
  const { x, y, size } = figureIn(own)
  const isProducer = id.startsWith('w')
  const hue = status === 'down' ? null : isProducer ? 2 : 7
  const isLarge = box.width > 240 && box.height > 340
  return (
    <Server id={id} label={label} status={status}>
      <Person
        {...{ x, y, size, hue, mood }}
        hair={Number(id.slice(1)) + (isProducer ? 3 : 0)}
        facing={isProducer ? 'right' : 'left'}
      />
      <StatusBadge status={status} x={x + size * 0.2} y={y - size * 0.9} />
      <Bubble to={{ x, y: y - size - 6 }} size={isLarge ? 19 : 14} within={own} {...{ title, text, hue }} />
      <text className="name mid" y={y + (isLarge ? 32 : 22)} style={{ fontSize: isLarge ? 22 : 18 }}>
        {name}
      </text>
      {box.height > 340 && (
        <text className="note mid" y={y + (isLarge ? 56 : 42)} style={{ fontSize: isLarge ? 17 : 14 }}>
          {note}
        </text>
      )}
    </Server>
  )
})
