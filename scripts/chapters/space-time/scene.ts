// Plays one choice of a space-time figure at every position of its handle, and holds each run to its claims.
import { isBelow, pathBetween } from '../../../src/app/read/figures/space-time/order.ts'
import type { Comparison, Scene, Timing } from '../../../src/app/read/figures/space-time/space-time.ts'
import { must } from '../../../src/base/assert.ts'
import { withNames } from '../../../src/base/names.ts'
import { spacedOut } from '../../../src/base/space-time/labels.ts'
import { formatDuration, type Micros } from '../../../src/base/units.ts'
import type { AnyRun, Moment } from '../../../src/engine/messages.ts'
import { MoveRehearsal } from '../../../src/engine/move/rehearsal.ts'
import type { Work } from '../../../src/engine/pace/work.ts'
import { recorders } from '../../../src/engine/timeline/recorders.ts'
import { Timeline } from '../../../src/engine/timeline/timeline.ts'
import type { Condition } from '../../../src/features/conditions/condition.ts'
import { readCondition } from '../../../src/features/conditions/condition-names.ts'
import type { LabLoaders } from '../../../src/features/definition/definition.ts'
import type { StripStretch } from '../../../src/features/move/strip.ts'
import { namerOf } from '../../../src/features/narration/namer.ts'
import { Played } from '../played.ts'
import { clipOf, fileOf, holdExpectations } from '../run-figures.ts'
import { draw, type Drawn, recordingOf } from './draw.ts'
import { examplesOf } from './fields.ts'
import { findHandle, type HandleBlock, playPositions } from './handle.ts'
import type { SpaceTimeBlock } from './schema.ts'
import type { Drawer } from './watcher.ts'

/** Plays the figure's run with any commands. The names that its script gave to requests still hold. */
interface Player extends Drawer {
  open(run: AnyRun): Timeline
  /** The run at its end. */
  play(run: AnyRun): Timeline
}

/** `hints` lists the run's messages and notes, for an author whose rule has drawn nothing. */
export async function playScene(labs: LabLoaders, lab: string, block: SpaceTimeBlock, use: Drawer['use']) {
  const stage = block.picture === undefined ? undefined : { picture: block.picture }
  const { clip, scenario } = await clipOf(labs, await fileOf(labs, lab, block.run), stage)
  const scripted = await Played.open(labs, clip, scenario.expectations)
  await holdExpectations(scripted, scenario)
  const { run, fired } = scripted.side
  const engine = await must(labs[lab], `a lab called ${lab}`)()
  const times = block.time ?? [{ from: 0, to: clip.until }]
  if (times.some(({ to }, i) => to > (times[i + 1]?.from ?? clip.until)))
    throw new Error('time: expected stretches in order, which end by the run’s until')
  const open = (value: AnyRun) => new Timeline(engine, value, { fired, recorders })
  const play = (value: AnyRun) => {
    const timeline = open(value)
    timeline.seek(clip.until)
    return timeline
  }
  const known = new Timeline(engine, run, { script: clip.script, fired, recorders })
  known.seek(clip.until)
  holdLanes(block, known)
  const player: Player = {
    block,
    use,
    open,
    play,
    holds: conditionReader(known),
    from: times[0]?.from ?? 0,
    to: times.at(-1)?.to ?? clip.until,
    isDrawn: (at) => times.some(({ from, to }) => from <= at && at <= to),
  }
  const played = play(run)
  const usual = namerOf(engine, played.world)
  const namer = Object.assign((id: string) => block.names[id] ?? usual(id), usual)
  const scene = withNames(namer, (): Scene => {
    holdChecks(player, played, '')
    const diagram = draw(player, played, open(run))
    const moved = block.handle
      ? withHandle(player, played, block.handle)
      : { rest: 0, timings: [{ at: 0, diagram, run, moment: momentAt(played, player.to) }] }
    const comparison = block.compare && comparisonOf(diagram, block.compare.events)
    const clicks = block.clicks ?? usualClicks(diagram, player)
    const picture = block.picture ?? clip.picture
    return { times, clicks, ...moved, ...(comparison && { comparison }), speed: clip.speed, picture }
  })
  const hints = () => {
    const trace = recordingOf(played, clip.until)
    const messages = examplesOf(trace.trips().map(({ message }) => message))
    return `The run’s messages:${messages}\nIts notes:${examplesOf(trace.events('noted').map(({ note }) => note))}`
  }
  return { scene, hints }
}

function momentAt(played: Timeline, at: Micros): Moment {
  const { moment } = played
  played.seek(at)
  const found = played.moment
  played.seek(moment.at)
  return found
}

function holdLanes(
  { lanes, names, roles, people, bars, events, shades, messages = [], handle, compare }: SpaceTimeBlock,
  { world }: Timeline,
): void {
  const unknown = lanes.find((id) => !world.has(id))
  if (unknown)
    throw new Error(`lanes: expected some of ${world.processes.map(({ id }) => id).join(', ')}, found ${unknown}`)
  const named = [
    ...[...bars, ...events, ...shades].flatMap(({ on = [] }) => on),
    ...messages.flatMap(({ from = [], to = [] }) => [...from, ...to]),
  ]
  const missing = [...named, ...people, ...Object.keys({ ...names, ...roles })].find((id) => !lanes.includes(id))
  if (missing) throw new Error(`lanes: expected ${missing}, which another field names`)
  if (handle && compare) throw new Error('compare: a figure cannot also have a handle')
}

function conditionReader(known: Timeline): Drawer['holds'] {
  const conditions = new Map<string, Condition>()
  const read = (text: string) => {
    const condition = readCondition(text, known.known())
    if (!condition.ok) throw new Error(condition.error)
    return condition.value
  }
  return (timeline, text) => {
    const condition = conditions.get(text) ?? read(text)
    conditions.set(text, condition)
    return timeline.holds(condition)
  }
}

