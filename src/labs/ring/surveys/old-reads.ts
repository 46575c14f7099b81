import { byLoss, ms, type ProcessId, serversOf, type Survey, type SurveyRun, toMs } from '../../../kit/index.ts'
import { isSloppy } from '../protocol/config.ts'
import type { Outcome } from '../protocol/operations.ts'
import { keyPlace } from '../protocol/placement.ts'
import { clockwise, presentCircle, ringOf } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'

const KEY = 'mango'
const OLD = '1kg'
const NEW = '2kg'
const TIMEOUTS = 'timeouts for delays of up to 100 ms'

const write = (value: string) =>
  ({ type: 'invoke', client: 'c1', operation: { type: 'put', key: KEY, value } }) as const

/** Waits for the answer to a client's request. */
function answerTo(client: ProcessId, { world, until }: SurveyRun<Ring>): { outcome?: Outcome; took: number } {
  const askedAt = world.now
  let outcome: Outcome | undefined
  until(['completed'], 2 * world.config.clientTimeout, (event) => {
    if (event.type === 'completed' && event.process === client) outcome = event.outcome
    return outcome !== undefined
  })
  return { ...(outcome && { outcome }), took: toMs(world.now - askedAt) }
}

export const oldReads: Survey<Ring> = {
  id: 'old-reads',
  title: 'How often is a read old?',
  keywords: [
    'stale read probability',
    'consistency level ONE',
    'read after write',
    'inconsistent results',
    'eventual consistency',
    'row not found just after insert',
  ],
  does: 'Ben reads as soon as Ada’s write is confirmed',
  axis: 'Ben’s read',
  unit: 'reads',
  answers: ['fresh', 'old'],
  missing: 'failed',
  costs: [
    { id: 'writeMs', label: 'write', unit: 'ms' },
    { id: 'readMs', label: 'read', unit: 'ms' },
  ],
  look: { dot: 'var(--blue)' },
  topic: 'copies',
  lessons: ['quorums'],
  fixed: { protocol: 'dynamo', layout: 'ring' },
  // With equal delays, the write reaches every copy before any read can.
  needs: ({ config, processes }) => ({
    ...(serversOf(processes).length < 3 && { servers: '3' }),
    routing: 'beside',
    n: '3',
    w: `${Math.min(3, config.w)}`,
    r: `${Math.min(3, config.r)}`,
    latency: '1ms..100ms',
    replicaTimeout: '250ms',
    requestTimeout: '600ms',
    clientTimeout: '1s',
  }),
  phrases: {
    n: '3 copies',
    latency: 'delays of 1 to 100 ms',
    replicaTimeout: TIMEOUTS,
    requestTimeout: TIMEOUTS,
    clientTimeout: TIMEOUTS,
  },
  refusal({ config: { n }, processes }) {
    const servers = serversOf(processes).length
    if (servers < 2) return 'servers: expected at least 2, one for Ada and one for Ben, found 1'
    return servers < n ? `servers: expected at least ${n}, one for each of the N copies, found ${servers}` : null
  },
  comparisons: [
    {
      id: 'quorums',
      label: 'W and R',
      rows: [
        { w: '1', r: '1' },
        { w: '1', r: '2' },
        { w: '2', r: '1' },
        { w: '2', r: '2' },
        { w: '3', r: '1' },
      ],
      name: ({ config: { w, r } }) => `W = ${w}, R = ${r}`,
    },
    byLoss('0%', '5%', '10%', '20%'),
  ],
  settings: ['n', 'latency'],
  why: [
    'A write is confirmed when W of the N copies have it. A read takes the newest of R answers. If W + R ≤ N, all R answers can come from copies that the write has not reached yet.',
    'If W + R > N, the two sets share a server, so a read that starts after a confirmed write never misses it. This holds while the same N servers keep the key, no stand-in counts, and no disk loses data. Under last write wins, the clocks must agree too.',
    'The price is time: a request waits for the slowest of its W or R answers, and fails if too few arrive. A failed request is neither fresh nor old.',
  ],
  quorums({ config, network: { loss, latency }, processes }) {
    const { n, w, r } = config
    const slowest = latency.type === 'uniform' ? latency.max : latency.type === 'constant' ? latency.value : Infinity
    const mayTimeOut = loss > 0 || 2 * slowest >= config.replicaTimeout
    const hasStandIns = mayTimeOut && isSloppy(config) && serversOf(processes).length > n
    const mustOverlap = w + r > n && !hasStandIns
    return { n, w, r, mustOverlap, says: mustOverlap ? 'must overlap' : w + r > n ? 'sloppy: can miss' : 'can miss' }
  },
  follows(commands, { protocol, layout, n }) {
    const requests = commands.map((command) => (command.type === 'invoke' ? command.operation : null))
    const last = requests.at(-1)
    if (protocol !== 'dynamo' || layout !== 'ring' || n < 2 || last?.type !== 'get') return false
    return requests.some((one) => one?.type === 'put' && one.key === last.key)
  },
  play(run) {
    const { world } = run
    // Each asks a server that holds a copy. A forwarded request would give the write time to spread.
    const circle = presentCircle(ringOf(world.ids('server'), world.config))
    const owners = clockwise(circle, keyPlace(world.config, KEY), world.config.n, world)
    for (const [i, beside] of owners.slice(0, 2).entries()) {
      const process = `c${i + 1}`
      if (world.processes.some((one) => one.id === process && one.beside !== beside))
        run.prepare({ type: 'move', process, beside })
    }
    run.prepare(write(OLD))
    answerTo('c1', run)
    run.wait(ms(150))
    run.act(write(NEW))
    const written = answerTo('c1', run)
    if (written.outcome?.type !== 'written') return { value: null, costs: [null, null] }
    // At the same instant, the two requests would count as concurrent.
    run.wait(1)
    run.act({ type: 'invoke', client: 'c2', operation: { type: 'get', key: KEY } })
    const { outcome, took } = answerTo('c2', run)
    if (outcome?.type !== 'read') return { value: null, costs: [written.took, null] }
    return { value: Number(!outcome.values.includes(NEW)), costs: [written.took, took] }
  },
}
