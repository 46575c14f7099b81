import { among, keyOf, serversOf, without } from '../../base/sides.ts'
import { same } from '../../check/plain.ts'
import type { TestSupport } from '../../features/conditions/findings.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { ScriptCommand } from '../../features/script/script.ts'
import { readScriptCommand } from '../../features/script/script-command.ts'
import { configFile } from '../../files/scenario/scenario-export.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes, Link, World } from '../../kernel/types.ts'
import { namesBySite } from '../../features/sites/sites.ts'
import { withNames } from '../../base/names.ts'

type AnyCommand = Command<LabTypes>

/**
 * The verb that does what a command does in this world, and the command that it gives. Null if there is none. Verbs can
 * only be read, so this tries likely ones, and works for each lab's own.
 */
export function verbOf(lab: AnyLab, given: AnyCommand, world: World<LabTypes>, support?: TestSupport<LabTypes>) {
  const offered = (given.type === 'act' && support?.verbsFor?.(given.action, given.process, world)) || []
  const wanted = effectOf(given, world)
  for (const said of [...offered, ...commonGuesses(lab, given, world), ...labGuesses(lab, given)]) {
    const read = readScriptCommand(lab, said, world)
    if (read.ok && same(effectOf(read.value, world), wanted)) return { said, command: read.value }
  }
  return null
}

function effectOf(command: AnyCommand, world: World<LabTypes>): object {
  if (command.type !== 'cut' && command.type !== 'mend') return command
  // Clients do not talk to each other, and only a verb cuts them apart.
  const servers = new Set(serversOf(world.processes))
  const used = command.links.filter(({ from, to }) => servers.has(from) || servers.has(to))
  const changed = (command.type === 'cut' ? without : among)(used, world.cuts())
  return { [command.type]: [...new Set(changed.map(keyOf))].toSorted() }
}

function commonGuesses(lab: AnyLab, command: AnyCommand, world: World<LabTypes>): ScriptCommand[] {
  switch (command.type) {
    case 'cut':
      return groupings(command.links, world).map((cut) => ({ cut }))
    case 'mend':
      return ['all', ...groupings(command.links, world)].map((heal) => ({ heal }))
    case 'join':
      return [
        { join: command.process.name ?? command.process.id, site: world.sites?.[command.process.site ?? 0]?.name },
      ]
    case 'move':
      return [{ move: `${command.process} to ${command.beside}` }]
    case 'slow':
      return [{ slow: `${command.process} x ${command.factor}` }]
    case 'network':
      return [{ loss: `all ${Math.round((command.settings.loss ?? 0) * 100)}%` }, { hold: 'all' }, { release: 'all' }]
    case 'configure':
      return [
        { configure: configFile(lab, command.config) },
        ...lab.mistakes.flatMap(({ name }) => [{ mistake: name }, { mistake: `${name} off` }]),
      ]
    case 'message':
      return typeof command.do === 'string' ? [{ [command.do]: command.id }] : []
    default:
      return 'process' in command ? [{ [command.type]: command.process }, { kill: command.process }] : []
  }
}

/** The ways to write the two groups of servers at the ends of the first link, shortest first. */
function groupings(all: readonly Link[], world: World<LabTypes>): string[] {
  const servers = serversOf(world.processes)
  const known = new Set(servers)
  const links = all.filter(({ from, to }) => known.has(from) && known.has(to))
  const group = (ids: readonly string[]) =>
    withNames(null, () =>
      namesBySite(
        world,
        servers.filter((id) => ids.includes(id)),
      ),
    ).join(' ')
  const left = group(links.filter(({ to }) => to === links[0]?.to).map(({ from }) => from))
  const right = group(links.filter(({ from }) => from === links[0]?.from).map(({ to }) => to))
  const pairs = [`${left} | others`, `${right} | others`, `${left} | ${right}`].toSorted((a, b) => a.length - b.length)
  return [...pairs, `others > ${right}`, ...pairs.map((pair) => pair.replace('|', '>'))]
}

/** These limit the guesses, because each option is tried with each word. */
const MOST_WORDS = 6
const MOST_OPTIONS = 3

/** Each of the lab's verbs with the command's own words, those with the fewest options first. */
function labGuesses({ verbs }: AnyLab, command: AnyCommand): ScriptCommand[] {
  if (!['invoke', 'act', 'join', 'fire'].includes(command.type)) return []
  const texts = textsIn(command)
  const words = [...new Set(texts.map(([, text]) => text))].slice(0, MOST_WORDS)
  const { key, value } = Object.fromEntries(texts)
  const guesses = verbs.flatMap(({ name, options = [] }) => {
    const all = [`${key} = ${value}`, ...words].map((word) => ({ [name]: word }))
    for (const option of options.slice(0, MOST_OPTIONS))
      all.push(...all.flatMap((said) => words.map((word) => ({ ...said, [option]: word }))))
    return all
  })
  return guesses.toSorted((a, b) => Object.keys(a).length - Object.keys(b).length)
}

/** Every text in a command but its types, with the name of its field. */
export const textsIn = (data: object): [field: string, text: string][] =>
  Object.entries(data).flatMap(([field, part]): [string, string][] => {
    if (typeof part === 'string') return field === 'type' ? [] : [[field, part]]
    return typeof part === 'object' && part !== null ? textsIn(part) : []
  })
