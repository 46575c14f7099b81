import { who } from '../../base/names.ts'
import { type Distribution, sample } from '../../base/random.ts'
import { keyOf } from '../../base/sides.ts'
import { formatDuration, type Micros, MS } from '../../base/units.ts'
import type { Command } from '../../kernel/command.ts'
import { isPreparation, type Run } from '../../kernel/run.ts'
import type { DiskSettings, LabTypes, Link, LinkSettings, ProcessId, Setup } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { WorldView } from '../narration/world-view.ts'
import { type Adjustments, adjustmentsOf } from './adjustments.ts'
import { allAre, cutFault } from './cut-fault.ts'
import type { Fault, FaultKind } from './fault.ts'
import { siteOf } from '../sites/sites.ts'
import { siteLatency } from '../../kernel/network/distances.ts'

/**
 * Every fault in force at `at`. Loss, duplication, held messages and lying disks always count. Delays, bandwidth and
 * clocks count only where they are worse than the run was set up and prepared, because a topic needs some of them.
 */
export function activeFaults(
  lab: AnyLab,
  world: WorldView,
  run: Pick<Run<LabTypes>, 'setup' | 'commands'>,
  at: Micros,
): Fault[] {
  const past = run.commands.filter((one) => one.at <= at)
  const setup = withUsualLatency(lab, run.setup)
  const commandsOf = (some: typeof past) => some.map(({ command }) => command)
  const now = adjustmentsOf(setup, commandsOf(past))
  const normal = adjustmentsOf(setup, commandsOf(past.filter(isPreparation)))
  const has = (id: ProcessId) => world.processes.some((process) => process.id === id)
  const all = [
    ...(['down', 'paused', 'stalled'] as const).flatMap((status) => stopped(world, status)),
    ...cutFault(world),
    ...flawsOf(world.network, normal.network).map(
      ({ undo, ...flaw }): Fault => ({
        ...flaw,
        id: flaw.kind,
        about: [],
        undo: [{ type: 'network', settings: undo }],
      }),
    ),
    ...linkFaults(lab, world, now, normal),
    ...diskFaults(world.disk, normal.disk),
    ...[...now.processes.keys()].filter(has).flatMap((id) => processFaults(lab, world, id, now, normal)),
  ]
  return lab.usesOnlyStreams?.(world.config) === true ? all.map(onStreams) : all
}

/** A stream, like TCP, neither loses nor repeats a message. */
function onStreams(fault: Fault): Fault {
  const [undo] = fault.undo
  const settings = undo?.type === 'network' || undo?.type === 'link' ? undo.settings : {}
  if (!('loss' in settings || 'duplication' in settings)) return fault
  const clause = `${fault.label} has no effect, because these connections deliver each message once`
  return { ...fault, label: `${fault.label} (no effect)`, clause, isFutile: true }
}

/** A new run keeps the settings of the last one, so its setup may hold a delay that the user has raised. */
function withUsualLatency({ defaults }: AnyLab, setup: Setup<LabTypes>): Setup<LabTypes> {
  const { latency } = defaults.network
  const isUsual = typical(setup.network.latency) <= (defaults.slowestLatency ?? 3 * typical(latency))
  return isUsual ? setup : { ...setup, network: { ...setup.network, latency } }
}

function stopped(world: WorldView, kind: 'down' | 'paused' | 'stalled'): Fault[] {
  const about = world.processes.filter(({ status }) => status === kind).map(({ id }) => id)
  if (about.length === 0) return []
  const undo = about.map((process) => ({ type: kind === 'down' ? 'restart' : 'resume', process }) as const)
  return [{ id: kind, kind, label: allAre(world, about, kind), clause: allAre(world, about, kind), about, undo }]
}

const typical = (time: Distribution): Micros => sample(time, 0.5)
const percent = (share: number): string => `${Number((100 * share).toPrecision(3))} %`
const roughly = (time: Distribution): string => formatDuration(Number(typical(time).toPrecision(2)))

/** Whether the usual case or the slow tail takes half as long again. */
const isSlower = (time: Distribution, normal: Distribution): boolean =>
  [0.5, 0.99].some((quantile) => sample(time, quantile) > 1.5 * sample(normal, quantile) + MS)

type Flaw = Pick<Fault, 'kind' | 'label' | 'clause'> & { undo: Partial<LinkSettings> }

/** What is wrong with the network, or with the links that `where` names. */
function flawsOf(settings: Partial<LinkSettings>, normal: LinkSettings, where = ''): Flaw[] {
  const { loss = 0, duplication = 0, latency = normal.latency, bandwidth = 0, hold = false } = settings
  const flaw = (kind: FaultKind, label: string, clause: string, undo: Flaw['undo']) => ({ kind, label, clause, undo })
  const share = (part: number) => (part === 1 ? `all messages${where}` : `${percent(part)} of messages${where}`)
  const time = roughly(latency)
  const rate = `${bandwidth / 1000} kB/s`
  return [
    loss > 0 && flaw('loss', `${percent(loss)} loss`, `packet loss${where} is ${percent(loss)}`, { loss: 0 }),
    duplication > 0 &&
      flaw('duplication', `${percent(duplication)} duplicates`, `${share(duplication)} arrive twice`, {
        duplication: 0,
      }),
    isSlower(latency, normal.latency) &&
      flaw('delay', `${time} delay`, `messages${where} take about ${time}`, { latency: normal.latency }),
    bandwidth > 0 &&
      bandwidth < (normal.bandwidth || Infinity) &&
      flaw('bandwidth', rate, `messages${where} are limited to ${rate}`, { bandwidth: normal.bandwidth }),
    hold && flaw('held', 'Messages held', `messages${where} are held`, { hold: false }),
  ].filter((one) => one !== false)
}

