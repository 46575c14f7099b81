import type { Random } from '../../base/random.ts'
import { ms } from '../../base/units.ts'
import { polledIn } from '../../check/maelstrom/kafka.ts'
import type { Clients } from './clients.ts'
import { Keys } from './keys.ts'
import type { Test } from './options.ts'

/** For each assigned key, the next offset to poll. */
type Offsets = Map<string, number>

const ASSIGN_SHARE = 1 / 8
const POLL_AGAIN = ms(200)

/** Polls, and commits what came, as Maelstrom's client does. Returns whether the client got further. */
async function poll(clients: Clients, client: number, offsets: Offsets): Promise<boolean> {
  const polled = await clients.ask(client, { type: 'poll', offsets: Object.fromEntries(offsets) })
  const reached: Offsets = new Map()
  for (const [key, pairs] of polledIn(polled)) {
    const last: unknown = pairs.at(-1)?.[0]
    if (typeof last === 'number' && last >= (offsets.get(key) ?? Infinity)) reached.set(key, last)
  }
  for (const [key, last] of reached) offsets.set(key, last + 1)
  if (reached.size > 0) await clients.ask(client, { type: 'commit_offsets', offsets: Object.fromEntries(reached) })
  return reached.size > 0
}

/** Clients send and poll, and now and then take other keys. At the end, each node's logs are polled from the start. */
export function kafkaWorkload(test: Test, clients: Clients, random: Random) {
  const keys = new Keys(test, random)
  const assigned: Offsets[] = []
  const highest: Offsets = new Map()

  async function send(client: number): Promise<void> {
    const [number, msg] = keys.toWrite()
    const key = String(number)
    const { offset } = (await clients.ask(client, { type: 'send', key, msg })).answer
    if (typeof offset === 'number') highest.set(key, Math.max(offset, highest.get(key) ?? 0))
  }

  async function assign(client: number): Promise<void> {
    const chosen = [...new Set(Array.from({ length: 1 + random.int(4) }, () => String(keys.toRead())))]
    await clients.ask(client, { type: 'list_committed_offsets', keys: chosen })
    // Maelstrom's client asks for the committed offsets, but starts a new key at 0.
    assigned[client] = new Map(chosen.map((key) => [key, assigned[client]?.get(key) ?? 0]))
  }

  async function readAll(client: number): Promise<void> {
    const offsets: Offsets = new Map([...highest.keys()].map((key) => [key, 0]))
    // Only a node that makes no progress runs out of time.
    for (let idle = 0; offsets.size > 0 && idle <= test.recoveryTime;) {
      const before = clients.now
      if (!(await poll(clients, client, offsets))) {
        await clients.sleep(POLL_AGAIN)
        idle += clients.now - before
      }
      for (const [key, next] of offsets) if (next > (highest.get(key) ?? 0)) offsets.delete(key)
    }
  }

  return {
    operate(client: number): Promise<unknown> {
      const offsets = assigned[client]
      if (offsets === undefined || random.chance(ASSIGN_SHARE)) return assign(client)
      return random.chance(0.5) ? send(client) : poll(clients, client, offsets)
    },
    async finish(): Promise<void> {
      await Promise.all(test.nodes.map((_, client) => readAll(client)))
      const offsets = Object.fromEntries([...highest.keys()].slice(0, 1).map((key) => [key, 0]))
      await clients.ask(0, { type: 'poll', offsets }, { final: true })
    },
  }
}
