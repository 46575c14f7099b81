import { mixValue } from '../base/hash.ts'
import { cutsOfNewcomer } from '../base/sides.ts'
import type { Micros } from '../base/units.ts'
import { elapsed, resetClock, trueSpan } from './clock.ts'
import type { Command } from './command.ts'
import type { Core } from './core.ts'
import { syncOldest } from './disk.ts'
import { cutLinks, mendLinks } from './network/cuts.ts'
import { armTimer, type KernelEnv } from './env.ts'
import { eventCode, type Happening } from './event.ts'
import { setFrozen } from './freeze.ts'
import { act, afterSync, deliver, invoke, runTimer, start } from './handlers.ts'
import { recordEffect, lifecycle } from './lifecycle.ts'
import { type Machine, OFF } from './machine.ts'
import { messageCommand, senderOf } from './network/message-command.ts'
import { transmit } from './network/network.ts'
import { distributionRefusal, linkRefusal, moveRefusal, unknownProcess } from './refusal.ts'
import { forgetOwnHolds, releaseTray } from './network/tray-commands.ts'
import type { DiskSettings, LabTypes, Link, LinkSettings, ProcessId, World } from './types.ts'
import type { TimedCommand } from './run.ts'
import { setWorkload } from './workload.ts'
import { setDistances } from './network/distances.ts'

/** Maximum number of processes in a run. */
export const MAX_PROCESSES = 20_000

/** Carries out a command, or says why not in a `refused` event. */
export function execute<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  { command, scripted = false }: TimedCommand<T>,
  world: World<T>,
): void {
  const index = core.commandsDone
  const seq = core.record(COMMANDED, index, mixValue(37, withoutName(command)), 0)
  if (core.wants(COMMANDED)) core.emit({ seq, at: core.now, causes: [], type: 'commanded', command, index, scripted })
  const why = forbidden(core, command, world) ?? perform(core, env, command, seq, world)
  if (why === null) return
  const refused = core.record(REFUSED, index, mixValue(41, why), 0)
  if (core.wants(REFUSED)) {
    core.emit({ seq: refused, at: core.now, causes: [{ seq, kind: 'command' }], type: 'refused', command, why })
  }
}

/** A newcomer's name is a label, so the fingerprint leaves it out. */
function withoutName<T extends LabTypes>(command: Command<T>): Command<T> {
  if (command.type !== 'join') return command
  const { name, ...process } = command.process
  return name === undefined ? command : { ...command, process }
}

/** Why the lab forbids injecting or replacing this message. Null if it is allowed, and for all other commands. */
function forbidden<T extends LabTypes>(core: Core<T>, command: Command<T>, world: World<T>): string | null {
  if (core.engine.mayReplace === undefined) return null
  if (command.type === 'inject')
    return core.indexOf.has(command.from)
      ? (core.engine.mayReplace?.(command.message, command.from, world) ?? null)
      : null
  if (command.type !== 'message' || typeof command.do !== 'object' || !('replace' in command.do)) return null
  const from = senderOf(core, command.id)
  return from === null ? null : (core.engine.mayReplace?.(command.do.replace, from, world) ?? null)
}

/** Performs the command. Returns the reason for a refusal, or null. */
function perform<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  command: Command<T>,
  cause: number,
  world: World<T>,
): string | null {
  switch (command.type) {
    case 'crash':
      return lifecycle(core, env, command.keepsWrites === true ? 'kill' : 'crash', command.process, cause, world)
    case 'restart':
    case 'pause':
    case 'resume':
    case 'stall':
    case 'wipe':
      return lifecycle(core, env, command.type, command.process, cause, world)
    case 'slow':
      return adjust(core, command.process, cause, command, (m) => {
        m.slowness = command.factor
      })
    case 'clock':
      return adjust(core, command.process, cause, command, (m) => setClock(core, m, command))
    case 'disk':
      return setDisk(core, command, cause)
    case 'cut':
    case 'mend':
      return cutOrMend(core, command.type, command.links, cause)
    case 'move':
      return move(core, command, cause)
    case 'link':
      return setLink(core, command, cause)
    case 'network':
      return setNetwork(core, command.settings, cause)
    case 'message':
      return messageCommand(core, env, command, cause, deliver)
    case 'inject':
      return inject(core, command.from, command.to, command.message, cause)
    case 'fire':
      return withRunning(core, command.process, (m) => fire(core, env, m, command.timer, cause))
    case 'freeze':
      return setFrozen(core, command.on, cause) ?? changed(core, 'network', cause)
    case 'sync':
      return withRunning(core, command.process, (m) => syncNow(core, env, m))
    case 'draw':
      return chooseDraws(core, command.process, command.values)
    case 'act':
      return withRunning(core, command.process, (m) => actUnlessRefused(core, env, m, command.action, cause))
    case 'invoke':
      return withRunning(core, command.client, (m) => invokeIfClient(core, env, m, command.operation, cause))
    case 'join':
      return join(core, env, command, cause, world)
    case 'configure':
      return command.restart === true
        ? reinstall(core, env, command, cause, world)
        : (configure(core, command.config, command.process, cause) ?? fireDue(core, env, cause))
    case 'workload':
      setWorkload(core, command.workload)
      return changed(core, 'workload', cause)
  }
}

