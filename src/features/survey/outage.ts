import { sample } from '../../base/random.ts'
import { type Micros, toMs } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes, ProcessId, Setup, World } from '../../kernel/types.ts'
import { longestRoundTrip, serversAt } from '../sites/sites.ts'
import type { SiteSystem } from './site-system.ts'
import type { Measurement, SurveyRun } from './survey.ts'

/** A lab's part of the table *If a site fails*, and of the plan's form. */
export interface SiteSurvey<T extends LabTypes = LabTypes> {
  /** A write by this site's client. */
  write(site: number, value: string, seed: number, world: World<T>): T['operation']
  isSaved(outcome: T['outcome']): boolean
  /** Set if reads can fail where writes do not, or the reverse. */
  readonly reads?: {
    operation(site: number, seed: number, world: World<T>): T['operation']
    isAnswered(outcome: T['outcome']): boolean
  }
  /** In a system that spreads its keys: the share of them for which this site's client gets no service, from 0 to 1. */
  failingKeys?(world: World<T>, site: number, request: 'write' | 'read'): number
  /** Whether a write can be saved on these servers alone. Only for a system in which writes can go on without them. */
  confirmAlone?(world: World<T>, servers: readonly ProcessId[]): boolean
  /** Whether a saved write will be lost, because the servers that took it have been replaced. */
  isDoomed?(outcome: T['outcome'], world: World<T>): boolean
  /** The type of the note that tells of a new leader. */
  readonly elected?: T['note']['type']
  /** `beat` is a few round trips or heartbeats, and no longer than any retry. After `giveUp`, a request ends. */
  timeouts(config: T['config']): { beat: Micros; giveUp: Micros }
  /** The theory and the timeouts, in paragraphs. */
  why(setup: Setup<T>): readonly string[]
  /** The first is proposed for a user's own plan. The last accepts any configuration. */
  readonly systems: readonly SiteSystem<T>[]
}

/** Multiples of this number spread evenly between two whole numbers. */
const GOLDEN_RATIO = 1.618_033_988_75

export const clientAt = (site: number): ProcessId => `c${site + 1}`

const liveSites = (world: World<LabTypes>): number[] =>
  [...(world.sites ?? []).keys()].filter((site) => serversAt(world, site).some((id) => world.status(id) !== 'down'))

/** A client's tries of one write. Times are from its first try. */
interface Tries {
  first: Micros
  saved?: Micros
  isDoomed?: boolean | undefined
}

type Writes = ReadonlyMap<number, Tries>

/** The clients find their servers. The outage then falls anywhere between two heartbeats. Returns how many wrote. */
export function warmUp(run: SurveyRun<LabTypes>, survey: SiteSurvey): number {
  const writes = writer(run, survey, run.prepare, 0).write(liveSites(run.world))
  // After its timeouts, a client asks far servers. Those could not save another key that its own site can.
  for (const [site, { saved }] of writes) {
    if (saved !== undefined) continue
    for (const type of ['crash', 'restart'] as const) run.prepare({ type, process: clientAt(site) })
  }
  run.wait(survey.timeouts(run.world.config).beat * (1 + ((run.setup.seed * GOLDEN_RATIO) % 1)))
  return writes.size
}

/**
 * Causes an outage, and times a write from each site that is left once the cluster has settled. `costs` has these times
 * by site, null for a write that was not saved. `value` is the time for which writes stopped, null if none went on.
 */
