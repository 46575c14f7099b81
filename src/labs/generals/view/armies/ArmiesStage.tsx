import { range } from 'd3'
import type { Status } from '../../../../kernel/types.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Move } from '../../../../ui/motion/Move.tsx'
import { clamp } from '../../../../ui/stage/geometry.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Card, Person, Pill, pillWidth, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { letterText } from '../../narration/labels.ts'
import type { ArmiesView, GeneralsView } from '../../view-model/view-types.ts'
import { describe, personOf } from '../describe.ts'
import { Cage, Castle, General, Soldier, Tent } from './figures.tsx'
import { Landscape, Runner } from './Landscape.tsx'
import { Letters } from './Letters.tsx'
import { Outcomes } from './Outcomes.tsx'
import { type ArmiesPlan, groundAt, planArmies, roadAt, roadBetween, type Terrain } from './terrain.ts'

const look: LookOf = ({ from, to, payload }, plan) => ({
  text: payload ?? undefined,
  route: roadBetween((plan as ArmiesPlan).terrain, from, to, 30) ?? undefined,
})
const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 760, height: 350 })
const noIsland = () => null

/** Two armies on their hills. The enemy holds the valley that every messenger must cross. */
export function ArmiesStage(props: LabProps<GeneralsView> & { armies: ArmiesView }) {
  const { view, armies, world } = props
  const { words, spare, arrived, lost, captives, rows, dawn } = armies
  const hasJob = world.processes.some(
    ({ id, timers }) => id === 'A1' && timers.some(({ timer }) => timer.startsWith('repeat')),
  )
  const isSettled = lost !== null || arrived === words
  const standings = ['A1', 'A2'].map((id) => personOf(view, id)?.standing)
  const isDawn = !standings.includes('waits for dawn')
  const isAlone = standings.filter((one) => one === 'attacks').length === 1 && isDawn
  // A user who plays the enemy needs the table beforehand.
  const hasTable = isDawn || personOf(view, 'B') === undefined
  return (
    <Scene
      {...props}
      label="Two armies and the valley between them"
      className="generals-armies"
      plan={planArmies}
      least={least}
      message={look}
      island={noIsland}
      under={({ terrain }) => <Landscape terrain={terrain} dawn={dawn} isDawn={isDawn} />}
    >
      {({ terrain, spots }) => (
        <>
          <Enemy terrain={terrain} status={personOf(view, 'B')?.status ?? null} label={describe(view, 'B')} />
          {(['A1', 'A2'] as const).map((id) => {
            const { status = 'up', standing = '' } = personOf(view, id) ?? {}
            return (
              <Army
                key={id}
                {...{ terrain, id, status, standing, words, spare, arrived, isAlone }}
                hasMail={hasTable}
                label={describe(view, id)}
              />
            )
          })}
          <Capture terrain={terrain} lost={lost} captives={captives} />
          {world.flights.slice(0, 16).map((flight) => (
            <Runner key={flight.id} terrain={terrain} flight={flight} />
          ))}
          {(hasJob || world.flights.some(({ from, to }) => from === 'c1' || to === 'c1')) && (
            <Person x={spots.get('c1')?.x ?? 0} y={spots.get('c1')?.y ?? 0} size={0.7} />
          )}
          {hasTable ? (
            <Outcomes terrain={terrain} rows={rows} current={isSettled ? arrived : null} />
          ) : (
            <Letters {...{ terrain, words, arrived, lost }} />
          )}
        </>
      )}
    </Scene>
  )
}

/** `status` is null if the enemy is only scenery, because the network loses the messengers. */
const Enemy = memoByValue(function Enemy({
  terrain,
  status,
  label,
}: {
  terrain: Terrain
  status: Status | null
  label: string
}) {
  const { x = 0, y = 0 } = useScene().plan.spots.get('B') ?? {}
  const { size, narrow, isShort } = terrain
  const castle = (
    <>
      <g transform={`translate(0 ${66 * size}) scale(${size * (narrow ? 0.8 : 0.95)})`}>
        <Castle />
      </g>
      {!narrow && (
        <text className="title mid" y={-92 * size} style={{ fontSize: isShort ? 15 : 20 }}>
          the enemy
        </text>
      )}
    </>
  )
  if (status === null) return <g transform={`translate(${x} ${y})`}>{castle}</g>
  return (
    <Server id="B" label={label} status={status}>
      {castle}
      <StatusBadge status={status} x={70 * size} y={-50 * size} />
    </Server>
  )
})

