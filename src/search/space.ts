import { type Micros, ms } from '../base/units.ts'
import type { Bounds, Draw, StandIns, WitnessTest } from '../features/run/search-model.ts'
import type { Command } from '../kernel/command.ts'
import { USES } from '../kernel/env.ts'
import { findTimer, type Machine } from '../kernel/machine.ts'
import { type Snapshot, Stepper } from '../kernel/stepper.ts'
import type { LabTypes, World } from '../kernel/types.ts'
import { Checks } from './checks.ts'
import { goalHolds } from './goal.ts'
import { Keys } from './keys.ts'
import { type Move, movesFrom, type State } from './moves.ts'
import { afterMove, Script } from './script.ts'
import { NO_BOUNDS, type Start } from './start.ts'

/** Something that the search cannot decide. */
export interface Gap {
  reason: 'clock' | 'chance' | 'undecided'
  text: string
}

/**
 * The states and moves of a frozen run. Time only puts the clients' operations in order: it advances with each request,
 * so an answer that came before a request also has an earlier time.
 */
export class Space {
  readonly root: State
  readonly keys: Keys
  readonly witnesses: readonly WitnessTest[]
  /** What the last move has left unexplored, or null. */
  gap: Gap | null = null
  /** The assumptions of the moves so far, as sentences. */
  readonly assumed = new Set<string>()
  readonly script: Script | null
  #draws: readonly Draw[] = []
  readonly #standIns: StandIns | null
  readonly #start: Start
  readonly #stepper: Stepper<LabTypes>
  readonly #checks: Checks

