import { sample } from '../../base/random.ts'
import { formatDuration } from '../../base/units.ts'
import type { LabTypes, Setup } from '../../kernel/types.ts'
import { orList } from '../narration/why-words.ts'
import { rangeText } from './comparisons.ts'
import type { SiteSurvey } from './outage.ts'
import {
  areAll,
  failingText,
  hasWorseReads,
  mayLose,
  middleOf,
  otherReads,
  type Outage,
  type OutageRun,
  type SiteCell,
  type SiteRow,
} from './site-table.ts'

/** `Dublin, n1 or the cable Dublin – Paris fails`. Given `all`, it says `any server` where it can. */
export function failsText(some: readonly Outage[], all: readonly Outage[] = []): string {
  if (some[0]?.kind === 'none') return some[0].name
  const parts = (['site', 'server', 'cable'] as const).flatMap((kind) => {
    const names = some.filter((one) => one.kind === kind).map(({ name }) => name)
    // The last server of a site has no row of its own.
    const others = all.filter(
      (one) => (kind === 'server' ? isOneServer(one) : one.kind === kind) && !some.includes(one),
    )
    const exceptions = others.map((one) => (one.kind === kind ? one.name : `the one in ${one.name}`))
    if (all.length > 0 && names.length > 2 + others.length)
      return `any ${kind}${others.length > 0 ? ` (not ${orList(exceptions)})` : ''}`
    return names.map((name, i) => (kind === 'cable' && i === 0 ? `the cable ${name}` : name))
  })
  return `${orList(parts)} fails`
}

const isOneServer = ({ kind, commands }: Outage): boolean => kind !== 'cable' && commands.length === 1

/** Names keep their letter case. */
export const rowName = (...outages: Parameters<typeof failsText>): string =>
  failsText(...outages).replace(/^(?:a(?=ny )|t(?=he cable ))/, (letter) => letter.toUpperCase())

/** Rounds up, so that no pause looks shorter than it was. */
export const pauseText = (millis: number): string =>
  millis < 1000 ? `${Math.ceil(millis)} ms` : `${Math.ceil(millis / 100) / 10} s`

export const timesText = (times: readonly number[]): string =>
  `${[...new Set([times[0], times.at(-1)].map((time = 0) => (time < 1 ? Number(time.toFixed(1)) : Math.round(time))))].join('–')} ms`

/** Empty if reads fare as writes do. */
export function readsText(cell: SiteCell): string {
  const reads = otherReads(cell)
  if (reads === undefined) return ''
  const some = reads.failing.of === 'keys' ? `reads of ${failingText(reads.failing)} stop` : 'some reads stop'
  return { all: 'reads go on', some, none: 'reads stop' }[reads.answered]
}

export const cellText = (cell: SiteCell): string => [writesText(cell), readsText(cell)].filter(Boolean).join('; ')

function writesText({ saved, failing, times, runs, isDoomed }: SiteCell): string {
  if (isDoomed) return `acknowledged in ${timesText(times)}, but will be lost`
  if (failing.of === 'keys') return `stopped for ${failingText(failing)}, others saved in ${timesText(times)}`
  return saved === 'none'
    ? 'stopped'
    : `${saved === 'some' ? `${times.length} of ${runs} ` : ''}saved in ${timesText(times)}`
}

const FAILS = 'fails after'
export const MAY_LOSE = 'its newest saved writes may be lost'