interface ArmyProps extends Pick<ArmiesView, 'words' | 'spare' | 'arrived'> {
  /** Only one army attacks. */
  isAlone: boolean
  hasMail: boolean
  terrain: Terrain
  id: 'A1' | 'A2'
  label: string
  status: Status
  standing: string
}

const Army = memoByValue(function Army(props: ArmyProps) {
  const { terrain, id, label, status, standing } = props
  const { width, peak, size, narrow } = terrain
  const { x: homeX = 0, y: homeY = 0 } = useScene().plan.spots.get(id) ?? {}
  const side = id === 'A1' ? -1 : 1
  const marches = standing === 'attacks'
  const isBeaten = marches && props.isAlone
  const gap = (marches ? 40 : 34) * size
  const front = peak * (marches ? (narrow ? 0.54 : 0.44) : narrow ? 0.62 : 0.73)
  const at = (distance: number) => {
    const x = width / 2 + side * distance
    return { x: x - homeX, y: groundAt(terrain, x) + 6 * size - homeY }
  }
  const scale = (times: number) => `scale(${-side * size * times} ${size * times})`
  const tent = at(peak * (narrow ? 1.07 : 1.2))
  return (
    <>
      <Server id={id} label={label} status={status}>
        <g className="figure" style={{ color: hueColor(side < 0 ? 1 : 2) }} opacity={status === 'down' ? 0.35 : 1}>
          <g transform={`translate(${tent.x} ${tent.y}) ${scale(1)}`}>
            <Tent />
          </g>
          {range(narrow ? 3 : width < 1200 ? 5 : 6).map((rank) => (
            <Move key={rank} {...at(front + (rank === 0 ? 0 : (rank + 0.4) * gap))}>
              <g transform={scale(rank === 0 ? 1.35 : 1)}>
                {rank === 0 ? <General marches={marches} /> : <Soldier marches={marches} />}
              </g>
            </Move>
          ))}
        </g>
        <StatusBadge status={status} x={0} y={-40 * size} />
      </Server>
      {isBeaten && !narrow && <Volley terrain={terrain} side={side} />}
      <Speech {...props} side={side} />
      {props.hasMail && <Mail {...props} side={side} />}
    </>
  )
})

/** What a general knows, in two halves. It cannot see what became of its own last message. */
function thoughtsOf({ id, words, spare, arrived, standing }: ArmyProps): [string, string] {
  const parity = id === 'A1' ? 0 : 1
  const lastOf = (count: number) => (count % 2 === parity ? count : count - 1)
  const [last, needs] = [lastOf(arrived), Math.max(parity, lastOf(words) - 2 * spare)]
  if (last < needs)
    return standing === 'waits for dawn'
      ? ['I attack only if', `message ${needs} arrives.`]
      : [`I needed message ${needs}.`, 'It never came.']
  if (last === words) return ['I have the last', 'message.']
  if (last <= 0) return ['Will my order', 'get through?']
  return [`I have message ${last},`, 'so I must attack.']
}

/** The enemy's arrows, on their way to an army that attacks alone. */
function Volley({ terrain: { width, peak, floor, size }, side }: { terrain: Terrain; side: number }) {
  return [0, 1, 2, 3].map((i) => (
    <path
      key={i}
      className="generals-spark"
      transform={`translate(${width / 2 + side * (112 * size + peak * (0.07 + 0.075 * i))} ${floor - size * (206 + 4 * i - 26 * (i % 2))}) scale(${side * size} ${size}) rotate(${i * 7})`}
      d="M-18 0H18l-7 -4m7 4l-7 4M-13 0l-6 -4m6 4l-6 4"
    />
  ))
}

