import { must } from '../base/assert.ts'
import type { LabTypes, Process, Protocol } from '../kernel/types.ts'
import type { Lab } from '../features/definition/definition.ts'
import type { Predicate } from '../features/definition/parts/predicate.ts'
import type { Setting } from '../features/definition/parts/setting.ts'
import type { Verb } from '../features/definition/parts/verb.ts'
import type { Explainer } from '../features/narration/explain.ts'

/** Functions that are given a world or a configuration. A variant's own replaces the common one. */
type Functions = 'processes' | 'workload' | 'observe' | 'lane' | 'story' | 'mayReplace' | 'instead' | 'explain'
/** Collections that are merged. A variant's entries apply only to its own runs. */
type Collections = 'settings' | 'monitors' | 'mistakes' | 'predicates' | 'verbs' | 'aliases'
type Names = 'jumps' | 'messageTypes' | 'timerNames' | 'glossary'
type Parts<T extends LabTypes> = Partial<Pick<Lab<T>, Functions | Collections | Names>>

/** One engine of a lab. `V` may be narrower than the lab's types, so its handlers see only their own messages. */
export interface Variant<V extends LabTypes> extends Parts<V> {
  readonly roles: Protocol<V>['roles']
  /** The `kind` of each state that its processes use. A checkpoint finds the right `copy` by it. */
  readonly stateKinds: readonly string[]
}

/** Widens a variant to the types of its lab. That is safe because it is only given its own runs. */
export function variant<T extends LabTypes, V extends T>(definition: Variant<V>): Variant<T> {
  return definition as unknown as Variant<T>
}

/** A setting that cannot change during a run, and a variant for each of its values. */
type Selection<T extends LabTypes> = {
  [Key in keyof T['config'] & string]: T['config'][Key] extends string
    ? { readonly selectedBy: Key; readonly variants: Readonly<Record<T['config'][Key], Variant<T>>> }
    : never
}[keyof T['config'] & string]

/** Everything that the variants share, including the wording of messages and operations. */
export type CommonParts<T extends LabTypes> = Omit<Lab<T>, Functions | Collections | Names | 'protocol'> &
  Parts<T> & { readonly protocol: Omit<Protocol<T>, 'roles'> }

interface Selector<T extends LabTypes> {
  readonly key: string
  readonly variants: Readonly<Record<string, Variant<T>>>
  readonly all: readonly Variant<T>[]
  of(config: T['config']): Variant<T>
}

/** Combines several engines into one lab. The setting `selectedBy` chooses the variant of a run. */
export function labWithVariants<T extends LabTypes>(common: CommonParts<T>, selection: Selection<T>): Lab<T> {
  const { selectedBy: key, variants } = selection as { selectedBy: string; variants: Record<string, Variant<T>> }
  const select: Selector<T> = {
    key,
    variants,
    all: [...new Set(Object.values(variants))],
    of: (config) => must(variants[(config as Record<string, string>)[key] as string], `the variant for ${key}`),
  }
  const roles = [...new Set(select.all.flatMap(({ roles }) => Object.keys(roles)))]
  return {
    ...common,
    variantSetting: key,
    protocol: { ...common.protocol, roles: Object.fromEntries(roles.map((role) => [role, processFor(role, select)])) },
    ...mergeFunctions(common, select),
    ...mergeCollections(common, select),
    ...mergeNames([common, ...select.all]),
  }
}

