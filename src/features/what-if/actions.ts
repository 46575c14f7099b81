import type { Micros } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import { isPreparation, type Run } from '../../kernel/run.ts'
import type { LabTypes, Link, ProcessId } from '../../kernel/types.ts'

/** The commands of the user or a script. */
export const actionsIn = ({ commands }: Run<LabTypes>) => commands.filter((one) => !isPreparation(one))

/** The commands that one click gave. `first` is the index of the first. */
export interface Click {
  first: number
  at: Micros
  group: readonly Command<LabTypes>[]
}

export function clicksIn({ commands }: Run<LabTypes>): Click[] {
  return commands.flatMap((timed, first) => {
    if (timed.joined || isPreparation(timed)) return []
    let end = first + 1
    while (commands[end]?.joined) end++
    return { first, at: timed.at, group: commands.slice(first, end).map(({ command }) => command) }
  })
}

export const serversIn = ({ processes }: Pick<Run<LabTypes>['setup'], 'processes'>): ProcessId[] =>
  processes.flatMap(({ id, role }) => (role === 'client' ? [] : id))

/** How many of these links between servers each server has. */
export function linkCounts(links: readonly Link[], servers: readonly ProcessId[]): Map<ProcessId, number> {
  const counts = new Map(servers.map((id) => [id, 0]))
  for (const { from, to } of links)
    if (counts.has(from) && counts.has(to)) for (const id of [from, to]) counts.set(id, (counts.get(id) ?? 0) + 1)
  return counts
}

/** The servers that a command hits. A cut hits its smaller side, or both ends of a single link. */
export function targetsOf(command: Command<LabTypes>, servers: readonly ProcessId[]): ProcessId[] {
  if (command.type === 'link') return [command.link.from, command.link.to]
  if (command.type === 'cut') {
    const counts = linkCounts(command.links, servers)
    const most = Math.max(1, ...counts.values())
    return servers.filter((id) => counts.get(id) === most)
  }
  if (command.type === 'join' || command.type === 'restart' || command.type === 'resume') return []
  return 'process' in command ? servers.filter((id) => id === command.process) : []
}

/** The fields of a command that hold a server's id. */
export const ID_FIELDS = new Set(['process', 'from', 'to', 'beside', 'via', 'server'])

/** The servers that a command names without hitting them, such as the one that a request goes to. */
export function namedIn(command: Command<LabTypes>): ProcessId[] {
  const said: unknown =
    command.type === 'invoke' ? command.operation : command.type === 'act' ? command.action : command
  const { beside, via, server, to } = Object(said) as Record<string, unknown>
  return [beside, via, server, to].filter((id) => typeof id === 'string')
}
