import { type Micros, SECOND } from '../../base/units.ts'
import type { RunOutcome } from '../outcome/result.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Inputs } from '../controls/control.ts'
import type { AnyLab } from '../definition/definition.ts'
import { isOwnCommand } from '../situation/happened.ts'

type Commands = readonly TimedCommand<LabTypes>[]

/** The user's commands of one instant, or their quick changes of one setting. */
export interface UserAction {
  /** Its first instant. Settings that share it with another action are a quarter before or after it. */
  id: number
  at: Micros
  commands: Commands
}

/** How to replay a run that was played by hand. */
export interface Replay {
  /** The topic's speed. */
  speed: number
  /** How far the user has watched the last action. */
  seen: Micros
  /** The actions to leave out. The others keep their times. */
  removed: readonly number[]
  /** The ids of the changes of settings that share their instant with another action. */
  apart?: readonly number[] | undefined
  /** What the user had picked on the page at each action. */
  inputs: Readonly<Record<Micros, Inputs>>
}

/** Where an action of the user has led. The moment before the first one has no `action`. */
export interface Outcome {
  at: Micros
  headline: string
  /** `text` follows “You”. `refusal` says why the action was not possible. */
  action?: { id: number; at: Micros; text: string; refusal?: string }
}

/** What a deck says about a whole run. */
export interface RunSummary {
  actions: readonly NonNullable<Outcome['action']>[]
  /** The user's changes of settings during the run. Each text follows “You”. */
  settings: readonly string[]
  outcome: RunOutcome
  /** When the cluster could take no write, if the lab can tell. `to` is null if that lasts. */
  stops: readonly { from: Micros; to: Micros | null }[]
}

/** The words of an exported test: its title, and that of each action. */
export interface TestTitles {
  title: string
  actions: Readonly<Record<Micros, string>>
}

export interface ExportedTest {
  source: string
  /** The actions whose steps also pass without them. */
  unchecked: readonly Micros[]
}

/** Two changes of one setting within this many real seconds are one action. */
const QUICK_SECONDS = 3

/** Whether a command changes the settings of the whole run. */
export const isSetting = ({ command }: Commands[number]): boolean =>
  command.type === 'network' || ((command.type === 'configure' || command.type === 'disk') && !command.process)

/** The ids for the instants at which the user changed settings and, with another click, did something else. */
export function settingsApart(lab: AnyLab, commands: Commands): number[] {
  const own = commands.filter((one) => isOwnCommand(lab, one))
  const turns = own.filter((one, i) => one.at === own[i - 1]?.at && isSetting(one) !== isSetting(own[i - 1] ?? one))
  return turns
    .filter(({ at, joined }, i) => joined !== true && at !== turns[i - 1]?.at)
    .map((one) => one.at + (isSetting(one) ? 0.25 : -0.25))
}

export function actionsOf(
  lab: AnyLab,
  commands: Commands,
  { speed, apart }: Pick<Replay, 'speed' | 'apart'>,
): UserAction[] {
  const actions: UserAction[] = []
  const idOf = (one: Commands[number]) => apart?.find((id) => isSetting(one) && Math.round(id) === one.at) ?? one.at
  for (const one of commands.filter((command) => isOwnCommand(lab, command))) {
    const last = actions.at(-1)
    const gap = one.at - (last?.commands.at(-1)?.at ?? 0)
    const setting = settingOf(one)
    const isSameSetting = setting !== null && last?.commands.every((other) => settingOf(other) === setting)
    const action =
      isSameSetting && gap <= QUICK_SECONDS * speed * SECOND
        ? last
        : actions.slice(-2).find((other) => idOf(other.commands.at(-1) ?? one) === idOf(one))
    if (action) action.commands = [...action.commands, one]
    else actions.push({ id: idOf(one), at: one.at, commands: [one] })
  }
  return actions
}

/** Joins the changes of the lab's settings that follow each other in one instant. */
export function withSettingsJoined({ settings }: AnyLab, commands: Commands): Commands {
  const configOf = ({ command }: Commands[number]) =>
    command.type === 'configure' &&
    !command.process &&
    Object.keys(command.config).every((name) => settings.some(({ key }) => key === name)) &&
    command.config
  const joined: Commands[number][] = []
  for (const one of commands) {
    const last = joined.at(-1)
    const before = last?.at === one.at && configOf(last)
    const change = configOf(one)
    if (before && change)
      joined.splice(-1, 1, { ...one, command: { type: 'configure', config: { ...before, ...change } } })
    else joined.push(one)
  }
  return joined
}

/** “You crashed n3” for an audience, which has done nothing: “Crashed n3”. */
export const forAudience = (text: string): string =>
  text.replaceAll(/(?<=^|\. )You (\w)(?=\w*ed |ut |et |ent |eld |old |eft |roze |hose )/g, (_, first: string) =>
    first.toUpperCase(),
  )

/** A switch that goes on and off again is two actions, so only numbers and distributions count. */
function settingOf({ command }: Commands[number]): string | null {
  const isForAll = command.type === 'configure' && command.process === undefined
  const [[name, value] = []] = Object.entries(
    isForAll ? command.config : command.type === 'network' ? command.settings : {},
  )
  return typeof value === 'number' || name === 'latency' ? `${command.type} ${name}` : null
}

/** The commands without those of the removed actions. */
export function keptCommands(lab: AnyLab, commands: Commands, replay: Replay): Commands {
  const gone = new Set(
    actionsOf(lab, commands, replay).flatMap((one) => (replay.removed.includes(one.id) ? one.commands : [])),
  )
  return commands.filter((one) => !gone.has(one))
}