/** Links with the same flaw are one fault. */
function linkFaults(lab: AnyLab, world: WorldView, now: Adjustments, normal: Adjustments): Fault[] {
  const usual = (link: Link): LinkSettings => ({
    ...normal.network,
    latency:
      siteLatency(world.sites, siteOf(world, link.from), siteOf(world, link.to)) ??
      lab.protocol.latency?.(link.from, link.to, world.config, Number(lab.version)) ??
      normal.network.latency,
    ...normal.links.get(keyOf(link))?.own,
  })
  const flawed = [...now.links.values()].flatMap(({ link, own }) =>
    flawsOf(own, usual(link)).map((flaw) => ({ ...flaw, link, own })),
  )
  return [...new Map(flawed.map((one) => [one.label, one])).values()].map(({ kind, label, link, own }) => {
    const alike = flawed.filter((one) => one.label === label)
    const where = alike.length > 1 ? `on ${alike.length} links` : `from ${who(link.from)} to ${who(link.to)}`
    return {
      id: `${kind} ${keyOf(link)}`,
      kind: kind === 'held' ? kind : 'link',
      label: `${label} ${where}`,
      clause: flawsOf(own, usual(link), ` ${where}`).find((one) => one.kind === kind)?.clause ?? label,
      about: [...new Set(alike.flatMap((one) => [one.link.from, one.link.to]))],
      undo: alike.map((one) => ({ type: 'link', link: one.link, settings: one.undo })),
    }
  })
}

const faultOf = (kind: FaultKind, name: string, label: string, clause: string, undo: Command<LabTypes>): Fault => {
  const about = 'process' in undo && typeof undo.process === 'string' ? [undo.process] : []
  return { id: [name, ...about].join(' '), kind, label, clause, about, undo: [undo] }
}

/** Of all disks, or of one process's. */
function diskFaults({ sync, lying }: Partial<DiskSettings>, normal: DiskSettings, process?: ProcessId): Fault[] {
  const undo = { type: 'disk', ...(process !== undefined && { process }) } as const
  const [on, disk] = process === undefined ? ['s', 'each disk'] : [` on ${who(process)}`, `${who(process)}’s disk`]
  return [
    sync !== undefined &&
      isSlower(sync, normal.sync) &&
      faultOf('slow-disk', 'sync', `Slow disk${on}`, `${disk} takes about ${roughly(sync)} to sync`, {
        ...undo,
        sync: normal.sync,
      }),
    lying === true &&
      faultOf('lying-disk', 'lying', `Lying disk${on}`, `${disk} confirms writes too early`, { ...undo, lying: false }),
  ].filter((one) => one !== false)
}

function processFaults(lab: AnyLab, world: WorldView, process: ProcessId, now: Adjustments, normal: Adjustments) {
  const { factor = 1, offset = 0, driftPpm = 0, ...disk } = now.processes.get(process) ?? {}
  const usual = { factor: 1, offset: 0, driftPpm: 0, ...normal.disk, ...normal.processes.get(process) }
  const name = who(process)
  const clock = `${who(process)}’s clock`
  const pace = `${Number((1 + driftPpm / 1e6).toPrecision(7))}×`
  const error = `${formatDuration(Math.abs(offset))} ${offset > 0 ? 'ahead' : 'behind'}`
  const ofAll = new Set(diskFaults(world.disk, normal.disk).map(({ kind }) => kind))
  return [
    factor > usual.factor && {
      ...faultOf('slow', 'slow', `${name} ${factor}× slower`, `${name} works ${factor} times slower`, {
        type: 'slow',
        process,
        factor: usual.factor,
      }),
      mark: [`${factor}× slower`, 'slow'],
    },
    ![0, usual.driftPpm].includes(driftPpm) && {
      ...faultOf('clock', 'drift', `${clock} ${pace}`, `${clock} runs at ${pace} speed`, {
        type: 'clock',
        process,
        driftPpm: usual.driftPpm,
      }),
      mark: [`clock ${pace}`, pace],
    },
    // Where processes correct their clocks, the offset that was set is not their error.
    lab.clockError === undefined &&
      ![0, usual.offset].includes(offset) && {
        ...faultOf('clock', 'offset', `${clock} ${error}`, `${clock} is ${error}`, {
          type: 'clock',
          process,
          offset: usual.offset,
        }),
        mark: [`clock ${error}`, error],
      },
    ...diskFaults(disk, usual, process).filter(({ kind }) => !ofAll.has(kind)),
  ].filter((one) => one !== false)
}
