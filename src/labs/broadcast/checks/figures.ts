import { constant, type FigureCheck, ms, MS, must, type ProcessId, seconds, simulate } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { BroadcastConfig, Order } from '../protocol/config.ts'
import type { Request } from '../protocol/requests.ts'
import type { Recording } from '../protocol/state.ts'
import { request } from '../view-model/requests.ts'
import { chatOf, packetsSent } from './states.ts'

const NOTES = 'Kleppmann, Distributed Systems'
const DELAY = ms(10)

/** A cluster with a constant delay. `parts` collects each server's latest recording. */
function begin(servers: number, config: Partial<BroadcastConfig>) {
  const parts = new Map<ProcessId, { recording: Recording; at: number }>()
  const setup = { servers, config, latency: constant(DELAY) }
  const simulation = simulate(lab, setup, {
    noted({ note, process, at }) {
      if ('recording' in note) parts.set(process, { recording: note.recording, at })
    },
  })
  /** Acts, and lets `wait` pass. */
  const act = (id: ProcessId, action: Request, wait = 0): void => {
    simulation.apply(request(id, action))
    simulation.advanceTo(simulation.now + wait)
  }
  return { simulation, parts, act }
}

/** A figure check without chance: one trial, and one figure for each of its numbers. */
function exact(
  about: Pick<FigureCheck, 'id' | 'title' | 'setup' | 'source' | 'unit'>,
  numbers: Readonly<Record<string, number>>,
  measure: () => readonly number[],
): FigureCheck {
  const figures = Object.entries(numbers).map(([title, published]) => ({ title, published }))
  return { ...about, digits: 3, trials: { short: 2, long: 2 }, prepare: () => measure, figures }
}

/** n1 sends m1 and m3, n2 sends m2 after m1, and n3 receives them in this order. */
function deliveredAtThird(order: Order, arrivals: readonly string[]): string {
  const { simulation, act } = begin(3, { order })
  for (const from of ['n1', 'n2'])
    simulation.apply({ type: 'link', link: { from, to: 'n3' }, settings: { hold: true } })
  act('n1', { type: 'post', text: 'm1', answer: { by: 'n2', text: 'm2' } })
  act('n1', { type: 'post', text: 'm3' }, 5 * DELAY)
  for (const text of arrivals) {
    const flight = simulation
      .flights()
      .find(({ to, message }) => to === 'n3' && 'post' in message && message.post.text === text)
    simulation.apply({ type: 'message', id: must(flight, text).id, do: 'deliver' })
    simulation.advanceTo(simulation.now + DELAY)
  }
  return must(chatOf(simulation, 'n3'), 'a chat')
    .lines.map(({ post }) => post.text)
    .join()
}

const ARRIVALS = ['123', '132', '213', '231', '312', '321'].map((digits) => Array.from(digits, (digit) => `m${digit}`))

const orders = exact(
  {
    id: 'orders',
    title: 'The delivery orders that remain of six arrival orders',
    setup: 'A sends m1 and then m3. B delivers m1 and then sends m2. C receives the three in every order.',
    source: `${NOTES}, “Delivery order”`,
    unit: 'orders',
  },
  { 'without an order': 6, 'FIFO order': 3, 'causal order': 2 },
  () =>
    (['none', 'fifo', 'causal'] as const).map(
      (order) => new Set(ARRIVALS.map((one) => deliveredAtThird(order, one))).size,
    ),
)

function messagesFor(config: Partial<BroadcastConfig>, sender: ProcessId): number {
  const { simulation, act } = begin(5, config)
  act(sender, { type: 'post', text: 'm' }, seconds(1))
  return packetsSent(simulation)
}

const messages = exact(
  {
    id: 'messages',
    title: 'Messages for one broadcast',
    setup: 'Five servers, without acknowledgements.',
    source: `${NOTES}, “Broadcast algorithms”`,
    unit: 'messages',
  },
  { 'plain: n − 1': 4, 'relayed: n(n − 1)': 20, 'total order: n': 5, 'total order, from the sequencer: n − 1': 4 },
  () => [
    messagesFor({}, 'n2'),
    messagesFor({ relay: true }, 'n2'),
    messagesFor({ order: 'total' }, 'n2'),
    messagesFor({ order: 'total' }, 'n1'),
  ],
)

function snapshotCost(topology: BroadcastConfig['topology']): number[] {
  const { simulation, parts, act } = begin(5, { topic: 'snapshots', topology })
  act('n1', { type: 'snapshot' }, seconds(1))
  return [packetsSent(simulation), Math.max(...[...parts.values()].map(({ at }) => at)) / MS]
}

const markers = exact(
  {
    id: 'markers',
    title: 'The markers and milliseconds of a snapshot',
    setup: 'Five servers, and a delay d of 10 ms on every link.',
    source: 'Chandy and Lamport 1985: one marker on each channel',
    unit: '',
  },
  { 'mesh: n(n − 1) markers': 20, 'mesh: 2d, in ms': 20, 'ring: n markers': 5, 'ring: n·d, in ms': 50 },
  () => [...snapshotCost('mesh'), ...snapshotCost('ring')],
)

function princetonTest(): number[] {
  const { simulation, parts, act } = begin(3, { topic: 'snapshots' })
  // The test starts with 10, 3 and 0 coins. Here everyone starts with 100, so the rest is subtracted afterwards.
  const surplus = { n1: 90, n2: 97, n3: 100 }
  act('n1', { type: 'pay', amount: 3, to: 'n2' })
  act('n2', { type: 'pay', amount: 2, to: 'n3' })
  act('n2', { type: 'snapshot' }, DELAY / 2)
  act('n1', { type: 'pay', amount: 2, to: 'n2' })
  simulation.advanceTo(seconds(1))
  const partOf = (id: ProcessId) => must(parts.get(id), id).recording
  const balances = Object.entries(surplus).map(([id, extra]) => partOf(id).balance - extra)
  return [...balances, ...partOf('n2').caught.map(({ amount }) => amount)]
}

const princeton = exact(
  {
    id: 'princeton',
    title: 'A snapshot with two payments on one link',
    setup:
      'Balances 10, 3 and 0. n1 pays n2 3. n2 pays n3 2 and starts a snapshot. n1 pays n2 2 before it sees a marker.',
    source: 'Princeton COS 418, test 3nodes-simple',
    unit: 'coins',
  },
  { n1: 5, n2: 1, n3: 2, 'first on n1 > n2': 3, 'second on n1 > n2': 2 },
  princetonTest,
)

/** `npm run -s figures -- --lab broadcast`. */
export const figureChecks: readonly FigureCheck[] = [messages, orders, markers, princeton]