/** A process that forwards every call to the process of the run's variant. */
function processFor<T extends LabTypes>(role: string, select: Selector<T>): Process<T> {
  const processes = [...new Set(select.all.flatMap(({ roles }) => roles[role] ?? []))]
  if (processes.length === 1) return processes[0] as Process<T>
  const of = ({ config }: { config: T['config'] }): Process<T> => must(select.of(config).roles[role], role)
  const has = (handler: keyof Process<T>): boolean => processes.some((process) => handler in process)
  const byKind = new Map(select.all.flatMap(({ roles, stateKinds }) => stateKinds.map((kind) => [kind, roles[role]])))
  const process: Process<T> = {
    start: (durable, env, restarted) => of(env).start(durable, env, restarted),
    receive: (self, from, message, env) => of(env).receive(self, from, message, env),
    expire: (self, timer, env) => of(env).expire(self, timer, env),
    refusal: (self, action, place) => of(place).refusal?.(self, action, place) ?? null,
    copy(self) {
      const { kind } = self as { kind: string }
      return must(byKind.get(kind), `a variant with “${kind}” in its stateKinds`).copy(self)
    },
  }
  // The kernel refuses commands for missing handlers, so add only those that some variant has.
  if (has('initialDisk')) process.initialDisk = (env) => of(env).initialDisk?.(env) ?? null
  if (has('synced')) process.synced = (self, write, env) => of(env).synced?.(self, write, env)
  if (has('killed')) process.killed = (self, env) => of(env).killed?.(self, env)
  if (has('invoke')) process.invoke = (self, operation, env) => of(env).invoke?.(self, operation, env)
  if (has('act')) process.act = (self, action, env) => of(env).act?.(self, action, env)
  if (has('dueOnConfigure')) process.dueOnConfigure = (self, place) => of(place).dueOnConfigure?.(self, place) ?? null
  if (has('unreachable')) process.unreachable = (self, peer, env, lost) => of(env).unreachable?.(self, peer, env, lost)
  return process
}

function mergeFunctions<T extends LabTypes>(common: CommonParts<T>, select: Selector<T>): Pick<Lab<T>, Functions> {
  const find = <K extends Functions>(name: K, config: T['config']) =>
    (select.of(config) as Parts<T>)[name] ?? (common as Parts<T>)[name]
  const get = <K extends Functions>(name: K, config: T['config']) =>
    must(find(name, config), `${name} in the variant or the common parts`) as Lab<T>[K]
  return {
    processes: (servers, config = common.defaults.config) => get('processes', config)(servers, config),
    // The library's callers may omit the configuration.
    workload: (random, n, settings, given?: T['config']) => {
      const config = given ?? common.defaults.config
      return get('workload', config)(random, n, settings, config)
    },
    observe: (world, window, past) => get('observe', world.config)(world, window, past),
    lane: (world, id) => get('lane', world.config)(world, id),
    story: (event, world) => get('story', world.config)(event, world),
    mayReplace: (message, from, world) => find('mayReplace', world.config)?.(message, from, world) ?? null,
    instead: (message, from, world) => find('instead', world.config)?.(message, from, world) ?? [],
    explain: () => mergeExplainers(common, select),
  }
}

async function mergeExplainers<T extends LabTypes>(common: Parts<T>, select: Selector<T>): Promise<Explainer<T>> {
  const explainers = new Map<Variant<T>, Explainer<T> | undefined>()
  for (const one of select.all) explainers.set(one, await (one.explain ?? common.explain)?.())
  return {
    draw: (asked) => explainers.get(select.of(asked.trace.world.config))?.draw(asked),
    items: (world, process) => explainers.get(select.of(world.config))?.items?.(world, process) ?? [],
  }
}

