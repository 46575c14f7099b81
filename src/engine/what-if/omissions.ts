import { ordinalOf } from '../../features/narration/ordinals.ts'
import { who, whoAll } from '../../base/names.ts'
import { same } from '../../check/plain.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { isSetting } from '../../features/pace/played.ts'
import { wholeSites } from '../../features/sites/sites.ts'
import { type Click, clicksIn, serversIn, targetsOf } from '../../features/what-if/actions.ts'
import type { Variation, WhatIfModel } from '../../features/what-if/model.ts'
import { setupAt } from '../../features/what-if/variation.ts'
import type { Command } from '../../kernel/command.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'

/** Only this many of the latest faults, decisions and changes of settings are left out, each on its own. */
const MOST_OMITTED = 3

/** Returns the words that follow “Without”, or null to skip a click. */
type Describe = (command: Command<LabTypes>, click: Click) => string | null

function labelledClicks(run: Run<LabTypes>, describe: Describe) {
  const labelled = clicksIn(run).flatMap((click) => {
    const label = click.group[0] && describe(click.group[0], click)
    return label ? { ...click, label } : []
  })
  return labelled.map((one) => ({ ...one, label: numbered(one, labelled) }))
}

const indicesOf = ({ first, group }: Click): number[] => group.map((_, i) => first + i)

/** The latest first. */
const omissions = (run: Run<LabTypes>, describe: Describe, omitsOf = indicesOf): Variation[] =>
  labelledClicks(run, describe)
    .slice(-MOST_OMITTED)
    .toReversed()
    .map((click) => ({ label: click.label, isRemoved: true, omits: omitsOf(click) }))

/** Tells clicks with the same words apart: `the crash of n2 (the second time)`. */
function numbered(click: Click & { label: string }, all: readonly (Click & { label: string })[]): string {
  const alike = all.filter(({ label }) => label === click.label)
  return alike.length > 1 ? `${click.label} (the ${ordinalOf(alike.indexOf(click) + 1)} time)` : click.label
}

type Model = WhatIfModel<LabTypes> | undefined

function describeFault(run: Run<LabTypes>, model: Model): Describe {
  const joined = run.commands.flatMap(({ command }) => (command.type === 'join' ? command.process : []))
  const servers = serversIn({ processes: [...run.setup.processes, ...joined] })
  return (command, { group }) => {
    if (command.type === 'act') return model?.fault?.(command.action, command.process) ?? null
    if (command.type !== 'cut' && faultText(command, '') === null) return null
    const ids = [...new Set(group.flatMap((one) => targetsOf(one, servers)))]
    if (command.type === 'cut') return cutText(run, command, ids, servers)
    return faultText(command, command.type === 'link' ? whoAll(ids).join(' and ') : namesOf(run, ids))
  }
}

/** Leaves out each of the last faults. The twin's player also drops what then cannot be done, such as a restart. */
export const withoutFaults = (run: Run<LabTypes>, model: Model): Variation[] =>
  omissions(run, describeFault(run, model), (click) => withRepairs(run, model, indicesOf(click)))

/** Leaves out all faults together, if there are several. */
export function withoutAllFaults(run: Run<LabTypes>, model: Model): Variation | undefined {
  const faults = labelledClicks(run, describeFault(run, model))
  if (faults.length < 2) return undefined
  const label = faults.length === 2 ? 'neither fault' : `none of the ${faults.length} faults`
  return { label, omits: withRepairs(run, model, faults.flatMap(indicesOf)) }
}

/** Adds the repairs that would have nothing left to repair, but that the kernel does not refuse. */
function withRepairs({ commands }: Run<LabTypes>, model: Model, omits: readonly number[]): number[] {
  const inForce = new Map<string, number[]>()
  const repairs: number[] = []
  for (const [i, { command }] of commands.entries()) {
    if (command.type !== 'slow' && command.type !== 'act') continue
    const key = `${command.type} ${command.process}`
    const faults = inForce.get(key) ?? []
    if (command.type === 'slow' ? command.factor <= 1 : model?.isRepair?.(command.action)) {
      if (faults.length > 0 && faults.every((one) => omits.includes(one))) repairs.push(i)
      inForce.delete(key)
    } else if (command.type === 'slow' || model?.fault?.(command.action, command.process)) {
      inForce.set(key, [...faults, i])
    }
  }
  return [...omits, ...repairs]
}

