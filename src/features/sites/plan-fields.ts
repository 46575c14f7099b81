import { isMapping } from '../../base/formats/json.ts'
import type { AnyLab } from '../definition/definition.ts'
import { findName, tidyName } from './own-names.ts'
import {
  foundText,
  MOST_SERVERS,
  oneOf,
  pairsOf,
  type PlanProblem,
  planProblem,
  sitesProblem,
  sizeProblem,
} from './plan-problem.ts'
import { layoutOf, type SitePlan } from './plan.ts'
import { readRoundTrips, type RoundTrips } from './round-trips.ts'

/** Cassandra prints its numbers in quotes. */
type Count = number | string

/** A plan as people write it. */
export interface PlanFields {
  /** For each site, its servers' names or their number. A text has one name, or several with commas. */
  sites?: Readonly<Record<string, number | string | readonly string[]>> | undefined
  roundTrips?: RoundTrips | undefined
  /** Clients' names, by site or by id. */
  clients?: Readonly<Record<string, string>> | undefined
  /** The site of the first leader. */
  leaderIn?: string | undefined
  /** The copies of a key at each site, by site or as one number for each. A keyspace's replication map will do. */
  copies?: Count | readonly number[] | Readonly<Record<string, Count | null>> | undefined
}

export const PLAN_FIELDS = ['sites', 'roundTrips', 'clients', 'leaderIn', 'copies'] as const

export const SITES_FORM = 'expected each site with its servers, as in { Dublin: 2, Paris: [par-1] }'
export const SERVERS_FORM = `expected 1 to ${MOST_SERVERS} servers, or their names, as in [par-1, par-2]`
export const COPIES_FORM =
  'expected one number for each site, as in 3, or numbers by site, as in { Dublin: 3, Paris: 2 }'
export const CLIENTS_FORM = 'expected names by site or by id, as in { Dublin: shop }'

/** The valid plan that these fields give, or the first problem. Null if they give none. */
export function readPlan(lab: AnyLab, fields: PlanFields, config: object): SitePlan | PlanProblem | null {
  if (fields.sites === undefined) {
    const stray = PLAN_FIELDS.find((field) => fields[field] !== undefined)
    return stray ? { path: [stray], text: 'expected “sites” beside it, as in sites: { Dublin: 2, Paris: 1 }' } : null
  }
  if (!isMapping(fields.sites)) return { path: ['sites'], text: `${SITES_FORM}, ${foundText(fields.sites)}` }
  const sites: SitePlan['sites'][number][] = []
  for (const [name, said] of Object.entries(fields.sites)) {
    const servers = readServers(said)
    if (typeof servers === 'string') return { path: ['sites', name], text: servers }
    sites.push({ name: tidyName(name), servers })
  }
  const tooLarge = sizeProblem({ sites })
  if (tooLarge !== null) return { path: ['sites'], text: tooLarge }
  const names = sites.map(({ name }) => name)
  const leaderIn =
    fields.leaderIn === undefined ? null : typeof fields.leaderIn === 'string' ? findName(names, fields.leaderIn) : -1
  const bare = { sites, roundTrips: [], clients: [], leaderIn }
  const clients = readClients(lab, bare, fields.clients)
  const problem = sitesProblem(lab, 'path' in clients ? bare : { ...bare, clients }, config)
  if (problem !== null) return problem
  if ('path' in clients) return clients
  if (leaderIn === -1) return oneOf(['leaderIn'], names, fields.leaderIn)
  const roundTrips = readRoundTrips(sites, fields.roundTrips)
  if ('path' in roundTrips) return roundTrips
  const copies = fields.copies === undefined ? undefined : readCopies(names, fields.copies)
  if (copies && 'path' in copies) return copies
  const plan = { sites, roundTrips, clients, leaderIn, ...(copies && { copies }) }
  return planProblem(lab, plan, config) ?? plan
}

const COUNT_IN_WORDS = /^(?:none|zero|one|two|three|four|five|six|seven|eight|nine|\d+ ?\p{L}+)$/iu

/** The servers of a site, or why they cannot be read. */
function readServers(said: unknown): (string | null)[] | string {
  const problem = `${SERVERS_FORM}, ${foundText(said)}`
  if (Array.isArray(said)) {
    const wrong = said.findIndex((name) => typeof name !== 'string' && name !== null)
    return wrong < 0
      ? said.map((name: string | null) => name && tidyName(name))
      : `${SERVERS_FORM}, ${foundText(said[wrong])}`
  }
  const text = typeof said === 'string' || typeof said === 'number' ? tidyName(`${said}`) : ''
  if (/^\d+$/.test(text))
    return Number(text) > MOST_SERVERS ? problem : Array.from({ length: Number(text) }, () => null)
  if (typeof said !== 'string' || COUNT_IN_WORDS.test(text)) return problem
  if (/[,;]/.test(text) || !text.includes(' ')) return text.split(/[,;]/).map(tidyName).filter(Boolean)
  const shown = text.slice(0, 130)
  return `“${shown}” may be several servers or one; write [${shown.replaceAll(' ', ', ')}] or [${shown}]`
}

