import { hueColor, hueInk, hueSoft } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
import type { Point } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { GeneralsConfig, Value } from '../../protocol/config.ts'
import { orderFor } from '../../protocol/traitor.ts'
import type { GeneralsView, PersonView } from '../../view-model/view-types.ts'
import { listeners } from '../actions.ts'
import { lie } from '../lie.ts'
import { hueOfOrder } from './Figure.tsx'
import { columnX, type Grid } from './plan.ts'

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

/** Where a traitor's switches are. A commander's are beside it or on its paths, a lieutenant's in place of its letters. */
function placesOf(
  grid: Grid,
  column: number,
  count: number,
): { at(i: number): Point; width: number; height: number; hasNames: boolean } | null {
  const { slots, commanderSize, commanderY, isShort, narrow } = grid
  if (column < 0 && slots !== 'row')
    return {
      at: (i) => ({ x: columnX(grid, i), y: grid.orderY }),
      width: Math.min(208, grid.step - 8),
      height: isShort ? 32 : 44,
      hasNames: false,
    }
  if (column < 0) {
    const pitch = Math.min(39, commanderY / 4.3)
    const x = grid.width / 2 + commanderSize * 0.36 + (isShort ? 280 : 330)
    return {
      at: (i) => ({ x, y: (isShort ? 22 : 36) + (i + 0.5) * pitch }),
      width: isShort ? 170 : 184,
      height: pitch - 5,
      hasNames: true,
    }
  }
  const pitch = Math.min(42, (grid.cardHeight + (slots === 'row' ? 8 : -2)) / count)
  // Too many for the stage. The panel *Liars* has them all.
  if (pitch < 26 || grid.step < 100) return null
  const at = (i: number) => ({ x: columnX(grid, column) + (narrow ? 13 : 24), y: grid.cardY - 4 + (i + 0.5) * pitch })
  return { at, width: Math.min(184, grid.cardWidth - (narrow ? 28 : 56)), height: pitch - 3, hasNames: true }
}

/** A traitor's order to each receiver, as switches. */
export function Lies(props: Props & { grid: Grid; liar: PersonView }) {
  const { view, grid, liar } = props
  const all = listeners(view, liar.id)
  const places = placesOf(grid, view.people.indexOf(liar) - 1, all.length)
  if (places === null) return null
  const { at, hasNames, ...size } = places
  return (
    <Marks label={`What ${liar.id} says to whom`} ids={all.map((id) => `tell-${liar.id}-${id}`)}>
      {liar.role === 'commander' && hasNames && (
        <text
          className="note end"
          x={at(0).x + size.width / 2 - 6}
          y={at(0).y - size.height / 2 - 8}
          style={{ fontSize: grid.isShort ? 14 : 16 }}
        >
          C’s orders (click to change)
        </text>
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
            <Switch {...size} said={said} />
            {hasNames && (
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

function Switch({ width, height, said }: { width: number; height: number; said: Value | null }) {
  const box = { x: -width / 2, y: -height / 2, width, height, rx: Math.min(width, height) / 2 }
  const fill = hueColor(hueOfOrder(said))
  const ink = hueInk(hueOfOrder(said))
  if (width < 170)
    return (
      <>
        <rect {...box} style={{ fill }} />
        <text className="title mid" y={5} style={{ fill: ink, fontSize: width > 100 ? 16 : 14 }}>
          {width > 80 ? `${said ?? 'silent'} ⇄` : (said?.[0]?.toUpperCase() ?? '–')}
        </text>
      </>
    )
  return (
    <>
      <rect {...box} className="card" />
      {said !== null && (
        <Move x={said === 'attack' ? 4 - width / 2 : 0} y={4 - height / 2}>
          <rect
            width={width / 2 - 4}
            height={height - 8}
            rx={height / 2 - 4}
            style={{ fill: hueSoft(hueOfOrder(said)), stroke: fill, strokeWidth: 1.5 }}
          />
        </Move>
      )}
      {(['attack', 'retreat'] as const).map((value, i) => (
        <text
          key={value}
          className={value === said ? 'title mid' : 'note mid'}
          x={(i - 0.5) * (width / 2 - 4)}
          y={5}
          style={{ fontSize: height > 30 ? 16 : 14 }}
        >
          {value}
        </text>
      ))}
    </>
  )
}
