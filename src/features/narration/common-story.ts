import { who, nameIds } from '../../base/names.ts'
import { formatDuration } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import type { Event, EventOf } from '../../kernel/event.ts'
import type { LabTypes, Link, LinkSettings, MessageId, ProcessId, ProcessSetup, World } from '../../kernel/types.ts'
import { configChange, diskChange, linkChange, workloadChange } from './change-words.ts'
import type { AnyLab } from '../definition/definition.ts'
import { betweenText, cutInBrief, endsOf, linkText } from './link-text.ts'
import { say, type Sentence } from './sentence.ts'
import type { Settings } from '../definition/run-settings.ts'
import { hasSites, namesBySite } from '../sites/sites.ts'
import type { Simulation } from '../../kernel/simulation.ts'
import { same } from '../../check/plain.ts'

/**
 * Narration shared by all labs: commands and their effects on processes and links. `world` is the state after the
 * event, and `before` holds the previous settings.
 */
export function commonSentence(
  lab: AnyLab,
  event: Event<LabTypes>,
  world: World<LabTypes>,
  before: Settings,
): Sentence | null {
  const told = tellEvent(lab, event, world, before)
  return told === null || lab.spell === undefined ? told : { ...told, text: lab.spell(told.text, world) }
}

function tellEvent(lab: AnyLab, event: Event<LabTypes>, world: World<LabTypes>, before: Settings): Sentence | null {
  switch (event.type) {
    case 'commanded': {
      if (event.command.type === 'act' && lab.actionsAreOutput === true) return null
      const deed = tellOutage(event, world) ?? tellCommand(lab, asShown(lab, event.command, world), world, before)
      const [actor, tone] = event.scripted ? (['The scenario', 'plain'] as const) : (['You', 'user'] as const)
      if (deed === null) return null
      const futile = lab.whyFutile?.(event.command, world)
      const brief = deed.brief === undefined ? {} : { brief: `${actor} ${deed.brief}` }
      return {
        ...deed,
        ...brief,
        text: `${actor} ${deed.text}${futile ? `, with no effect: ${futile}` : ''}`,
        tone,
        kind: 'command',
        command: event.command.type,
        ...(event.command.type === 'act' && { action: event.command.action }),
        actor,
      }
    }
    case 'refused':
      return { ...say(refusalText(event), [], 'bad'), kind: 'refusal' }
    case 'crashed':
      return event.unsynced === 0
        ? null
        : say(
            `${who(event.process)} loses ${event.unsynced === 1 ? 'a write' : `${event.unsynced} writes`} not yet on disk`,
            [event.process],
            'bad',
          )
    default:
      return null
  }
}

/** With sites, a crash or restart is told together with those before it in its instant: `crashed Dublin`. */
function tellOutage({ command, index }: EventOf<LabTypes, 'commanded'>, world: World<LabTypes>): Sentence | null {
  if (!hasSites(world) || !('commands' in world)) return null
  if (command.type !== 'crash' && command.type !== 'restart') return null
  const { commands } = world as Simulation<LabTypes>
  const ids = [command.process]
  for (let i = index; i > 0; i--) {
    const earlier = commands.at(i - 1)
    const own = commands.at(i)
    // A scenario file does not keep `joined`.
    const isTogether = own?.at === earlier?.at && own?.scripted === earlier?.scripted
    if (!isTogether || !same({ ...earlier?.command, process: command.process }, command)) break
    ids.unshift((earlier as { command: typeof command }).command.process)
  }
  const verb = command.type === 'restart' ? 'restarted' : command.keepsWrites === true ? 'killed' : 'crashed'
  return did(`${verb} ${namesBySite(world, ids).join(' and ')}`, ids)
}

