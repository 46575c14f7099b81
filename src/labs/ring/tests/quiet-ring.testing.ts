import { ms, seconds } from '../../../base/units.ts'
import { Ledger } from '../../../check/ledger/ledger.ts'
import { Watch } from '../../../check/monitor.ts'
import { eventSet } from '../../../kernel/event.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { ProcessId, Setup } from '../../../kernel/types.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { durableCopies } from '../checks/monitors/copies.ts'
import { lab } from '../lab.ts'
import { hintsOf } from '../narration/stand-ins.ts'
import type { RingConfig } from '../protocol/config.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import type { Ring } from '../types.ts'
import { commonView, copyOn } from '../view-model/cluster.ts'
import { observe } from '../view-model/observe.ts'

/** A quiet ring with clients that write when told to. */
export function quietRing(servers: number, change: Partial<RingConfig>, version?: string) {
  const engine = labAt(lab, version)
  const base = defaultSetup(engine, 1, servers, { ...engine.defaults.config, ...change })
  const network = { ...base.network, latency: { type: 'uniform', min: ms(10), max: ms(10) } } as const
  return ringWith({ ...base, network, workload: null }, engine)
}

export function ringWith(setup: Setup<Ring>, engine = lab) {
  const watch = new Watch(lab.monitors)
  const ledger = new Ledger(engine, setup.config)
  const told: string[] = []
  const refused: string[] = []
  const notes: Ring['note'][] = []
  const outcomes: Outcome[] = []
  const world = new Simulation<Ring>(engine, { setup, commands: [] }, undefined, {
    wants: watch.wants | ledger.wants | eventSet(['completed', 'noted', 'refused']),
    observe(event, at) {
      const known = watch.violations.length
      watch.observe(event, at)
      ledger.observe(event, at, watch, known)
      if (event.type === 'completed') outcomes.push(event.outcome)
      if (event.type === 'refused') refused.push(event.why)
      if (event.type === 'noted') notes.push(event.note)
      const sentence = lab.story(event, at)
      if (sentence !== null) told.push(sentence.text)
    },
  })
  const wait = (time: number): void => world.advanceTo(world.now + time)
  function ask(client: ProcessId, operation: Operation): Outcome | null {
    const before = outcomes.length
    world.apply({ type: 'invoke', client, operation })
    wait(seconds(1))
    return outcomes.slice(before).at(-1) ?? null
  }
  wait(ms(600))
  return {
    world,
    wait,
    servers: () => world.ids('server'),
    owners: (key: string) =>
      placement(world, commonView(world), world.ids('server'), key, keyPlace(world.config, key)).owners as [
        ProcessId,
        ProcessId,
        ProcessId,
      ],
    leave: (process: ProcessId) => world.apply({ type: 'act', process, action: { type: 'leave' } }),
    member: (id: ProcessId) => commonView(world)[id]?.status,
    write: (key: string, value: string, via: ProcessId) => ask('c1', { type: 'put', key, value, via }),
    read: (key: string, via: ProcessId) => ask('c2', { type: 'get', key, via }),
    /** `n1 for n3`, and so on. */
    hints: (key: string) => hintsOf(world, key).map(({ keeper, owner }) => `${keeper} for ${owner}`),
    copy: (id: ProcessId, key: string) => copyOn(world, id, key),
    /** Servers of the ring that have the key on disk, for themselves or for another. */
    holders: (key: string) => [...new Set(durableCopies(world, key).map(({ server }) => server))].toSorted(),
    view: () => observe(world, {}, watch),
    violations: () => watch.violations,
    /** The values of the writes that count as lost. Null is a delete. */
    lost: () => ledger.lostWrites().map(({ write }) => write?.value),
    /** A server's tokens in the most common ring view. */
    tokens: (id: ProcessId) => commonView(world)[id]?.tokens ?? [],
    /** The run's stories. */
    told,
    notes,
    outcomes,
    refused,
  }
}
