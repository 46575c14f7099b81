import { getOrInsert, type Seen, shorten, shownBy, type Window, type World } from '../../../kit/index.ts'
import { brief } from '../../../kit/maelstrom.ts'
import { monitors } from '../checks/monitors.ts'
import { messageText } from '../protocol/messages.ts'
import type { Line } from '../protocol/state.ts'
import type { Maelstrom } from '../types.ts'
import type { LineView, MaelstromView, StateView } from './view-types.ts'

/** Bodies can be long, and most lines stay for many frames. */
const views = new WeakMap<Line, LineView>()

function viewOf(line: Line): LineView {
  return getOrInsert(views, line, () => ({ ...line, body: shorten(line.body, 500), text: messageText(line) }))
}

const STATES_SHOWN = 4
/** The key that a node writes to catch up. */
export const SPARE = 'spare'

/** The latest states of seq-kv, if it has a single key besides the spare one. */
function statesOf(world: World<Maelstrom>): StateView[] | null {
  const state = world.has('seq-kv') ? world.state('seq-kv') : null
  const [only, second] = state?.kind === 'service' ? [...state.stores[0]].filter(([key]) => key !== `"${SPARE}"`) : []
  if (state?.kind !== 'service' || only === undefined || second !== undefined) return null
  const [key, newest] = only
  // A write of the spare key leaves this key as it is, so it begins no new state here.
  const firstWrite = state.count - state.replaced.length
  const own = state.replaced.flatMap((write, i) => (write.key === key ? { ...write, after: firstWrite + i } : []))
  const states = [...own, { value: newest, after: state.count }]
  const stateOf = (id: string) => states.find(({ after }) => (state.seen.get(id) ?? Infinity) <= after)
  return states.slice(-STATES_SHOWN).map((one) => ({
    text: one.value === undefined ? 'no key' : `${key.replaceAll('"', '')} = ${brief(one.value)}`,
    value: one.value ?? null,
    seenBy: world.ids('server').filter((id) => stateOf(id) === one),
  }))
}

export function observe(world: World<Maelstrom>, _window: Window, past?: Pick<Seen, 'shown'>): MaelstromView {
  const nodes = world.ids('server').map((id) => {
    const state = world.state(id)
    const { lines, log } = state?.kind === 'node' ? state : { lines: [], log: [] }
    return { id, lines: lines.map(viewOf), log }
  })
  const services = world.ids('service').map((id) => {
    const state = world.state(id)
    return { id, requests: state?.kind === 'service' ? state.requests : 0 }
  })
  const isSmall = nodes.length <= 2 && services.every(({ id, requests }) => id === 'seq-kv' || requests === 0)
  const blames = monitors.flatMap((monitor) => shownBy(past, monitor) ?? [])
  const blamed = blames.toSorted((a, b) => a.seq - b.seq)[0]?.node ?? null
  return { workload: world.config.workload, nodes, services, blamed, states: isSmall ? statesOf(world) : null }
}