/** Leaves out an operator's first decision, and each of the last. A restart counts as one if it follows a decision of the lab's. */
export function withoutDecisions(run: Run<LabTypes>, model: Model): Variation[] {
  const decisionOf = (command: Command<LabTypes>) =>
    (command.type === 'act' && model?.decision?.(command.action, command.process)) || null
  const since = run.commands.findIndex(({ command }) => decisionOf(command) !== null)
  if (since < 0) return []
  function describe(command: Command<LabTypes>, { first, group }: Click): string | null {
    const decision = group.map(decisionOf).find(Boolean)
    if (decision || command.type !== 'restart' || first < since) return decision ?? null
    const restarted = group.flatMap((one) => (one.type === 'restart' ? one.process : []))
    return `restarting ${namesOf(run, restarted)}`
  }
  const first = omissions(run, (command, click) => (click.first <= since ? describe(command, click) : null))
  return [...first, ...omissions(run, (command, click) => (click.first > since ? describe(command, click) : null))]
}

const NETWORK_WORDS: Readonly<Record<string, string>> = { loss: 'the message loss', latency: 'the network delay' }

/** Leaves out each of the user's last changes of settings, unless one of the `tried` variations already undoes it. */
export function withoutSettings(lab: AnyLab, run: Run<LabTypes>, tried: readonly Variation[]): Variation[] {
  const end = setupAt(lab, run)
  return omissions(run, (command, { first }) => {
    const timed = run.commands[first]
    if (timed === undefined || !isSetting(timed)) return null
    if (command.type === 'disk') return 'your change to the disks'
    const before = setupAt(lab, { ...run, commands: run.commands.slice(0, first) })
    const part = command.type === 'configure' ? 'config' : 'network'
    const was = before[part] as Record<string, unknown>
    const given = command.type === 'configure' ? command.config : command.type === 'network' ? command.settings : {}
    const keys = Object.keys(given).filter((key) => !same(was[key], (end[part] as typeof was)[key]))
    const undone = { ...end[part], ...Object.fromEntries(keys.map((key) => [key, was[key]])) }
    const undoes = (one: Variation) => same({ ...end[part], ...one[part] }, undone)
    if (keys.length === 0 || tried.some(undoes)) return null
    const label = lab.settings.find(({ key }) => keys.includes(key))?.label
    if (part === 'network') return `your change to ${NETWORK_WORDS[keys[0] ?? ''] ?? 'the network'}`
    return `your change to ${label === undefined ? 'the settings' : `“${label}”`}${keys.length > 1 && label ? ' and other settings' : ''}`
  })
}

/** `ids` are the servers that lose the most links. */
function cutText(run: Run<LabTypes>, cut: Cut, ids: readonly string[], servers: readonly string[]): string {
  const ends = cut.links.map(({ from, to }) => [from, to]).filter((pair) => pair.every((id) => servers.includes(id)))
  if (ids.length === 2 && ends.flat().every((id) => ids.includes(id)))
    return `the cut between ${whoAll(ids).join(' and ')}`
  if (ids.length > 0 && ids.length < servers.length) return `cutting ${namesOf(run, ids)} off`
  const cuts = clicksIn(run).flatMap(({ group: [first] }) => (first?.type === 'cut' ? first : []))
  return cuts.length > 1 ? `your ${ordinalOf(cuts.indexOf(cut) + 1)} cut` : 'the network cut'
}

type Cut = Extract<Command<LabTypes>, { type: 'cut' }>

function namesOf({ setup }: Run<LabTypes>, ids: readonly string[]): string {
  const sites = wholeSites(setup, ids).map((site) => setup.sites?.[site]?.name)
  if (sites.length === 1 && ids.length > 1) return `${sites[0]}`
  const [first, ...others] = whoAll(ids)
  if (ids.length === 3) return `${first}, ${others.join(' and ')}`
  return ids.length > 3 ? `${ids.length} servers` : whoAll(ids).join(' and ')
}

/** Follows “Without”. Null if the command is no fault. */
function faultText(command: Command<LabTypes>, names: string): string | null {
  switch (command.type) {
    case 'crash':
    case 'pause':
    case 'stall':
      return `the ${command.type} of ${names || who(command.process)}`
    case 'wipe':
      return `wiping the disk of ${names}`
    case 'slow':
      return command.factor > 1 ? `slowing ${names} down` : null
    case 'clock':
      return `your change to the clock of ${who(command.process)}`
    case 'link':
      return `your change to the link between ${names}`
    case 'disk':
      return command.process === undefined ? null : `your change to the disk of ${who(command.process)}`
    case 'configure':
      return command.process === undefined ? null : `your change to the settings of ${who(command.process)}`
    case 'message':
      return messageFaultText(command.do)
    default:
      return null
  }
}

function messageFaultText(act: Extract<Command<LabTypes>, { type: 'message' }>['do']): string | null {
  if (act === 'drop') return 'dropping the message'
  if (act === 'duplicate') return 'duplicating the message'
  if (act === 'deliver' || 'before' in act) return null
  return 'delay' in act ? 'delaying the message' : 'changing the message'
}
