import { type Draw, type Env, type Process, type StandIns, Unreadable } from '../../../kit/index.ts'
import {
  DRAW_USES,
  type Failure,
  type ProgramMessage,
  type ProgramOutline,
  type ProgramState,
  type RunningProgram,
} from '../../../kit/programs.ts'
import type { DrawingEnv, RandomCall } from '../protocol/server-host.ts'
import { savedIn } from '../protocol/server.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Workbench } from '../types.ts'
import { drawOf } from './draws.ts'

type Server = Process<Workbench, ServerState>

/**
 * Servers that run each handler once for each state and input, and afterwards repeat its effects. A search meets the
 * same state of one server in thousands of states of the cluster, and a sandbox is slow.
 */
export function standIns(): StandIns<Workbench> {
  const draws: Draw[] = []
  return {
    takeDraws: () => draws.splice(0),
    replace(real, state) {
      const process = new StandIn(real as Server, draws)
      return { process, state: state?.kind === 'server' ? { ...process.intern(state) } : null }
    },
  }
}

type Read = RandomCall | 'now'
const EFFECTS = ['send', 'setTimer', 'cancelTimer', 'persist', 'note', 'exit'] as const
type Effect = readonly [name: (typeof EFFECTS)[number], given: unknown[]]

/** What a handler did. It branches at each clock reading and random number. */
type Behaviour = { read: Read; byResult: Map<unknown, Behaviour> } | Outcome
interface Outcome {
  state: ServerState
  effects: readonly Effect[]
}

/** After this many handlers, a server forgets them all. */
const MAX_REMEMBERED = 30_000

class StandIn implements Server {
  readonly #real: Server
  readonly #draws: Draw[]
  readonly #states = new Map<string, ServerState>()
  readonly #behaviours = new Map<ProgramState | null, Map<unknown, Behaviour>>()
  #runs = 0

  constructor(real: Server, draws: Draw[]) {
    this.#real = real
    this.#draws = draws
  }

  start(durable: Workbench['durable'] | null, env: Env<Workbench>): ServerState {
    return { ...this.#play(null, savedIn(durable), env, (recorder) => this.#real.start(durable, recorder)) }
  }

  receive(server: ServerState, from: string, message: ProgramMessage, env: Env<Workbench>): void {
    this.#handle(server, inputOf(from, message), env, (real, recorder) =>
      this.#real.receive(real, from, message, recorder),
    )
  }

  expire(server: ServerState, timer: string, env: Env<Workbench>): void {
    this.#handle(server, ` ${timer}`, env, (real, recorder) => this.#real.expire(real, timer, recorder))
  }

  synced(server: ServerState, write: number, env: Env<Workbench>): void {
    this.#handle(server, '', env, (real, recorder) => this.#real.synced?.(real, write, recorder))
  }

  copy(server: ServerState): ServerState {
    return { ...server }
  }

  /** The one stand-in for all states that equal this one. */
  intern(real: ServerState): ServerState {
    if (real.program === null || real.self === null) return real
    const key = real.program.key(real.self)
    if (typeof key !== 'string') throw new Unreadable(key.why)
    const known = this.#states.get(key)
    if (known !== undefined) return known
    const self = new KnownState(real, real.program, real.self, key)
    const state = { ...real, self, program: self as Partial<RunningProgram> as RunningProgram }
    this.#states.set(key, state)
    return state
  }

