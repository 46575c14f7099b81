import { sample } from '../../base/random.ts'
import { type Micros, toMs } from '../../base/units.ts'
import type { LabTypes, ProcessId, Setup } from '../../kernel/types.ts'
import { longestRoundTrip, serversAt } from '../sites/sites.ts'
import type { Measurement, SurveyRun } from './survey.ts'

/** A lab's part of the table *If a site fails*. */
export interface SiteSurvey<T extends LabTypes = LabTypes> {
  /** A write by this site's client. No two sites of a run may share a key. */
  write(site: number, value: string, seed: number): T['operation']
  isSaved(outcome: T['outcome']): boolean
  /** After `retry`, a request goes to another server. After `giveUp`, it ends. */
  timeouts(config: T['config']): { retry: Micros; giveUp: Micros }
  /** The theory and the timeouts, in paragraphs. */
  why(setup: Setup<T>): readonly string[]
}

export const TRIES = 3
/** Multiples of this number spread evenly between two whole numbers. */
const GOLDEN_RATIO = 1.618_033_988_75

export const clientAt = (site: number): ProcessId => `c${site + 1}`

/**
 * Loses a site, or none, and times a write from each other site once the cluster has settled. `costs` has these times
 * by site, null for a write that was not saved. `value` is the time for which writes stopped, null if none went on.
 */
export function playOutage(run: SurveyRun<LabTypes>, survey: SiteSurvey, failed: number | null): Measurement {
  const { setup, world } = run
  const all = [...(setup.sites ?? []).keys()]
  const left = all.filter((site) => site !== failed)
  const { retry } = survey.timeouts(setup.config)
  const write = writer(run, survey)
  // The clients find their servers. The outage then falls anywhere between two heartbeats.
  write(all, TRIES, run.prepare)
  run.wait(retry * (1 + ((setup.seed * GOLDEN_RATIO) % 1)))
  if (failed !== null) run.act(...serversAt(world, failed).map((process) => ({ type: 'crash', process }) as const))
  const failedAt = world.now
  const first = write(failed === null ? [] : left, TRIES, run.act)
  const settled = all.map((site) => {
    if (site === failed) return undefined
    run.wait(2 * longestRoundTrip(setup))
    const time = write([site], 1, run.act).get(site)?.time
    if (failed !== null && time !== undefined && !first.has(site))
      first.set(site, { time: world.now - failedAt, hasFailed: true })
    return time
  })
  // A first try that is about as quick as a later write has waited for no timeout.
  const slack = Math.min(retry / 2, usualSpread(setup))
  const stops = [...first].map(([site, { time, hasFailed }]) =>
    hasFailed || time - (settled[site] ?? 0) > slack ? time : 0,
  )
  const costs = settled.map((time) => (time === undefined ? null : toMs(time)))
  return { value: costs.every((time) => time === null) ? null : toMs(Math.max(0, ...stops)), costs }
}

/** How much two writes may differ without a timeout: by two round trips, each with a slow disk. */
const usualSpread = (setup: Setup<LabTypes>): Micros =>
  2 * (longestRoundTrip(setup) + 2 * sample(setup.network.latency, 0.999) + sample(setup.disk.sync, 0.999))

interface Saved {
  time: Micros
  /** An earlier try was not saved. */
  hasFailed: boolean
}

/** Makes these sites' clients write at once, and returns how long each took until a write was saved. */
function writer({ setup, world, until }: SurveyRun<LabTypes>, survey: SiteSurvey) {
  const { giveUp } = survey.timeouts(setup.config)
  let count = 0
  return (sites: readonly number[], tries: number, give: SurveyRun<LabTypes>['prepare']): Map<number, Saved> => {
    const [start, times] = [world.now, new Map<number, Saved>()]
    for (let round = 0; round < tries && times.size < sites.length; round++) {
      const open = new Map(sites.filter((site) => !times.has(site)).map((site) => [clientAt(site), site]))
      for (const [client, site] of open)
        give({ type: 'invoke', client, operation: survey.write(site, `${++count}`, setup.seed) })
      until(['completed'], 2 * giveUp, (event) => {
        if (event.type !== 'completed') return false
        const site = open.get(event.process)
        if (site !== undefined && survey.isSaved(event.outcome))
          times.set(site, { time: world.now - start, hasFailed: round > 0 })
        open.delete(event.process)
        return open.size === 0
      })
    }
    return times
  }
}