function fire<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, m: Machine<T>, timer: string, cause: number): null {
  runTimer(core, env, m, timer, { seq: cause, kind: 'command' })
  return null
}

/** Lets running processes react to new settings without waiting for their next tick. */
function fireDue<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, cause: number): null {
  for (const { process, status, index } of core.machines) {
    if (process.dueOnConfigure === undefined || status !== 'up') continue
    const m = core.own(index)
    env.enter(m)
    const timer = process.dueOnConfigure(m.state as T['state'], env)
    if (timer !== null) fire(core, env, m, timer, cause)
  }
  return null
}

function syncNow<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, m: Machine<T>): string | null {
  if (!core.frozen) return 'disks sync by themselves: freeze the run first'
  if (m.disk.pending.length === 0) return `${m.id} has no unsynced write`
  afterSync(core, env, m, syncOldest(core, m))
  return null
}

function invokeIfClient<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  operation: T['operation'],
  cause: number,
): string | null {
  if (m.process.invoke === undefined) return `${m.id} is no client`
  invoke(core, env, m, operation, cause)
  return null
}

function chooseDraws<T extends LabTypes>(core: Core<T>, id: ProcessId, values: readonly number[]): string | null {
  const found = core.find(id)
  if (found === null) return unknownProcess(id)
  if (values.length === 0 || !values.every((value) => value >= 0 && value < 1))
    return 'a draw is at least 0 and below 1'
  core.own(found.index).chosen = values
  return null
}

function actUnlessRefused<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  action: T['action'],
  cause: number,
): string | null {
  if (m.process.act === undefined) return `${m.id} takes no actions`
  env.enter(m)
  const why = m.process.refusal?.(m.state as T['state'], action, env) ?? null
  if (why === null) act(core, env, m, action, cause)
  return why
}

function join<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  { process, sideOf, cutLike }: Extract<Command<T>, { type: 'join' }>,
  cause: number,
  world: World<T>,
): string | null {
  if (core.indexOf.has(process.id)) return `there is already a process called ${process.id}`
  if (core.engine.protocol.roles[process.role] === undefined) return `there is no role ${process.role}`
  if (core.machines.length >= MAX_PROCESSES) return `a run holds at most ${MAX_PROCESSES} processes`
  if (sideOf !== undefined && !core.engine.protocol.admit) return 'this lab cannot choose a side: leave out sideOf'
  if (sideOf !== undefined && cutLike !== undefined) return 'give either sideOf or cutLike'
  const host = sideOf ?? cutLike
  if (host !== undefined && !core.indexOf.has(host)) return unknownProcess(host)
  const site = process.site ?? (core.sites?.length === 1 ? 0 : core.find(process.beside ?? '')?.setup.site)
  const neighbour = core.sites && core.machines.find(({ setup }) => setup.site === site)
  if (neighbour === undefined && (core.sites ?? site) !== undefined)
    return `${process.id} must join one of the run’s sites`
  const admission = core.engine.protocol.admit?.(process.id, world, host) ?? {
    cuts: host === undefined ? [] : cutsOfNewcomer({ processes: world.processes, cuts: world.cuts() }, process, host),
  }
  if ('refusal' in admission) return admission.refusal
  const machine = core.addMachine(site === undefined ? process : { ...process, site })
  if (neighbour !== undefined) joinSite(core, machine, neighbour, cause)
  if (admission.cuts.length > 0) cutOrMend(core, 'cut', admission.cuts, cause)
  start(core, env, machine, cause, world)
  return null
}

