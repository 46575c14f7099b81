import { equivalentText } from '../../base/typed/other-names.ts'
import type { Distribution } from '../../base/random.ts'
import { shortened } from '../../base/result.ts'
import type { Commands } from '../../kernel/simulation.ts'
import type {
  ClockSettings,
  DiskSettings,
  LabTypes,
  NetworkSettings,
  ProcessSetup,
  Setup,
  Site,
  Workload,
} from '../../kernel/types.ts'
import type { Lab } from './definition.ts'
import { defaultSetup, serverCountProblem } from './setup.ts'
import { isSwitches } from './switches.ts'
import { PLAN_FIELDS, type PlanFields, readPlan, serversProblem } from '../sites/plan-fields.ts'
import { defaultsFor, layoutOf } from '../sites/plan.ts'
import { layoutProblem } from '../sites/plan-problem.ts'
import { changeRefusal, configured, readFields } from './config.ts'

/** A partial run. Omitted fields use the lab's defaults. */
export interface PlannedRun<T extends LabTypes> {
  /** The lab's version. Defaults to the latest; saved runs specify theirs. */
  labVersion?: string
  setup?: PlannedSetup<T>
  /** In time order. Defaults to none. */
  commands?: Commands<T>
}

export interface PlannedSetup<T extends LabTypes> extends Omit<PlanFields, 'sites'> {
  /** A whole number below 2^32; 1 if left out. */
  seed?: number
  /** Number of servers; their clients are added. Defaults to the lab's number. */
  servers?: number
  /** All processes one by one, in place of `servers`. */
  processes?: readonly ProcessSetup[]
  /** As in a scenario file. A list, as a whole setup has it, goes with `processes`. */
  sites?: PlanFields['sites'] | readonly Site[]
  config?: Partial<T['config']> | Worded<T>
  network?: Planned<NetworkSettings>
  disk?: Planned<DiskSettings>
  clocks?: Partial<ClockSettings>
  /** Without it, clients do only what commands tell them. */
  workload?: Partial<Workload> | null
}

/** A lab's type `words` has the settings that also take a word. */
type Worded<T extends LabTypes> = T extends { words: infer W } ? Partial<Omit<T['config'], keyof W> & W> : never

type Planned<V> = { [K in keyof V]?: V[K] extends Distribution ? Partial<Distribution> : V[K] }

const FIELDS = ['seed', 'servers', 'processes', 'config', 'network', 'disk', 'clocks', 'workload', ...PLAN_FIELDS]
const EXACT_CLOCKS: ClockSettings = { offset: 0, driftPpm: 0 }

/**
 * Fills in the defaults of a partial setup.
 * @throws RangeError naming the field, if a field is unknown or the server count is out of range.
 */
export function completeSetup<T extends LabTypes>(lab: Lab<T>, planned: PlannedSetup<T> = {}): Setup<T> {
  const { sites, config } = planned
  if (isList(sites)) {
    const whole = { ...overDefaults(lab, planned), sites }
    const stray = PLAN_FIELDS.find((field) => field !== 'sites' && planned[field] !== undefined)
    const why = stray
      ? `setup.${stray}: expected sites by name beside it, found a list`
      : layoutProblem(lab, whole, whole.config)
    if (why !== null) throw new RangeError(shortened(why))
    return whole
  }
  const plan = readPlan(lab, { ...planned, sites }, { ...lab.defaults.config, ...config })
  if (plan === null) return overDefaults(lab, planned)
  if ('path' in plan) throw new RangeError(shortened(`setup.${plan.path.join('.')}: ${plan.text}`))
  const problem = serversProblem(plan, planned.servers)
  if (problem !== null) throw new RangeError(`setup.servers: ${problem}`)
  if (planned.processes) throw new RangeError('setup.processes: setup.sites gives the processes; leave them out')
  const layout = layoutOf(lab, plan)
  return { ...overDefaults({ ...lab, defaults: defaultsFor(lab, plan, config) }, planned), ...layout }
}

const isList = (sites: unknown): sites is readonly Site[] =>
  Array.isArray(sites) && sites.every((one?: Site) => typeof one?.name === 'string' && Array.isArray(one.roundTrips))

