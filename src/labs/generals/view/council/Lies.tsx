import { hueColor, Label, type LabProps, Mark, Marks, Plate, type Point, type Size } from '../../../../ui/index.ts'
import type { GeneralsConfig, Value } from '../../protocol/config.ts'
import { orderFor } from '../../protocol/traitor.ts'
import type { GeneralsView, PersonView } from '../../view-model/view-types.ts'
import { lie, listeners } from '../actions.ts'
import { hueOfOrder } from '../figures/paint.ts'
import { Flip, hasMargin, Letter, letterSize } from './Letter.tsx'
import { boardX, type Grid, orderRoute, switchRow } from './layout.ts'

type Props = LabProps<GeneralsView>

/** The order that a general has given to another, or will give by its plan. Null if it stays silent. */
export function wordOf({ view, world }: Props, from: PersonView, to: string): Value | null {
  const told = (a: string | undefined, b: string) =>
    view.council?.told.find((one) => one.from === a && one.to === b)?.value
  const commander = view.people[0] as PersonView
  const { order } = world.config as GeneralsConfig
  const truth =
    from === commander ? order : (told(commander.id, from.id) ?? orderFor(commander, from.id, order) ?? 'retreat')
  return from.lines[to] ?? told(from.id, to) ?? orderFor(from, to, truth)
}

/** Where a traitor's switches are. A commander's lie on its arrows, a lieutenant's on its board. */
function placesOf(grid: Grid, column: number): (Size & { at(i: number): Point }) | null {
  const { step, scale, board } = grid
  if (column < 0) {
    const at = (i: number) => {
      const { x, y } = orderRoute(grid, i)(1)
      return { x, y: y - Math.max(28, 44 * scale) }
    }
    return { at, width: Math.min(scale > 0.85 ? 136 : 104, step - 6), height: scale > 0.85 ? 42 : 32 }
  }
  // Too many for the stage. The panel *Liars* has them all.
  if (board.isTally) return null
  const size = letterSize(grid)
  const height = size.height + switchRow(grid, 0).height - board.pitch
  return { at: (i) => ({ x: boardX(grid, column), y: switchRow(grid, i).y }), ...size, height }
}

/** A traitor's order to each receiver, as switches. */
export function Lies(props: Props & { grid: Grid; liar: PersonView }) {
  const { view, grid, liar } = props
  const all = listeners(view, liar.id)
  const column = view.people.indexOf(liar) - 1
  const places = placesOf(grid, column)
  if (places === null) return null
  const { at, ...size } = places
  const reach = grid.narrow && column < 0 ? 52 : size.height + 4
  const heard = view.council?.lieutenants[column]?.reports.find(({ from }) => from === 'C')?.value ?? null
  return (
    <Marks label={`What ${liar.id} says to whom`} ids={all.map((id) => `tell-${liar.id}-${id}`)}>
      {all.map((id, i) => {
        const said = wordOf(props, liar, id)
        const isLie = heard !== null && said !== null && said !== heard
        const isSealed = view.problem === 'signed' && heard !== null && said !== null
        const next = said === 'attack' ? 'retreat' : 'attack'
        return (
          <Mark
            key={id}
            id={`tell-${liar.id}-${id}`}
            at={at(i)}
            className="generals-switch"
            label={`${liar.id} tells ${id}: ${said ?? 'nothing'}. Press to make it ${next}`}
            onPress={() => lie(props, liar.id, { plan: liar.traitor, lines: { ...liar.lines, [id]: next } })}
          >
            <title>Click to change it</title>
            <rect x={-size.width / 2 - 2} y={-reach / 2} width={size.width + 4} height={reach} rx={8} />
            {column < 0 ? (
              <Toggle {...size} said={said} />
            ) : (
              <Letter
                {...size}
                value={said}
                heading={`tells ${id}`}
                name={grid.narrow ? `${id}:` : `→${id}`}
                isLie={isLie}
                signature={isSealed ? (isLie ? 'forged' : 'valid') : undefined}
                hasMargin={hasMargin(grid, column)}
                isSwitch
              />
            )}
          </Mark>
        )
      })}
    </Marks>
  )
}

function Toggle({ width, height, said }: Size & { said: Value | null }) {
  const hasWord = width > 84
  const text = hasWord ? (said ?? 'silent') : (said?.[0]?.toUpperCase() ?? '–')
  return (
    <g>
      <Plate {...{ width, height }} rx={height / 2} stroke={hueColor(hueOfOrder(said))} strokeWidth={2.5} />
      {hasWord && <Flip x={(height - width) / 2} r={height / 2 - 5} />}
      <Label text={text} x={hasWord ? height * 0.36 : 0} size={height > 40 ? 19 : 14} weight={700} />
    </g>
  )
}