export function playOutage(
  run: SurveyRun<LabTypes>,
  survey: SiteSurvey,
  outage: readonly Command<LabTypes>[],
  written: number,
): Measurement {
  const { world } = run
  const { write, seen } = writer(run, survey, run.act, written)
  const crashing = outage.flatMap((command) => (command.type === 'crash' ? command.process : []))
  const mayLose = crashing.length > 0 && survey.confirmAlone?.(world, crashing) === true
  run.act(...outage)
  const failedAt = world.now
  const left = liveSites(world)
  const early = write(outage.length === 0 ? [] : left)
  const doomed: number[] = []
  const settled = (world.sites ?? []).map((_, site) => {
    if (!left.includes(site)) return undefined
    run.wait(2 * longestRoundTrip(world))
    const { saved: time, isDoomed } = write([site], 1).get(site) ?? {}
    if (isDoomed) doomed.push(site)
    const tries = early.get(site)
    if (tries && time !== undefined) tries.saved ??= world.now - failedAt
    return time
  })
  // A first try that is about as quick as a later write has waited for no timeout.
  const slack = Math.min(survey.timeouts(world.config).beat / 2, usualSpread(world))
  const paused = [...early].flatMap(([site, { first, saved = 0 }]) =>
    saved > first || saved - (settled[site] ?? 0) > slack ? { first, saved } : [],
  )
  const failed = paused.filter(({ first, saved }) => saved > first)
  const reads = readAt(run, survey, left)
  const failures = [
    ...left.filter((site) => settled[site] === undefined).map((site) => ({ site, request: 'write' as const })),
    ...(reads ?? []).filter((one) => !one.isAnswered).map(({ site }) => ({ site, request: 'read' as const })),
  ]
  const failingKeys = failures.flatMap(({ site, request }) => {
    const share = survey.failingKeys?.(world, site, request)
    return share === undefined ? [] : { site, request, share }
  })
  const costs = settled.map((time) => (time === undefined ? null : toMs(time)))
  return {
    value: costs.every((time) => time === null) ? null : toMs(Math.max(0, ...paused.map(({ saved }) => saved))),
    costs,
    outage: {
      left,
      delayed: paused.length,
      newLeader: seen.electedAt === null ? null : toMs(seen.electedAt - failedAt),
      failedAfter: failed.length === 0 ? null : toMs(Math.max(...failed.map(({ first }) => first))),
      mayLose,
      ...(doomed.length > 0 && { doomed }),
      ...(reads && { reads }),
      ...(failingKeys.length > 0 && { failingKeys }),
    },
  }
}

/** Lets these sites' clients read at once. After a timeout a client asks another server, so each may try again. */
function readAt(run: SurveyRun<LabTypes>, survey: SiteSurvey, sites: readonly number[]) {
  const { reads } = survey
  if (reads === undefined) return undefined
  const { setup, world } = run
  const results = sites.map((site) => ({ site, tries: 0, isAnswered: false }))
  const isDue = ({ site, tries, isAnswered }: (typeof results)[number]) =>
    !isAnswered && tries <= serversAt(world, site).filter((id) => world.status(id) !== 'up').length
  while (results.some(isDue)) {
    const open = new Map(results.filter(isDue).map((one) => [clientAt(one.site), one]))
    for (const [client, one] of open) {
      one.tries++
      run.act({ type: 'invoke', client, operation: reads.operation(one.site, setup.seed, world) })
    }
    run.until(['completed'], 2 * survey.timeouts(world.config).giveUp, (event) => {
      if (event.type !== 'completed') return false
      const one = open.get(event.process)
      if (one) one.isAnswered = reads.isAnswered(event.outcome)
      open.delete(event.process)
      return open.size === 0
    })
  }
  return results
}

/** How much two writes may differ without a timeout: by two round trips, each with a slow disk. */
const usualSpread = (world: World<LabTypes>): Micros =>
  2 * (longestRoundTrip(world) + 2 * sample(world.network.latency, 0.999) + sample(world.disk.sync, 0.999))

/** `write` makes these sites' clients write at once, and again until each has a write saved. */
function writer(run: SurveyRun<LabTypes>, survey: SiteSurvey, give: SurveyRun<LabTypes>['prepare'], written: number) {
  const { setup, world } = run
  const seen = { count: written, electedAt: null as Micros | null }
  const patience = 2 * survey.timeouts(world.config).giveUp
  // A client may spend a try on each server of its site that is down.
  const enough = (site: number) =>
    Math.max(3, 1 + serversAt(world, site).filter((id) => world.status(id) !== 'up').length)
  function write(sites: readonly number[], tries = Math.max(0, ...sites.map(enough))): Writes {
    const start = world.now
    const writes = new Map<number, Tries>()
    for (let round = 0; round < tries; round++) {
      const open = new Map(sites.filter((site) => !writes.get(site)?.saved).map((site) => [clientAt(site), site]))
      if (open.size === 0) break
      for (const [client, site] of open)
        give({ type: 'invoke', client, operation: survey.write(site, `${++seen.count}`, setup.seed, world) })
      run.until(survey.elected ? ['completed', 'noted'] : ['completed'], patience, (event) => {
        if (event.type === 'noted' && event.note.type === survey.elected) seen.electedAt ??= world.now
        if (event.type !== 'completed') return false
        const site = open.get(event.process)
        const time = world.now - start
        const saved = survey.isSaved(event.outcome) && {
          saved: time,
          isDoomed: survey.isDoomed?.(event.outcome, world),
        }
        if (site !== undefined) writes.set(site, { first: time, ...writes.get(site), ...saved })
        open.delete(event.process)
        return open.size === 0
      })
    }
    return writes
  }
  return { write, seen }
}