const countOf = (said: unknown): number | undefined =>
  typeof said === 'number' ? said : typeof said === 'string' && /^\d+$/.test(said) ? Number(said) : undefined

function readCopies(sites: readonly string[], said: unknown): number[] | PlanProblem {
  const each = countOf(said)
  if (each !== undefined) return sites.map(() => each)
  if (!isMapping(said)) return { path: ['copies'], text: `${COPIES_FORM}, ${foundText(said)}` }
  const copies: number[] = []
  let others: number | undefined
  for (const [name, value] of Object.entries(said)) {
    const site = findName(sites, name)
    const path = ['copies', name]
    const count = countOf(value)
    if (site < 0 && name === 'class') {
      if (typeof value === 'string' && value.endsWith('NetworkTopologyStrategy')) continue
      return {
        path,
        text: `expected NetworkTopologyStrategy, ${foundText(value)}; without copies per site, use config.n`,
      }
    }
    if (value === null && name.includes(':'))
      return { path, text: `expected a space after the colon, as in “${name.slice(0, 80).replace(':', ': ')}”` }
    if (site < 0 && name !== 'replication_factor') return oneOf(path, sites, name)
    if (site in copies) return { path, text: `${sites[site]} is named twice; keep one number` }
    if (count === undefined) return { path, text: `expected a number, ${foundText(value)}` }
    if (site < 0) others = count
    else copies[site] = count
  }
  const missing = others === undefined && sites.find((_, site) => !(site in copies))
  if (missing) return { path: ['copies'], text: `expected a number for ${missing} too; write 0 for no copies` }
  return sites.map((_, site) => copies[site] ?? others ?? 0)
}

function readClients(lab: AnyLab, plan: SitePlan, said: unknown): (string | null)[] | PlanProblem {
  if (said === undefined || lab.sites === undefined) return []
  if (!isMapping(said)) return { path: ['clients'], text: `${CLIENTS_FORM}, ${foundText(said)}` }
  const ids = layoutOf(lab, plan).processes.flatMap(({ id, role }) => (role === 'client' ? id : []))
  const sites = plan.sites.map(({ name }) => name)
  const names: (string | null)[] = ids.map(() => null)
  for (const [key, name] of Object.entries(said)) {
    const found = findName([...sites, ...ids], key)
    const path = ['clients', key]
    if (found < 0) return oneOf(path, [...sites, ...ids], key)
    if (name === undefined || name === null) continue
    if (typeof name !== 'string') return { path, text: `${CLIENTS_FORM}, ${foundText(name)}` }
    const place = found < sites.length ? found : found - sites.length
    if (names[place] !== null) return { path, text: `${ids[place]} is named twice; keep one name` }
    names[place] = tidyName(name)
  }
  return names
}

/** Why a number of servers contradicts the plan, or null. */
export function serversProblem({ sites }: SitePlan, said: number | undefined): string | null {
  const count = sites.flatMap(({ servers }) => servers).length
  return (said ?? count) === count ? null : `expected ${count}, as in setup.sites, found ${said}; leave it out`
}

/** The inverse of `readPlan`. */
export function fieldsOf({ sites, roundTrips, clients, leaderIn, copies }: SitePlan) {
  let count = 0
  const servers = sites.map(({ name, servers: own }): [string, number | string[]] => {
    const names = own.map((one, i) => one ?? `n${count + i + 1}`)
    count += own.length
    return [name, own.every((one) => one === null) ? own.length : names]
  })
  const times = pairsOf(sites).map(({ a, b, key }) => [key, `${(roundTrips[a]?.[b] ?? 0) / 1000}ms`] as const)
  const named = clients.flatMap((name, i) => (name === null ? [] : [[sites[i]?.name ?? `c${i + 1}`, name] as const]))
  return {
    sites: Object.fromEntries(servers),
    ...(times.length > 0 && { roundTrips: Object.fromEntries(times) }),
    ...(named.length > 0 && { clients: Object.fromEntries(named) }),
    ...(leaderIn !== null && { leaderIn: sites[leaderIn]?.name ?? '' }),
    ...(copies && { copies: Object.fromEntries(sites.map(({ name }, site) => [name, copies[site] ?? 0])) }),
  }
}
