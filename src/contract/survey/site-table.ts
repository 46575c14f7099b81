import { sample } from '../../base/random.ts'
import { formatDuration } from '../../base/units.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import { rangeText } from './comparisons.ts'
import { type SiteSurvey, TRIES } from './outage.ts'
import { healthy, type SurveyJob } from './plan.ts'
import type { Dot } from './survey.ts'

export const SITE_QUESTION = 'What if one site failed?'
export const SITE_SEEDS = { first: 1, last: 20 }

export interface SiteCell {
  saved: 'all' | 'some' | 'none'
  /** `saved`, `14 of 20 saved` or `stopped`. */
  outcome: string
  /** The range of the saved writes' times. Empty if there are none. */
  times: string
  /** The run to watch: one that failed, or else the median. */
  example: Dot
}

export interface SiteRow {
  name: string
  failed: number | null
  /** Null until all runs have ended, and for the client of the site that failed. */
  cells: (SiteCell | null)[]
  /** `pause: median 1.8 s, longest of 20: 4 s`. Empty if no site failed, or no write was saved. */
  pause: string
  /** The run in which writes stopped for longest, if they did stop and go on. */
  slowest: Dot | null
  runs: number
}

const outagesOf = ({ sites = [] }: Setup<LabTypes>) => [null, ...sites.keys()]

/** A job for each row. */
export function siteJobs(lab: AnyLab, run: Run<LabTypes>): SurveyJob[] {
  const start = { ...run, setup: healthy(lab, run.setup), commands: [] }
  return outagesOf(run.setup).map((failedSite) => ({ run: start, measure: { survey: 'sites' }, failedSite }))
}

export function siteRows(setup: Setup<LabTypes>, dots: readonly (readonly Dot[])[]): SiteRow[] {
  const { sites = [] } = setup
  return outagesOf(setup).map((failed, row) => {
    const runs = dots[row] ?? []
    const [slowest] = runs.filter(({ value }) => value !== null).toSorted((a, b) => Number(b.value) - Number(a.value))
    const cells = sites.map((_, site) => (site === failed ? null : cellOf(runs, site)))
    const areAllSaved = cells.every((cell) => cell === null || cell.saved === 'all')
    return {
      name: failed === null ? 'All are up' : `${sites[failed]?.name} fails`,
      failed,
      cells,
      pause: failed === null || slowest === undefined ? '' : pausesText(runs, areAllSaved),
      slowest: slowest?.value ? slowest : null,
      runs: runs.length,
    }
  })
}

function pausesText(runs: readonly Dot[], areAllSaved: boolean): string {
  const pauses = runs.flatMap(({ value }) => value || []).toSorted((a, b) => a - b)
  if (pauses.length === 0) return areAllSaved ? 'writes go on at once' : 'only some go on, at once'
  const [median, longest] = [pauses[(pauses.length - 1) >> 1], pauses.at(-1)].map((time = 0) => pauseText(time))
  const times =
    pauses.length === runs.length
      ? `pause: median ${median}, longest of ${runs.length}: ${longest}`
      : `pause in ${pauses.length} of ${runs.length}: median ${median}, longest ${longest}`
  return areAllSaved ? times : `only some go on; ${times}`
}

const runsText = (count: number): string => (count === 1 ? '1 run' : `${count} runs`)

/** Rounds up, so that no pause looks shorter than it was. */
export const pauseText = (millis: number): string =>
  millis < 1000 ? `${Math.ceil(millis)} ms` : `${Math.ceil(millis / 100) / 10} s`

function cellOf(runs: readonly Dot[], site: number): SiteCell | null {
  const times = runs.flatMap(({ costs }) => costs[site] ?? []).toSorted((a, b) => a - b)
  const shown = times.length < runs.length ? null : times[(times.length - 1) >> 1]
  const example = runs.find(({ costs }) => costs[site] === shown)
  if (example === undefined) return null
  if (times.length === 0) return { saved: 'none', outcome: 'stopped', times: '', example }
  const range = `${[...new Set([times[0], times.at(-1)].map((time = 0) => (time < 1 ? Number(time.toFixed(1)) : Math.round(time))))].join('–')} ms`
  return shown === null
    ? { saved: 'some', outcome: `${times.length} of ${runs.length} saved`, times: range, example }
    : { saved: 'all', outcome: 'saved', times: range, example }
}

export const cellText = ({ outcome, times }: SiteCell): string => (times ? `${outcome} in ${times}` : outcome)

/** The whole table in a sentence or two, with the worst first. */
export function siteVerdict([allUp, ...rows]: readonly SiteRow[]): string {
  const is = (saved: SiteCell['saved'], row?: SiteRow) => row?.cells.every((cell) => (cell?.saved ?? saved) === saved)
  if (!is('all', allUp)) return `${is('none', allUp) ? 'All' : 'Some'} writes fail even while all sites are up.`
  const tell = (what: string, some: SiteRow[]) =>
    some.length === 0 ? [] : [`${what} stop if ${some.map(({ name }) => name).join(', or if ')}.`]
  const stopped = rows.filter((row) => is('none', row))
  const mixed = rows.filter((row) => !is('none', row) && !is('all', row))
  const longest = Math.max(...rows.map(({ slowest }) => slowest?.value ?? 0))
  const pause =
    longest > 0 ? `, after a pause. The longest in ${runsText(allUp?.runs ?? 0)} was ${pauseText(longest)}` : ''
  return (
    [...tell('Writes', stopped), ...tell('Some writes', mixed)].join(' ') ||
    `Writes go on if any one site fails${pause}.`
  )
}

/** The lab's theory, the disk's time, and what each run does. */
export function siteReasons(survey: SiteSurvey, setup: Setup<LabTypes>): string[] {
  const [{ sync }, { loss }] = [setup.disk, setup.network]
  const disk =
    sync.type === 'uniform'
      ? rangeText(sync.min, sync.max)
      : `${sync.type === 'constant' ? '' : 'about '}${formatDuration(sample(sync, 0.5))}`
  return [
    ...survey.why(setup),
    `A disk takes ${disk} to store a write.${loss > 0 ? ` Packet loss is ${Number((100 * loss).toFixed(4))}%.` : ''}`,
    `Each run starts afresh from the plan and the settings, without other faults, mistakes or workload. A site fails, and the other sites’ clients try up to ${TRIES} times to write, which gives the pause. More runs may find a longer one. Then each writes once more, which gives its cell. Stopped is not lost: the site keeps its disks.`,
  ]
}
