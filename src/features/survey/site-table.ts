import type { Command } from '../../kernel/command.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes, Link, ProcessId, Setup } from '../../kernel/types.ts'
import { pairsOf } from '../sites/plan-problem.ts'
import { cableLinks, crashSite, type Running } from '../sites/site-commands.ts'
import type { SurveyJob } from './plan.ts'
import type { Dot } from './survey.ts'

export const SITE_SEEDS = { first: 1, last: 20 }

export interface Outage {
  kind: 'none' | 'site' | 'cable' | 'server'
  name: string
  /** If a single server fails: the name of its site. */
  site?: string
  commands: readonly Command<LabTypes>[]
}

export const allUp = ({ sites, processes }: Setup<LabTypes>, except?: ProcessId) => ({
  sites,
  processes: processes.map((one) => ({ ...one, status: one.id === except ? ('down' as const) : ('up' as const) })),
  cuts: [],
})

/** No outage, and then all that can still fail. A site stands for its last server. */
export function outagesOf(world: Running & { cuts: readonly Link[] }, first: string): Outage[] {
  const sites = (world.sites ?? []).map(({ name }, site) => ({ name, commands: crashSite(world, site) }))
  const isWhole = ({ from, to }: Link) => !world.cuts.some((cut) => cut.from === from && cut.to === to)
  const cables = pairsOf(sites).flatMap(({ a, b }): Outage[] => {
    const links = cableLinks(world, a, b).filter(isWhole)
    const ends = [sites[a], sites[b]]
    return links.length > 0 && ends.every((end) => end?.commands.length)
      ? [{ kind: 'cable', name: ends.map((end) => end?.name).join(' – '), commands: [{ type: 'cut', links }] }]
      : []
  })
  const servers = sites.flatMap(({ name: site, commands }) =>
    (commands.length > 1 ? commands : []).map((crash): Outage => {
      const name = world.processes.find(({ id }) => id === crash.process)?.name ?? crash.process
      return { kind: 'server', name, site, commands: [crash] }
    }),
  )
  return [
    { kind: 'none', name: first, commands: [] },
    ...sites.filter(({ commands }) => commands.length > 0).map((site): Outage => ({ kind: 'site', ...site })),
    ...cables,
    ...servers,
  ]
}

export const siteJobs = (run: Run<LabTypes>, outages: readonly Outage[], goesOn: boolean): SurveyJob[] =>
  outages.map(({ commands }) => ({ run, measure: { survey: 'sites' }, outage: commands, goesOn }))

export interface OutageRun extends Dot {
  of: Outage
}

/** How many of a cell's writes or reads fail, from 0 to 1. In a row of several outages, the least and the most. */
export interface Failing {
  least: number
  most: number
  of: 'keys' | 'runs'
}

export interface SiteCell {
  saved: 'all' | 'some' | 'none'
  failing: Failing
  /** Its writes are acknowledged, but will be lost. */
  isDoomed?: true
  /** Of the saved writes, in rising order. */
  times: readonly number[]
  runs: number
  /** The run to watch: one that failed, or else the median. */
  example: OutageRun
  /** If reads are tried: in how many runs they were answered, and a run in which one failed, or else any. */
  reads?: { answered: 'all' | 'some' | 'none'; failing: Failing; example: OutageRun }
}

/** What an outage does, compared with none. The worst is first. */
const EFFECTS = [
  'dooms',
  'stops',
  'stopsSome',
  'stopsReads',
  'loses',
  'elects',
  'failsFirst',
  'slows',
  'pauses',
  'helps',
  'nothing',
] as const

export interface SiteRow {
  outages: readonly Outage[]
  runs: readonly OutageRun[]
  /** Null for a site that is down. */
  cells: readonly (SiteCell | null)[]
  effect: (typeof EFFECTS)[number]
}

export const middleOf = <V>(sorted: readonly V[]): V | undefined => sorted[(sorted.length - 1) >> 1]
export const mayLose = ({ runs }: Pick<SiteRow, 'runs'>): boolean => runs.some(({ outage }) => outage?.mayLose)
export const areAll = (saved: SiteCell['saved'], { cells }: Pick<SiteRow, 'cells'>): boolean =>
  cells.every((cell) => cell === null || cell.saved === saved)

