// The figures that show one run: a stage, a drawing of its given state, or a diagram of Why?.
import type * as v from 'valibot'
import type { Clip, DrawingFigure, StageFigure, WhyFigure } from '../../src/app/read/figures/figure.ts'
import { layOutIn } from '../../src/app/read/figures/diagram-layout.ts'
import { SECOND } from '../../src/base/units.ts'
import type { Subject } from '../../src/features/cause/subject.ts'
import type { LabLoaders } from '../../src/features/definition/definition.ts'
import { startText } from '../../src/features/start/start-of.ts'
import { readStage } from '../../src/files/scenario/beats/stage-choice.ts'
import { readScenario, type Scenario } from '../../src/files/scenario/scenario.ts'
import { micros } from '../../src/files/scenario/scenario-read.ts'
import type { StageFile } from '../../src/files/scenario/schema/steps.ts'
import { Played } from './played.ts'
import { drawingBlock, stageBlock, whyBlock } from './figure-schema.ts'
import { checked } from './schema.ts'

type Fields = Record<string, unknown>

const hasFields = (value: unknown): value is Fields => value instanceof Object && !Array.isArray(value)

/** Lists are replaced. */
export const merged = (base: Fields, change: Fields): Fields => ({
  ...base,
  ...Object.fromEntries(
    Object.entries(change).map(([key, value]) => {
      const old = base[key]
      return [key, hasFields(old) && hasFields(value) ? merged(old, value) : value]
    }),
  ),
})

/** The fields of a figure's run, or of the scenario that it names. */
export async function fileOf(labs: LabLoaders, lab: string, run: string | Fields): Promise<Fields> {
  const file =
    typeof run === 'string' ? await labs[lab]?.scenario?.(run) : { format: 1, lab, title: 'A figure', ...run }
  if (!hasFields(file)) throw new Error(`run: the lab ${lab} has no scenario called ${JSON.stringify(run)}`)
  return file
}

export async function clipOf(labs: LabLoaders, file: Fields, stage?: StageFile) {
  const read = await readScenario(labs, file)
  if (!read.ok) throw new Error(`run: ${read.error}`)
  const { lab, scenario } = read.value
  const { run, script, until, picture, speed = lab.defaults.speed } = scenario
  if (stage?.point !== undefined) throw new Error('stage.point: a figure cannot point; show or hide parts instead')
  const chosen =
    stage && readStage(stage, undefined, { lab, setup: run.setup, processes: run.setup.processes }, ['stage'])
  if (chosen?.ok === false) throw new Error(chosen.error)
  const clip: Clip = { run, script, stage: chosen?.value.stage ?? scenario.stage, picture, speed, from: 0, until }
  return { clip, scenario }
}

async function holdChecks(played: Played, conditions: readonly string[]): Promise<void> {
  for (const condition of conditions)
    if (!(await played.ask({ type: 'holds', condition })).holds)
      throw new Error(`check: “${condition}” does not hold at ${played.frame.moment.at / 1000} ms`)
}

/** Plays on to the end, where the scenario must have come out as it expects. */
export async function holdExpectations(played: Played, { until, expectsViolation }: Scenario): Promise<void> {
  await played.show(until + 1)
  const { expectations, violations, fired } = played.side
  const missed = expectations.find(({ ok }) => ok !== true)
  if (missed) throw new Error(`run.expect: “${missed.text}” does not hold`)
  if (violations[0] && !expectsViolation) throw new Error(`run: it breaks a property: ${violations[0].text}`)
  const refused = fired.find(({ problem }) => problem !== null)
  if (refused) throw new Error(`run.script[${refused.index}]: ${refused.problem}`)
}

