import { type Control, type ControlContext, newServer, newServersSide, who } from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { placeOfPosition, positionOf } from '../../protocol/store/positions.ts'
import { tokensFor } from '../../protocol/store/view.ts'
import { act } from '../act.ts'
import { sharesOf } from '../circle-view.ts'
import { middleOfWidestGap, positionProblem } from '../free-position.ts'
import type { RingLabView } from '../view-types.ts'

/** Servers closer together than this share of the ring would stand on each other. */
const CROWDED = 0.03

/** A newcomer stands at the typed position, or else at its hash. If that is crowded, or the ring lopsided, it halves the longest arc. */
function nextServer({ servers, coming, size, givenSize }: RingLabView, { world, inputs }: ControlContext) {
  const id = `n${1 + Math.max(0, ...servers.map((server) => Number(/^n(\d+)$/.exec(server.id)?.[1] ?? 0)))}`
  const join = { type: 'join', process: newServer(world, id), ...newServersSide(world) } as const
  const config = world.config as RingConfig
  if (coming === null || config.tokens > 1) return { id, commands: [join], position: null, problem: null }
  const [token = 0] = tokensFor(id, config)
  const hashed = positionOf(token, size)
  const taken = Array.from(coming.at, (place) => positionOf(place, size))
  const isCrowded = taken.some(
    (other) => Math.min(Math.abs(other - hashed), size - Math.abs(other - hashed)) < size * CROWDED,
  )
  const isLopsided = givenSize === undefined && Math.max(...sharesOf(coming, servers.length)) > 2 / servers.length
  const position = inputs['newcomer'] ?? `${isCrowded || isLopsided ? middleOfWidestGap(taken, size) : hashed}`
  const problem = positionProblem(position, size, taken)
  const move = act(id, { type: 'moveToken', token, to: placeOfPosition(Number(position), size) })
  return { id, position, problem, commands: problem !== null || Number(position) === hashed ? [join] : [join, move] }
}

export function addServer(view: RingLabView, context: ControlContext) {
  const { id, commands, problem } = nextServer(view, context)
  return {
    id: 'add-server',
    label: 'Add a server',
    title: `${who(id)} joins with an empty disk and takes over some keys`,
    commands,
    inputs: { newcomer: undefined, dismissed: undefined },
    disabled: problem,
  }
}

/** The same button, with a field for the position if a server has only one. */
export function addServerAt(view: RingLabView, context: ControlContext): Control {
  const button = addServer(view, context)
  const { id, position, problem } = nextServer(view, context)
  if (position === null) return button
  const field: Control = { type: 'field', id: 'newcomer', label: 'Position', value: position, problem }
  return {
    ...button,
    popover: {
      label: 'Place the new server',
      controls: [field, { ...button, label: `Add ${who(id)}`, primary: true }],
    },
  }
}
