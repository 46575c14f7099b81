import { must } from '../../base/assert.ts'
import type { Micros } from '../../base/units.ts'
import { canonical } from '../../check/plain.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import { clicksIn } from '../../features/what-if/actions.ts'
import { isPreparation } from '../../kernel/run.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { type MovedEvent, type Timed, withCommandsAt } from './event.ts'

/** Moves the commands of one click. The other commands stay at their times. */
export class MovedAction implements MovedEvent {
  readonly at: Micros
  readonly #commands: readonly Timed[]
  readonly #own: readonly Timed[]
  readonly #others: readonly Timed[]
  /** The commands that were impossible before the move. */
  readonly #refused: ReadonlySet<unknown>

  constructor(shown: Timeline, first: number) {
    const run = shown.run()
    const click = must(
      clicksIn(run).find((one) => one.first === first),
      'the action of a handle',
    )
    this.at = click.at
    this.#commands = run.commands
    this.#own = run.commands.slice(first, first + click.group.length)
    this.#others = run.commands.toSpliced(first, click.group.length)
    this.#refused = refusedIn(shown)
  }

  commandsAt(to: Micros): Timed[] {
    return to === this.at ? [...this.#commands] : withCommandsAt(this.#others, this.#own, to)
  }

  inspect(played: Timeline, to: Micros, outcome: readonly RunResult[]): readonly RunResult[] | null {
    const commands = this.commandsAt(to)
    const placeIn = (list: readonly Timed[], { command }: Timed) => list.findIndex((one) => one.command === command)
    const [was, is] = [this.#commands, commands].map((list) => placeIn(list, must(this.#own[0], 'a command')))
    const passed = this.#others.slice(Math.min(was ?? 0, is ?? 0), Math.max(was ?? 0, is ?? 0))
    const targets = new Set(this.#own.map(targetOf))
    if (passed.some((one) => isPreparation(one) || targets.has(targetOf(one)))) return null
    // The kernel knows the other dependencies: it refuses a restart before its crash. A lost edit is taken back instead.
    const refused = refusedIn(played)
    const isNewlyRefused = ({ command }: Timed) => refused.has(command) && !this.#refused.has(command)
    if ([...this.#own, ...passed].some(isNewlyRefused)) return null
    const request = played.ledger.ownRequests().find(({ call, client }) => call === to && this.#asks(client))
    return outcome.filter(({ subject, at }) =>
      subject?.type === 'operation' ? subject.id === request?.id : at === to && subject?.type === 'event',
    )
  }

  #asks(client: string): boolean {
    return this.#own.some(({ command }) => command.type === 'invoke' && command.client === client)
  }
}

/** The commands that a played run has refused. */
function refusedIn(played: Timeline): ReadonlySet<unknown> {
  const { commands } = played.run()
  return new Set(played.chronicle.refusals.map(({ index }) => commands[index]?.command))
}

/** Commands with the same target keep their order, such as the requests of one client, or two changes of one clock. */
function targetOf({ command }: Timed): string {
  const { process, client, link } = command as Record<string, unknown>
  return canonical([command.type, process ?? client ?? link ?? null])
}
