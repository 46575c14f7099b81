import type { Micros } from '../../base/units.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { MovedCommands } from '../../features/move/strip.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes, World } from '../../kernel/types.ts'
import { seek, type Work } from '../pace/work.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { carriedBy } from './carried.ts'
import type { Timed } from './event.ts'

/** A command that names a message, such as one that drops it. */
type Edit = Extract<Command<LabTypes>, { type: 'message' }>

/** What the messages of each edit carry just before it. */
type Contents = Map<Command<LabTypes>, string>

const SLICE = 1_000

/**
 * Plays moved runs beside the one on screen. It begins at a checkpoint of its own just before the drawn stretch of time,
 * so a move costs the same however long the run has been.
 */
export class MoveRehearsal {
  /** The moved run that was played last. */
  readonly timeline: Timeline
  readonly #commands: readonly Timed[]
  readonly #startsAt: Micros
  #unmoved: Contents | undefined

  /** @param start A timeline without a script, at a moment before any move. */
  constructor(start: Timeline) {
    this.timeline = start.copy()
    this.#commands = start.run().commands
    this.#startsAt = start.moment.at
  }

  /** Plays these commands up to `end`. */
  *play(moved: readonly Timed[], end: Micros): Work<void> {
    const { commands } = yield* this.withoutLostEdits(moved, end)
    this.timeline.rewrite(commands)
    yield* seek(this.timeline, end)
    yield SLICE
  }

  /** Takes back each edit up to `end` whose message is gone, or carries something else. */
  *withoutLostEdits(moved: readonly Timed[], end = Infinity): Work<MovedCommands> {
    const unmoved = (this.#unmoved ??= yield* this.#contentsIn(this.#commands, Infinity))
    const takenBack: Micros[] = []
    for (let commands = moved; ;) {
      const contents: Contents = unmoved.size === 0 ? unmoved : yield* this.#contentsIn(commands, end)
      const lost = commands.find(
        ({ command }) =>
          contents.has(command) && unmoved.has(command) && contents.get(command) !== unmoved.get(command),
      )
      if (lost === undefined) return { commands, takenBack }
      takenBack.push(lost.at)
      commands = commands.filter((one) => one !== lost)
    }
  }

  *#contentsIn(commands: readonly Timed[], end: Micros): Work<Contents> {
    const contents: Contents = new Map()
    const last = commands.findLastIndex(({ at, command }) => command.type === 'message' && at <= end)
    this.timeline.rewrite(commands)
    const sim = this.timeline.replayFrom(this.#startsAt)
    while (sim.commandsDone <= last) {
      const { at, command } = commands[sim.commandsDone] as Timed
      if (command.type === 'message' && sim.nextAt() >= at)
        contents.set(command, contentsOf(this.timeline.lab, command, sim))
      sim.step()
      if (sim.steps % SLICE === 0) yield SLICE
    }
    return contents
  }
}

function contentsOf(lab: AnyLab, { id, do: what }: Edit, world: World<LabTypes>): string {
  const ids = typeof what === 'object' && 'before' in what ? [id, what.before] : [id]
  const flights = world.flights()
  return ids
    .map((one) => flights.flatMap((flight) => (flight.id === one ? carriedBy(lab, flight.message) : [])))
    .join('\n')
}
