import { equivalentText } from '../../base/typed/other-names.ts'
import { parseDelay } from '../../base/typed/amounts.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import type { Command } from '../../kernel/command.ts'
import { type LifecycleAction, lifecycleRefusal, moveRefusal } from '../../kernel/refusal.ts'
import type { LabTypes, Link, ProcessId, World } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { Verb } from '../definition/parts/verb.ts'
import { readFire, readHold, readLoss, readMessageCommand, readReorder, readWay } from './message-verbs.ts'
import type { ScriptCommand } from './script.ts'
import { MOST_CUT_LINKS, pairsFrom } from '../../base/sides.ts'
import { serverAt, splitNames } from '../sites/own-names.ts'
import { hasSites } from '../sites/sites.ts'
import {
  readAlias,
  readAliases,
  readGroup,
  readProcess,
  readSides,
  siteIn,
  splitAmount,
  withProcess,
} from './process-words.ts'
import { readClock, readConfigure, readMistake, readSlow, readWorkload } from './setting-verbs.ts'

/** Script verbs available in every lab. */
export const COMMON_VERBS = [
  'crash',
  'kill',
  'restart',
  'pause',
  'resume',
  'stall',
  'wipe',
  'isolate',
  'cut',
  'heal',
  'move',
  'latency',
  'hold',
  'release',
  'deliver',
  'drop',
  'duplicate',
  'delay',
  'reorder',
  'fire',
  'freeze',
  'sync',
  'slow',
  'loss',
  'clock',
  'workload',
  'configure',
  'mistake',
] as const

export type CommonVerb = (typeof COMMON_VERBS)[number]

export const isCommonVerb = (word: string): word is CommonVerb => COMMON_VERBS.includes(word as CommonVerb)

export type Action = [Command<LabTypes>, ...Command<LabTypes>[]]

const asAction = (read: Result<Command<LabTypes>>): Result<Action> => (read.ok ? ok([read.value]) : read)

/** A script command that stands for one kernel command. */
export function readScriptCommand(lab: AnyLab, said: ScriptCommand, world: World<LabTypes>): Result<Command<LabTypes>> {
  const read = readScriptCommands(lab, said, world)
  if (!read.ok) return read
  const [first, ...more] = read.value
  return more.length === 0 ? ok(first) : fail(`${first.type}: expected one process here, found ${more.length + 1}`)
}

/**
 * Converts a script command to kernel commands when it fires. Aliases such as `leader` are resolved at that time. The
 * commands are one action: `crash: Dublin` crashes each server there.
 */
export function readScriptCommands(lab: AnyLab, said: ScriptCommand, world: World<LabTypes>): Result<Action> {
  const ofLab = lab.verbs.find(({ name }) => Object.hasOwn(said, name))
  if (ofLab !== undefined) return asAction(readLabCommand(lab, ofLab, said, world))
  const verb = Object.keys(said).find((key) => isCommonVerb(key))
  if (verb === undefined) {
    const names = [...new Set([...COMMON_VERBS, ...lab.verbs.map(({ name }) => name)])]
    const verbs = names.join(', ')
    const found = Object.keys(said)[0]
    return fail(
      found === undefined
        ? `expected one of ${verbs}, found an empty command`
        : `unknown verb “${found}”${equivalentText(found, names) || `; expected one of ${verbs}`}`,
    )
  }
  const other = Object.keys(said).find((key) => key !== verb)
  if (other !== undefined) return fail(`${verb}: expected no other field beside it, found “${other}”`)
  switch (verb) {
    case 'crash':
    case 'kill':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'stall':
    case 'wipe':
      return readLifecycle(lab, verb, said[verb], world)
    default:
      return asAction(readCommonCommand(lab, verb, said[verb], world))
  }
}

/** A command for each process. Of a site it takes the servers that it applies to, or else the first, which refuses. */
function readLifecycle(lab: AnyLab, verb: LifecycleAction, value: unknown, world: World<LabTypes>): Result<Action> {
  const texts = [value].flat()
  const names = texts.every((one) => typeof one === 'string') ? splitNames(world, texts.join(',')) : []
  const ids = readGroup(lab, names, world, (all) => {
    const fit = all.filter((id) => lifecycleRefusal(verb, id, world.status(id)) === null)
    return fit.length > 0 ? fit : all.slice(0, 1)
  })
  if (!ids.ok) return fail(`${verb}: ${ids.error}`)
  const [first, ...more] = [...new Set(ids.value)].map(
    (process): Command<LabTypes> =>
      verb === 'kill' ? { type: 'crash', process, keepsWrites: true } : { type: verb, process },
  )
  return first ? ok([first, ...more]) : fail(`${verb}: expected the name of a process, found ${JSON.stringify(value)}`)
}

