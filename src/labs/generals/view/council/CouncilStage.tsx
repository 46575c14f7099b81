import { range } from 'd3'
import { hueInk } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import type { Value } from '../../protocol/config.ts'
import type { CouncilView, GeneralsView, LieutenantView, PersonView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Field, Officer, Paths } from './Field.tsx'
import { Lies, wordOf } from './Lies.tsx'
import { columnX, type Grid, planCouncil } from './plan.ts'
import { Reports, scoreOf, Word } from './Reports.tsx'

const look: LookOf = ({ payload, hue }) => ({ text: payload ?? undefined, ink: hueInk(hue) })
const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 860, height: 370 })
const noIsland = () => null

/** Round 1 goes from the commander to the lieutenants, and round 2 from each lieutenant to the others. */
export function CouncilStage(props: LabProps<GeneralsView> & { council: CouncilView }) {
  const { view, council, selected } = props
  const [commander, ...lieutenants] = view.people as readonly [PersonView, ...PersonView[]]
  const isSigned = view.problem === 'signed'
  const orders = ordersOf(props, council, commander)
  const j = focusOf(lieutenants, orders, selected)
  const focus = council.lieutenants[j]
  const reports = reportsOf(council, lieutenants, orders, j)
  const thought = focus === undefined || isSigned || lieutenants[j]?.status !== 'up' ? null : thoughtOf(focus)
  return (
    <Scene
      {...props}
      label="The commander and the lieutenants"
      className="generals generals-amber generals-council"
      plan={planCouncil}
      least={least}
      message={look}
      island={noIsland}
      under={({ grid }) => (
        <>
          <Field grid={grid} />
          <Paths {...{ grid, orders, reports }} />
        </>
      )}
    >
      {({ grid }) => (
        <>
          <Officers {...{ grid, view, council }} />
          {commander.traitor === null && grid.slots !== 'row' && <Orders grid={grid} orders={orders} />}
          {council.lieutenants.map(
            (of, i) =>
              lieutenants[i]?.traitor === null && (
                <Reports
                  key={of.id}
                  grid={grid}
                  column={i}
                  of={of}
                  isSigned={isSigned}
                  liars={reports.flatMap((one) => (one.isLie && one.j === i ? (lieutenants[one.i]?.id ?? []) : []))}
                />
              ),
          )}
          {view.people.map(
            (liar) => hasSwitches(props, grid, liar) && <Lies key={liar.id} {...props} grid={grid} liar={liar} />,
          )}
          {thought !== null && <Thought grid={grid} column={j} text={thought} />}
          {(grid.slots !== 'row' || commander.traitor === null) && <Verdict grid={grid} outcome={council.outcome} />}
        </>
      )}
    </Scene>
  )
}

/** A switch on a commander's arrow starts the run again, so it waits for the outcome. In a challenge it acts at once. */
const hasSwitches = ({ view, begin }: LabProps<GeneralsView>, grid: Grid, { traitor, role }: PersonView): boolean =>
  traitor !== null &&
  (role !== 'commander' || grid.slots !== 'row' || begin === undefined || view.council?.outcome !== null)

function Officers({ grid, view, council }: { grid: Grid; view: GeneralsView; council: CouncilView }) {
  return view.people.map(({ id, role, status, traitor }, i) => {
    const of = traitor === null ? council.lieutenants[i - 1] : undefined
    const [does, score] = of?.decided ? [of.decided, scoreOf(of, view.problem === 'signed')] : [null, '']
    return <Officer key={id} {...{ grid, id, role, status, traitor, does, score }} label={describe(view, id)} />
  })
}

/** The commander's order to each lieutenant, once it has arrived. */
const ordersOf = (props: LabProps<GeneralsView>, { lieutenants, told }: CouncilView, commander: PersonView) =>
  lieutenants.map(({ id, reports }) => {
    const hasArrived =
      props.view.problem === 'signed'
        ? reports.length > 0
        : told.some(({ from, to }) => from === commander.id && to === id)
    return hasArrived ? wordOf(props, commander, id) : null
  })