/** Describes a command as text that follows “You”: `crashed n3`. A change of settings is told against `before`. */
export function commandText(
  lab: AnyLab,
  command: Command<LabTypes>,
  processes: readonly ProcessSetup[],
  before: Settings & Pick<Places, 'sites'> = { ...lab.defaults, workload: null },
): string {
  if (command.type === 'invoke') return `asked ${who(command.client)}: ${lab.operationText(command.operation)}`
  const world = { processes, sites: before.sites, cuts: () => [ANY_LINK] }
  const told = tellCommand(lab, command, world, before)
  return told?.text ?? command.type
}

/** A clock that was set is told by what it shows afterwards. */
const asShown = (lab: AnyLab, command: Command<LabTypes>, world: World<LabTypes>): Command<LabTypes> =>
  command.type === 'clock' && command.offset !== undefined && world.has(command.process)
    ? { ...command, offset: lab.clockError?.(world, command.process) ?? command.offset }
    : command

const ANY_LINK: Link = { from: '', to: '' }

const joinText = ({ id, beside }: ProcessSetup): string =>
  beside ? `added a client beside ${who(beside)}` : `added ${who(id)}`

function clockText({ process, offset, driftPpm }: Extract<Command<LabTypes>, { type: 'clock' }>): string {
  if (offset === undefined || driftPpm !== undefined) return `changed the clock of ${who(process)}`
  if (offset === 0) return `set the clock of ${who(process)} right`
  return `set the clock of ${who(process)} ${formatDuration(Math.abs(offset))} ${offset > 0 ? 'ahead' : 'back'}`
}

function tellCommand(lab: AnyLab, command: Command<LabTypes>, world: Places, before: Settings): Sentence | null {
  switch (command.type) {
    case 'crash':
      return did(`${command.keepsWrites === true ? 'killed' : 'crashed'} ${who(command.process)}`, [command.process])
    case 'restart':
      return did(`restarted ${who(command.process)}`, [command.process])
    case 'pause':
      return did(`paused ${who(command.process)}`, [command.process])
    case 'resume':
      return did(`resumed ${who(command.process)}`, [command.process])
    case 'stall':
      return did(`stalled ${who(command.process)}: messages wait, timers run`, [command.process])
    case 'wipe':
      return did(`emptied the disk of ${who(command.process)}`, [command.process])
    case 'slow':
      return did(`slowed ${who(command.process)} by ${command.factor}`, [command.process])
    case 'clock':
      return did(clockText(command), [command.process])
    case 'fire':
      return did(`let the ${command.timer} timer of ${who(command.process)} expire`, [command.process])
    case 'freeze':
      return did(command.on ? 'froze the run: messages, timers and disks wait' : 'let the run go on', [])
    case 'draw':
      return did(`chose the next random numbers of ${who(command.process)}`, [command.process])
    case 'sync':
      return did(`let the disk of ${who(command.process)} sync a write`, [command.process])
    case 'cut':
      return {
        ...did(`cut ${linkText(command.links, world.processes, world.sites)}`, endsOf(command.links)),
        brief: cutInBrief(command.links, world.processes, world.sites),
      }
    case 'mend':
      return {
        ...did(healedText(command.links, world), endsOf(command.links)),
        brief: world.cuts().length === 0 ? 'healed the network' : 'healed a cut',
      }
    case 'move':
      return did(`let ${who(command.process)} ask ${who(command.beside)}`, [command.process, command.beside])
    case 'message':
      return { ...did(nameIds(messageText(command.id, command.do)), []), brief: messageInBrief(command.id, command.do) }
    case 'inject':
      return did(`sent a message from ${who(command.from)} to ${who(command.to)}`, [command.from, command.to])
    case 'act':
      return did(
        lab.actionText?.(command.action, command.process) ?? `told ${who(command.process)}: ${command.action.type}`,
        [command.process],
      )
    case 'join':
      return did(joinText(command.process), [command.process.id])
    case 'workload':
    case 'network':
    case 'link':
    case 'configure':
    case 'disk':
      return tellSettings(lab, command, world, before)
    case 'invoke':
      return null
  }
}