/** Whether any site's write is saved for good. */
const keepsAny = (cells: SiteRow['cells']): boolean =>
  cells.some((cell) => cell !== null && cell.saved !== 'none' && !cell.isDoomed)

/** A row for each outage. */
export function siteRows(outages: readonly Outage[], dots: readonly (readonly Dot[])[]): SiteRow[] {
  const rows = outages.map((of, row) => {
    const runs = (dots[row] ?? []).map((dot) => ({ ...dot, of }))
    return { outages: [of], runs, cells: cellsOf(runs) }
  })
  return rows.map((row) => ({ ...row, effect: effectOf(row, rows[0]?.cells ?? []) }))
}

function cellsOf(all: readonly OutageRun[]): SiteRow['cells'] {
  return (all[0]?.costs ?? []).map((_, site) => {
    const runs = all.filter(({ outage }) => outage?.left.includes(site))
    const times = runs.flatMap(({ costs }) => costs[site] ?? []).toSorted((a, b) => a - b)
    const saved = times.length === 0 ? 'none' : times.length < runs.length ? 'some' : 'all'
    const example = runs.find(({ costs }) => costs[site] === (saved === 'all' ? middleOf(times) : null))
    const isDoomed = runs.some(({ outage }) => outage?.doomed?.includes(site))
    const reads = readsOf(runs, site)
    const failing = failingOf(runs, site, 'write', ({ costs }) => costs[site] === null)
    return example
      ? { saved, failing, times, runs: runs.length, example, ...(isDoomed && { isDoomed }), ...(reads && { reads }) }
      : null
  })
}

function readsOf(runs: readonly OutageRun[], site: number): SiteCell['reads'] {
  const fails = ({ outage }: OutageRun) => outage?.reads?.some((one) => one.site === site && !one.isAnswered) === true
  const example = runs.find(fails) ?? runs[0]
  if (example?.outage?.reads === undefined) return undefined
  const answered = runs.every(fails) ? 'none' : runs.some(fails) ? 'some' : 'all'
  return { answered, failing: failingOf(runs, site, 'read', fails), example }
}

/** The share of keys, if the lab has computed one. Failures that the keys' owners do not explain are counted in runs. */
function failingOf(
  runs: readonly OutageRun[],
  site: number,
  request: 'write' | 'read',
  fails: (run: OutageRun) => boolean,
): Failing {
  const byOutage = [...new Set(runs.map(({ of }) => of))].map((outage) => runs.filter(({ of }) => of === outage))
  const ofRuns = byOutage.map((some) => some.filter(fails).length / some.length)
  const ofKeys = runs
    .filter(fails)
    .map(({ outage }) => outage?.failingKeys?.find((one) => one.site === site && one.request === request)?.share ?? 0)
  const isPartial = (share: number) => share > 0 && share < 1
  const isByKey = ofRuns.every(isPartial) && ofKeys.every(isPartial)
  const shares = isByKey ? ofKeys : ofRuns
  return { least: Math.min(...shares), most: Math.max(...shares), of: isByKey ? 'keys' : 'runs' }
}

/** `36% of keys`, or `28–41% of keys`. No share is rounded to none or to all. */
export function failingText({ least, most, of }: Failing): string {
  const percent = (share: number) =>
    share < 0.01 ? Number((100 * share).toPrecision(1)) : Math.min(99, Math.round(100 * share))
  return `${[...new Set([least, most].map(percent))].join('–')}% of ${of}`
}

/** Empty unless the share is one of keys. Shares of runs differ by chance. */
const keysText = (failing: Failing | undefined): string => (failing?.of === 'keys' ? failingText(failing) : '')

/** A cell's reads, if they fare otherwise than its writes. */
export const otherReads = ({ reads, saved, failing }: SiteCell): SiteCell['reads'] =>
  reads?.answered === saved && keysText(reads.failing) === keysText(failing) ? undefined : reads

