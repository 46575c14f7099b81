import { groupBy } from '../../base/collections/maps.ts'
import { idOf, namedIds } from '../../features/sites/own-names.ts'
import { withNames, who, whoAll, nameIds, ownName } from '../../base/names.ts'
import { divide, serversOf } from '../../base/sides.ts'
import { toMs } from '../../base/units.ts'
import { outputText, valueText } from '../../check/words.ts'
import { type Atom, atomsIn, type Condition } from '../../features/conditions/condition.ts'
import type { Findings, ServerFact, TestSupport } from '../../features/conditions/findings.ts'
import { statedLosses } from '../../features/conditions/loss-predicates.ts'
import { inReport, namerOf } from '../../features/narration/namer.ts'
import { lostWritesText } from '../../features/outcome/lost-writes.ts'
import type { LabTypes, ProcessId, World } from '../../kernel/types.ts'
import { nameOfLost } from '../outcome/losses.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { lossRemark } from './loss-note.ts'
import { measure } from './measure.ts'
import { vacuities } from './vacuity.ts'

const MOST_NAMES = 10
const MOST_LINES = 8
const MOST_COMMANDS = 10
/** Trying a sentence with each server of a larger cluster would take too long. */
const MOST_TRIED = 100

/** Why a condition is true or false at the timeline's moment. */
export async function findingsOf(timeline: Timeline, condition: Condition): Promise<Findings> {
  const { lab, world, chronicle, seq } = timeline
  const support = await lab.tests?.()
  const tell = (showsNames: boolean) => ({
    found: linesOn(timeline, condition, support),
    warnings: vacuities(timeline, condition),
    commands: lastCommands(timeline, showsNames),
  })
  const loss = lossRemark(timeline, [condition])
  const plain = { ...withNames(null, () => tell(false)), names: namesOf(timeline), ...(loss && { loss }) }
  if (namedIds(world).length === 0) return plain
  const told = chronicle.stories.filter((story) => story.seq <= seq).slice(-MOST_COMMANDS)
  const stories = told.map(({ at, text, reported }) => ({ atMs: toMs(at), text: reported ?? text }))
  return { ...plain, named: { ...inReport(world, () => tell(true)), stories } }
}

export function namesOf({ lab, world }: Timeline): Record<ProcessId, string> {
  const nameOf = namerOf(lab, world)
  return Object.fromEntries(
    world.processes.flatMap(({ id }) => (nameOf(id) === id ? [] : [[id, ownName(id, nameOf.own?.()) ?? nameOf(id)]])),
  )
}

/** Each sentence's truth, its measured value, the state behind it, and the faults in force. */
export const foundLines = (timeline: Timeline, condition: Condition, support?: TestSupport<LabTypes>): string[] =>
  timeline.witness.chronicle.write(timeline.world, () => linesOn(timeline, condition, support))

function linesOn(timeline: Timeline, condition: Condition, support?: TestSupport<LabTypes>): string[] {
  const { lab, world } = timeline
  const atoms = atomsIn(condition)
  const state = atoms.flatMap((atom) => {
    const { predicate, args, slots } = atom
    if (slots.includes('OPERATION')) return operationText(timeline, args[slots.indexOf('OPERATION')] as string)
    if (/violation|^history/.test(predicate.pattern)) return violationLines(timeline)
    if (statedLosses(predicate.pattern, args) !== undefined) return lossLines(timeline)
    const names = args.map((arg, i) => (slots[i] === 'SERVER' ? (lab.aliases[arg]?.(world) ?? idOf(world, arg)) : arg))
    const facts = lab.predicates.includes(predicate) ? (support?.findings?.(world, predicate.pattern, names) ?? []) : []
    const measured = measure(timeline, atom).map((sentence) => `measured: ${nameIds(sentence)}`)
    return [
      ...measured,
      ...(slots.includes('NUMBER') ? [`meaning: ${predicate.says}`] : []),
      ...(support?.clusterFindings?.(world, predicate.pattern, names) ?? []),
      ...limited(facts.flatMap((fact) => grouped(world, fact))),
    ]
  })
  return [...new Set([...atoms.map((atom) => verdict(timeline, atom)), ...state, ...faults(world)])]
}