function tellSettings(
  lab: AnyLab,
  command: Extract<Command<LabTypes>, { type: 'workload' | 'network' | 'link' | 'configure' | 'disk' }>,
  world: Places,
  before: Settings,
): Sentence | null {
  switch (command.type) {
    case 'workload':
      return did(workloadChange(before.workload, command.workload) ?? 'left the workload as it was', [])
    case 'network':
      return did(
        holdText(command.settings, 'all messages') ??
          linkChange(before.network, command.settings, hasSites(world)) ??
          'left the network as it was',
        [],
      )
    case 'link': {
      if (command.also?.[0]) return tellLinks([command.link, ...command.also], command.settings, world)
      const { from, to } = command.link
      const held = holdText(command.settings, `what ${who(from)} sends to ${who(to)}`)
      return did(held ?? `${linkChange({}, command.settings) ?? 'changed nothing'} from ${who(from)} to ${who(to)}`, [
        from,
        to,
      ])
    }
    case 'configure':
      if (command.restart === true && command.process !== undefined && lab.restartText !== undefined)
        return did(lab.restartText(command.config, command.process), [command.process])
      return onOne(command.process, configChange(lab, command.process ? {} : before.config, command.config))
    case 'disk':
      return onOne(command.process, diskChange(command.process ? {} : before.disk, command))
  }
}

function tellLinks(links: readonly Link[], settings: Partial<LinkSettings>, world: Places): Sentence {
  const where = betweenText(links, world.processes, world.sites)
  return did(`${linkChange({}, settings) ?? 'changed the settings'} ${where}`, endsOf(links))
}

/** Describes a change of `hold` alone. Null for any other change. */
function holdText(settings: Partial<LinkSettings>, what: string): string | null {
  if (settings.hold === undefined || Object.keys(settings).length > 1) return null
  return settings.hold ? `held ${what} at the receiver` : `released ${what}`
}

/** Describes a change for one process or all. Per-process changes omit the old value, which may have been inherited. */
function onOne(process: ProcessId | undefined, change: string | null): Sentence {
  if (change === null) return did('left the settings as they were', [])
  return process === undefined ? did(change, []) : did(`${change} on ${who(process)}`, [process])
}

const PAST = { deliver: 'delivered', drop: 'dropped', duplicate: 'doubled' } as const

function messageText(id: MessageId, what: Extract<Command<LabTypes>, { type: 'message' }>['do']): string {
  if (typeof what === 'string') return `${PAST[what]} message ${id}`
  if ('delay' in what) return `delayed by ${formatDuration(what.delay)} the message ${id}`
  if ('replace' in what) return `replaced message ${id}`
  return what.before === null ? `put message ${id} last` : `put message ${id} before ${what.before}`
}

/** Names the message by its ends: `dropped a message from n3 to n2`. */
function messageInBrief(id: MessageId, what: Extract<Command<LabTypes>, { type: 'message' }>['do']): string {
  const [from = '', to = ''] = id.split(/[>#]/)
  const verb =
    typeof what === 'string' ? PAST[what] : 'delay' in what ? 'delayed' : 'replace' in what ? 'changed' : 'moved'
  return `${verb} a message from ${who(from)} to ${who(to)}`
}

/** The part of the world needed to describe a command. */
type Places = Pick<World<LabTypes>, 'processes' | 'cuts' | 'sites'>

/** A command's sentence without its actor. */
const did = (text: string, about: readonly ProcessId[]): Sentence => say(text, about, 'plain')

const healedText = (links: readonly Link[], world: Places): string =>
  world.cuts().length === 0 ? 'healed the network' : `healed ${linkText(links, world.processes, world.sites)}`

/** A run records the reason with ids. One that begins with the command's process gets that process's name. */
export function refusalText({ command, why }: EventOf<LabTypes, 'refused'>): string {
  const id = command.type === 'invoke' ? command.client : 'process' in command ? command.process : null
  const isAboutIt = typeof id === 'string' && why.startsWith(`${id} `)
  return `Not done: ${isAboutIt ? who(id) + nameIds(why.slice(id.length)) : nameIds(why)}`
}
