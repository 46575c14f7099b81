import { who, whoAll } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { hasMistake, withMistake } from '../../contract/definition/config.ts'
import type { Cures } from '../../contract/definition/cures.ts'
import type { AnyLab } from '../../contract/definition/definition.ts'
import { wholeSites } from '../../contract/sites/sites.ts'
import type { Variation } from '../../contract/what-if/model.ts'
import { lastDeedAt, misfitOf, setupAt } from '../../contract/what-if/variation.ts'
import type { Command } from '../../kernel/command.ts'
import { isPreparation, type Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { actionsIn, linkKey, serversIn, targetsOf } from '../../contract/what-if/actions.ts'
import type { ModelledLab } from './twin.ts'

/** The changes to try, the most telling first. Each is a change of the settings at the instant `by`. */
export function candidatesOf(
  { lab, model }: ModelledLab,
  cures: Cures<LabTypes> | undefined,
  run: Run<LabTypes>,
  wrong: JudgedAnswer | undefined,
): { variation: Variation; by: Micros }[] {
  const valid = (by: Micros, all: readonly Variation[]) =>
    all.filter((one) => misfitOf(lab, run, one, by) === null).map((variation) => ({ variation, by }))
  const last = lastDeedAt(run)
  const failedAt = wrong?.at ?? Infinity
  const { config } = setupAt(lab, run, failedAt)
  const fixes = fixesOf(lab, config)
  // A mistake that is only a bad setting comes last, because the lab has better words for it.
  const isBug = (fix: Variation) => 'mistakes' in (fix.config ?? {})
  const actions = actionsIn(run).map(({ command }) => command)
  const own = (model?.variations(setupAt(lab, run), actions) ?? []).filter((one) => one !== false)
  const cured = ((wrong && cures?.(config, wrong)) ?? []).map((cure) => own.find((one) => isAlike(one, cure)) ?? cure)
  return [
    ...valid(failedAt, [...fixes.filter(isBug), ...cured]),
    ...valid(
      last,
      own.filter(({ network }) => !network),
    ),
    ...valid(
      failedAt,
      fixes.filter((fix) => !isBug(fix)),
    ),
    ...valid(last, [...omissions(run), ...own.filter(({ network }) => network)]),
  ].filter(({ variation }, i, all) => all.findIndex((one) => isAlike(one.variation, variation)) === i)
}

const isAlike = (a: Variation, b: Variation): boolean =>
  a.label === b.label || (a.config !== undefined && JSON.stringify(a.config) === JSON.stringify(b.config))

const fixesOf = (lab: AnyLab, config: object): Variation[] =>
  lab.mistakes
    .filter((mistake) => hasMistake(lab, config, mistake))
    .map((mistake) => ({
      label: mistake.cure ?? `the mistake “${mistake.label}”`,
      isRemoved: mistake.cure === undefined,
      config: withMistake(lab, config, mistake, false),
    }))

const MOST_FAULTS = 3

/** Leaves out each of the last faults, with the commands that end it. */
function omissions(run: Run<LabTypes>): Variation[] {
  const { commands } = run
  const joined = commands.flatMap(({ command }) => (command.type === 'join' ? command.process : []))
  const servers = serversIn({ processes: [...run.setup.processes, ...joined] })
  const faults = commands.flatMap((timed, first) => {
    if (timed.joined || isPreparation(timed) || faultText(timed.command, '') === null) return []
    const end = commands.findIndex((one, i) => i > first && !one.joined)
    const group = commands.slice(first, end < 0 ? undefined : end).map(({ command }) => command)
    const ids = [...new Set(group.flatMap((one) => targetsOf(one, servers)))]
    const ends = group.map((fault) => commands.findIndex(({ command }, i) => i > first && isEndOf(fault, command)))
    const label = faultText(timed.command, namesOf(run, ids), ids.length) ?? ''
    return { label, isRemoved: true, omits: [...group.map((_, i) => first + i), ...ends] }
  })
  return faults.slice(-MOST_FAULTS).toReversed()
}

function namesOf({ setup }: Run<LabTypes>, ids: readonly string[]): string {
  const sites = wholeSites(setup, ids).map((site) => setup.sites?.[site]?.name)
  if (sites.length === 1 && ids.length > 1) return `${sites[0]}`
  return ids.length > 2 ? `${ids.length} servers` : whoAll(ids).join(' and ')
}

function isEndOf(fault: Command<LabTypes>, later: Command<LabTypes>): boolean {
  if (fault.type === 'cut' && later.type === 'mend') {
    const cut = new Set(fault.links.map(linkKey))
    return later.links.every((link) => cut.has(linkKey(link)))
  }
  if (fault.type === 'crash') return later.type === 'restart' && later.process === fault.process
  return (
    (fault.type === 'pause' || fault.type === 'stall') && later.type === 'resume' && later.process === fault.process
  )
}

/** Follows “Without”. Null if the command is no fault. */
function faultText(command: Command<LabTypes>, names: string, count = 0): string | null {
  switch (command.type) {
    case 'crash':
    case 'pause':
    case 'stall':
      return `the ${command.type} of ${names || who(command.process)}`
    case 'cut':
      if (count === 2 && command.links.length <= 2) return `the cut between ${names}`
      return count === 1 || count === 2 ? `cutting ${names} off` : 'the cut'
    case 'wipe':
      return `wiping the disk of ${names}`
    case 'slow':
      return command.factor > 1 ? `slowing ${names} down` : null
    case 'clock':
      return `changing the clock of ${who(command.process)}`
    case 'link':
      return `changing the link between ${names}`
    case 'message':
      return command.do === 'drop' ? 'dropping the message' : null
    default:
      return null
  }
}
