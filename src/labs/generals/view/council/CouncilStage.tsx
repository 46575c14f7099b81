import { type Flying, sidesOf } from '../../../../kit/index.ts'
import {
  Appear,
  Bubble,
  Countdown,
  hueInk,
  Label,
  type LabProps,
  type Look,
  memoByValue,
  Presence,
  Scene,
  StagePart,
  useIsFreePlay,
  useLayout,
  useScene,
} from '../../../../ui/index.ts'
import type { GeneralsConfig, Value } from '../../protocol/config.ts'
import type { CouncilView, GeneralsView, LieutenantView, PersonView } from '../../view-model/view-types.ts'
import { describe } from '../../view-model/describe.ts'
import { Doubt } from '../figures/Doubt.tsx'
import { Warrior } from '../figures/Warrior.tsx'
import { Board } from './Board.tsx'
import { Field, Officer, Paths } from './Field.tsx'
import { Lies, wordOf } from './Lies.tsx'
import { type CouncilLayout, type Grid, layOutCouncil } from './layout.ts'
import { Rules } from './Rules.tsx'

const ENVELOPE = 'M-27 -18H27L0 2zM-28 -15 0 6 28 -15V18H-28z'
const look = ({ type, payload, hue }: Flying, { grid }: CouncilLayout): Look =>
  type === 'Say' && grid.step > 260 ? { icon: ENVELOPE } : { text: payload ?? undefined, ink: hueInk(hue) }

const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 860, height: 370 })

/** Round 1 goes from the commander to the lieutenants, and round 2 from each lieutenant to the others. */
export function CouncilStage(props: LabProps<GeneralsView> & { council: CouncilView }) {
  const { view, council, selected } = props
  const [commander, ...lieutenants] = view.people as readonly [PersonView, ...PersonView[]]
  const isSigned = view.problem === 'signed'
  const orders = ordersOf(props, council, commander)
  const j = focusOf(lieutenants, orders, selected)
  const focus = council.lieutenants[j]
  const reports = reportsOf(council, lieutenants, orders)
  const mail = mailOf(props, lieutenants)
  const isMailing = mail.length > 0
  const copies = isMailing
    ? mail.filter((one) => lieutenants.length <= 3 || one.j === j)
    : reports.filter((one) =>
        council.outcome === null ? one.j === j : one.isLie && (lieutenants.length <= 3 || one.j === j),
      )
  const thought = focus === undefined || isSigned || lieutenants[j]?.status !== 'up' ? null : thoughtOf(focus)
  const layout = useLayout(layOutCouncil, sidesOf(props.world))
  return (
    <Scene
      {...props}
      label="The commander and the lieutenants"
      className="generals generals-council"
      layout={layout}
      least={least}
      message={look}
      island="none"
      under={({ grid }) => (
        <>
          <Field grid={grid} />
          <Paths {...{ grid, orders, copies, isMailing }} />
        </>
      )}
    >
      {({ grid }) => (
        <>
          <Officers {...{ grid, view, council, orders }} />
          {council.lieutenants.map((of, column) => (
            <Board key={of.id} {...{ grid, column, of, isSigned }} isTraitor={lieutenants[column]?.traitor !== null} />
          ))}
          {view.people.map(
            (liar) => hasSwitches(props, liar) && <Lies key={liar.id} {...props} grid={grid} liar={liar} />,
          )}
          {thought !== null && !isMailing && (copies.length === 0 || thought === TIE) && (
            <StagePart name="thought">
              <Thought grid={grid} id={focus?.id ?? ''} text={thought} />
            </StagePart>
          )}
          <Round {...props} grid={grid} />
          <StagePart name="verdict">
            {grid.isBeside ? (
              <Rules grid={grid} {...factsOf(props)} />
            ) : (
              <Verdict grid={grid} outcome={council.outcome} isPromised={council.isPromised} />
            )}
          </StagePart>
        </>
      )}
    </Scene>
  )
}

/** In free play, the time until a missing letter counts as retreat. */
function Round({ world, grid }: LabProps<GeneralsView> & { grid: Grid }) {
  const timers = world.processes.flatMap(({ status, timers: own }) => (status === 'up' ? own : []))
  const timer = timers.find((one) => one.timer.startsWith('round'))
  if (!useIsFreePlay()) return null
  return <Countdown timer={timer} x={grid.narrow ? 52 : grid.width - 60} y={26} text={`${timer?.timer} ends`} />
}

/** What the two rules are judged on. */
function factsOf({ view: { people }, world, council }: LabProps<GeneralsView> & { council: CouncilView }) {
  const loyal = council.lieutenants.filter((_, i) => people[i + 1]?.traitor === null)
  return {
    loyal: loyal.length,
    decisions: council.outcome && loyal.flatMap(({ decided }) => decided ?? []),
    order: people[0]?.traitor === null ? (world.config as GeneralsConfig).order : null,
  }
}

/** A switch starts the run again, so it waits for the outcome. In a challenge it acts at once. */
const hasSwitches = ({ view, begin }: LabProps<GeneralsView>, { traitor }: PersonView): boolean =>
  traitor !== null && (begin === undefined || view.council?.outcome !== null)

