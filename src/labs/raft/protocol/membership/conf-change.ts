/**
 * Cluster membership (thesis ch. 4). While `outgoing` is not empty, the configuration is joint and needs majorities of
 * both `voters` and `outgoing`. Learners replicate the log but do not vote. `learnersNext` are outgoing voters that
 * become learners when the joint configuration ends. All lists are in natural order: n2 before n10.
 */
export interface ClusterConfig {
  readonly voters: readonly string[]
  readonly outgoing: readonly string[]
  readonly learners: readonly string[]
  readonly learnersNext: readonly string[]
  /** The leader leaves the joint configuration by itself once it is committed. */
  readonly autoLeave: boolean
}

export interface ConfigChange {
  readonly type: 'addVoter' | 'addLearner' | 'remove'
  readonly id: string
}

export interface ConfigRequest {
  readonly op: 'simple' | 'enterJoint' | 'leaveJoint'
  readonly changes?: readonly ConfigChange[] | undefined
  readonly autoLeave?: boolean | undefined
}

export type ConfigOutcome = { config: ClusterConfig } | { error: string }

/**
 * Returns the configuration after a change, or an error naming the violated rule. Adding an existing member or removing
 * an absent one is a no-op; a change without an id is skipped. Does not mutate its arguments.
 *
 * A simple change may add or remove one voter in total (thesis §4.1), and any number of learners. A joint change needs
 * both majorities (§4.3). The rules, including demotion, follow etcd-io/raft's `confchange/confchange.go`. That code
 * uses `lastIndex` to start probing a new server; here it does not affect the result.
 */
export function applyConfChange(config: ClusterConfig, request: ConfigRequest, _lastIndex = 0): ConfigOutcome {
  const wrong = invariantError(config)
  if (wrong !== null) return { error: wrong }
  switch (request.op) {
    case 'simple':
      return simple(config, request.changes ?? [])
    case 'enterJoint':
      return enterJoint(config, request.changes ?? [], request.autoLeave ?? false)
    case 'leaveJoint':
      return leaveJoint(config)
    default:
      return { error: `op: expected simple, enterJoint or leaveJoint, found ${String(request.op)}.` }
  }
}

function simple(config: ClusterConfig, changes: readonly ConfigChange[]): ConfigOutcome {
  if (isJoint(config)) return { error: 'A simple change while joint: leave the joint configuration first.' }
  const draft = new Draft(config)
  const error = draft.change(changes)
  if (error !== null) return { error }
  if (differences(new Set(config.voters), draft.voters) > 1) {
    return { error: 'More than one voter changed without a joint configuration.' }
  }
  return { config: draft.done(false) }
}

function enterJoint(config: ClusterConfig, changes: readonly ConfigChange[], autoLeave: boolean): ConfigOutcome {
  if (isJoint(config)) return { error: 'The configuration is already joint.' }
  if (config.voters.length === 0) return { error: 'A joint configuration without voters cannot be entered.' }
  const draft = new Draft({ ...config, outgoing: config.voters })
  const error = draft.change(changes)
  return error === null ? { config: draft.done(autoLeave) } : { error }
}

function leaveJoint(config: ClusterConfig): ConfigOutcome {
  if (!isJoint(config)) return { error: 'Leaving when not joint: there is no joint configuration to leave.' }
  const learners = [...config.learners, ...config.learnersNext]
  return { config: new Draft({ ...config, outgoing: [], learners, learnersNext: [] }).done(false) }
}

const isJoint = (config: ClusterConfig): boolean => config.outgoing.length > 0

/** A mutable copy of a configuration. */
class Draft {
  readonly voters: Set<string>
  readonly #outgoing: ReadonlySet<string>
  readonly #learners: Set<string>
  readonly #learnersNext: Set<string>

  constructor(config: ClusterConfig) {
    this.voters = new Set(config.voters)
    this.#outgoing = new Set(config.outgoing)
    this.#learners = new Set(config.learners)
    this.#learnersNext = new Set(config.learnersNext)
  }

  /** Applies the changes in order. Returns an error message or null. */
  change(changes: readonly ConfigChange[]): string | null {
    for (const { type, id } of changes) {
      if (id === '') continue
      if (type === 'addVoter') this.#addVoter(id)
      else if (type === 'addLearner') this.#addLearner(id)
      else if (type === 'remove') this.#remove(id)
      else return `type: expected addVoter, addLearner or remove, found ${String(type)}.`
    }
    return this.voters.size === 0 ? 'All voters removed: a configuration needs at least one.' : null
  }

  done(autoLeave: boolean): ClusterConfig {
    return {
      voters: sorted(this.voters),
      outgoing: sorted(this.#outgoing),
      learners: sorted(this.#learners),
      learnersNext: sorted(this.#learnersNext),
      autoLeave,
    }
  }

  #addVoter(id: string): void {
    this.#learners.delete(id)
    this.#learnersNext.delete(id)
    this.voters.add(id)
  }

  /** A server cannot be both voter and learner, so an outgoing voter waits in `learnersNext`. */
  #addLearner(id: string): void {
    if (this.#learners.has(id)) return
    this.voters.delete(id)
    if (this.#outgoing.has(id)) this.#learnersNext.add(id)
    else this.#learners.add(id)
  }

  #remove(id: string): void {
    this.voters.delete(id)
    this.#learners.delete(id)
    this.#learnersNext.delete(id)
  }
}

/** Checks a configuration's invariants. Returns an error message or null. */
function invariantError({ voters, outgoing, learners, learnersNext, autoLeave }: ClusterConfig): string | null {
  const both = learners.find((id) => voters.includes(id) || outgoing.includes(id))
  if (both !== undefined) return `config: ${both} is a learner and a voter.`
  const early = learnersNext.find((id) => !outgoing.includes(id) || voters.includes(id))
  if (early !== undefined) return `config: ${early} is in learnersNext, so it must be in outgoing and not in voters.`
  if (autoLeave && outgoing.length === 0) return 'config: autoLeave is set and the configuration is not joint.'
  return null
}

function differences(one: ReadonlySet<string>, two: ReadonlySet<string>): number {
  return [...one].filter((id) => !two.has(id)).length + [...two].filter((id) => !one.has(id)).length
}

const sorted = (ids: Iterable<string>): string[] => [...ids].toSorted(byName)

/** Natural order (n2 before n10), independent of the locale. */
function byName(one: string, two: string): number {
  const a = parts(one)
  const b = parts(two)
  if (a.name !== b.name) return a.name < b.name ? -1 : 1
  return a.number - b.number || (one < two ? -1 : one > two ? 1 : 0)
}

function parts(id: string): { name: string; number: number } {
  const name = id.replace(/\d+$/, '')
  return { name, number: Number(id.slice(name.length)) }
}

/** The role that a joining server requests. */
export type JoinAs = 'voter' | 'learner'
