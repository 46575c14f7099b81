import type { Command } from '../../../kernel/command.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { Pair } from '../../../files/comparison/comparison.ts'
import type { ProcessView } from '../../../features/narration/world-view.ts'
import { readScriptCommand } from '../../../features/script/script-command.ts'
import { isWaiting, type SideShown } from './sides-state.ts'

/** A request in scenario syntax: `{ read: 'x' }`. */
export type Request = { read: string } | { write: string }

export const processesOf = ({ frame }: SideShown): readonly ProcessView[] => frame?.world.processes ?? []

/** One side's command for a request to this server, or why its lab has none. */
export function requestOf(
  { lab: { engine }, run }: SideShown,
  what: Request,
  via: ProcessId,
  client: ProcessId,
): Command<LabTypes> | string {
  const world = new Simulation<LabTypes>(engine, { setup: run.setup, commands: [] })
  const read = readScriptCommand(engine, { ...what, via, client }, world)
  return read.ok ? read.value : read.error
}

/** An idle client that both labs have, preferably the one beside the server. Null if all are busy. */
export function freeClient(sides: Pair<SideShown>, via: ProcessId, at: number): ProcessId | null {
  const [a, b] = sides.map((side) => processesOf(side).filter(({ role }) => role === 'client'))
  const common = (a ?? []).filter(({ id }) => b?.some((other) => other.id === id))
  const isBusy = (id: ProcessId, { operations }: SideShown) => {
    const own = operations.filter(({ client }) => client === id)
    return isWaiting(own, at)
  }
  const free = common.filter(({ id }) => !sides.some((side) => isBusy(id, side)))
  return (free.find(({ beside }) => beside === via) ?? free[0])?.id ?? null
}
