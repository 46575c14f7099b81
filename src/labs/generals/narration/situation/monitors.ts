import {
  crashOf,
  formatDuration,
  type Headline,
  headlines,
  phasesInOrder,
  repairs,
  subjects,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import { liarsOf, personOf } from '../../view-model/describe.ts'
import type { GeneralsView, WallView } from '../../view-model/view-types.ts'
import { names, nextTimer, they } from './words.ts'
import { monitorPhases } from './phases.ts'

const SILENCE =
  'A monitor knows only what reaches it. A crash, a pause and a cut all look like silence, so it gives up after a timeout. Its verdict is a suspicion, and real systems must stay safe if it is wrong.'
const LIES =
  'A monitor cannot tell a false report from a true one. If two monitors compare notes, each has one word against one. A third makes a majority.'

/** What each running monitor believes of each server, and why it hears nothing from it, if so. */
export function beliefsOf(view: GeneralsView, { monitors, machines }: WallView, context: SuggestionContext) {
  const running = monitors.filter((id) => personOf(view, id)?.status === 'up')
  return running.flatMap((monitor) =>
    machines.map(({ id, verdicts }) => {
      const { status, traitor } = personOf(view, id) ?? {}
      const isCut = context.world.cuts.some(({ from, to }) => from === id && to === monitor)
      const mute = isCut ? `cannot reach ${monitor}` : traitor === 'silent' ? 'sends nothing' : null
      const silence = status === 'up' ? mute : `is ${status}`
      const timer = nextTimer(context, [monitor], `fresh ${id}`)
      return { monitor, id, status, silence, timer, verdict: verdicts[monitors.indexOf(monitor)] }
    }),
  )
}

export function ofMonitors(view: GeneralsView, wall: WallView, context: SuggestionContext): Headline {
  const all = beliefsOf(view, wall, context)
  const late = nextTimeout(all)
  const back = all.find(isBack)
  const awaited = late
    ? `${late.monitor}’s hourglass for ${late.id} runs out`
    : back && `${back.monitor} hears from ${back.id}`
  return { ...tell(view, wall, all, context), phases: phasesInOrder(monitorPhases(context, awaited)) }
}

const nextTimeout = (all: readonly Belief[]): Belief | undefined =>
  all
    .filter(({ silence, timer }) => silence && timer)
    .toSorted((a, b) => (a.timer?.dueAt ?? 0) - (b.timer?.dueAt ?? 0))[0]

const isBack = ({ silence, timer }: Belief): boolean => !silence && !timer

function tell(view: GeneralsView, wall: WallView, all: readonly Belief[], context: SuggestionContext): Headline {
  const { world } = context
  const { freshness } = world.config as GeneralsConfig
  const last = wall.machines.findLast(({ up }) => up)
  const faults = [{ control: 'cut-cable' }, last && crashOf(last.id), { control: 'lie' }, { control: 'pause' }]
  const suggestions = [...repairs(world), ...faults]
  if (all.length === 0)
    return headlines.stuck(
      'No monitor is running, so nobody would notice a crash.',
      'The servers’ heartbeats reach nobody.',
      { isCertain: true, suggestions: repairs(world, wall.monitors) },
    )
  const late = nextTimeout(all)
  if (late !== undefined)
    return headlines.waiting(
      'Heartbeats are missing. A monitor notices only when its hourglass runs out.',
      `${late.id} ${late.silence}. ${late.monitor} waits ${formatDuration(freshness)} after the last heartbeat. ${SILENCE}`,
      { waitsUntil: late.timer?.dueAt, suggestions },
    )
  if (all.some(isBack)) {
    const text = 'A server can be heard again, but only its next heartbeat shows that.'
    return headlines.busy(text, 'One heartbeat refills an hourglass.', { suggestions })
  }
  const wrong = all.filter(({ status, verdict }) => verdict !== (status === 'down' ? 'down' : 'up'))
  const first = wrong.find(({ silence }) => silence) ?? wrong[0]
  if (first !== undefined) return misjudged(view, first, all, context)
  const down = wall.machines.flatMap(({ id, up }) => (up ? [] : id))
  const watchers = [...new Set(all.map(({ monitor }) => monitor))]
  const lead = watchers.length > 1 ? 'The monitors agree' : `Only ${watchers[0]} is running, and it says`
  const text = `${lead}: ${down.length === 0 ? 'every server is up' : `${they(down, 'is', 'are')} down`}.`
  const subject = down.length === 1 ? subjects.headline('alert', { about: [...watchers.slice(0, 1), ...down] }) : null
  return headlines.good(text, subject, { why: SILENCE, suggestions })
}

type Belief = ReturnType<typeof beliefsOf>[number]

function misjudged(view: GeneralsView, wrong: Belief, all: readonly Belief[], { world }: SuggestionContext): Headline {
  const { monitor, id, status, silence, verdict } = wrong
  const { exchange, thirdMonitor, freshness } = world.config as GeneralsConfig
  const alike = all.flatMap((one) => (one.id === id && one.verdict === verdict ? one.monitor : []))
  const claim =
    verdict === 'unclear'
      ? `${names(alike)} cannot decide about ${id}`
      : `${they(alike, 'says', 'say')} that ${id} is ${verdict}`
  const liars = liarsOf(view)
  const mends = repairs(world, [id])
  const subject = verdict === 'down' ? subjects.headline('alert', { about: [monitor, id] }) : null
  if (status !== 'down' && silence !== null && mends.length > 0) {
    const cause = status === 'up' ? `It runs, but ${silence}` : `It has not crashed: it is only ${status}`
    const dead = all.flatMap((one) => (one.monitor === monitor && one.status === 'down' ? one.id : []))
    const text = `${claim}. ${cause}.${dead.length > 0 ? ` ${dead.length > 2 ? 'Others have' : they(dead, 'has', 'have')} really crashed.` : ''}`
    return headlines.stuck(text, subject, {
      why: `${id} ${silence}, so ${monitor} has had no heartbeat from it for over ${formatDuration(freshness)}.\n${SILENCE}`,
      suggestions: [...mends, { control: 'crash' }],
    })
  }
  const cause = liars.length > 0 ? they(liars, 'lies', 'lie') : 'the notes of the monitors differ'
  return headlines.warning(`${claim}. It ${status === 'up' ? 'runs' : `is ${status}`}, but ${cause}.`, subject, {
    why: liars.length > 0 ? LIES : 'Each monitor follows the majority of the latest notes that it has from the others.',
    suggestions: [
      liars.length > 0 && !exchange && { control: 'compare-notes' },
      ...mends,
      !thirdMonitor && { control: 'third-monitor', label: 'Add a third monitor' },
    ],
  })
}
