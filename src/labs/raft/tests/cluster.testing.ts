import { ms } from '../../../base/units.ts'
import { Ledger } from '../../../check/ledger/ledger.ts'
import { Watch } from '../../../check/monitor.ts'
import { type Event, eventSet } from '../../../kernel/event.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { ProcessId, Setup } from '../../../kernel/types.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { lab } from '../lab.ts'
import type { Note } from '../protocol/notes.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Command } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { currentLeader, serverState } from '../view-model/observe.ts'

/** A test cluster: a simulation, its events and helper methods. */
export class Cluster {
  readonly sim: Simulation<Raft>
  readonly events: Event<Raft>[] = []
  readonly watch = new Watch(lab.monitors)
  readonly ledger = new Ledger(lab, lab.defaults.config)

  constructor(servers = 5, change: Partial<Setup<Raft>> = {}, version?: string) {
    const setup = { ...defaultSetup(lab, 1, servers), ...change }
    this.sim = new Simulation<Raft>(
      labAt(lab, version),
      { setup, commands: [] },
      undefined,
      {
        wants:
          this.watch.wants |
          this.ledger.wants |
          eventSet(['noted', 'completed', 'invoked', 'sent', 'delivered', 'lost', 'refused']),
        observe: (event, world) => {
          const known = this.watch.violations.length
          this.watch.observe(event, world)
          this.ledger.observe(event, world, this.watch, known)
          this.events.push(event)
        },
      },
      'decisions',
    )
  }

  /** Advances by this many simulated milliseconds. */
  run(milliseconds: number): this {
    this.sim.advanceTo(this.sim.now + ms(milliseconds))
    return this
  }

  /** Advances until the condition holds, for at most ten simulated seconds. */
  until(holds: () => boolean, what: string): this {
    const limit = this.sim.now + ms(10_000)
    while (!holds()) if (this.sim.now > limit || !this.sim.step()) throw new Error(`never came: ${what}`)
    return this
  }

  /** Advances until there is a leader. */
  elect(): ProcessId {
    this.until(() => this.leader !== null, 'a leader')
    return this.leader as ProcessId
  }

  get leader(): ProcessId | null {
    return currentLeader(this.sim)
  }
  get servers(): readonly ProcessId[] {
    return this.sim.ids('server')
  }
  server(id: ProcessId): ServerState {
    const state = serverState(this.sim, id)
    if (state === null) throw new Error(`${id} is down`)
    return state
  }
  terms(id: ProcessId): number[] {
    return this.server(id)
      .log.slice()
      .map((entry) => entry.term)
  }
  ask(client: ProcessId, command: Command, via?: ProcessId): this {
    this.sim.apply({ type: 'invoke', client, operation: via === undefined ? { command } : { command, via } })
    return this
  }
  /** The outcome of this client's last operation. */
  outcome(client: ProcessId) {
    const done = this.events.findLast((event) => event.type === 'completed' && event.process === client)
    return done?.type === 'completed' ? done.outcome : null
  }
  notes(type: Note['type']) {
    return this.events.flatMap((event) =>
      event.type === 'noted' && event.note.type === type ? [{ process: event.process, note: event.note }] : [],
    )
  }
}