/** A newcomer has the distances of its site, and is behind each cut that all others there are behind. */
function joinSite<T extends LabTypes>(
  core: Core<T>,
  { id, index }: Machine<T>,
  neighbour: Machine<T>,
  cause: number,
): void {
  setDistances(core, index, neighbour.index)
  const here = core.machines.filter((m) => m.setup.site === neighbour.setup.site && m.id !== id)
  const links = core.ids.flatMap((other) => [
    ...(here.every((m) => isCut(core, m.id, other)) ? [{ from: id, to: other }] : []),
    ...(here.every((m) => isCut(core, other, m.id)) ? [{ from: other, to: id }] : []),
  ])
  if (links.length > 0) cutOrMend(core, 'cut', links, cause)
}

function cutOrMend<T extends LabTypes>(
  core: Core<T>,
  what: 'cut' | 'mend',
  links: readonly Link[],
  cause: number,
): string | null {
  for (const { from, to } of links) {
    if (!core.indexOf.has(from)) return unknownProcess(from)
    if (!core.indexOf.has(to)) return unknownProcess(to)
  }
  if (links.every(({ from, to }) => isCut(core, from, to) === (what === 'cut'))) {
    return what === 'cut' ? 'these links are already cut' : 'none of these links is cut'
  }
  const type = what === 'cut' ? 'cut' : 'mended'
  const seq = core.record(eventCode(type), 0, mixValue(43, links), 0)
  if (core.wants(eventCode(type)))
    core.emit({ seq, at: core.now, causes: [{ seq: cause, kind: 'command' }], type, links })
  if (what === 'cut') cutLinks(core, links, seq)
  else mendLinks(core, links)
  return null
}

function move<T extends LabTypes>(
  core: Core<T>,
  { process, beside }: Extract<Command<T>, { type: 'move' }>,
  cause: number,
): string | null {
  const why = moveRefusal(process, beside, (id) => core.find(id)?.setup)
  if (why !== null) return why
  const m = core.own(core.indexOf.get(process) as number)
  const { setup, index } = core.find(beside) as Machine<T>
  m.setup = { ...m.setup, beside, ...(setup.site !== undefined && { site: setup.site }) }
  setDistances(core, m.index, index)
  m.hasMoved = true
  if (m.state !== null) m.process.moved?.(m.state)
  const like = (id: ProcessId) => (id === process ? beside : id)
  const changing = core.ids
    .flatMap((id) =>
      id === process
        ? []
        : [
            { from: process, to: id },
            { from: id, to: process },
          ],
    )
    .filter(({ from, to }) => isCut(core, from, to) !== isCut(core, like(from), like(to)))
  const open = changing.filter(({ from, to }) => !isCut(core, from, to))
  const closed = changing.filter(({ from, to }) => isCut(core, from, to))
  if (open.length > 0) cutOrMend(core, 'cut', open, cause)
  if (closed.length > 0) cutOrMend(core, 'mend', closed, cause)
  return null
}

function isCut<T extends LabTypes>(core: Core<T>, from: ProcessId, to: ProcessId): boolean {
  return core.find(from)?.links?.get(core.indexOf.get(to) ?? -1)?.cut ?? false
}

function setNetwork<T extends LabTypes>(core: Core<T>, settings: Partial<LinkSettings>, cause: number): string | null {
  const why = linkRefusal(settings)
  if (why !== null) return why
  core.network = { ...core.network, ...settings }
  if (settings.hold !== undefined) forgetOwnHolds(core)
  releaseTray(core, cause)
  return changed(core, 'network', cause)
}

function setLink<T extends LabTypes>(
  core: Core<T>,
  command: Extract<Command<T>, { type: 'link' }>,
  cause: number,
): string | null {
  const links = [command.link, ...(command.also ?? [])]
  const unknown = links.flatMap(({ from, to }) => [from, to]).find((id) => !core.indexOf.has(id))
  const why = unknown === undefined ? linkRefusal(command.settings) : unknownProcess(unknown)
  if (why !== null) return why
  for (const { from, to } of links) {
    const link = core.linkTo(core.own(core.indexOf.get(from) as number), core.indexOf.get(to) as number)
    const held = link.own?.hold !== undefined
    link.own = { ...link.own, ...command.settings }
    if (!held && link.own.hold !== undefined) core.ownHolds++
  }
  if (command.also && command.settings.latency) core.hasGroups = true
  releaseTray(core, cause)
  return changed(core, 'network', cause)
}