/** YAML and JSON write numbers and truth values without quotes. */
const textOf = (value: unknown): string | null =>
  typeof value === 'string' ? value : typeof value === 'number' || typeof value === 'boolean' ? String(value) : null

/** The commands that a script command stands for: itself, unless its verb has a short form for several. */
export const expandCommand = ({ verbs }: AnyLab, said: ScriptCommand): readonly ScriptCommand[] =>
  verbs.find(({ name }) => Object.hasOwn(said, name))?.expand?.(said) ?? [said]

/** Why a valid script command probably does not do what its writer meant, or null. */
export function warningOf(
  lab: AnyLab,
  said: ScriptCommand,
  command: Command<LabTypes>,
  world: World<LabTypes>,
): string | null {
  const futile = lab.whyFutile?.(command, world)
  if (futile) return `had no effect: ${futile}`
  const verb = lab.verbs.find(({ name }) => Object.hasOwn(said, name))
  return verb?.warning?.(textOf(said[verb.name]) ?? '') ?? null
}

function readLabCommand(
  lab: AnyLab,
  verb: Verb<LabTypes>,
  said: ScriptCommand,
  world: World<LabTypes>,
): Result<Command<LabTypes>> {
  const { [verb.name]: given, as: name, ...options } = said
  const value = textOf(given)
  if (value === null) return fail(`${verb.name}: expected a text or a number, found ${JSON.stringify(given)}`)
  const { options: allowed = [], namesProcesses = allowed.length === 0 } = verb
  const resolved: Record<string, string> = {}
  for (const [key, option] of Object.entries(options)) {
    if (!allowed.includes(key)) {
      const known = [...allowed, 'as'].join(', ')
      return fail(`${verb.name}: expected one of ${known} beside it, found the unknown field “${key}”`)
    }
    const text = textOf(option)
    if (text === null) return fail(`${verb.name}: ${key}: expected a text or a number, found ${JSON.stringify(option)}`)
    const process = readAlias(lab, text, world)
    if (!process.ok) return fail(`${verb.name}: ${process.error}`)
    resolved[key] = process.value
  }
  const names = namesProcesses === true ? value : (namesProcesses && namesProcesses.exec(value)?.[0]) || ''
  const what = readAliases(lab, names, world)
  if (!what.ok) return fail(`${verb.name}: ${what.error}`)
  const found = verb.read(what.value + value.slice(names.length), resolved, world)
  if ('error' in found) return fail(`${verb.name}: ${found.error}`)
  if (name === undefined) return ok(found.command)
  if (found.command.type !== 'invoke') return fail(`${verb.name}: it begins no operation that “as” could name`)
  if (typeof name === 'string' && /^[A-Za-z]\w*$/.test(name)) return ok(found.command)
  return fail(`${verb.name}: as: expected a name of letters and digits, found ${JSON.stringify(name)}`)
}

function readCommonCommand(
  lab: AnyLab,
  verb: Exclude<CommonVerb, LifecycleAction>,
  value: unknown,
  world: World<LabTypes>,
): Result<Command<LabTypes>> {
  switch (verb) {
    case 'sync':
      return withProcess(lab, verb, value, world, (process) => ({ type: verb, process }))
    case 'isolate':
      if (typeof value === 'string' && siteIn(lab, value, world) >= 0)
        return hasSites(world)
          ? readLinks(lab, verb, `${value} | others`, world, (links) => ({ type: 'cut', links }))
          : fail(`isolate: ${value} is the only site; name one of its servers`)
      return withProcess(lab, verb, value, world, (process) => ({ type: 'cut', links: isolation(process, world) }))
    case 'cut':
      return readLinks(lab, verb, value, world, (links) => ({ type: 'cut', links }))
    case 'heal':
      if (value === 'all') return ok({ type: 'mend', links: world.cuts() })
      return readLinks(lab, verb, value, world, (links) => ({ type: 'mend', links }))
    case 'latency':
      return readLatency(lab, value, world)
    case 'loss':
    case 'hold':
    case 'release':
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'reorder':
    case 'fire':
      return readMessageVerb(lab, verb, value, world)
    case 'freeze':
      if (value === 'on' || value === 'off') return ok({ type: 'freeze', on: value === 'on' })
      return fail(`freeze: expected “on” or “off”, found ${JSON.stringify(value)}`)
    case 'move':
      return readMove(lab, value, world)
    case 'slow':
      return readSlow(lab, value, world)
    case 'clock':
      return readClock(lab, value, world)
    case 'workload':
      return readWorkload(lab, value)
    case 'configure':
      return readConfigure(lab, value)
    case 'mistake':
      return readMistake(lab, value, world)
  }
}