function holdChecks({ block, holds }: Player, played: Timeline, where: string): void {
  const broken = block.check.find((condition) => !holds(played, condition))
  if (broken) throw new Error(`check: “${broken}” does not hold at the run’s end${where}`)
}

function finished<T>(work: Work<T>): T {
  for (;;) {
    const { done, value } = work.next()
    if (done === true) return value
  }
}

function withHandle(player: Player, unmoved: Timeline, said: HandleBlock): Pick<Scene, 'timings' | 'rest' | 'handle'> {
  const { event, on, ...found } = findHandle(unmoved, said)
  const { name = found.name, word = found.word, range } = said
  const lane = player.block.lanes.indexOf(on.find((id) => player.block.lanes.includes(id)) ?? '')
  if (lane < 0) throw new Error(`lanes: expected ${on[0]}, on which the handle lies`)
  if (!player.isDrawn(range.from) || !player.isDrawn(range.to)) throw new Error('handle.range: expected it within time')
  const rehearsal = new MoveRehearsal(player.open(unmoved.run()))
  const restWords = stretchOf(player, unmoved, said, event.at)
  const positions = playPositions(range, event.at, (at) => {
    const run = { ...unmoved.run(), commands: finished(rehearsal.withoutLostEdits(event.commandsAt(at))).commands }
    const played = player.play(run)
    if (event.inspect(played, at, []) === null)
      throw new Error(
        `handle.range: it cannot be at ${formatDuration(at)}. An arrival follows its sending, and on FIFO links its neighbours; an action cannot pass one that it depends on`,
      )
    const words = stretchOf(player, played, said, at)
    if (words === restWords) holdChecks(player, played, `, with the handle at ${formatDuration(at)}`)
    return { at, words, run, played }
  })
  const stretches: (StripStretch & { positions: Micros[] })[] = []
  for (const { at, words } of positions)
    if (stretches.at(-1)?.words === words) stretches.at(-1)?.positions.push(at)
    else stretches.push({ words, tone: said.stretches[words]?.tone ?? 'plain', positions: [at] })
  const unseen = Object.keys(said.stretches).find((words) => !stretches.some((one) => one.words === words))
  if (unseen) throw new Error(`handle.stretches.${unseen}: its checks hold nowhere in the range`)
  const timings = positions.map(({ at, run, played }): Timing => {
    const diagram = draw(player, played, player.open(run))
    // It has no event of its own, and its place on the axis follows from its time.
    const mark = {
      lane,
      when: { seq: instantBefore(diagram, at) + 0.5, at },
      label: word,
      verdict: null,
      step: null,
      shows: [],
    }
    return { at, run, moment: momentAt(played, player.to), diagram: { ...diagram, marks: [mark, ...diagram.marks] } }
  })
  const strip = { lead: '', stretches, end: unmoved.moment.at, isWhole: true }
  return { timings, rest: event.at, handle: { name, word, lane, strip } }
}

const instantBefore = ({ arrows, marks, bars }: Drawn, at: Micros): number =>
  Math.max(
    0,
    ...[
      ...arrows.flatMap(({ sent, ended }) => [sent, ended]),
      ...marks.map(({ when }) => when),
      ...bars.map(({ from }) => from),
    ].flatMap((instant) => (instant !== null && instant.at < at ? instant.seq : [])),
  )

/** The one stretch whose checks hold at the end of this run. */
function stretchOf({ holds }: Player, played: Timeline, { stretches }: HandleBlock, at: Micros): string {
  const failures = Object.entries(stretches).map(([words, { check }]) => ({
    words,
    broken: check.find((condition) => !holds(played, condition)),
  }))
  const [words, other] = failures.flatMap((one) => (one.broken === undefined ? one.words : []))
  const where = `handle.stretches: with the handle at ${formatDuration(at)}`
  if (words === undefined)
    throw new Error(
      `${where}, none applies:${failures.map((one) => `\n  ${one.words}: “${one.broken}” does not hold`).join('')}`,
    )
  if (other !== undefined) throw new Error(`${where}, both “${words}” and “${other}” apply`)
  const [violation] = played.chronicle.violations
  if (violation && stretches[words]?.tone !== 'broken')
    throw new Error(`${where}, the run breaks a property, so “${words}” needs the tone broken: ${violation.text}`)
  return words
}

/** Holds the vectors to the drawing: one is below another exactly if a path leads from its event to the other's. */
function comparisonOf(diagram: Drawn, pair: readonly string[]): Comparison {
  const named = diagram.marks.flatMap(({ name, vector, ...place }, mark) =>
    name && vector ? { name, vector, mark, place } : [],
  )
  const unknown = pair.find((name) => !named.some((one) => one.name === name))
  if (unknown) throw new Error(`compare.events: no event has the name ${unknown}`)
  for (const a of named)
    for (const b of named)
      if (isBelow(a, b) !== (pathBetween(diagram, a.place, b.place) !== null))
        throw new Error(`compare: the vectors of ${a.name} and ${b.name} do not agree with the arrows that are drawn`)
  return { events: named.map(({ name, vector, mark }) => ({ name, vector, mark })), pair }
}

/** A slide stops at the arrivals of messages, in about four pictures. */
function usualClicks({ arrows }: Drawn, { to }: Drawer): Micros[] {
  const ends = [...new Set(arrows.map(({ ended }) => ended.at))].filter((at) => at < to).toSorted((a, b) => a - b)
  return spacedOut([...ends.entries()].slice(0, -1), ([i]) => i, (ends.length - 1) / 3).map(([, at]) => at)
}
