import { type ProcessId, sidesOf, who, type WorldView } from '../../../../kit/index.ts'
import { type Box, Heal, Mark, pathOf, type Point, type Route, useIsFreePlay, useScene } from '../../../../ui/index.ts'

interface Cut {
  world: WorldView
  /** A process on the side that healing joins to all others. */
  of: ProcessId
}

function useHealing({ world, of }: Cut) {
  const { dispatch } = useScene()
  const hostOf = (id: ProcessId) => world.processes.find((one) => one.id === id)?.beside ?? id
  const sides = sidesOf(world)
  const side = (sides.length > 1 && sides.find((one) => one.includes(hostOf(of)))) || [hostOf(of)]
  const links = world.cuts.filter(({ from, to }) => side.includes(hostOf(from)) || side.includes(hostOf(to)))
  return { name: `Heal the cut around ${who(of)}`, onHeal: () => dispatch({ type: 'mend', links }) }
}

/** *Heal* for a mark that is fenced in. A lesson has only the fence. */
export function HealAt({ at, ...cut }: Cut & { at: Point }) {
  const healing = useHealing(cut)
  return useIsFreePlay() && <Heal at={at} {...healing} />
}

/** A cut link between a client and a broker: dotted, with a cross that heals it. */
export function CutLink({ route, ...cut }: Cut & { route: Route }) {
  const { name, onHeal } = useHealing(cut)
  return (
    <g className="cut-link">
      <path d={pathOf(route)} />
      <Mark id={name} className="cut-label" label={name} at={route(0.5)} onPress={onHeal}>
        <title>{name}</title>
        <circle r={12} />
        <path d="M-4 -4 4 4M4 -4 -4 4" />
      </Mark>
    </g>
  )
}

/** Red dots around a mark that is on the smaller side of a cut. */
export const Fence = ({ x, y, width, height }: Box) => (
  <rect className="cut-dots" x={x - 4} y={y - 4} width={width + 8} height={height + 8} rx={18} />
)
