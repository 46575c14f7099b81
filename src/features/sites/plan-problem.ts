import { formatDuration, ms, toMs } from '../../base/units.ts'
import type { AnyLab } from '../definition/definition.ts'
import { startText } from '../start/start-of.ts'
import { nameProblem } from './name-problem.ts'
import { layoutOf, planOf, type SitePlan } from './plan.ts'
import { same } from '../../check/plain.ts'
import { copiesOf, type Sited } from './sites.ts'

export const MOST_SITES = 4
export const MOST_SERVERS = 9
const SHORTEST_TRIP = ms(0.1)
const LONGEST_TRIP = ms(500)

/** `path` is the field of a file's `setup`. */
export interface PlanProblem {
  path: (string | number)[]
  text: string
}

/** A typed value in an error. */
export function foundText(value: unknown): string {
  if (typeof value === 'string') return `found “${value.slice(0, 130)}”`
  if (value === null || value === undefined) return 'found nothing'
  if (typeof value === 'number' || typeof value === 'boolean') return `found ${value}`
  return Array.isArray(value) ? `found a list of ${value.length}` : 'found an object'
}

export const oneOf = (path: PlanProblem['path'], known: readonly string[], found: unknown): PlanProblem => ({
  path,
  text: `expected one of ${known.join(', ')}, ${foundText(found)}`,
})

/** Each two sites, with their name in a file. */
export const pairsOf = (sites: readonly { name: string }[]): { a: number; b: number; key: string }[] =>
  sites.flatMap((one, a) => sites.flatMap(({ name }, b) => (a < b ? [{ a, b, key: `${one.name} - ${name}` }] : [])))

/** Why this lab cannot run this plan with these settings, or null. */
export const planProblem = (lab: AnyLab, plan: SitePlan, config: object): PlanProblem | null =>
  sitesProblem(lab, plan, config) ?? tripsProblem(plan) ?? copiesProblem(lab, plan)

/** The same without the round trips and the copies. */
export function sitesProblem(lab: AnyLab, plan: SitePlan, config: object): PlanProblem | null {
  const text = labProblem(lab, config, plan.sites.length) ?? sizeProblem(plan)
  if (text !== null) return { path: ['sites'], text }
  const empty = plan.sites.find(({ servers }) => servers.length === 0)
  if (empty) return { path: ['sites', empty.name], text: 'expected at least one server; add one, or remove the site' }
  if (plan.leaderIn !== null && lab.sites?.hasLeader !== true)
    return { path: ['leaderIn'], text: `the lab ${lab.id} has no leader; leave this field out` }
  return namesProblem(lab, plan)
}

function labProblem({ id, sites }: AnyLab, config: object, count: number): string | null {
  if (sites === undefined)
    return `data centres are a topic of the labs raft and ring, not of ${id}; for distances here, use the verb latency with two groups`
  if (startText(config) !== '') return 'a given state has its own servers; leave out either sites or start'
  return sites.refusal?.(config, count) ?? null
}

export function sizeProblem({ sites }: Pick<SitePlan, 'sites'>): string | null {
  if (sites.length === 0 || sites.length > MOST_SITES) return `expected 1 to ${MOST_SITES} sites, found ${sites.length}`
  const count = sites.flatMap(({ servers }) => servers).length
  return count > MOST_SERVERS ? `expected at most ${MOST_SERVERS} servers in all, found ${count}` : null
}

function namesProblem(lab: AnyLab, plan: SitePlan): PlanProblem | null {
  const run = { ...layoutOf(lab, plan), config: lab.defaults.config as object }
  const named = [
    ...plan.sites.map(({ name }) => ({ name, path: ['sites', name] })),
    ...run.processes.map(({ id, role, name, site = 0 }, i, all) => {
      const place = i - all.findIndex((one) => one.site === site)
      return { name, path: role === 'client' ? ['clients', id] : ['sites', plan.sites[site]?.name ?? '', place] }
    }),
  ]
  const taken = run.processes.flatMap(({ id, name }) => (name === undefined ? (lab.nameOf?.(id, run) ?? id) : []))
  for (const { name, path } of named) {
    if (name === undefined) continue
    const text = nameProblem(name, taken, Object.keys(lab.aliases))
    if (text !== null) return { path, text }
    taken.push(name)
  }
  return null
}

function copiesProblem(lab: AnyLab, { sites, copies }: SitePlan): PlanProblem | null {
  if (copies === undefined) return null
  const path = ['copies']
  if (!lab.sites?.hasCopies)
    return { path, text: `in the lab ${lab.id}, every server has a copy; leave this field out` }
  if (copies.length !== sites.length) return { path, text: `expected a number for each site, ${foundText(copies)}` }
  for (const [site, { name, servers }] of sites.entries()) {
    const count = copies[site] ?? 0
    if (!Number.isInteger(count) || count < 0 || count > servers.length)
      return {
        path: [...path, name],
        text: `expected 0 to ${servers.length}, at most one copy for each server, found ${count}`,
      }
  }
  return copies.some(Boolean) ? null : { path, text: 'expected at least one copy at some site' }
}

function tripsProblem({ sites, roundTrips }: SitePlan): PlanProblem | null {
  for (const { a, b, key } of pairsOf(sites)) {
    const [time = 0, path] = [roundTrips[a]?.[b], ['roundTrips', key]]
    if (!(time >= SHORTEST_TRIP && time <= LONGEST_TRIP)) {
      const range = `${toMs(SHORTEST_TRIP)} ms to ${formatDuration(LONGEST_TRIP)}`
      return { path, text: `expected a round trip of ${range}, found ${formatDuration(time)}` }
    }
    if (time !== roundTrips[b]?.[a]) return { path, text: 'expected the same round trip from both ends' }
  }
  return null
}

/** Why the sites and processes of a whole setup are not those of a valid plan, or null. It begins with the field. */
export function layoutProblem(lab: AnyLab, { sites, processes }: Sited, config: object): string | null {
  const plan = planOf({ sites, processes, config })
  if (plan === null && lab.sites && copiesOf(config).length > 0)
    return 'setup.sites: expected this field, because there are copies for each site'
  if (plan === null)
    return processes.some(({ site, name }) => (site ?? name) !== undefined)
      ? 'setup.sites: expected this field, because a process has a site or a name'
      : null
  const problem = planProblem(lab, plan, config)
  if (problem !== null) return `setup.${problem.path.join('.')}: ${problem.text}`
  return same(layoutOf(lab, plan), { sites, processes })
    ? null
    : 'setup.processes: expected n1, n2 and so on in the order of setup.sites, and then their clients'
}