/** Whether reads fail at a site where writes do better. */
export const hasWorseReads = ({ cells }: Pick<SiteRow, 'cells'>): boolean =>
  cells.some((cell) => cell && (otherReads(cell)?.failing.most ?? 0) > cell.failing.most)

/** Disks alone make no such difference between two medians, in milliseconds. */
export const isSlower = (cell: SiteCell, other: SiteCell): boolean =>
  Number(middleOf(cell.times)) > 1.2 * Number(middleOf(other.times)) + 5

function effectOf(row: Omit<SiteRow, 'effect'>, now: SiteRow['cells']): SiteRow['effect'] {
  const somewhere = (test: (cell: SiteCell, before: SiteCell) => boolean) =>
    row.cells.some((cell, site) => cell && now[site] && test(cell, now[site]))
  const stopsReads = somewhere((cell, before) => (cell.reads?.failing.most ?? 0) > (before.reads?.failing.most ?? 0))
  if (areAll('none', row) && areAll('none', { cells: now })) return stopsReads ? 'stopsReads' : 'nothing'
  if (areAll('none', row)) return 'stops'
  if (keepsAny(now) && !keepsAny(row.cells)) return 'dooms'
  if (somewhere((cell, before) => cell.failing.most > before.failing.most)) return 'stopsSome'
  if (stopsReads) return 'stopsReads'
  if (mayLose(row)) return 'loses'
  if (row.runs.some(({ outage }) => outage?.newLeader)) return 'elects'
  if (row.runs.some(({ outage }) => outage?.failedAfter)) return 'failsFirst'
  if (somewhere(isSlower)) return 'slows'
  if (row.runs.some(({ value }) => value)) return 'pauses'
  return somewhere((cell, before) => cell.saved !== before.saved) ? 'helps' : 'nothing'
}

/** The first row, and then the worst first. Outages with the same result share a row, in their given order. */
export function folded(rows: readonly SiteRow[]): SiteRow[] {
  const groups: SiteRow[] = []
  const inOrder = rows.flatMap(({ outages }) => outages)
  const worstFirst = rows
    .slice(1)
    .toSorted((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect) || mostKeys(b) - mostKeys(a))
  for (const row of worstFirst) {
    const group = groups.find((one) => isAlike(one, row))
    if (group === undefined) groups.push({ ...row })
    else {
      group.outages = inOrder.filter((one) => group.outages.includes(one) || row.outages.includes(one))
      group.runs = [...group.runs, ...row.runs]
      group.cells = cellsOf(group.runs)
    }
  }
  return [...rows.slice(0, 1), ...groups]
}

const mostKeys = ({ cells }: SiteRow): number =>
  Math.max(0, ...cells.map((cell) => (cell?.failing.of === 'keys' ? cell.failing.most : 0)))

/** The servers of one site share a row whatever their shares of keys, which it gives as a range. */
function haveLikeShares(one: SiteRow, other: SiteRow): boolean {
  const sharesOf = ({ cells }: SiteRow) => cells.flatMap((cell) => [cell?.failing, cell?.reads?.failing].map(keysText))
  const sites = new Set([...one.outages, ...other.outages].map(({ site }) => site))
  return sharesOf(one).join() === sharesOf(other).join() || (sites.size === 1 && !sites.has(undefined))
}

const otherReadsKey = ({ cells }: SiteRow): string => cells.map((cell) => cell && otherReads(cell)?.answered).join()

const isAlike = (one: SiteRow, other: SiteRow): boolean =>
  one.effect === other.effect &&
  mayLose(one) === mayLose(other) &&
  (one.effect === 'nothing' || (otherReadsKey(one) === otherReadsKey(other) && haveLikeShares(one, other))) &&
  // Other servers can win after a site's failure than after a server's or a cable's.
  (one.effect !== 'elects' || one.outages[0]?.kind === other.outages[0]?.kind) &&
  (one.effect === 'nothing' ||
    (areAll('none', one) && areAll('none', other)) ||
    one.cells.every(
      (cell, site) => cell?.saved === other.cells[site]?.saved && cell?.isDoomed === other.cells[site]?.isDoomed,
    ))
