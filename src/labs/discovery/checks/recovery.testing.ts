// What must hold after the faults have healed. Each check returns the problem in words, or null.
import type { FaultRun } from '../../../kit/testing/fault-runs.ts'
import { fooRows, LEADER_KEY } from '../protocol/registry/catalog.ts'
import { isRemote } from '../protocol/hosts/dhcp.ts'
import { CLUSTER_SIZE } from '../protocol/hosts/token.ts'
import { numberOf } from '../protocol/rules.ts'
import { select } from '../protocol/registry/select.ts'
import type { Discovery } from '../types.ts'
import { catalogOf, isStale, leaderOf, listOf } from '../view-model/states.ts'
import { type Event, type Micros, seconds, type Simulation, stateOfKind } from '../../../kit/index.ts'

type Run = Simulation<Discovery>

/** What has happened in a run, as far as it changes what may be expected. */
export class Recovery {
  /** Set when every registry server has lost its disk. */
  isRebuilt = false
  #isRestored = false
  /** The addresses that were registered with an agent when it lost its disk. */
  readonly #orphans = new Set<string>()
  readonly #removed: string[] = []
  #answers = 0

  observe(event: Event<Discovery>, run: Run): void {
    if (event.type === 'completed' && event.outcome.verdict === 'ok') this.#answers++
    if (event.type === 'wiped' && run.ids('agent').includes(event.process))
      this.#orphans.add(stateOfKind(run, `f${numberOf(event.process)}`, 'instance')?.address ?? '')
    if (event.type !== 'noted') return
    if (event.note.type === 'restored') this.#isRestored = true
    if (event.note.type === 'removed') this.#removed.push(event.note.row.address)
  }

  check({ simulation: run, watch }: FaultRun<Discovery>): string | null {
    // Eureka evicts one lease a minute. After a restore, a watcher may hear nothing until its wait of 5 min ends.
    const catalogLimit = seconds(run.config.registration === 'eureka' ? 1200 : 150)
    const listLimit = seconds(this.#isRestored ? 340 : 30)
    return (
      within(run, catalogLimit, () => this.#wrongCatalog(run) ?? this.#wrongKeys(run) ?? unfinishedHost(run)) ??
      within(run, listLimit, () => wrongList(run)) ??
      watch.upshots().find((upshot) => upshot?.held === false)?.text ??
      null
    )
  }

  /** Crashes the leader and as many others as the registry tolerates. It must still answer, and no row may go. */
  checkMajority(run: Run): string | null {
    const servers = run.ids('server')
    const first = servers.indexOf(leaderOf(run) ?? '')
    for (let i = 0; 2 * (i + 1) < servers.length; i++)
      run.apply({ type: 'crash', process: servers.at((first + i) % servers.length) ?? '' })
    const live = this.#registered(run)
    this.#removed.length = 0
    run.advanceTo(run.now + seconds(3))
    const problem = within(run, seconds(60), () => (leaderOf(run) === null ? 'a majority elects no leader' : null))
    this.#answers = 0
    for (const _ of servers) {
      run.apply({ type: 'invoke', client: 'c1', operation: { type: 'where' } })
      run.advanceTo(run.now + seconds(3))
    }
    const lost = this.#removed.find((address) => live.includes(address))
    if (lost !== undefined) return `${lost} runs, and loses its row while a majority is up`
    return problem ?? (this.#answers === 0 ? 'c1 gets no answer although a majority is up' : null)
  }

  #registered(run: Run): string[] {
    return run.ids('instance').flatMap((id) => {
      const self = stateOfKind(run, id, 'instance')
      if (self === null || !self.running || !self.wanted) return []
      const isUnknown =
        run.config.registration === 'agent' && stateOfKind(run, `m${numberOf(id)}`, 'agent')?.entry === null
      return isUnknown && this.#orphans.has(self.address) ? [] : [self.address]
    })
  }

  #wrongCatalog(run: Run): string | null {
    const truth = this.#registered(run)
    const keepsDead = run.config.registration === 'eureka' && run.config.selfPreservation
    const newest = catalogOf(run)
    if (newest === null || leaderOf(run) === null) return 'the registry has no leader after healing'
    const listed = select(fooRows(newest), { health: 'passing' }, 'c1').map(({ address }) => address)
    if (listed.filter((address) => !keepsDead || truth.includes(address)).join() !== truth.join())
      return 'the catalogue is wrong after healing'
    const other = run
      .ids('server')
      .find((id) => JSON.stringify(stateOfKind(run, id, 'server')?.catalog) !== JSON.stringify(newest))
    return other === undefined ? null : `${other}’s catalogue differs after healing`
  }

  #wrongKeys(run: Run): string | null {
    const keys = catalogOf(run)?.keys ?? {}
    const candidates = run.config.registration === 'lease' ? this.#registered(run) : []
    const lease = keys[LEADER_KEY]?.lease ?? null
    if (lease === null ? candidates.length > 0 : !candidates.includes(lease))
      return 'foo’s leader is wrong after healing'
    // In a rebuilt registry the revisions start again, and a watcher of keys waits for its old one.
    if (this.isRebuilt) return null
    const behind = run.ids('instance').find((id) => {
      const self = stateOfKind(run, id, 'instance')
      return self?.running === true && Object.entries(keys).some(([key, { value }]) => self.values[key] !== value)
    })
    return behind === undefined ? null : `the keys at ${behind} are wrong after healing`
  }
}

function within(run: Run, limit: Micros, problem: () => string | null): string | null {
  const end = run.now + limit
  do run.advanceTo(run.now + seconds(1))
  while (run.now < end && problem() !== null)
  return problem()
}

/** A list that differs from the catalogue. Hard-coded lists are never corrected. */
function wrongList(run: Run): string | null {
  const { lookup, tag, locality } = run.config
  const catalog = catalogOf(run)
  if (lookup === 'hardcoded' || catalog === null) return null
  const filter = { health: 'passing', tag, ...(lookup === 'dns' && { locality }) } as const
  const text = (some: readonly { address: string }[]) =>
    some
      .map(({ address }) => address)
      .toSorted()
      .join()
  const wrong = run.ids(lookup === 'balancer' ? 'balancer' : 'client').find((id) => {
    // A load balancer leaves out the dead instances that Eureka preserves.
    const rows = fooRows(catalog).filter(({ address }) => lookup !== 'balancer' || !isStale(run, address))
    return text(listOf(run, id)?.list ?? []) !== text(select(rows, filter, id))
  })
  return wrong === undefined ? null : `${wrong}’s list is wrong after healing`
}

function unfinishedHost(run: Run): string | null {
  const stageOf = (id: string) => stateOfKind(run, id, 'host')?.stage ?? 'down'
  const hosts = run.ids('host').filter((id) => !isRemote(id))
  const stuck = hosts.find((id) => ['new', 'asking', 'waiting', 'offered', 'checking'].includes(stageOf(id)))
  if (stuck !== undefined) return `${stuck} is still ${stageOf(stuck)} after healing`
  const members = hosts.filter((id) => stageOf(id) === 'member').length
  return run.config.demo === 'token' && members !== CLUSTER_SIZE ? `the token has made ${members} members` : null
}
