import type { Random } from '../../base/random.ts'
import type { WorkloadName } from '../../check/maelstrom/answers.ts'
import type { Body } from '../../check/maelstrom/json.ts'
import type { Clients } from './clients.ts'
import { kafkaWorkload } from './kafka-workload.ts'
import { Keys } from './keys.ts'
import type { Test } from './options.ts'

/** What clients do. They are numbered from 0. */
export interface Workload {
  /** Performs one operation. */
  operate(client: number): Promise<unknown>
  /** Runs after healing and recovery. */
  finish?(): Promise<unknown>
}

export type MakeWorkload = (test: Test, clients: Clients, random: Random) => Workload

/** Adds and reads, mixed evenly. At the end, every node is read. */
const addsAndReads =
  (add: (n: number, random: Random) => Body): MakeWorkload =>
  ({ nodes }, clients, random) => {
    let added = 0
    return {
      operate: (client) => clients.ask(client, random.chance(0.5) ? add(added++, random) : { type: 'read' }),
      finish: () => Promise.all(nodes.map((_, client) => clients.ask(client, { type: 'read' }, { final: true }))),
    }
  }

/** These keep the search for a linear order short. */
const OPERATIONS_PER_KEY = 100
const UNKNOWN_PER_KEY = 10

/** Each group of 2n clients works on one key at a time. Half of them read, and the others write or compare and set. */
const linKv: MakeWorkload = ({ nodes }, clients, random) => {
  const groups: { key: number; operations: number; unknown: number }[] = []
  let keys = 0
  return {
    async operate(client) {
      const place = Math.floor(client / (2 * nodes.length))
      let group = groups[place]
      if (group === undefined || group.operations >= OPERATIONS_PER_KEY || group.unknown >= UNKNOWN_PER_KEY)
        groups[place] = group = { key: keys++, operations: 0, unknown: 0 }
      group.operations++
      const { key } = group
      if (client % (2 * nodes.length) < nodes.length) return void (await clients.ask(client, { type: 'read', key }))
      const from = random.int(5)
      const to = random.int(5)
      const request = random.int(3) === 0 ? { type: 'write', key, value: to } : { type: 'cas', key, from, to }
      if ((await clients.ask(client, request)).status === 'info') group.unknown++
    },
  }
}

const transactions =
  (write: 'w' | 'append'): MakeWorkload =>
  (test, clients, random) => {
    const keys = new Keys(test, random)
    const step = () => (random.chance(0.5) ? ['r', keys.toRead(), null] : [write, ...keys.toWrite()])
    return {
      operate: (client) =>
        clients.ask(client, { type: 'txn', txn: Array.from({ length: 1 + random.int(test.maxTxnLength) }, step) }),
    }
  }

export const MAKE_WORKLOAD: Readonly<Record<WorkloadName, MakeWorkload>> = {
  echo: (_test, clients, random) => ({
    operate: (client) => clients.ask(client, { type: 'echo', echo: `Please echo ${random.int(128)}` }),
  }),
  'unique-ids': (_test, clients) => ({ operate: (client) => clients.ask(client, { type: 'generate' }) }),
  broadcast: addsAndReads((message) => ({ type: 'broadcast', message })),
  'g-set': addsAndReads((element) => ({ type: 'add', element })),
  'g-counter': addsAndReads((_, random) => ({ type: 'add', delta: random.int(5) })),
  'pn-counter': addsAndReads((_, random) => ({ type: 'add', delta: random.int(10) - 5 })),
  'lin-kv': linKv,
  kafka: kafkaWorkload,
  'txn-rw-register': transactions('w'),
  'txn-list-append': transactions('append'),
}