  constructor(start: Start) {
    const { lab, model, frozen, watch, scope, stage } = start
    this.#start = start
    this.keys = new Keys(model)
    this.witnesses = model.witnesses(frozen.core.config)
    this.#checks = new Checks(watch.monitors, this.witnesses)
    this.script = stage?.opening === undefined && stage?.script === undefined ? null : new Script(stage, model)
    const standIns = (this.#standIns = model.standIns?.() ?? null)
    const machines = frozen.machines.map((m) =>
      standIns === null || m.setup.role !== 'server' ? m : { ...m, ...standIns.replace(m.process, m.state) },
    )
    this.#stepper = new Stepper<LabTypes>(lab, { ...frozen, machines }, this.#checks)
    const memories = [...watch.memories.monitors, watch.memories.gate]
    const isBroken = (name: string): boolean => watch.violations.some(({ monitor }) => monitor === name)
    const broken = watch.monitors.reduce((bits, { name }, i) => (isBroken(name) ? bits | (1 << i) : bits), 0)
    this.#checks.load(memories)
    this.#checks.copied = -1
    const nothing = {
      machines: [],
      tray: [],
      left: scope.bounds,
      memories,
      broken,
      parts: [],
      mail: [],
      asked: 0,
      cursor: null,
    }
    this.root = this.#stateOf(this.#stepper.start, nothing, scope.bounds, 0, this.script?.first ?? null)
  }

  /** The witnesses of the last move, as bits. */
  get witnessed(): number {
    return this.#checks.witnessed
  }

  /** The state as a world. Valid until the next call of any method. */
  worldOf(state: State): World<LabTypes> {
    this.#stepper.load(state, this.#timeOf(state))
    return this.#stepper
  }

  /** The moves from a state, with the seed's random draws. `variants` adds the others. */
  moves(state: State): Move[] {
    const { model, numbers, named } = this.#start
    const request = numbers[state.asked] ?? 0
    if (state.cursor !== null && this.script !== null)
      return this.script.moves(state, state.cursor, () => this.worldOf(state), request)
    return movesFrom(state, model, state.left.requests > 0 ? this.worldOf(state) : this.#stepper, request, named)
  }

  /** The move that has just been made, with each other value for one of the draws that it left to the seed. */
  variants(move: Move): Move[] {
    const draws = this.#draws
    return draws.flatMap(({ others }, i) =>
      i < (move.draws?.length ?? 0)
        ? []
        : others.map((other) => ({ ...move, draws: [...draws.slice(0, i).map(({ value }) => value), other] })),
    )
  }

  /** One of the moves, followed by their variants. */
  moveAt(state: State, index: number): Move | undefined {
    const moves = this.moves(state)
    for (const move of moves) {
      if (index < moves.length) break
      this.next(state, move)
      moves.push(...this.variants(move))
    }
    return moves[index]
  }

  /** The state after a move. Throws what a handler throws. */
  next(from: State, move: Move): State {
    const stepper = this.#stepper
    const { spends, late, cursor = from.cursor } = move
    this.#checks.load(from.memories)
    this.gap = null
    this.#draws = []
    if (move.kind === 'delay') return afterMove(from, move, { ...from, cursor })
    const state =
      late === undefined ? from : { ...from, tray: [...from.tray, late.held], mail: [...from.mail, late.number] }
    const left = spends === null ? state.left : { ...state.left, [spends]: state.left[spends] - 1 }
    const asks = move.kind === 'request' ? 1 : 0
    stepper.load(state, this.#timeOf(state) + asks)
    try {
      for (const command of this.#preparations(state, move)) stepper.apply(command)
      const snapshot = move.kind === 'deliver' ? stepper.deliver(move.held) : stepper.apply(this.#commandOf(move))
      if (stepper.uses !== 0) this.#judgeUses(snapshot.machines[move.process] as Machine<LabTypes>, cursor !== null)
      return afterMove(from, move, this.#stateOf(snapshot, state, left, state.asked + asks, cursor))
    } catch (error) {
      stepper.abandon()
      this.#standIns?.takeDraws()
      throw error
    }
  }

  /** Valid until the next call of any method. */
  keyOf(state: State): Int32Array {
    return this.keys.ofState(state)
  }

  commandsOf(state: State, move: Move): Command<LabTypes>[] {
    return move.kind === 'delay' ? [] : [...this.#preparations(state, move), this.#commandOf(move)]
  }

  /** Whether the search is after this state: it meets the goal or, without a goal, has a violation or is stuck. */
  isWanted(state: State): boolean {
    const { goal, lab, findsStuck } = this.#start
    if (goal === null) return state.broken !== 0 || (findsStuck && this.#isStuck(state))
    const { monitors } = this.#checks
    return goalHolds(goal, lab, this.worldOf(state), { monitors, memories: state.memories }, state.broken)
  }

  /** A request is open, and only a fault, a new request or giving up could change anything, whatever the bounds. */
  #isStuck(state: State): boolean {
    if (state.tray.length > 0 || state.machines.every(({ openOperations }) => openOperations === 0)) return false
    const free = { ...state, left: { ...NO_BOUNDS, timeouts: 1 } }
    return this.moves(free).every((move) => {
      if (!('command' in move) || move.command.type !== 'fire') return false
      const isClient = state.machines[move.process]?.setup.role === 'client'
      if (isClient && move.command.timer === this.#start.model.giveUpTimer) return true
      const next = this.next(free, move)
      const isCertain = this.gap === null && this.variants(move).length === 0
      return isCertain && next.tray.length === 0 && next.parts[move.process] === state.parts[move.process]
    })
  }

  #commandOf(move: Exclude<Move, { kind: 'delay' }>): Command<LabTypes> {
    if ('command' in move) return move.command
    return { type: 'message', id: this.#stepper.idOf(move.held.flight), do: move.kind === 'break' ? 'drop' : move.kind }
  }

  /** The commands that set a move's clocks and draws. */
  #preparations({ machines }: State, move: Move): Command<LabTypes>[] {
    const mover = machines[move.process] as Machine<LabTypes>
    const commands: Command<LabTypes>[] = []
    const passed = this.#start.needsTime ? timeBefore(move, mover) : 0
    if (passed > 0)
      for (const { id, setup, clock } of machines)
        if (setup.role === 'server') commands.push({ type: 'clock', process: id, offset: clock.offset + passed })
    if (move.draws !== undefined) commands.push({ type: 'draw', process: mover.id, values: move.draws })
    return commands
  }

  #timeOf({ asked }: State): Micros {
    return this.#start.frozen.at + 1 + 2 * asked
  }

  /** Numbers only the parts that differ from those of the state before. */
  #stateOf(
    { machines, tray }: Snapshot<LabTypes>,
    before: State,
    left: Bounds,
    asked: number,
    cursor: State['cursor'],
  ): State {
    const { keys } = this
    const { memories, copied } = this.#checks
    const parts = before.parts.slice()
    for (let i = 0; i < machines.length; i++) {
      const machine = machines[i] as Machine<LabTypes>
      if (machine === before.machines[i]) continue
      parts[i] = keys.ofMachine(machine)
    }
    for (let i = 0; i < memories.length; i++) {
      if ((copied & (1 << i)) === 0) continue
      parts[machines.length + i] = keys.ofMemory(this.#checks.keyOf(i))
      this.#judgeMonitor(i)
    }
    const broken = before.broken | this.#checks.broken
    parts[machines.length + memories.length] = broken
    // Messages keep their order in the tray, and new ones come last.
    let old = 0
    const mail = tray.map((held) => {
      while (old < before.tray.length && before.tray[old] !== held) old++
      return before.mail[old] ?? keys.ofMessage(held.flight)
    })
    return { machines, tray, left, memories, broken, parts, mail, asked, cursor }
  }

  #judgeUses({ id, state }: Machine<LabTypes>, isScripted: boolean): void {
    const { model } = this.#start
    if (this.#standIns !== null) this.#judgeDraws(id, this.#standIns.takeDraws(), isScripted)
    for (const use of USE_NAMES) {
      if ((this.#stepper.uses & USES[use]) === 0) continue
      const usual = use === 'random' ? 'draws a random number' : 'reads its clock'
      const why = model.unexplored === undefined ? usual : model.unexplored(use, state)
      if (why === null || this.gap?.reason === 'clock') continue
      this.gap = { reason: use === 'random' ? 'chance' : 'clock', text: `${id} ${why}` }
    }
  }

  #judgeDraws(id: string, draws: readonly Draw[], isScripted: boolean): void {
    let ways = 1
    for (const { others, unexplored, assumed } of draws) {
      ways *= others.length + 1
      if (assumed !== undefined) this.assumed.add(assumed)
      if (unexplored !== undefined) this.gap = { reason: 'chance', text: `${id} ${unexplored}` }
    }
    if (ways === 1) return
    if (isScripted) this.assumed.add('In openings and scripts, each call of random() took only one of its values.')
    else if (ways <= MAX_WAYS) this.#draws = draws
    else
      this.gap = {
        reason: 'chance',
        text: `${id} has a handler whose random numbers can fall in more than ${MAX_WAYS} ways`,
      }
  }

  #judgeMonitor(index: number): void {
    const monitor = this.#checks.monitors[index]
    const memory = this.#checks.memories[index]
    const why = monitor?.undecided?.(memory, true) ?? monitor?.unpromised?.(memory) ?? null
    if (why !== null) this.gap ??= { reason: 'undecided', text: `${monitor?.name} cannot decide: ${why}` }
  }
}

const USE_NAMES = ['now', 'elapsed', 'random'] as const
const MAX_WAYS = 256

/** Clocks advance in multiples of this, so that more states are equal. */
const TICK = ms(100)

function timeBefore(move: Move, mover: Machine<LabTypes>): Micros {
  if (move.kind === 'request' || move.kind === 'restart') return TICK
  const timer = 'command' in move && move.command.type === 'fire' ? findTimer(mover, move.command.timer) : undefined
  return timer === undefined ? 0 : TICK * Math.ceil((timer.dueAt - timer.setAt) / TICK)
}
