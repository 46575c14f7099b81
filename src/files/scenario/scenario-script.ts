import type { Micros } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, ProcessSetup } from '../../kernel/types.ts'
import type { Run } from '../../kernel/run.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { typesNamed } from '../../features/script/message-verbs.ts'
import { type Met, messageTypeProblem, newCommandProblem } from '../saved-runs/commands/new-command.ts'
import { defined, done, micros, type Read, refuse } from './scenario-read.ts'
import type { ScenarioFile } from './scenario-schema.ts'
import { workloadProblem } from './schema/setup.ts'
import type { Script, ScriptCommand, ScriptPart } from '../../features/script/script.ts'
import { expandCommand, readScriptCommands } from '../../features/script/script-command.ts'
import { configProblem } from '../saved-runs/commands/config-problem.ts'
import { issueText } from '../saved-runs/issue-text.ts'
import { commandProblem } from '../saved-runs/shape.ts'
import type { Said } from './steps.ts'
import type { Sited } from '../../features/sites/sites.ts'
import { commandWithIds } from '../../features/sites/named-command.ts'
import { configured } from '../../features/definition/config.ts'

export interface ParsedScript extends Sited {
  script: Script
  /** All processes, including those that join later. */
  processes: readonly ProcessSetup[]
}

export function readScript(
  lab: AnyLab,
  said: readonly Said[],
  run: Run<LabTypes>,
  end: { until: Micros; text: string },
): Read<ParsedScript> {
  const before = run.commands.map(({ command }) => command).filter((command) => changesSetup(lab, command))
  if (said.length === 0 && before.length === 0) return done({ ...run.setup, script: [] })
  // Only the form is checked here, so an alias may resolve to any process.
  const anyone = run.setup.processes[0]?.id ?? ''
  const aliases = Object.fromEntries(Object.keys(lab.aliases).map((name) => [name, () => anyone]))
  const world = new Simulation<LabTypes>(lab, { ...run, commands: [] })
  for (const command of before) world.apply(command)
  const parts: ScriptPart[] = []
  let last = 0
  for (const { part, path, fields, standsIn } of said) {
    if (part.at === undefined && part.when === undefined && path[0] === 'script') {
      return refuse(path, 'expected “at” or “when”, found neither')
    }
    const needsPause = (['next', 'control', 'button', 'why'] as const).find(
      (field) => part[field] !== undefined && part.pause !== true,
    )
    if (needsPause !== undefined) return refuse([...path, needsPause], 'expected “pause: true” beside it, found none')
    if (part.shownAfter !== undefined && (path[0] !== 'script' || (part.title ?? part.say) === undefined))
      return refuse([...path, 'shownAfter'], 'expected it only beside a caption of the file’s script')
    const at = part.at === undefined ? null : micros(part.at)
    const why = at === null ? null : timeProblem(at, last, end.until, end.text)
    if (why !== null) return refuse([...path, 'at'], `${part.at} ${why}`)
    last = at ?? last
    const given: ScriptCommand[] = [part.do ?? []].flat()
    const commands = given.flatMap((one, k) => expandCommand(lab, one).map((command) => ({ k, command })))
    for (const { k, command } of commands) {
      const read = readScriptCommands({ ...lab, aliases }, command, world)
      const wrong = read.ok ? commandRefusal(lab, read.value[0], command, world) : read.error
      if (wrong !== null) return refuse([...path, fields?.do ?? 'do', ...(Array.isArray(part.do) ? [k] : [])], wrong)
      if (read.ok && changesSetup(lab, read.value[0])) world.apply(read.value[0])
    }
    parts.push({
      at,
      when: part.when ?? null,
      delay: part.delay === undefined ? 0 : micros(part.delay),
      title: part.title ?? null,
      say: part.say ?? null,
      do: typeof standsIn === 'string' ? [{ control: standsIn }] : commands.map(({ command }) => command),
      ...pauseOf(part),
      ...(standsIn !== undefined && { standsIn: true as const }),
      ...(part.unless !== undefined && { unless: part.unless }),
    })
  }
  return done({ ...run.setup, script: parts, processes: world.processes })
}