/** A row's two times, each as the median and the worst of the runs that have it. A failed write is worse than any other. */
export function delaysOf({ runs, outages }: SiteRow) {
  const isLocal = runs.every(
    ({ of, outage }) => of.kind === 'server' && outage?.delayed === 1 && outage.failedAfter && !outage.newLeader,
  )
  function delay(
    subject: string,
    timeOf: (run: OutageRun) => number | null | undefined,
    verbOf: (run: OutageRun) => string,
  ) {
    const rank = (run: OutageRun) => Number(timeOf(run)) + (verbOf(run) === FAILS ? 1e9 : 0)
    const some = runs.filter(timeOf).toSorted((a, b) => rank(a) - rank(b))
    const median = middleOf(some)
    const worst = some.at(-1)
    if (!median || !worst || outages[0]?.kind === 'none') return []
    const told = (run: OutageRun) => `${verbOf(run)} ${pauseText(Number(timeOf(run)))}`
    const atWorst = told(worst) === told(median) ? '' : `, at worst ${told(worst).replace(`${verbOf(median)} `, '')}`
    const text = `${some.length < runs.length ? 'in some runs, ' : ''}${subject} ${told(median)}${atWorst}`
    return [{ text, worst, ofWorst: `${subject} ${told(worst)}` }]
  }
  return [
    ...delay(
      'new leader',
      ({ outage }) => outage?.newLeader,
      () => 'after',
    ),
    ...delay(
      isLocal ? 'its client’s first write' : 'first write',
      ({ outage, value }) => outage?.failedAfter ?? value,
      ({ outage }) => (outage?.failedAfter ? FAILS : 'takes'),
    ),
  ]
}

export const answersNoRead = ({ cells }: Pick<SiteRow, 'cells'>): boolean =>
  cells.every((cell) => cell === null || cell.reads?.answered === 'none')

/** All rows, before they are folded, in a few sentences with the worst first. */
export function siteVerdict([now, ...rows]: readonly SiteRow[]): string {
  const already = 'even if nothing more fails.'
  if (now === undefined || areAll('none', now)) return `All writes fail ${already}`
  const all = rows.flatMap(({ outages }) => outages)
  function tell(what: string, test: (row: SiteRow) => boolean): string {
    const some = rows.filter(test).flatMap(({ outages }) => outages)
    return some.length === 0 ? '' : `${what} if ${failsText(some, all)}.`
  }
  const harms = [
    now.cells.some((cell) => cell?.isDoomed) ? `Some acknowledged writes will be lost ${already}` : '',
    tell('No new write is kept', ({ effect }) => effect === 'dooms'),
    areAll('all', now) ? '' : `Some writes fail ${already}`,
    tell('Writes stop', ({ effect }) => effect === 'stops'),
    tell('Some writes stop', ({ effect }) => effect === 'stopsSome'),
    hasWorseReads(now) ? `Some reads fail ${already}` : '',
    tell('Reads stop', (row) => !hasWorseReads(now) && hasWorseReads(row) && answersNoRead(row)),
    tell('Some reads stop', (row) => !hasWorseReads(now) && hasWorseReads(row) && !answersNoRead(row)),
    tell('Saved writes may be lost', mayLose),
  ]
  const longest = rows.flatMap(({ runs }) => runs).reduce((most, { value }) => Math.max(most, value ?? 0), 0)
  const runs = now.runs.length === 1 ? '1 run' : `${now.runs.length} runs`
  const pause = longest > 0 ? `, after a pause. The longest in ${runs} was ${pauseText(longest)}` : ''
  const kinds = orList([...new Set(all.map(({ kind }) => kind))])
  return harms.filter(Boolean).join(' ') || `Writes go on if any one ${kinds} fails${pause}.`
}

/** The lab's theory, the disk's time, and what each run does. */
export function siteReasons(survey: SiteSurvey, setup: Setup<LabTypes>): string[] {
  const { sync } = setup.disk
  const { loss } = setup.network
  const disk =
    sync.type === 'uniform'
      ? rangeText(sync.min, sync.max)
      : `${sync.type === 'constant' ? '' : 'about '}${formatDuration(sample(sync, 0.5))}`
  return [
    ...survey.why(setup),
    `A disk takes ${disk} to store a write.${loss > 0 ? ` Packet loss is ${Number((100 * loss).toFixed(4))}%.` : ''}`,
    'Each run lets the cluster settle. Then one thing fails, and at that moment each site’s client sends its first write, which it repeats if it fails. A row gives the median and the worst of these delays; more runs may find a longer one. Later each client writes once more, which gives its cell. A client fails with its site. Stopped is not lost: the servers keep their disks.',
    ...(survey.reads
      ? ['Last, each client reads. A cell names its reads only if they fare otherwise than its writes.']
      : []),
  ]
}