  #handle(
    server: ServerState,
    input: string,
    env: Env<Workbench>,
    handler: (real: ServerState, recorder: DrawingEnv) => void,
  ): void {
    const known = server.self
    if (!(known instanceof KnownState)) return
    const next = this.#play(known, input, env, (recorder) => {
      const real = this.#real.copy(known.real)
      handler(real, recorder)
      return real
    })
    server.program = next.program
    server.self = next.self
  }

  #play(
    self: ProgramState | null,
    input: unknown,
    env: Env<Workbench>,
    run: (recorder: DrawingEnv) => ServerState,
  ): ServerState {
    let table = this.#behaviours.get(self) ?? new Map<unknown, Behaviour>()
    if (table.size === 0) this.#behaviours.set(self, table)
    let place = input
    const follow = (read: Read, byResult: typeof table): number => {
      const value = this.#read(read, env)
      table = byResult
      place = read === 'now' ? value : Math.floor(value * read.n)
      return value
    }
    const values: number[] = []
    let found = table.get(place)
    for (; found !== undefined && 'read' in found; found = table.get(place))
      values.push(follow(found.read, found.byResult))
    if (found === undefined) {
      found = this.#record(env, run, (read) => {
        if (values.length > 0) return values.shift() as number
        const byResult = new Map<unknown, Behaviour>()
        table.set(place, { read, byResult })
        return follow(read, byResult)
      })
      table.set(place, found)
    }
    for (const [name, given] of found.effects) (env[name] as (...given: unknown[]) => void)(...given)
    return found.state
  }

  #read(read: Read, env: Env<Workbench>): number {
    if (read === 'now') return env.now()
    const value = env.random()
    this.#draws.push(drawOf(read, value))
    return read.use === DRAW_USES.timer ? 0.5 : value
  }

  #record(env: Env<Workbench>, run: (recorder: DrawingEnv) => ServerState, read: (what: Read) => number): Outcome {
    if (++this.#runs % MAX_REMEMBERED === 0) {
      this.#states.clear()
      this.#behaviours.clear()
    }
    const effects: Effect[] = []
    const recorder: Partial<DrawingEnv> = {
      self: env.self,
      config: env.config,
      labVersion: env.labVersion,
      peers: (role) => env.peers(role),
      elapsed: () => env.elapsed(),
      now: () => read('now'),
      draw: read,
    }
    for (const name of EFFECTS) recorder[name] = (...given: unknown[]) => effects.push([name, given])
    return { state: this.intern(run(recorder as DrawingEnv)), effects }
  }
}

const inputs = new WeakMap<ProgramMessage, { from: string; text: string }>()

function inputOf(from: string, message: ProgramMessage): string {
  let input = inputs.get(message)
  if (input?.from !== from) inputs.set(message, (input = { from, text: from + JSON.stringify(message) }))
  return input.text
}

/** A state that never changes. Monitors read it in place of both the program and its state. */
class KnownState implements Partial<RunningProgram> {
  static #count = 0
  readonly real: ServerState
  readonly #number = KnownState.#count++
  readonly #program: RunningProgram
  readonly #self: ProgramState
  readonly #key: string
  readonly #looks = new Map<string, string>()
  readonly #judged = new Map<string, Failure | null>()
  #lastLook: { names: readonly string[]; from: number; json: string } | null = null

  constructor(real: ServerState, program: RunningProgram, self: ProgramState, key: string) {
    this.real = real
    this.#program = program
    this.#self = self
    this.#key = key
  }

  key(): string {
    return this.#key
  }

  outline(): ProgramOutline {
    return this.#program.outline()
  }

  fields(): string {
    return this.#program.fields(this.#self)
  }

  look(_self: ProgramState, names: readonly string[], from: number): string {
    if (this.#lastLook?.names === names && this.#lastLook.from === from) return this.#lastLook.json
    const question = `${from} ${names.join(' ')}`
    const json = this.#looks.get(question) ?? this.#program.look(this.#self, names, from)
    this.#looks.set(question, json)
    this.#lastLook = { names, from, json }
    return json
  }

  judge(states: Parameters<RunningProgram['judge']>[0]): Failure | null {
    const known = states as readonly (readonly [string, KnownState])[]
    const question = known.map(([, state]) => state.#number).join()
    if (!this.#judged.has(question))
      this.#judged.set(question, this.#program.judge(known.map(([id, state]) => [id, state.#self])))
    return this.#judged.get(question) ?? null
  }
}
