import { rollups, sum } from 'd3'
import type { ReactNode } from 'react'
import type { ProcessId, Status } from '../../../../kernel/types.ts'
import type { WorldView } from '../../../../lab/narration/world-view.ts'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { nameOf, wordOf } from '../names.ts'
import { Clients } from '../parts/Clients.tsx'
import { fitText } from '../parts/fit-text.ts'
import { Tick } from '../parts/icons.tsx'
import type { LogPlan } from '../parts/log-plan.ts'
import { memoByValue } from '../parts/memo-by-value.ts'
import { amountOf, looksOf, signed } from './amounts.ts'
import { hasScreen, screenIn } from './transaction-plan.ts'

/** The producers as phones and the consumers as monitors. Where there is no room, they are papers. */
export function Parties({ view, world, plan }: { view: KafkaView; world: WorldView; plan: LogPlan }) {
  const small = new Map([...plan.papers].filter(([, box]) => !hasScreen(plan, box)))
  const party = ({ id, status }: ProducerView | ConsumerView, count: number, display: Display) => {
    const box = plan.papers.get(id)
    const name = count === 1 ? nameOf(id).slice(0, -2) : nameOf(id)
    const label = describe(view, world, id)
    return box && !small.has(id) && <Device key={id} {...{ id, status, box, name, label }} {...display} />
  }
  return (
    <>
      {small.size > 0 && <Clients view={view} world={world} plan={{ ...plan, papers: small }} />}
      {view.producers.map((one) => party(one, view.producers.length, written(view, one)))}
      {view.consumers.map((one) => party(one, view.consumers.length, read(view, one)))}
    </>
  )
}

interface Display {
  heading: string
  /** A record with its outcome, or an account with the sum of its records. */
  lines: readonly { text: string; isStored?: boolean; note?: string; change?: number }[]
  verdict: string
  tone: 'plain' | 'open' | 'good' | 'bad'
}

const TONES = { open: 'open', committing: 'open', aborting: 'open', committed: 'good', aborted: 'plain' } as const

function written({ transactions }: KafkaView, { id, isFenced, requests }: ProducerView): Display {
  const last = transactions?.latest.findLast(({ client }) => client === id)
  const current = requests.at(-1)?.transaction === null && last?.state !== 'open' ? undefined : last
  const lines = requests
    .filter(({ transaction }) => transaction === (current?.name ?? null))
    .map(({ value, state }) => ({
      text: wordOf(value),
      isStored: state === 'ok',
      note: state === 'failed' || state === 'unknown' ? '?' : '…',
    }))
  if (isFenced) return { heading: 'Sent', lines, verdict: 'fenced', tone: 'bad' }
  if (current === undefined) return { heading: 'Sent', lines, verdict: 'no transaction', tone: 'plain' }
  const { state } = current
  const tone = state === 'failed' || state === 'unknown' ? 'bad' : TONES[state]
  return { heading: 'Sent', lines, verdict: state === 'open' ? 'in a transaction' : state, tone }
}

/** If all that it has read are amounts, it adds them up. */
function read({ producers, transactions }: KafkaView, { recent, processed }: ConsumerView): Display {
  const amounts = recent.flatMap(({ value }) => amountOf(value) ?? [])
  if (amounts.length < processed || processed === 0) {
    const lines = recent.map(({ value }) => ({ text: wordOf(value) }))
    return {
      heading: 'Has read',
      lines,
      verdict: processed === 0 ? 'nothing yet' : `${processed} in all`,
      tone: 'plain',
    }
  }
  const known = producers.flatMap(({ requests }) => requests.flatMap(({ value }) => amountOf(value) ?? []))
  const accounts = rollups(
    [...known.map(({ name }) => ({ name, change: 0 })), ...amounts],
    (own) => sum(own, ({ change }) => change),
    ({ name }) => name,
  )
  const total = sum(amounts, ({ change }) => change)
  const sums = { heading: 'Sum of what it read', lines: accounts.map(([text, change]) => ({ text, change })) }
  // Partitions are read separately, so the records of a committed transaction do not arrive in the same instant.
  const last = transactions?.latest.at(-1)
  const isCommitted = last?.state === 'committing' || last?.state === 'committed'
  if (total !== 0 && isCommitted && last.values.some((value) => !recent.some((one) => one.value === value)))
    return { ...sums, verdict: 'rest on its way', tone: 'open' }
  return {
    ...sums,
    verdict: total === 0 ? 'adds up' : `${Math.abs(total)} coins ${total < 0 ? 'missing' : 'too many'}`,
    tone: total === 0 ? 'good' : 'bad',
  }
}

