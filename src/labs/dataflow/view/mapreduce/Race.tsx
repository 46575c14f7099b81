import { type Micros, seconds } from '../../../../kit/index.ts'
import { type LabProps, type TimeLane, type TimeSpan, TimeStage, useShows } from '../../../../ui/index.ts'
import type { Config } from '../../protocol/config.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { Robot } from '../parts/Cast.tsx'
import { workersIn } from '../parts/layout.ts'
import { type Bar, barsOf, idleOf } from './bars.ts'

const KINDS = { map: 'var(--blue)', reduce: 'var(--violet)', backup: 'var(--green)' }
/** A triangle at the foot of a bar. */
const LIMIT = { path: 'M0 8l7 11h-14z' }
const inSeconds = (time: Micros, digits = 0): string => `${(time / seconds(1)).toFixed(digits)} s`

/** Each worker's attempts as bars on the job's time axis. */
export function Race(props: LabProps<FlowView>) {
  const { view, world } = props
  const { backup, backupAfter, largeBlock } = world.config as Config
  const limit = backup === 'paper' ? backupAfter : 0
  const age = view.job?.age ?? 0
  const bars = barsOf(view)
  const hasForecast = useShows('forecast')
  const hasStopwatch = useShows('stopwatch')
  const foreseen = bars.filter(({ isMap, isBackup }) => hasForecast && isMap && !isBackup)
  const backups = bars.filter(({ isBackup }) => isBackup)
  const lanes = workersIn(world.processes).map((id): TimeLane => {
    const own = bars.filter(({ worker }) => worker === id)
    const { slowdown = 1 } = view.machines.find((one) => one.id === id) ?? {}
    const slow = slowdown === 1 ? {} : ({ face: 'worried', color: 'var(--orange)' } as const)
    return {
      id,
      note: slowdown === 1 ? undefined : [`${slowdown}× slower`, `${slowdown}×`],
      color: slow.color,
      figure: (size) => <Robot {...{ view, id }} {...slow} at={{ x: 0, y: 0, r: size / 2 }} />,
      spans: [
        idleSpan(bars, id, age),
        ...own.map((bar) => foreseen.includes(bar) && forecastOf(bar, age)),
        ...own.map((bar) => spanOf(bar, age, largeBlock)),
      ],
      marks: own.map(
        ({ since, until, isBackup }) =>
          limit > 0 && !isBackup && since + limit <= (until ?? age) && { at: since + limit, shape: LIMIT },
      ),
    }
  })
  const stopwatch = `${view.job?.done ? 'Job done after' : 'Running for'} ${inSeconds(age, 1)}`
  return (
    <TimeStage
      of={props}
      label="The tasks of each worker over time"
      headings={[
        hasStopwatch && { text: stopwatch, data: { 'data-stage-part': 'stopwatch' } },
        ...Object.entries(KINDS).map(([text, swatch]) => (text !== 'backup' || backups.length > 0) && { text, swatch }),
        (limit > 0 || backups.length > 0) && { text: backupText(limit, backups) },
      ]}
      domain={[0, Math.max(seconds(2), age * 1.1, ...foreseen.map(({ due }) => due * 1.1))]}
      cursor={view.job?.done === false ? age : undefined}
      lanes={lanes}
    />
  )
}

/** The rule for backups, and how many of them lost their race. */
function backupText(limit: Micros, backups: readonly Bar[]): string[] {
  const wasted = `${backups.filter(({ state }) => state === 'killed').length} in vain`
  const score = backups.length > 0 ? `Backups: ${backups.length} started, ${wasted}.` : ''
  const time = inSeconds(limit, 1)
  return limit === 0
    ? [score, wasted]
    : [`▲ Back up a task after ${time}. ${score}`, `▲ Backup after ${time}: ${wasted}`]
}

/** The time in which a worker waits for the last map. */
function idleSpan(bars: readonly Bar[], id: string, age: Micros): TimeSpan | null {
  const wait = idleOf(bars, id, age)
  if (wait === null || wait.to - wait.from < age / 20) return null
  const { from, to, part } = wait
  const idle = `idle for ${inSeconds(to - from, Number(to - from < seconds(0.95)))}`
  return { from, to, look: 'soft', color: 'var(--gold)', text: [`${idle}, waiting for map ${part + 1}`, idle, 'idle'] }
}

function forecastOf({ until, due, state, lane }: Bar, age: Micros): TimeSpan | false {
  const from = until ?? age
  const isSaved = state === 'killed'
  const text = isSaved ? `${inSeconds(due - from)} saved` : `will end at ${inSeconds(due)}`
  const color = isSaved ? 'var(--ok)' : 'var(--field)'
  return state !== 'won' && due > from && { from, to: due, row: lane, look: 'dashed', color, text }
}

/** `large` is the number of the large block, or 0. */
function spanOf({ since, until, state, isMap, isBackup, part, lane }: Bar, age: Micros, large: number): TimeSpan {
  const map = part + 1
  const isKilled = state === 'killed'
  const name = isMap ? `map ${map}` : 'reduce'
  const full = `${name}${isMap && map === large ? ': large block' : ''}`
  const texts = isKilled
    ? [`✕ ${full} killed${isBackup ? '' : ': its backup won'}`, `✕ ${name} killed`, '✕ killed', '✕']
    : [`${full}${isMap && state === 'won' ? ' ✓' : ''}`, name, isMap ? `${map}` : '']
  return {
    from: since,
    to: until ?? age,
    row: lane,
    color: isKilled ? 'var(--dim)' : KINDS[isBackup ? 'backup' : isMap ? 'map' : 'reduce'],
    text: texts,
    note: isMap && isBackup && state === 'won' ? ['✓ the backup wins', '✓ wins'] : undefined,
    data: { 'data-attempt': isMap ? map : undefined, 'data-state': state },
  }
}
