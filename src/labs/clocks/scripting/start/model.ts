import type { OwnNumbers, StartFinding, StartModel, StartQuestion } from '../../../../kit/index.ts'
import { vectorText } from '../../narration/labels.ts'
import { ownNtp } from '../../practice/own-ntp.ts'
import { ownLamport, ownVectors } from '../../practice/own-stamps.ts'
import { DEFAULT_CONFIG } from '../../protocol/config.ts'
import { type GivenDiagram, laneId } from '../../protocol/diagram.ts'
import { compareVectors } from '../../protocol/logical-clocks.ts'
import type { Clocks } from '../../types.ts'
import { topicOf } from '../topics.ts'
import { allCuts, cutsThrough, MAX_LISTED, oneCut, snapshotFrom } from './cuts.ts'
import { deliveriesOf } from './multicasts.ts'
import { readDiagram } from './read.ts'
import { diagramFields, MAX_EVENTS, MAX_LANES, MAX_ROW } from './rows.ts'
import { cycleOf, stampedEvents } from './stamps.ts'

/** These questions need no diagram. */
const bare = ({ label, fields, solve }: OwnNumbers): StartQuestion<Clocks, GivenDiagram> => ({
  label,
  fields,
  answer: (given) => solve(given).findings,
})

const EXAMPLES: StartModel['examples'] = [
  { label: 'Named events', start: { diagram: { P1: 'a b c', P2: 'd e f', P3: 'g h i' }, messages: 'b>e, f>i, g>c' } },
  { label: 'A list of messages', start: { messages: 'A>B, C>B, B>A, A>C' } },
  { label: 'Causal multicast', start: { multicasts: { P1: '1* 5 9', P2: '2 3* 8', P3: '10 4 6*' } } },
  { label: 'Bare vectors', start: {}, question: ownVectors.label },
]
const NTP_EXAMPLE = { label: 'Four NTP stamps', start: {}, question: ownNtp.label }

export const startModel: StartModel<Clocks, GivenDiagram> = {
  says: 'Type or draw a space-time diagram. It gets its Lamport times, its vectors and its consistent cuts.',
  limits: `At most ${MAX_LANES} processes and ${MAX_EVENTS} events, ${MAX_ROW} in a row, or 8 multicasts. All cuts are counted, and ${MAX_LISTED} are listed.`,
  maxServers: MAX_LANES,
  fields: [
    {
      name: 'diagram',
      label: 'Diagram',
      says: 'A row for each process: its name, then its events in order. An _ leaves a gap.',
      placeholder: 'P1: a b c',
      size: 'lines',
    },
    {
      name: 'messages',
      label: 'Messages',
      says: 'From event to event, as in b>e. Without a diagram, from process to process, in the order in which they are handled; s1 then sends the first, and r1 receives it.',
      size: 'lines',
    },
    {
      name: 'multicasts',
      label: 'Multicasts',
      says: 'In place of both: a row for each process, with the time at which each message arrives there. A * marks the time at which its sender sends it.',
      placeholder: 'P1: 1* 8',
      size: 'lines',
    },
  ],
  examples: EXAMPLES,
  dialogFor: (config) => ({
    base: DEFAULT_CONFIG,
    examples: topicOf(config) === 'ntp' ? [NTP_EXAMPLE, ...EXAMPLES] : EXAMPLES,
  }),
  read: readDiagram,
  write(diagram) {
    if (diagram.multicasts === undefined) return diagramFields(diagram)
    const { times, senders } = diagram.multicasts
    const cells = (lane: number) => times[lane]?.map((at, i) => `${at}${senders[i] === lane ? '*' : ''}`).join(' ')
    return { multicasts: diagram.lanes.map(({ name }, lane) => `${name}: ${cells(lane)}`).join('\n') }
  },
  servers: ({ lanes }) => lanes.length,
  config: () => ({ plan: 'none', sync: 'none', timeServers: 0, keep: 'siblings' }),
  violations(diagram) {
    const cycle = cycleOf(diagram)
    if (cycle === null) return []
    return [
      {
        path: ['messages'],
        text: `${[...cycle, cycle[0]].join(' → ')} is a cycle, but no event can happen before itself, so in a run these events wait for ever`,
      },
    ]
  },
  findings: (diagram) =>
    diagram.lanes.every(({ events }) => events.length === 0) || cycleOf(diagram) !== null
      ? []
      : [...deliveries(diagram), ...stamps(diagram), allCuts(diagram)],
  questions: [cutsThrough, snapshotFrom, oneCut, ...[ownVectors, ownLamport, ownNtp].map(bare)],
  opens: { speed: 1 },
}

function stamps(diagram: GivenDiagram): StartFinding<Clocks>[] {
  const events = stampedEvents(diagram)
  const names = diagram.lanes.map(({ name }) => name)
  const ids = [...diagram.lanes.keys()].map(laneId)
  const rows = events.map(({ name, lane, lamport, vector }) => {
    const concurrent = events.filter((other) => compareVectors(vector, other.vector) === 'concurrent')
    return [
      name,
      names[lane] ?? '',
      `${lamport}`,
      vectorText(vector, ids),
      concurrent.map((one) => one.name).join(' ') || 'none',
    ]
  })
  const ordered = events.toSorted((a, b) => a.lamport - b.lamport).map(({ name }) => name)
  return [
    {
      title: 'Lamport times and vectors',
      text: `Clocks start at 0, and every event counts. Vectors are in the order ${names.join(', ')}.`,
      table: { columns: ['event', 'at', 'Lamport', 'vector', 'concurrent with'], rows },
      runs: [{ label: 'Watch the clocks count', commands: [] }],
    },
    {
      title: 'Lamport’s total order',
      text: `${ordered.join(', ')}. Of equal times, the process in the upper row comes first.`,
    },
  ]
}

function deliveries({ lanes, multicasts }: GivenDiagram): StartFinding<Clocks>[] {
  if (multicasts === undefined) return []
  const { senders, times } = multicasts
  const columns = ['process', ...senders.map((_, i) => `M${i + 1}`)]
  const causal = deliveriesOf(multicasts, 'causal')
  const fifo = deliveriesOf(multicasts, 'fifo')
  const rowsOf = ({ delivered }: typeof causal) =>
    delivered.map((own, lane) => [
      lanes[lane]?.name ?? '',
      ...own
        .toSorted((a, b) => a.message - b.message)
        .map(({ message, at }) => `${at}${at === times[lane]?.[message] ? '' : ' (held)'}`),
    ])
  return [
    {
      title: 'Delivery times in causal order',
      text: 'A message is held until all that its sender had delivered is delivered. The vector that it carries counts only multicasts. In the diagram, M1.2 is the delivery of M1 at the second process.',
      table: {
        columns,
        rows: [...rowsOf(causal), ['carries', ...causal.vectors.map((vector) => `[${vector.join()}]`)]],
      },
    },
    { title: 'Delivery times in FIFO order', table: { columns, rows: rowsOf(fifo) } },
  ]
}