/** A loyal commander's orders, on their paths. */
function Orders({ grid, orders }: { grid: Grid; orders: readonly (Value | null)[] }) {
  return range(grid.count).map((i) => (
    <g key={i} transform={`translate(${columnX(grid, i)} ${grid.orderY})`}>
      <Word
        width={Math.min(104, grid.step - 6)}
        height={grid.isShort ? 28 : 38}
        value={orders[i] ?? null}
        text={orders[i]?.slice(0, grid.step > 70 ? 9 : 1) ?? ''}
      />
    </g>
  ))
}

/** The column whose reports get arrows: the selected lieutenant's, or that of one with an order of its own. */
function focusOf(
  lieutenants: readonly PersonView[],
  orders: readonly (string | null)[],
  selected: string | null,
): number {
  const loyal = lieutenants.flatMap(({ traitor }, i) => (traitor === null ? [i] : []))
  const isAlone = (i: number) => orders.filter((order) => order === orders[i]).length === 1
  return loyal.find((i) => lieutenants[i]?.id === selected) ?? loyal.find(isAlone) ?? loyal[0] ?? -1
}

/** The reports that get an arrow: a few traitors', or else those to the lieutenant in focus. */
function reportsOf(
  { told }: CouncilView,
  lieutenants: readonly PersonView[],
  orders: readonly (Value | null)[],
  focus: number,
) {
  const all = lieutenants.flatMap(({ id, traitor }, i) =>
    lieutenants.flatMap((receiver, j) => {
      const value = told.find(({ from, to }) => from === id && to === receiver.id)?.value
      if (value === undefined || receiver.traitor !== null) return []
      return [{ i, j, value, isTraitor: traitor !== null, isLie: traitor !== null && value !== orders[i] }]
    }),
  )
  const hasTraitor = all.some(({ isTraitor }) => isTraitor)
  return lieutenants.length > 6
    ? []
    : all.filter(({ j, isTraitor }) => (hasTraitor && lieutenants.length <= 3 ? isTraitor : j === focus))
}

function thoughtOf({ reports, decided }: LieutenantView): string | null {
  const own = reports.find(({ from }) => from === 'C')?.value ?? null
  const count = (order: string) => reports.filter(({ value }) => value === order).length
  if (own === null) return null
  if (count('attack') === count('retreat') && reports.every(({ value }) => value !== null))
    return 'A tie. I cannot\ntell who lies.'
  if (decided !== null) return decided === own ? `Most letters\nsay ${own}.` : `I am outvoted,\nso I ${decided}.`
  if (count('attack') > 0 && count('retreat') > 0) return 'These differ.\nSomebody lies!'
  return count(own) > 1 ? 'These match.' : `Were the others\ntold to ${own}?`
}

/** The thought of the lieutenant in focus. It needs a wide stage. */
function Thought({ grid, column, text }: { grid: Grid; column: number; text: string }) {
  const { width, height, size, step, lieutenantY } = grid
  if (step < 300) return null
  return (
    <Bubble
      to={{ x: columnX(grid, column) + size * 0.56, y: lieutenantY - size * 0.76 }}
      side="right"
      shift={-size * 0.1}
      size={size > 125 ? 18 : 14}
      within={{ x: 0, y: 4, width: width - 8, height }}
      text={text}
    />
  )
}

/** Whether the loyal lieutenants have kept the rules. */
const Verdict = memoByValue(function Verdict({ grid, outcome }: { grid: Grid; outcome: CouncilView['outcome'] }) {
  const style = { fill: outcome?.good ? 'var(--ok)' : 'var(--bad)', fontSize: grid.narrow || grid.isShort ? 15 : 18 }
  return (
    <Presence>
      {outcome !== null && (
        <Appear x={grid.width / 2} y={grid.height - (grid.slots === 'row' || grid.isShort ? 6 : 14)}>
          <text className="title mid" style={style}>
            {outcome.good ? '✓ All loyal lieutenants agree' : `✕ ${outcome.says}`}
          </text>
        </Appear>
      )}
    </Presence>
  )
})