interface DeviceProps extends Display {
  id: ProcessId
  status: Status
  label: string
  box: Box
  name: string
}

const Device = memoByValue(function Device({
  id,
  status,
  label,
  box,
  name,
  heading,
  lines,
  verdict,
  tone,
}: DeviceProps) {
  const isPhone = id.startsWith('w')
  const screen = screenIn({ ...box, x: -box.width / 2, y: -box.height / 2 }, isPhone)
  const { x, y, width, height } = screen
  const isLarge = height > 240 && width > 170
  const [top, foot, pitch] = isLarge ? [62, 70, isPhone ? 52 : 76] : [34, 46, height > 240 ? 52 : 28]
  const said = fitText(status === 'down' ? 'crashed' : verdict, width - 34, isLarge ? 20 : 15)
  const stand = isPhone ? 0 : isLarge ? 34 : 12
  return (
    <Server id={id} label={label} status={status}>
      <Case screen={screen} stand={stand} isPhone={isPhone}>
        <text className="note mid" y={y + top - 14} style={{ fontSize: isLarge ? 18 : 14 }}>
          {heading}
        </text>
        {lines.slice(-Math.max(1, Math.floor((height - top - foot) / pitch))).map((line, i) => (
          // oxlint-disable-next-line react/no-array-index-key -- a value may occur twice
          <g key={i} transform={`translate(0 ${y + top + (i + 0.5) * pitch})`}>
            <Line {...line} width={width - (isLarge ? 48 : 32)} height={pitch} />
          </g>
        ))}
        <g className="kafka-verdict" data-tone={status === 'down' ? 'bad' : tone}>
          <rect x={x + 14} y={y + height - foot + 6} width={width - 28} height={foot * 0.6} rx={12} />
          <text className="mid" y={y + height - foot * 0.7 + 6 + said.size * 0.35} style={{ fontSize: said.size }}>
            {said.lines[0]}
          </text>
        </g>
      </Case>
      <StatusBadge status={status} x={x + width - 4} y={y + 4} />
      <text className="name mid" y={y + height + stand + (isLarge ? 36 : 24)} style={{ fontSize: isLarge ? 22 : 17 }}>
        {name}
      </text>
    </Server>
  )
})

function Case({
  screen,
  stand,
  isPhone,
  children,
}: {
  screen: Box
  stand: number
  isPhone: boolean
  children: ReactNode
}) {
  const { y, height, width } = screen
  return (
    <g className="kafka-device">
      {stand > 0 && <path d={`M-18 ${y + height}h36l6 ${stand - 8}h22a4 4 0 0 1 0 8h-92a4 4 0 0 1 0 -8h22z`} />}
      <rect {...screen} rx={isPhone ? Math.min(30, height / 8) : 16} />
      {isPhone && height > 240 && (
        <path d={`M${-width / 7} ${y + 12}h${width / 3.5}a5 5 0 0 1 0 10h${-width / 3.5}a5 5 0 0 1 0 -10`} />
      )}
      {children}
    </g>
  )
}

function Line({
  text,
  isStored,
  note,
  change,
  width,
  height,
}: Display['lines'][number] & { width: number; height: number }) {
  const figure = change !== undefined && height > 40 && width > 190 ? height - 10 : 0
  const { lines, size } = fitText(text, width - 28, height > 40 ? 24 : 17)
  return (
    <>
      {figure > 0 && <Person x={figure / 4 - width / 2} y={figure / 2} size={figure} {...looksOf(text)} />}
      <text className="title" x={figure * 0.72 - width / 2} y={size * 0.35} style={{ fontSize: size }}>
        {lines[0]}
      </text>
      {isStored ? (
        <Tick x={width / 2 - 8} size={1.2} />
      ) : (
        <text className="name end" x={width / 2} y={size * 0.42} style={{ fontSize: size * 1.25 }}>
          {change === undefined ? note : signed(change)}
        </text>
      )}
    </>
  )
}
