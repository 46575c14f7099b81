import { type ControlContext, type Effect, ms } from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import { act } from '../act.ts'
import { hashedPlace, notePlaces, plainPlace } from '../shares.ts'
import { standingOf } from '../standing.ts'
import type { KeyView, RingLabView } from '../view-types.ts'

/** The ring takes its shape first. Then the keys are written, and then the run is shown. */
const SHAPED = ms(1500)
const STOCKED = ms(1800)

/** The values that no other copy has replaced. */
function currentValues(key: KeyView, view: RingLabView): string[] {
  const copies = key.copies.map(({ versions }, i) => ({ server: `${i}`, versions, hintFor: null }))
  const current = copies.filter(({ server }) => standingOf({ ...key, copies }, server, view) !== 'behind')
  return [...new Set(current.flatMap(({ versions }) => valuesOf(versions)))]
}

/** Moves each server back to the position that it had without virtual nodes. */
const movesBack = (places: string, view: RingLabView, config: RingConfig) =>
  view.servers.flatMap(({ id, member }) => {
    const token = hashedPlace(id, config)
    const to = plainPlace(id, view, config, places)
    return to === token || member === 'left' ? [] : act(id, { type: 'moveToken', token, to })
  })

/** Virtual nodes open the tab that shows their effect. */
export const inputsWithTokens = (tokens: number, plainPlaces: string) => ({
  plainPlaces,
  record: tokens > 1 ? 'load' : undefined,
})

/** A new run with another number of virtual nodes. It has the same members, keys and values, and none of the faults. */
export function restocker(view: RingLabView, { world, inputs, playing }: ControlContext): (tokens: number) => Effect {
  const config = world.config as RingConfig
  const plainPlaces = notePlaces(view, config, inputs)
  const shape = [
    ...view.servers.flatMap(({ id, member }) => (member === 'left' ? act(id, { type: 'leave' }) : [])),
    ...world.processes.flatMap(({ id, beside }) =>
      beside === null ? [] : ({ type: 'move', process: id, beside } as const),
    ),
  ]
  const writes = view.keys
    .flatMap((key) => currentValues(key, view).map((value) => ({ type: 'put', key: key.key, value })))
    .map((operation) => ({ at: SHAPED, command: { type: 'invoke', client: 'c1', operation } as const }))
  return (tokens) => {
    const first = [...shape, ...(tokens === 1 ? movesBack(plainPlaces, view, config) : [])]
    const commands = [...first.map((command) => ({ at: ms(10), command })), ...writes]
    return {
      begin: { config: { tokens }, paused: !playing, prepared: { commands, from: STOCKED } },
      inputs: { ...inputsWithTokens(tokens, plainPlaces), replayed: 'restocked', replayedAt: `${STOCKED}` },
    }
  }
}
