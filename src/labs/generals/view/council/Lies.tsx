import { hueColor, hueInk } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Move } from '../../../../ui/motion/Move.tsx'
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

/** A traitor's order to each receiver, as switches. A commander's lie on its lines, a lieutenant's in place of its card. */
export function Lies(props: Props & { grid: Grid; liar: PersonView }) {
  const { view, grid, liar } = props
  const column = view.people.indexOf(liar) - 1
  const all = listeners(view, liar.id)
  const pitch = Math.min(52, (grid.cardHeight - 2) / all.length)
  // Too many for the stage. The panel *Liars* has them all.
  if (column >= 0 && (pitch < 26 || grid.step < 100)) return null
  const size =
    column < 0
      ? { width: Math.min(208, grid.step - 8), height: grid.isShort ? 32 : 44 }
      : { width: Math.min(208, grid.cardWidth - (grid.narrow ? 28 : 56)), height: Math.min(44, pitch - 3) }
  return (
    <Marks label={`What ${liar.id} says to whom`} ids={all.map((id) => `tell-${liar.id}-${id}`)}>
      {all.map((id, i) => {
        const said = wordOf(props, liar, id)
        const next = said === 'attack' ? 'retreat' : 'attack'
        const at =
          column < 0
            ? { x: columnX(grid, i), y: grid.orderY }
            : { x: columnX(grid, column) + (grid.narrow ? 13 : 24), y: grid.cardY + (i + 0.5) * pitch }
        return (
          <Mark
            key={id}
            id={`tell-${liar.id}-${id}`}
            at={at}
            className="generals-switch"
            label={`${liar.id} tells ${id}: ${said ?? 'nothing'}. Press to make it ${next}`}
            onPress={() => lie(props, liar.id, { plan: liar.traitor, lines: { ...liar.lines, [id]: next } })}
          >
            <Switch {...size} said={said} />
            {column >= 0 && (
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
          <rect width={width / 2 - 4} height={height - 8} rx={height / 2 - 4} style={{ fill }} />
        </Move>
      )}
      {(['attack', 'retreat'] as const).map((value, i) => (
        <text
          key={value}
          className={value === said ? 'title mid' : 'note mid'}
          x={(i - 0.5) * (width / 2 - 4)}
          y={6}
          style={{ fontSize: 17, fill: value === said ? ink : undefined }}
        >
          {value}
        </text>
      ))}
    </>
  )
}
