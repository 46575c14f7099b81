import { byPattern, type Predicate, type Random, type Requests, type Verb, type World } from '../../../kit/index.ts'
import { type Body, fieldOf, parseBody, type WorkloadName } from '../../../kit/maelstrom.ts'
import type { Action, Maelstrom } from '../types.ts'

export const requests: Requests<Action['type'], 'request'> = {
  actions: { say: ['to', 'body'], log: ['text'] },
  operations: { request: ['body'] },
  fields: { 'say.body': 'text', 'request.body': { has: [] }, to: 'text', src: 'text', timeout: 'number' },
}

export const verbs: readonly Verb<Maelstrom>[] = [
  {
    name: 'line',
    says: 'A line of Maelstrom’s protocol. A client sends it as a request; a node sends it as if its program had printed it.',
    example: { line: '{"type": "read", "key": "x", "msg_id": 1}', src: 'n1', dest: 'seq-kv' },
    options: ['src', 'dest'],
    read(text, { src = '', dest = '' }, world) {
      const body = parseBody(text)
      if (Object.keys(body).length === 0) return { error: 'expected a body in JSON, such as {"type": "read"}' }
      if (!world.has(dest)) return { error: `dest: expected a node, a client or a service, found “${dest}”` }
      if (world.ids('server').includes(src))
        return { command: { type: 'act', process: src, action: { type: 'say', to: dest, body: text } } }
      if (!world.ids('client').includes(src)) return { error: `src: expected a node or a client, found “${src}”` }
      return { command: { type: 'invoke', client: src, operation: { type: 'request', body, to: dest } } }
    },
  },
]

function lastWithStore(world: World<Maelstrom>, id: string) {
  const state = world.state(id)
  return state?.kind === 'node' ? state.lines.findLast(({ peer }) => peer === 'seq-kv') : undefined
}

export const predicates: readonly Predicate<Maelstrom>[] = byPattern({
  'seq-kv has given a stale answer': {
    says: 'It has answered with a value that a later write had replaced.',
    noted: true,
    holds(world) {
      const state = world.has('seq-kv') ? world.state('seq-kv') : null
      return state?.kind === 'service' && state.stale > 0
    },
  },
  'SERVER waits for seq-kv': {
    says: 'Its latest message to seq-kv has no answer yet.',
    holds: (world, [id]) => lastWithStore(world, id)?.way === 'to',
  },
  'SERVER has read NUMBER': {
    says: 'The latest answer from seq-kv gave it this value.',
    holds(world, [id, value]) {
      const line = lastWithStore(world, id)
      return line?.way === 'from' && parseBody(line.body)['value'] === Number(value)
    },
  },
})

/** A request for the page's own workload. The command line has its own clients, which follow Maelstrom's. */
export function sampleRequest(workload: WorkloadName, random: Random, n: number, reads: boolean): Body {
  if (reads && fieldOf(workload, 'read') !== undefined)
    return { type: 'read', ...(workload === 'lin-kv' && { key: 0 }) }
  const samples: Record<WorkloadName, Body> = {
    echo: { type: 'echo', echo: `Please echo ${n}` },
    'unique-ids': { type: 'generate' },
    broadcast: { type: 'broadcast', message: n },
    'g-set': { type: 'add', element: n },
    'g-counter': { type: 'add', delta: random.int(5) },
    'pn-counter': { type: 'add', delta: random.int(10) - 5 },
    'lin-kv': { type: 'write', key: 0, value: random.int(5) },
    kafka: { type: 'send', key: '0', msg: n },
    'txn-rw-register': { type: 'txn', txn: [['w', 0, n]] },
    'txn-list-append': { type: 'txn', txn: [['append', 0, n]] },
  }
  return samples[workload]
}