export async function stageFigure(labs: LabLoaders, lab: string, said: Fields): Promise<StageFigure> {
  const blocks = choicesIn(stageBlock, said)
  const clips = []
  for (const [name, own] of blocks) {
    const { clip, scenario } = await clipOf(labs, await fileOf(labs, lab, own.run), own.stage)
    const from = micros(own.from)
    const still = micros(own.still)
    if (still < from || still > clip.until) throw new Error('still: expected a time between from and the run’s until')
    if ((own.button === undefined) !== (own.do === undefined)) throw new Error('button: expected it together with do')
    const action = own.button !== undefined && own.do !== undefined && { label: own.button, said: own.do }
    const played = await Played.open(labs, clip, scenario.expectations)
    const keep = () => ({ ...played.side, stories: [], expected: [] })
    const clicks = own.clicks?.map(micros) ?? (from < still ? [from] : [])
    if (clicks.some((at, i) => at < from || at >= (clicks[i + 1] ?? still)))
      throw new Error('clicks: expected times in order, between from and still')
    await played.show(from)
    const earlier = clicks[0] === from ? [keep()] : []
    if (action) await played.act(action.said)
    for (const at of clicks.filter((one) => one > from)) {
      await played.show(at)
      earlier.push(keep())
    }
    await played.show(still)
    await holdChecks(played, own.check)
    clips.push({ ...clip, label: name, caption: own.caption, from, ...(action && { action }), still: keep(), earlier })
    await holdExpectations(played, scenario)
  }
  const [[, { label, height }]] = blocks
  return { type: 'stage', height, label, clips }
}

/** The label and the merged fields of each choice. A figure without choices has one, without a label. */
export function choicesIn<const S extends v.GenericSchema>(schema: S, said: Fields) {
  const changes = hasFields(said['choices']) ? Object.entries(said['choices']) : []
  const [first = ['', checked(schema, said)] as const, ...others] = changes.map(([name, change], i) => {
    if (!hasFields(change)) throw new Error(`choices.${name}: expected the fields that differ`)
    if (i > 0 && !('caption' in change)) throw new Error(`choices.${name}: expected a caption of its own`)
    return [name, checked(schema, merged(said, change))] as const
  })
  return [first, ...others] as const
}

export async function drawingFigure(labs: LabLoaders, lab: string, said: Fields): Promise<DrawingFigure> {
  const { run, check, height } = checked(drawingBlock, said)
  const { clip, scenario } = await clipOf(labs, await fileOf(labs, lab, run))
  if (startText(clip.run.setup.config) === '') throw new Error('run.setup.start: expected a given state')
  const played = await Played.open(labs, clip, scenario.expectations)
  await played.show(clip.until)
  await holdChecks(played, check)
  await holdExpectations(played, scenario)
  return { type: 'drawing', height, clip }
}

export async function whyFigure(labs: LabLoaders, lab: string, said: Fields): Promise<WhyFigure> {
  const own = checked(whyBlock, said)
  const { clip, scenario } = await clipOf(labs, await fileOf(labs, lab, own.run), own.stage)
  const at = own.at === undefined ? clip.until : micros(own.at)
  const played = await Played.open(labs, clip, scenario.expectations)
  await played.show(at)
  await holdChecks(played, own.check)
  const figure = await drawn(played, { type: 'moment', at, of: own.of }, clip)
  await holdExpectations(played, scenario)
  return figure
}

/** In real time. */
const LONGEST_REPLAY = 15 * SECOND

export async function drawn(played: Played, subject: Subject, clip: Clip): Promise<WhyFigure> {
  const { diagram } = (await played.ask({ type: 'why', subject })).explanation
  if (diagram === null) throw new Error('Why? draws no diagram for this run')
  const roomOf = (shape: keyof WhyFigure['rooms']) => {
    const { width, height } = layOutIn(diagram, shape)
    return { width: Math.round(width), height: Math.round(height) }
  }
  const speed = Math.max(clip.speed, clip.until / LONGEST_REPLAY)
  return { type: 'why', diagram, rooms: { wide: roomOf('wide'), narrow: roomOf('narrow') }, clip: { ...clip, speed } }
}