/** One disk if a process is named, else all of them. */
function setDisk<T extends LabTypes>(
  core: Core<T>,
  command: Extract<Command<T>, { type: 'disk' }>,
  cause: number,
): string | null {
  const { process, sync, lying } = command
  if (process !== undefined && !core.indexOf.has(process)) return unknownProcess(process)
  const why = sync === undefined ? null : distributionRefusal('sync', sync)
  if (why !== null) return why
  const change = (was: DiskSettings): DiskSettings => ({ sync: sync ?? was.sync, lying: lying ?? was.lying })
  if (process === undefined) core.disk = change(core.disk)
  for (const { id, index, diskSettings } of core.machines) {
    if (process === undefined ? diskSettings === null : id !== process) continue
    core.own(index).diskSettings = change(diskSettings ?? core.disk)
  }
  return changed(core, 'disk', cause)
}

/** Timers run on the process's clock, so a change of drift moves their deadlines. */
function setClock<T extends LabTypes>(
  core: Core<T>,
  m: Machine<T>,
  change: Extract<Command<T>, { type: 'clock' }>,
): void {
  const before = m.clock
  m.clock = resetClock(before, core.now, change)
  if (before.driftPpm === m.clock.driftPpm) return
  for (let timer = m.timers; timer !== null; timer = timer.next) {
    // Also skips cancelled timers, because `OFF` is negative.
    if (timer.dueAt <= core.now) continue
    const left = elapsed(before, timer.dueAt) - elapsed(before, core.now)
    timer.dueAt = core.now + trueSpan(m.clock, left)
    if (timer.armedAt === OFF || timer.dueAt < timer.armedAt) armTimer(core, timer)
  }
}

function inject<T extends LabTypes>(
  core: Core<T>,
  from: ProcessId,
  to: ProcessId,
  message: T['message'],
  cause: number,
): string | null {
  const sender = core.find(from)
  if (sender === null) return unknownProcess(from)
  if (core.find(to) === null) return unknownProcess(to)
  transmit(core, core.own(sender.index), to, message, 'datagram', cause)
  return null
}

function reinstall<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  { config, process }: Extract<Command<T>, { type: 'configure' }>,
  cause: number,
  world: World<T>,
): string | null {
  if (process === undefined) return 'a restart needs a process'
  const why = configure(core, config, process, cause)
  if (why !== null) return why
  if (core.find(process)?.status !== 'down') lifecycle(core, env, 'kill', process, cause, world)
  return lifecycle(core, env, 'restart', process, cause, world)
}

function configure<T extends LabTypes>(
  core: Core<T>,
  change: Partial<T['config']>,
  process: ProcessId | undefined,
  cause: number,
): string | null {
  const after = (config: T['config']) => core.engine.protocol.configure?.(config, change) ?? { ...config, ...change }
  if (process === undefined) core.config = after(core.config)
  const touched = process === undefined ? core.machines.filter((m) => m.config !== null) : [core.find(process)]
  for (const found of touched) {
    if (found === null) return unknownProcess(process as ProcessId)
    const m = core.own(found.index)
    m.config = after(m.config ?? core.config)
  }
  return changed(core, 'config', cause)
}

function adjust<T extends LabTypes>(
  core: Core<T>,
  id: ProcessId,
  cause: number,
  command: { factor?: number; driftPpm?: number; offset?: Micros },
  change: (m: Machine<T>) => void,
): string | null {
  const found = core.find(id)
  if (found === null) return unknownProcess(id)
  const { factor = 1, driftPpm = 0, offset = 0 } = command
  if (!(factor > 0 && Number.isFinite(factor))) return `a factor must be above 0, not ${factor}`
  if (!(driftPpm > -1_000_000 && Number.isFinite(driftPpm))) return 'a clock cannot run backwards'
  if (!Number.isFinite(offset)) return `an offset must be a number of µs, not ${offset}`
  const m = core.own(found.index)
  change(m)
  recordEffect(core, m, 'adjusted', cause)
  return null
}

function withRunning<T extends LabTypes>(
  core: Core<T>,
  id: ProcessId,
  then: (m: Machine<T>) => string | null,
): string | null {
  const found = core.find(id)
  if (found === null) return unknownProcess(id)
  if (found.status !== 'up') return `${id} is ${found.status}`
  return then(core.own(found.index))
}

function changed<T extends LabTypes>(
  core: Core<T>,
  what: Extract<Happening<T>, { type: 'changed' }>['what'],
  cause: number,
): null {
  const seq = core.record(CHANGED, what.length, 0, 0)
  if (core.wants(CHANGED)) {
    core.emit({ seq, at: core.now, causes: [{ seq: cause, kind: 'command' }], type: 'changed', what })
  }
  return null
}

const COMMANDED = eventCode('commanded')
const REFUSED = eventCode('refused')
const CHANGED = eventCode('changed')