function lastCommands(timeline: Timeline, showsNames: boolean): Findings['commands'] {
  const { stories, history } = timeline.chronicle
  const requests = history.records
    .filter(({ byCommand }) => byCommand === true)
    .map(({ id, call, callSeq }) => ({ seq: callSeq, at: call, text: operationText(timeline, id) }))
  const told = stories
    .filter(({ kind }) => kind !== undefined)
    .map((line) => ({ ...line, text: (showsNames && line.reported) || line.text }))
  return [...told, ...requests]
    .filter(({ seq }) => seq <= timeline.seq)
    .toSorted((a, b) => a.seq - b.seq)
    .slice(-MOST_COMMANDS)
    .map(({ at, text }) => ({ atMs: toMs(at), text }))
}

/** A false sentence also names the servers of which it is true. */
function verdict(timeline: Timeline, atom: Atom): string {
  if (timeline.holds(atom)) return `“${atom.text}” is true`
  const servers = timeline.world.ids('server')
  const place = servers.length > MOST_TRIED ? -1 : atom.slots.indexOf('SERVER')
  const others = place < 0 ? [] : servers.filter((id) => timeline.holds({ ...atom, args: atom.args.with(place, id) }))
  return `“${atom.text}” is false${others.length === 0 ? '' : `; it is true of ${namesText(others)}`}`
}

function operationText({ lab: { history }, chronicle }: Timeline, id: string): string {
  const { done, outcome, what } = chronicle.outcome(id)
  const name = nameIds(id)
  if (what === undefined) return `${name} has not begun`
  const subject = history === undefined ? name : `${name} (${history.describe(what)})`
  if (!done) return `${subject} still waits for its answer`
  if (history === undefined) return `${subject} ended with ${JSON.stringify(outcome)}`
  const answer = history.answer(outcome, what)
  if (answer.type === 'returned') return `${subject} returned ${resultText(history.input(what), answer.output)}`
  return `${subject} ${answer.type === 'never' ? 'failed' : 'ended without a result, and may have happened'}`
}

export function resultText(input: unknown, output: unknown): string {
  try {
    return outputText(input, output)
  } catch {
    // A lab's own kind of operation, such as Paxos's `propose`, has no common wording.
    return valueText(output)
  }
}

function violationLines({ chronicle, seq }: Timeline): string[] {
  const broken = chronicle.violations.filter((violation) => violation.seq <= seq)
  return limited(broken.map(({ monitor, at, text }) => `${monitor}, at ${toMs(at)} ms: ${text}`))
}

function lossLines(timeline: Timeline): string[] {
  const lost = timeline.ledger.lostWrites()
  const lines = lost.map((one) => `${nameOfLost(timeline, one) ?? 'a write'} was lost at ${toMs(one.at)} ms`)
  return [`measured: ${lostWritesText(lost.length)}`, ...limited(lines)]
}

/** A line for each different fact. The rarest is first, because it is usually the surprise. */
function grouped(world: World<LabTypes>, fact: ServerFact): string[] {
  const groups = groupBy(world.ids('server'), (id) => fact(id))
  groups.delete(null)
  return [...groups].toSorted(([, a], [, b]) => a.length - b.length).map(([text, ids]) => `${namesText(ids)}: ${text}`)
}

function faults(world: World<LabTypes>): string[] {
  const stopped = grouped(world, (id) => (world.status(id) === 'up' ? null : world.status(id)))
  const cuts = world.cuts()
  if (cuts.length === 0) return [...stopped, 'nothing is cut']
  const clients = world.processes.filter(({ role, beside }) => role === 'client' && !beside).map(({ id }) => id)
  const { groups, within } = divide(serversOf(world.processes), cuts, clients)
  const lines = [
    ...(groups.length > 1 ? [groups.map(namesText).join(' | ')] : []),
    ...within.map(({ a, b, ab, ba }) =>
      ab && ba ? `${who(a)} | ${who(b)}` : ab ? `${who(a)} > ${who(b)}` : `${who(b)} > ${who(a)}`,
    ),
  ]
  // The sides alone would not tell a cut in one direction, or one of a client's own links.
  const isPlain = lines.length > 0 && cuts.every(({ from, to }) => world.isCut(to, from))
  const told = isPlain ? lines : cuts.map(({ from, to }) => `${who(from)} > ${who(to)}`)
  return [...stopped, ...limited(told.map((line) => `cut: ${line}`))]
}

const namesText = (ids: readonly ProcessId[]): string =>
  whoAll(ids.slice(0, MOST_NAMES)).join(', ') + (ids.length > MOST_NAMES ? ` and ${ids.length - MOST_NAMES} more` : '')

const limited = (lines: string[]): string[] =>
  lines.length <= MOST_LINES ? lines : [...lines.slice(0, MOST_LINES), `and ${lines.length - MOST_LINES} more lines`]