function Speech(props: ArmyProps & { side: number }) {
  const { terrain, id, standing, status, side } = props
  const { narrow, isShort, speechHeight: height } = terrain
  const width = narrow ? terrain.width / 2 - 12 : isShort ? 330 : 380
  const x = terrain.width / 2 + side * (narrow ? width / 2 + 4 : terrain.peak * 0.85) - width / 2
  const general = terrain.width / 2 + side * terrain.peak * (standing === 'attacks' ? 0.44 : 0.73)
  const tail = narrow ? width / 2 : clamp(general - x, 30, width - 30)
  const [first, second] = thoughtsOf(props)
  const pad = narrow || isShort ? 14 : 24
  const lines =
    status === 'down' || standing === 'forgot all'
      ? []
      : narrow
        ? [`“${first}`, `${second}”`]
        : [`“${first} ${second}”`]
  return (
    <g transform={`translate(${x} ${isShort ? 4 : 10})`} aria-hidden="true">
      <Card x={0} y={0} width={width} height={height} rx={16} />
      <path className="card" d={`M${tail - 11} ${height - 1}l11 16 11 -16`} />
      <text
        className="name"
        x={pad}
        y={height * (narrow ? 0.34 : 0.44)}
        style={{ fill: hueColor(side < 0 ? 1 : 2), fontSize: narrow ? 18 : isShort ? 20 : 24 }}
      >
        {id}{' '}
        {status === 'up'
          ? standing === 'attacks' && props.isAlone
            ? narrow
              ? 'is beaten'
              : 'attacks alone, and loses'
            : standing
          : `is ${status}`}
      </text>
      {lines.map((line, i) => (
        <text
          key={line}
          x={pad}
          y={narrow ? height * 0.61 + i * 17 : height * 0.79}
          style={{ fontSize: narrow || isShort ? 14 : 16 }}
        >
          {line}
        </text>
      ))}
    </g>
  )
}

const letterOf = (n: number, narrow: boolean): string => (narrow && n === 1 ? '1. Attack' : letterText(n))

/** The latest letters that have reached an army. A lost one lies at the cage. */
function Mail({ terrain, side, arrived }: ArmyProps & { side: number }) {
  const { width, peak, floor, narrow, isShort } = terrain
  const n = [arrived, arrived - 1].find((one) => one > 0 && one % 2 === (side < 0 ? 0 : 1))
  const earlier = Math.floor(((n ?? 1) - 1) / 2)
  const color = hueColor(side < 0 ? 2 : 1)
  const isTight = narrow || isShort
  return (
    <Presence>
      {n !== undefined && (
        <Appear
          key={n}
          x={width / 2 + side * peak * (narrow ? 0.88 : 1.14)}
          y={narrow ? floor + 26 : terrain.crest + (earlier > 0 && !isTight ? 76 : 38)}
        >
          {earlier > 0 && !isTight && <Pill y={-38} text={letterOf(n - 2, narrow)} color={color} />}
          <Pill text={letterOf(n, narrow)} color={color} />
          <text className="mid" y={36} style={{ fontSize: narrow ? 13 : 16 }}>
            {earlier > 0 && isTight ? `and ${earlier} before` : narrow ? 'arrived' : '✓ received'}
          </text>
        </Appear>
      )}
    </Presence>
  )
}

const Capture = memoByValue(function Capture({
  terrain,
  lost,
  captives,
}: { terrain: Terrain } & Pick<ArmiesView, 'lost' | 'captives'>) {
  const { width, size, narrow } = terrain
  const color = hueColor(lost === null ? null : 2 - (lost % 2))
  const away = lost !== null && lost % 2 === 1 ? 1 : -1
  const trail = lost === null ? null : roadBetween(terrain, lost % 2 === 1 ? 'A1' : 'A2', 'B')
  return (
    <>
      {trail !== null && (
        <path
          className="generals-trail"
          d={pathOf(trail, 0, 0.92, 40)}
          stroke={color}
          strokeWidth={5 * size}
          strokeDasharray={`0 ${13 * size}`}
        />
      )}
      <Presence>
        {(lost !== null || captives > 0) && (
          <Appear x={width / 2} y={roadAt(terrain, width / 2) + 8 * size}>
            <g
              className="figure"
              style={{ color: 'var(--dim)' }}
              transform={`translate(${away * 68 * size} 0) scale(${-away * size * 0.9} ${size * 0.9})`}
            >
              <Soldier />
            </g>
            <g className="figure" style={{ color }} transform={`scale(${size})`}>
              <Cage />
            </g>
            {lost !== null && (
              <Pill
                x={4 - pillWidth(letterOf(lost, narrow), 15) / 2}
                y={26}
                text={letterOf(lost, narrow)}
                color={color}
              />
            )}
            <text
              className="title"
              x={lost === null ? -40 : 14}
              y={32}
              style={{ fill: 'var(--bad)', fontSize: narrow ? 14 : 18 }}
            >
              {captives > 1 || lost === null ? `${captives} captured` : 'captured'}
            </text>
          </Appear>
        )}
      </Presence>
    </>
  )
})
