import { constant, ms, type ProcessId, simulate, type Simulation } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { type CrdtConfig, sendsState } from '../protocol/config.ts'
import type { Request } from '../protocol/requests.ts'
import type { Saved } from '../protocol/state.ts'
import type { Crdt } from '../types.ts'
import { savedBy, valueOf } from './values.ts'

/** The engine's devices on a network that is cut, except while `pull` or `mergeAll` runs. For figures and comparisons. */
export class Devices {
  readonly ids: readonly ProcessId[]
  readonly #simulation: Simulation<Crdt>

  constructor(count: number, change: Partial<CrdtConfig>, seed = 1) {
    const config = { syncEvery: ms(3_600_000), ...change }
    this.#simulation = simulate(lab, { seed, servers: count, config, latency: constant(ms(1)) })
    this.ids = this.#simulation.ids('server')
    const links = this.ids.flatMap((from) => this.ids.filter((to) => to !== from).map((to) => ({ from, to })))
    this.#simulation.apply({ type: 'cut', links })
  }

  saved = (id: ProcessId): Saved => savedBy(this.#simulation, id)
  value = (id: ProcessId): string => valueOf(this.saved(id), this.#simulation.config)

  request(id: ProcessId, operation: Request): void {
    this.#simulation.apply({ type: 'invoke', client: `c${id.slice(1)}`, operation })
    this.#settle()
  }

  /** `to` gets everything that `from` has, and `from` gets nothing. */
  pull(to: ProcessId, from: ProcessId): void {
    const links = [{ from, to }]
    const { totals, tags, seen } = this.saved(from)
    const isState = sendsState(this.#simulation.config)
    if (!isState) links.push({ from: to, to: from })
    this.#simulation.apply({ type: 'mend', links })
    this.#simulation.apply(
      isState
        ? { type: 'inject', from, to, message: { type: 'State', totals, tags, seen, reconnects: false } }
        : {
            type: 'inject',
            from: to,
            to: from,
            message: { type: 'Sync', seen: this.saved(to).seen, reconnects: false },
          },
    )
    this.#settle()
    this.#simulation.apply({ type: 'cut', links })
  }

  mergeAll(): void {
    for (const to of this.ids) for (const from of this.ids) if (from !== to) this.pull(to, from)
  }

  #settle(): void {
    this.#simulation.advanceTo(this.#simulation.now + ms(10))
  }
}