const pauseOf = ({ pause, next, control, button = control, why, shownAfter }: Said['part']): Partial<ScriptPart> => ({
  ...(pause === true && { pause }),
  ...defined({ next, button, why }),
  ...(shownAfter !== undefined && { shownAfter: micros(shownAfter) }),
})

/** Later commands and conditions are checked against the processes and settings that these leave. */
const changesSetup = ({ requests }: AnyLab, command: Command<LabTypes>): boolean =>
  command.type === 'act'
    ? requests?.creating?.includes(command.action.type) === true
    : command.type === 'join' || command.type === 'configure'

/** Reads the commands at exact instants, for a run with this setup. */
export function readCommands(
  lab: AnyLab,
  file: ScenarioFile,
  until: Micros,
  setup: Met,
): Read<Run<LabTypes>['commands']> {
  let last = 0
  const met = { ...setup, config: { ...setup.config }, processes: [...setup.processes] }
  const commands: Run<LabTypes>['commands'][number][] = []
  for (const [i, { at: said, within, command: given, scripted, optional }] of (file.commands ?? []).entries()) {
    const at = micros(said)
    const why = timeProblem(at, last, until, file.until, 'command')
    if (why !== null) return refuse(['commands', i, 'at'], `${said} ${why}`)
    last = at
    const named = commandWithIds(given, met)
    // A recorded command may have been refused in the original run.
    if (!named.ok && !(optional ?? within !== undefined)) return refuse(['commands', i, 'command'], named.error)
    const command = named.ok ? named.value : given
    const issue = commandProblem(command)
    if (issue !== null) return refuse(['commands', i, 'command'], issueText(issue))
    const known = command as unknown as Command<LabTypes>
    const wrong = within === undefined ? writtenProblem(lab, known, met) : recordedProblem(lab, known)
    if (wrong !== null) return refuse(['commands', i, 'command'], wrong)
    if (known.type === 'configure' && known.process === undefined)
      met.config = configured(lab, met.config, known.config)
    if (known.type === 'join') met.processes.push(known.process)
    commands.push({ at, ...(within !== undefined && { within }), command: known, ...(scripted && { scripted }) })
  }
  return done(commands)
}

/** A command written by hand is checked like one in the script. */
function writtenProblem(lab: AnyLab, command: Command<LabTypes>, met: Met): string | null {
  const problem = newCommandProblem(lab, command, met)
  if (problem === null) return null
  return command.type === 'configure' ? `config${problem}` : problem.replace(/^(\.|: )/, '')
}

/** A recorded command replays as it did, even with settings that contradict each other. */
const recordedProblem = (lab: AnyLab, command: Command<LabTypes>): string | null =>
  command.type === 'configure' ? configProblem(lab, command.config as Record<string, unknown>, 'config') : null

/** Extra checks for new commands. The command parser skips them because it also reads saved runs. */
export function commandRefusal(lab: AnyLab, read: Command<LabTypes>, said: ScriptCommand, world: Met): string | null {
  const [verb = ''] = Object.keys(said)
  const unknown = typesNamed(verb, said[verb], world).map((type) => messageTypeProblem(lab, type))
  const problem =
    unknown.find((why) => why !== null) ?? workloadRefusal(read, said) ?? newCommandProblem(lab, read, world)
  return problem === null ? null : `${verb}${problem}`
}

/** Validates the workload that a command sets, because it is not checked at run time. */
function workloadRefusal(read: Command<LabTypes>, said: ScriptCommand): string | null {
  return read.type !== 'workload' || read.workload === null ? null : workloadProblem(said['workload'])
}

function timeProblem(at: Micros, last: Micros, until: Micros, end: string, what = 'part'): string | null {
  if (at < last) return `lies before the ${what} above it; time does not go back`
  return at > until ? `lies after the end of the scenario (until: ${end})` : null
}
