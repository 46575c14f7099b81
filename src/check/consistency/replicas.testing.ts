import type { Operation } from '../operation.ts'

/** A store with three replicas that records what each read really saw. It is the oracle for the session checks. */
export interface Step {
  client: number
  write: boolean
  key: number
  /** The replica to ask if clients may switch replicas. Otherwise each client asks its own. */
  copy: number
  /** The delay until each replica receives a write. */
  delay: number
  /** The delay until the next step. */
  gap: number
}

export interface Played {
  operations: Operation[]
  /** For each read, the writes to any key that its replica had applied. */
  saw: Map<number, ReadonlySet<number>>
  /** For each write, the writes that its replica had applied. */
  knew: Map<number, ReadonlySet<number>>
}

const COPIES = 3
interface Post {
  to: number
  write: number
  at: number
}

/**
 * Plays the steps with last-write-wins. With `causal`, clients keep their replica and a write is applied only after its
 * dependencies, which makes the store causally consistent.
 */
export function playReplicas(steps: readonly Step[], causal: boolean): Played {
  const copies = Array.from({ length: COPIES }, () => new Set<number>())
  const played: Played = { operations: [], saw: new Map(), knew: new Map() }
  const free = new Map<number, number>()
  let post: Post[] = []
  let now = 0
  const deliver = (): void => {
    for (let moved = true; moved;) {
      const ready = post.filter(({ to, write, at }) => at <= now && (!causal || isKnown(played, copies, write, to)))
      for (const { to, write } of ready) copies[to]?.add(write)
      post = post.filter((one) => !ready.includes(one))
      moved = ready.length > 0
    }
  }
  for (const { client, write, key, copy, delay, gap } of steps) {
    now += gap
    if ((free.get(client) ?? -1) >= now) continue
    free.set(client, now + 2)
    const place = played.operations.length
    const to = causal ? client % COPIES : copy
    const mine = copies[to] as Set<number>
    now += 1
    deliver()
    const times = { client, call: now - 1, return: now + 1 }
    if (write) {
      played.knew.set(place, new Set(mine))
      played.operations.push({ ...times, input: { type: 'put', key: `k${key}`, value: place }, output: true })
      mine.add(place)
      for (let i = 0; i < COPIES; i++) if (i !== to) post.push({ to: i, write: place, at: now + delay * (1 + i) })
    } else {
      played.saw.set(place, new Set(mine))
      const last = [...mine].filter((one) => keyAt(played, one) === `k${key}`).toSorted((a, b) => a - b)
      played.operations.push({ ...times, input: { type: 'get', key: `k${key}` }, output: last.at(-1) ?? null })
    }
  }
  return played
}

const isKnown = ({ knew }: Played, copies: readonly ReadonlySet<number>[], write: number, to: number): boolean =>
  [...(knew.get(write) ?? [])].every((one) => copies[to]?.has(one))

export const keyAt = ({ operations }: Played, place: number): string =>
  ((operations[place] as Operation).input as { key: string }).key