function overDefaults<T extends LabTypes>(lab: Lab<T>, planned: PlannedSetup<T>): Setup<T> {
  const { seed = 1, servers = lab.defaults.servers, processes, network, disk, clocks, workload = null } = planned
  expectKnown('setup', FIELDS, planned)
  const settings = completeConfig(lab, planned)
  const problem = processes === undefined ? serverCountProblem(lab, servers, settings) : null
  if (problem !== null) throw new RangeError(`setup.servers: ${problem}`)
  if (!(Number.isInteger(seed) && seed >= 0 && seed < 2 ** 32)) {
    throw new RangeError(shortened(`setup.seed: expected a whole number from 0 to 4294967295, found ${seed}`))
  }
  const base = defaultSetup(lab, seed, processes === undefined ? servers : lab.defaults.minServers, settings)
  return {
    ...base,
    processes: processes ?? base.processes,
    network: {
      ...merge('network', base.network, network, ['hold']),
      latency: distributionOf('network.latency', base.network.latency, network?.latency),
    },
    disk: { ...merge('disk', base.disk, disk), sync: distributionOf('disk.sync', base.disk.sync, disk?.sync) },
    ...(clocks && { clocks: merge('clocks', base.clocks ?? EXACT_CLOCKS, clocks) }),
    workload: workload && merge('workload', lab.defaults.workload, workload),
  }
}

/** Only words and copies are checked against the other settings, because a saved run may have numbers that conflict. */
function completeConfig<T extends LabTypes>(lab: Lab<T>, { config = {}, copies, sites }: PlannedSetup<T>): T['config'] {
  const merged = merge('config', lab.defaults.config, config)
  const given = definedIn(config)
  if (lab.sites?.hasCopies && !isList(sites) && given.some(([key, value]) => key === 'copies' && value !== ''))
    throw new RangeError('setup.config.copies: expected it as setup.copies, beside setup.sites')
  const isWord = (key: string, value: unknown) =>
    typeof value === 'string' && lab.settings.some((one) => one.key === key && one.words)
  const words = given.filter(([key, value]) => isWord(key, value))
  const read = readFields(lab, Object.fromEntries(words))
  if (!read.ok) throw new RangeError(`setup.config.${read.error}`)
  const why = words.length > 0 || copies !== undefined ? changeRefusal(lab, lab.defaults.config, merged) : null
  if (why !== null) throw new RangeError(`setup.config.${why}`)
  return configured(lab, merged, read.value)
}

function expectKnown(path: string, known: readonly string[], given: object): void {
  const unknown = Object.keys(given).find((key) => !known.includes(key))
  if (unknown === undefined) return
  const hint = equivalentText(unknown, known)
  const expected = hint ? 'there is no such field' : `expected one of ${known.join(', ')}`
  throw new RangeError(shortened(`${path}: ${expected}, found “${unknown}”${hint}`))
}

const definedIn = (value: object): [string, unknown][] => Object.entries(value).filter(([, one]) => one !== undefined)

/** Objects inside, such as the mistakes of a configuration, are merged too. `optional` fields have no default. */
function merge<V extends object>(
  field: string,
  base: V,
  change: object | undefined,
  optional: readonly string[] = [],
): V {
  expectKnown(`setup.${field}`, [...Object.keys(base), ...optional], change ?? {})
  const merged = { ...base } as Record<string, unknown>
  for (const [key, value] of definedIn(change ?? {})) {
    const known = merged[key]
    merged[key] = isSwitches(known) && isSwitches(value) ? { ...known, ...Object.fromEntries(definedIn(value)) } : value
  }
  return merged as V
}

const PARAMETERS: Readonly<Record<Distribution['type'], readonly string[]>> = {
  constant: ['value'],
  uniform: ['min', 'max'],
  normal: ['mean', 'deviation'],
  logNormal: ['median', 'sigma'],
  exponential: ['floor', 'mean'],
}

/** A distribution of another type than the lab's has no defaults. */
function distributionOf(field: string, base: Distribution, change: Partial<Distribution> = {}): Distribution {
  const type = change.type ?? base.type
  expectKnown(`setup.${field}.type`, Object.keys(PARAMETERS), { [type]: true })
  const merged = merge(field, type === base.type ? base : { type }, change, type === base.type ? [] : PARAMETERS[type])
  const missing = PARAMETERS[type].find((name) => !(name in merged))
  if (missing === undefined) return merged as Distribution
  throw new RangeError(shortened(`setup.${field}.${missing}: expected a number for the type “${type}”, found none`))
}
