import type { Timeline } from '../timeline/timeline.ts'

/** Reading the state of every process of a large cluster would take too long. */
const MOST_PROCESSES = 20

/**
 * Each text in the commands, requests, settings and states of a run so far. Keys, values, paths and rumours are among them
 * in every lab.
 */
export function* textsOf(timeline: Timeline): Generator<string> {
  const { world, chronicle } = timeline
  const states = world.processes.slice(0, MOST_PROCESSES).map(({ id }) => world.state(id) ?? world.durable(id))
  const commands = timeline.run().commands.filter(({ at }) => at <= world.now)
  for (const source of [commands, chronicle.history.records, world.config, states]) {
    const found = new Set<unknown>([source])
    for (const value of found) {
      if (typeof value === 'string') yield value
      else for (const part of partsOf(value)) found.add(part)
    }
  }
}

function partsOf(value: unknown): Iterable<unknown> {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return []
  if (Symbol.iterator in value) return value as Iterable<unknown>
  return Object.entries(value).flatMap(([field, part]) => (TAGS.has(field) ? [] : [part]))
}

/** These fields hold the engine's own words. */
const TAGS = new Set(['type', 'kind', 'role'])
