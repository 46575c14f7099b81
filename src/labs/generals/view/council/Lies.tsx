import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Point } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { Size } from '../../../../ui/use-size.ts'
import type { GeneralsConfig, Value } from '../../protocol/config.ts'
import { orderFor } from '../../protocol/traitor.ts'
import type { GeneralsView, PersonView } from '../../view-model/view-types.ts'
import { listeners } from '../actions.ts'
import { lie } from '../lie.ts'
import { hueOfOrder } from './Figure.tsx'
import { columnX, type Grid, letterSize, orderRoute, slotX } from './plan.ts'
import { Letter } from './Reports.tsx'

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

/** Where a traitor's switches are. A commander's lie on its paths, a lieutenant's in place of its letters. */
function placesOf(grid: Grid, column: number, count: number): (Size & { at(i: number): Point }) | null {
  const { slots, isShort, narrow, step, cardY, cardHeight } = grid
  if (column < 0 && slots === 'row')
    return { at: (i) => orderRoute(grid, i)(0.62), width: 112, height: isShort ? 26 : 34 }
  if (column < 0)
    return {
      at: (i) => ({ x: columnX(grid, i), y: grid.orderY }),
      width: Math.min(130, step - 8),
      height: isShort ? 32 : 44,
    }
  if (slots === 'row') {
    const at = (i: number) => ({
      x: columnX(grid, column) + slotX(grid, i < column ? i : i + 1),
      y: cardY + cardHeight / 2,
    })
    return { at, ...letterSize(grid) }
  }
  const pitch = Math.min(42, (cardHeight - 2) / count)
  // Too many for the stage. The panel *Liars* has them all.
  if (pitch < 26 || step < 100) return null
  const at = (i: number) => ({ x: columnX(grid, column) + (narrow ? 13 : 24), y: cardY - 4 + (i + 0.5) * pitch })
  return { at, width: Math.min(130, grid.cardWidth - (narrow ? 28 : 56)), height: pitch - 3 }
}

/** A traitor's order to each receiver, as switches. */
export function Lies(props: Props & { grid: Grid; liar: PersonView }) {
  const { view, grid, liar } = props
  const all = listeners(view, liar.id)
  const column = view.people.indexOf(liar) - 1
  const places = placesOf(grid, column, all.length)
  if (places === null) return null
  const { at, ...size } = places
  const isLetter = column >= 0 && grid.slots === 'row'
  const heard = view.council?.lieutenants[column]?.reports.find(({ from }) => from === 'C')?.value ?? null
  return (
    <Marks label={`What ${liar.id} says to whom`} ids={all.map((id) => `tell-${liar.id}-${id}`)}>
      {isLetter && heard !== null && (
        <g transform={`translate(${columnX(grid, column) + slotX(grid, column)} ${at(0).y})`}>
          <Letter {...size} heading="from C" value={heard} isOriginal />
        </g>
      )}
      {all.map((id, i) => {
        const said = wordOf(props, liar, id)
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
            <Switch {...size} said={said} heading={isLetter ? `to ${id}` : null} />
            {column >= 0 && !isLetter && (
              <text className="title end" x={-size.width / 2 - 6} y={5} style={{ fontSize: grid.narrow ? 13 : 16 }}>
                {grid.narrow ? id : `to ${id}`}
              </text>
            )}
          </Mark>
        )
      })}
    </Marks>
  )
}

function Switch({ width, height, said, heading }: Size & { said: Value | null; heading: string | null }) {
  const box = { x: -width / 2, y: -height / 2, width, height, rx: heading === null ? Math.min(width, height) / 2 : 12 }
  const fontSize = width > 100 && height > 30 ? 17 : 14
  return (
    <>
      <rect {...box} style={{ fill: 'var(--panel)' }} stroke={hueColor(hueOfOrder(said))} strokeWidth={2.5} />
      {heading !== null && (
        <text className="mid" y={-height * 0.11} style={{ fontSize: fontSize > 14 ? 16 : 14 }}>
          {heading}
        </text>
      )}
      <text className="title mid" y={heading === null ? fontSize * 0.35 : height * 0.29} style={{ fontSize }}>
        {width > 70 ? `${said ?? 'silent'} ⇄` : (said?.[0]?.toUpperCase() ?? '–')}
      </text>
    </>
  )
}