function readMessageVerb(
  lab: AnyLab,
  verb: 'hold' | 'release' | 'loss' | 'deliver' | 'drop' | 'duplicate' | 'delay' | 'reorder' | 'fire',
  value: unknown,
  world: World<LabTypes>,
): Result<Command<LabTypes>> {
  if (typeof value !== 'string') return fail(`${verb}: expected a text, found ${JSON.stringify(value)}`)
  const process = (word: string): Result<ProcessId> => readProcess(lab, word, world)
  let read: Result<Command<LabTypes>>
  if (verb === 'hold' || verb === 'release') read = readHold(value, verb === 'hold', process)
  else if (verb === 'loss') read = readLoss(value, process)
  else if (verb === 'fire') read = readFire(value, world, process)
  else if (verb === 'reorder') read = readReorder(value, world, process)
  else read = readMessageCommand(verb, value, world, process)
  return read.ok ? read : fail(`${verb}: ${read.error}`)
}

/** Two single processes with `>` are one link. Anything else is two groups, with their clients. */
function readLatency(lab: AnyLab, value: unknown, world: World<LabTypes>): Result<Command<LabTypes>> {
  const [where, time] = splitAmount(world, textOf(value) ?? '')
  const latency = parseDelay(time)
  if (latency === null)
    return fail(
      `latency: expected a text such as “all 50ms”, “n1 > n2 50ms” or “n1 n2 | others 50ms”, found “${textOf(value) ?? JSON.stringify(value)}”`,
    )
  const settings = { latency }
  if (where === 'all') return ok({ type: 'network', settings })
  const isSingle = (end: string) =>
    !/[,|]|^\s*others\s*$/.test(end) && splitNames(world, end).length === 1 && siteIn(lab, end, world) < 0
  const way = where.split('>').every(isSingle) ? readWay(where, (word) => readProcess(lab, word, world)) : null
  if (way !== null) return way.ok ? ok({ type: 'link', link: way.value, settings }) : fail(`latency: ${way.error}`)
  const links = readLinks(lab, 'latency', where, world, (all) => all)
  if (!links.ok) return links
  const [link, ...also] = links.value
  // Two aliases may stand for one process.
  if (link === undefined) return ok({ type: 'network', settings: {} })
  return also.length < MOST_CUT_LINKS
    ? ok({ type: 'link', link, also, settings })
    : fail(`latency: expected at most ${MOST_CUT_LINKS} links, found ${links.value.length}; name smaller groups`)
}

function readMove(lab: AnyLab, value: unknown, world: World<LabTypes>): Result<Command<LabTypes>> {
  const [, client, server = ''] = (typeof value === 'string' && /^(.*?\S)\s+to\s+(\S.*)$/.exec(value.trim())) || []
  if (client === undefined)
    return fail(`move: expected a client and a server, as in “c1 to n3”, found ${JSON.stringify(value)}`)
  const host = siteIn(lab, server, world) < 0 ? server : serverAt(world, server)
  const process = readProcess(lab, client, world)
  const beside = readProcess(lab, host, world)
  if (!process.ok) return fail(`move: ${process.error}`)
  if (!beside.ok) return fail(`move: ${beside.error}`)
  const why = moveRefusal(process.value, beside.value, (id) => world.processes.find((one) => one.id === id))
  return why === null ? ok({ type: 'move', process: process.value, beside: beside.value }) : fail(`move: ${why}`)
}

/** All links between two groups, in both directions, including the servers' co-located clients. */
export function linksBetween(left: readonly ProcessId[], right: readonly ProcessId[], world: Placed): Link[] {
  const a = withClients(left, world)
  const b = withClients(right, world)
  return [...pairsFrom(a, b), ...pairsFrom(b, a)]
}

type Placed = { readonly processes: readonly { id: ProcessId; beside?: ProcessId | null }[] }

const withClients = (ids: readonly ProcessId[], { processes }: Placed): ProcessId[] => [
  ...ids,
  ...processes.filter(({ id, beside }) => beside && ids.includes(beside) && !ids.includes(id)).map(({ id }) => id),
]

function isolation(process: ProcessId, world: World<LabTypes>): Link[] {
  const others = world.processes.filter((p) => p.id !== process && p.beside === undefined).map((p) => p.id)
  return linksBetween([process], others, world)
}

function readLinks<Made>(
  lab: AnyLab,
  verb: string,
  value: unknown,
  world: World<LabTypes>,
  make: (links: Link[]) => Made,
): Result<Made> {
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? '')
  const sides = readSides(lab, text, world)
  if (!sides.ok) return fail(`${verb}: ${sides.error}`)
  const [left = [], right = []] = sides.value
  if (text.includes('>')) return ok(make(pairsFrom(withClients(left, world), withClients(right, world))))
  return ok(make(linksBetween(left, right, world)))
}