function mergeCollections<T extends LabTypes>(
  common: CommonParts<T>,
  select: Selector<T>,
): Pick<Lab<T>, Collections | 'watches'> {
  /** The common entries, then one entry for each name that variants use. `active` finds the run's own entry. */
  function merge<Entry>(
    entriesOf: (parts: Parts<T>) => readonly Entry[] | undefined,
    nameOf: (entry: Entry) => string,
    combine: (first: Entry, active: (config: T['config']) => Entry | undefined) => Entry,
  ): Entry[] {
    const byName = new Map(select.all.map((one) => [one, new Map(entriesOf(one)?.map((e) => [nameOf(e), e]))]))
    const entries = uniqueBy(
      select.all.flatMap((one) => entriesOf(one) ?? []),
      nameOf,
    )
    const combined = entries.map((entry) =>
      combine(entry, (config) => byName.get(select.of(config))?.get(nameOf(entry))),
    )
    return [...(entriesOf(common) ?? []), ...combined]
  }
  const name = (entry: { name: string }): string => entry.name
  const lists = (parts: Parts<T>, monitor: string): boolean => parts.monitors?.some((m) => m.name === monitor) ?? false
  const aliases = merge<[string, Lab<T>['aliases'][string]]>(
    (parts) => Object.entries(parts.aliases ?? {}),
    ([alias]) => alias,
    ([alias], active) => [alias, (world) => active(world.config)?.[1](world) ?? null],
  )
  return {
    settings: merge(
      (parts) => parts.settings,
      ({ key }) => key,
      restrictSetting<T>,
    ),
    predicates: merge(
      (parts) => parts.predicates,
      ({ pattern }) => pattern,
      restrictPredicate<T>,
    ),
    verbs: merge<Verb<T>>(
      (parts) => parts.verbs,
      name,
      (verb, active) => restrictVerb(verb, active, select),
    ),
    aliases: Object.fromEntries(aliases),
    mistakes: uniqueBy(
      [common, ...select.all].flatMap((parts) => parts.mistakes ?? []),
      name,
    ),
    monitors: uniqueBy(
      [common, ...select.all].flatMap((parts) => parts.monitors ?? []),
      name,
    ),
    watches: (monitor, config) =>
      (lists(common, monitor) || lists(select.of(config), monitor)) && (common.watches?.(monitor, config) ?? true),
  }
}

type Active<T extends LabTypes, Entry> = (config: T['config']) => Entry | undefined

function restrictSetting<T extends LabTypes>(setting: Setting<T>, active: Active<T, Setting<T>>): Setting<T> {
  return {
    ...setting,
    applies(config) {
      const own = active(config)
      return own !== undefined && (own.applies?.(config) ?? true)
    },
  }
}

function restrictPredicate<T extends LabTypes>(predicate: Predicate<T>, active: Active<T, Predicate<T>>): Predicate<T> {
  return {
    ...predicate,
    holds: (world, args, seen) => active(world.config)?.holds(world, args, seen) ?? false,
    vacuous(world, args, seen) {
      const own = active(world.config)
      return own ? (own.vacuous?.(world, args, seen) ?? null) : 'the sentence is for another mode of this lab'
    },
  }
}

function restrictVerb<T extends LabTypes>(verb: Verb<T>, active: Active<T, Verb<T>>, select: Selector<T>): Verb<T> {
  const values = Object.entries(select.variants)
    .filter(([, { verbs }]) => verbs?.some(({ name }) => name === verb.name))
    .map(([value]) => `“${value}”`)
  const error = `needs the setting ${select.key} to be ${values.join(' or ')}`
  return { ...verb, read: (value, options, world) => active(world.config)?.read(value, options, world) ?? { error } }
}

function mergeNames<T extends LabTypes>(all: readonly Parts<T>[]): Pick<Lab<T>, Names> {
  const messageTypes = [...new Set(all.flatMap((parts) => parts.messageTypes ?? []))]
  const timerNames: Record<string, readonly string[]> = {}
  for (const [role, names] of all.flatMap((parts) => Object.entries(parts.timerNames ?? {})))
    timerNames[role] = [...new Set([...(timerNames[role] ?? []), ...names])]
  return {
    jumps: uniqueBy(
      all.flatMap((parts) => parts.jumps ?? []),
      ({ id }) => id,
    ),
    ...(messageTypes.length > 0 && { messageTypes }),
    ...(all.some((parts) => parts.timerNames !== undefined) && { timerNames }),
    glossary: async () => [
      ...new Set((await Promise.all(all.map(async (parts) => (await parts.glossary?.()) ?? []))).flat()),
    ],
  }
}

/** Keeps the first entry of each name. */
function uniqueBy<Entry>(entries: readonly Entry[], nameOf: (entry: Entry) => string): Entry[] {
  return entries.filter((entry, index) => entries.findIndex((other) => nameOf(other) === nameOf(entry)) === index)
}
