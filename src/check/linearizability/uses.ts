import { getOrInsert } from '../../base/collections/maps.ts'
import type { Foresight } from '../operation.ts'

/**
 * The state that each operation needs or avoids, or −1. An open operation is useful only if it produces a state that
 * another needs, or leaves one that another avoids.
 */
export interface Uses {
  needs: Int32Array
  avoids: Int32Array
}

/** Drops useless open operations, provided that all dependencies are known. */
export function usable<S, In, Out>(
  all: Chosen<S, In, Out>[],
  idOf: (only: { state: S } | null) => number,
): { chosen: Chosen<S, In, Out>[]; uses: Uses | null } {
  const isKnown =
    all.at(-1)?.end === null && all.every(({ seen }) => seen.depends !== undefined && (seen.reads || seen.gives))
  if (!isKnown) return { chosen: all, uses: null }
  const chosen = all.some(({ seen }) => seen.depends?.how === 'avoids') ? all : withoutUseless(all, idOf)
  const on = (how: 'needs' | 'avoids'): Int32Array =>
    Int32Array.from(chosen, ({ seen: { depends } }) => (depends?.how === how ? idOf(depends.on) : -1))
  return { chosen, uses: { needs: on('needs'), avoids: on('avoids') } }
}

function withoutUseless<S, In, Out>(
  all: Chosen<S, In, Out>[],
  idOf: (only: { state: S } | null) => number,
): Chosen<S, In, Out>[] {
  const needed = new Map<number, number>()
  const givers = new Map<number, Chosen<S, In, Out>[]>()
  for (const one of all) {
    const need = idOf(one.seen.depends?.on ?? null)
    needed.set(need, (needed.get(need) ?? 0) + 1)
    if (one.end !== null) continue
    const gift = idOf(one.seen.gives)
    getOrInsert(givers, gift, () => []).push(one)
  }
  const useless = new Set<Chosen<S, In, Out>>()
  // Dropping an operation can make those that produce its needed state useless too.
  const states = [...givers.keys()].filter((state) => !needed.has(state))
  for (let state = states.pop(); state !== undefined; state = states.pop()) {
    for (const one of givers.get(state) ?? []) {
      useless.add(one)
      const need = idOf(one.seen.depends?.on ?? null)
      const left = (needed.get(need) ?? 0) - 1
      needed.set(need, left)
      if (left === 0 && givers.has(need)) states.push(need)
    }
  }
  return useless.size === 0 ? all : all.filter((one) => !useless.has(one))
}
export interface Planned<In, Out> {
  input: In
  output: Out | undefined
  /** Index in the whole history. */
  place: number
}
/** An operation included in the search, with its hints. */
export interface Chosen<S, In, Out> extends Planned<In, Out> {
  call: number
  end: number | null
  seen: Foresight<S>
}