function Officers(props: { grid: Grid; view: GeneralsView; council: CouncilView; orders: readonly (Value | null)[] }) {
  const { grid, view, council, orders } = props
  const strays = ({ decided }: LieutenantView, i: number) =>
    view.people[i + 1]?.traitor === null && decided !== null && orders[i] !== null && decided !== orders[i]
  return view.people.map(({ id, role, status, traitor }, i) => {
    const does = (traitor === null && council.lieutenants[i - 1]?.decided) || null
    const isBeaten = traitor === null && council.outcome?.good === false
    const isDisobeyed = isBeaten && council.lieutenants.some(strays)
    const looks = { does, isBeaten, isDisobeyed }
    return <Officer key={id} {...{ grid, id, role, status, traitor }} {...looks} label={describe(view, id)} />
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

/** The column of the lieutenant who speaks: the selected one, or one with an order of its own. */
function focusOf(
  lieutenants: readonly PersonView[],
  orders: readonly (string | null)[],
  selected: string | null,
): number {
  const loyal = lieutenants.flatMap(({ traitor }, i) => (traitor === null ? [i] : []))
  const isAlone = (i: number) => orders.filter((order) => order === orders[i]).length === 1
  return loyal.find((i) => lieutenants[i]?.id === selected) ?? loyal.find(isAlone) ?? loyal[0] ?? -1
}

/** The copies that loyal lieutenants have received, from column `i` to column `j`. */
function reportsOf({ told }: CouncilView, lieutenants: readonly PersonView[], orders: readonly (Value | null)[]) {
  return lieutenants.flatMap(({ id, traitor }, i) =>
    lieutenants.flatMap((receiver, j) => {
      const value = told.find(({ from, to }) => from === id && to === receiver.id)?.value
      if (value === undefined || receiver.traitor !== null) return []
      return [{ i, j, value, isLie: traitor !== null && value !== orders[i] }]
    }),
  )
}

/** The copies on their way, once for each pair. */
function mailOf({ world }: LabProps<GeneralsView>, lieutenants: readonly PersonView[]) {
  return lieutenants.flatMap((sender, i) =>
    lieutenants.flatMap(({ id }, j) => {
      const flight = world.flights.find(({ from, to }) => from === sender.id && to === id)
      return flight === undefined ? [] : [{ i, j, value: flight.label }]
    }),
  )
}

const TIE = 'Who lies?\nI cannot tell!'

function thoughtOf({ reports, decided }: LieutenantView): string | null {
  const own = reports.find(({ from }) => from === 'C')?.value ?? null
  const count = (order: string) => reports.filter(({ value }) => value === order).length
  if (own === null) return null
  if (count('attack') === count('retreat') && reports.every(({ value }) => value !== null)) return TIE
  if (decided !== null) return decided === own ? `Most letters\nsay ${own}.` : `I am outvoted,\nso I ${decided}.`
  if (count('attack') > 0 && count('retreat') > 0) return 'These differ.\nSomebody lies!'
  return count(own) > 1 ? 'These match.' : `Were the others\ntold to ${own}?`
}

/** The thought of the lieutenant in focus. It needs a wide stage. */
function Thought({ grid, id, text }: { grid: Grid; id: string; text: string }) {
  const { width, height, size, step, lieutenantY, count, scale } = grid
  const { x = 0 } = useScene().layout.spots.get(id) ?? {}
  if (step < 260) return null
  if (text === TIE && count === 2 && id === 'L1' && scale > 0.85) {
    const cases = { 'C is the liar': <Suspects liar="C" />, 'L2 is the liar': <Suspects liar="L2" /> }
    const from = { x: x - size * 0.1, y: lieutenantY - size * 1.3 }
    const place = { x: Math.max(226 * scale, x - 90 * scale), y: from.y - 140 * scale, size: scale }
    return <Doubt {...place} {...{ from, cases }} title="Who lies? I cannot tell!" />
  }
  return (
    <Bubble
      to={{ x, y: lieutenantY - size * 1.26 }}
      shift={-size * 0.16}
      size={size > 150 ? 18 : 14}
      within={{ x: 8, y: 4, width: width - 16, height }}
      text={text}
    />
  )
}

function Suspects({ liar }: { liar: string }) {
  return ['C', 'L2'].map((id, i) => (
    <g key={id} transform={`translate(${(i - 0.5) * 46} 0)`}>
      <Warrior
        rank="general"
        size={68}
        hue={id === liar ? 0 : 7}
        hair={2 + 2 * i}
        facing="front"
        isMasked={id === liar}
      />
      <Label text={id} x={(i - 0.5) * 68} y={-30} size={17} weight={700} />
    </g>
  ))
}

/** Whether the loyal lieutenants have kept the rules. */
const Verdict = memoByValue(function Verdict(props: { grid: Grid } & Pick<CouncilView, 'outcome' | 'isPromised'>) {
  const { grid, outcome, isPromised } = props
  const [sign, missed] = isPromised ? ['✕', 'var(--bad)'] : ['⚠\uFE0E', 'var(--warn)']
  const [text, color] = outcome?.good
    ? ['✓ All loyal lieutenants agree', 'var(--ok)']
    : [`${sign} ${outcome?.says}`, missed]
  const size = grid.scale > 0.85 ? 22 : 14
  return (
    <Presence>
      {outcome !== null && (
        <Appear x={grid.width / 2} y={grid.height - 16 - 0.35 * size}>
          <Label {...{ text, size, color }} weight={640} />
        </Appear>
      )}
    </Presence>
  )
})
