import { blockerOf, type Flying, type WorldView } from '../../../../kit/index.ts'
import {
  along,
  bent,
  column,
  Cross,
  inset,
  Label,
  type LabProps,
  type Look,
  middleOf,
  Outdoors,
  pathOf,
  pathThrough,
  type Room,
  Scene,
  StagePart,
  useLayout,
  usePicture,
  useShows,
  useSpeeches,
} from '../../../../ui/index.ts'
import { type Config, STORE } from '../../protocol/config.ts'
import { type FlowView, WORD_ON_PILL } from '../../view-model/view-types.ts'
import { Ada, Robot } from '../parts/Cast.tsx'
import { least, taskColor } from '../parts/layout.ts'
import { CHALK, LostWord, Plank, Stilts, Way } from '../parts/marks.tsx'
import { Checksum } from './Checksum.tsx'
import { jarBoxes, Jars } from './Jars.tsx'
import { pipeOf, layoutOf, type StormLayout } from './layout.ts'
import { Tickets } from './Tickets.tsx'
import { factsOf } from '../../view-model/message-facts.ts'

const THREE = [0, 1, 2]
const ON_BOARD = { anchor: 'start', weight: 600, color: CHALK } as const
const RULE = [
  ['A lid names the last line counted', 'Lid: last line counted', 'Lid: last line'],
  ['The same line again is skipped', 'Same line: skip'],
]

export function StormStage(props: LabProps<FlowView>) {
  const { view, world } = props
  const { line } = view
  const hasJars = usePicture() !== 'checksum'
  const layout = useLayout(layoutOf, view.hosts, !hasJars)
  const hasOthers = useShows('others') || view.machines.some(({ status }) => status !== 'up')
  const hasAcker = useShows('acker')
  const under = (laid: StormLayout, room: Room) => (
    <>
      <Outdoors {...room} horizon={room.height - 84} hills={room.height * 0.28} />
      {!room.narrow && <Towers layout={laid} room={room} hasNimbus={hasOthers} />}
      <StagePart name="jars">{hasJars && <Pipes {...{ view, world }} layout={laid} />}</StagePart>
      <Ways {...{ view, world }} layout={laid} hasAcks={hasAcker && hasJars && !room.narrow} />
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, least, under }}
      label="Lines are split into words, which are counted"
      message={(flight, laid) => lookOf(flight, { view, layout: laid }, { hasJars, hasAcker })}
    >
      {(laid, { narrow, height }) => (
        <>
          <StagePart name="input" usually={hasJars || narrow}>
            <Tickets
              box={hasOthers || narrow ? laid.tickets : { ...laid.tickets, height: height - 16 }}
              tickets={view.tickets}
              timeout={2 * (world.config as Config).tupleTimeout}
              isFlat={narrow}
            />
          </StagePart>
          <Tasks view={view} layout={laid} narrow={narrow} />
          <StagePart name="acker">
            <Task view={view} layout={laid} task="acker" title="acker" />
          </StagePart>
          {hasJars ? (
            <StagePart name="jars">
              <Store view={view} layout={laid} />
            </StagePart>
          ) : (
            line && <Checksum line={line} box={laid.board} />
          )}
          <LostWords {...{ view, world }} layout={laid} />
          {hasOthers && <Others view={view} layout={laid} />}
          <StagePart name="crew">{hasJars && <Ada side="left" />}</StagePart>
        </>
      )}
    </Scene>
  )
}

type Drawn = { view: FlowView; layout: StormLayout }
type Linked = Drawn & { world: WorldView }

/** Whether a running count task cannot reach the store. */
const lacksStore = ({ hosts, state }: FlowView, world: WorldView, task: number): boolean => {
  const blocker = blockerOf(world, hosts[`count ${task}`] ?? '', STORE)
  return state !== 'memory' && (blocker?.id === STORE || blocker?.state === 'cut off')
}

/** The words that were lost before their count task. A blocked pipe has its own crosses. */
const LostWords = ({ view, world, layout }: Linked) =>
  THREE.filter((task) => !lacksStore(view, world, task)).map((task) => {
    const lost = view.line?.tuples.find((tuple) => tuple.state === 'lost' && tuple.task === task)
    const way = layout.wayOf(`split ${view.line?.split}`, `count ${task}`)
    return lost && way && <LostWord key={task} word={lost.word} at={way(0.55)} />
  })

/** The store with its jars. Its rule gives way to the client's answer. */
function Store({ view, layout: { jars, shelf } }: Drawn) {
  const { state } = view
  const hasRule = useSpeeches().speechOf({ id: 'c1' }) === null && state === 'txid'
  const board = shelf && {
    x: shelf.x + shelf.width * 0.27,
    y: 14,
    width: shelf.width * 0.73 - 72,
    height: shelf.y - 22,
  }
  return (
    <>
      <Robot view={view} id="s1" title="store" color="var(--gold)" />
      <Jars box={jars} jars={view.jars} hasStamps={state === 'txid'} />
      {hasRule && board && (
        <StagePart name="rule">
          <rect className="df-board" {...board} rx={8} />
          {column(inset(board, 11, board.height * 0.1), RULE.length).map((line, i) => (
            <Label key={line.y} text={RULE[i] ?? ''} box={line} size={board.height > 60 ? 15 : 14} {...ON_BOARD} />
          ))}
        </StagePart>
      )}
    </>
  )
}

/** A plank for each robot, and posts below the highest of each column. */
function Towers({ layout, room, hasNimbus }: { layout: StormLayout; room: Room; hasNimbus: boolean }) {
  const nimbus = layout.spots.get('m1')
  const places = [...layout.stations.values(), ...(hasNimbus && nimbus && 'r' in nimbus ? [nimbus] : [])]
  return places.map(({ x, y, r }) => {
    const half = Math.max(r + 12, 36)
    const plank = { x: x - half, y: y + r - 2, width: 2 * half }
    return (
      <g key={`${x} ${y}`}>
        {!places.some((other) => other.x === x && other.y < y) && <Stilts {...plank} ground={room.height - 8} />}
        <Plank {...plank} />
      </g>
    )
  })
}

/** The store's shelf, and a pipe from each count task to the jars of its words. */
function Pipes({ view, world, layout }: Linked) {
  const { jars, machines, hosts } = view
  if (layout.shelf === null) return null
  const isUp = (task: number) => machines.some(({ id, status }) => id === hosts[`count ${task}`] && status === 'up')
  const isCut = (task: number) => lacksStore(view, world, task)
  const colorOf = (task: number) => (isUp(task) ? taskColor(task) : 'var(--dim)')
  const mouths = jarBoxes(layout.jars, jars.length).map((box) => middleOf(box).x)
  const pipes = (task: number) =>
    jars.map((jar, i) => (jar.task === task ? pathThrough(pipeOf(layout, task, mouths[i] ?? 0)) : '')).join('')
  return (
    <>
      <Stilts {...layout.shelf} ground={layout.jars.y + layout.jars.height - 52} />
      <Plank {...layout.shelf} />
      {THREE.map((task) => (
        <Way key={task} d={pipes(task)} color={colorOf(task)} isThin={!isUp(task)} isCut={isCut(task)} />
      ))}
      {jars.map(
        ({ word, task }, i) => isCut(task) && <Cross key={word} x={mouths[i] ?? 0} y={layout.jars.y - 14} width={5} />,
      )}
    </>
  )
}

/** Acks, and split tasks without the followed line, have thin ways. */
function Ways({ view: { hosts, line }, world, layout, hasAcks }: Linked & { hasAcks: boolean }) {
  const draw = (from: string, to: string, isThin: boolean, color = 'var(--dim)') => {
    const way = layout.wayOf(from, to)
    const isCut = blockerOf(world, hosts[from] ?? '', hosts[to] ?? '')?.state === 'cut off'
    return way && <Way key={from + to} d={pathOf(way)} {...{ color, isThin, isCut }} />
  }
  return [
    hasAcks && draw('acker', 'spout', true),
    hasAcks && draw('count 2', 'acker', true),
    ...THREE.map((task) => draw('spout', `split ${task}`, false)),
    ...THREE.flatMap((from) =>
      THREE.map((to) => draw(`split ${from}`, `count ${to}`, from !== line?.split, taskColor(to))),
    ),
  ]
}

function Task({ view, layout, task, title }: Drawn & { task: string; title?: string }) {
  const [id = '', at] = [view.hosts[task], layout.stations.get(task)]
  const color = task.startsWith('count') ? taskColor(Number(task.at(-1))) : undefined
  if (at === undefined || layout.spots.get(id) === at) return <Robot {...{ view, id, color, title }} />
  const isUp = view.machines.some((one) => one.id === id && one.status === 'up')
  const half = Math.max(at.r * 1.25, 27)
  return (
    <g data-task={task} transform={`translate(${at.x} ${at.y})`} style={{ color: color ?? 'var(--blue)' }}>
      <rect fill="var(--scene-wood)" x={-3} width={6} height={at.r} />
      <rect className={isUp ? 'df-line' : 'df-lost'} x={-half} y={-15} width={2 * half} height={28} rx={6} />
      <Label text={isUp ? [`task on ${id}`, `on ${id}`] : `✕ ${id}`} y={-1} width={2 * half - 2} weight={640} />
      {title && <Label text={title} y={at.r + 14} size={14} color="var(--dim)" />}
    </g>
  )
}

function Tasks({ view, layout, narrow }: Drawn & { narrow: boolean }) {
  return (
    <>
      <Task view={view} layout={layout} task="spout" title="spout" />
      {Object.entries(layout.headings).map(([bolt, at]) => (
        <g key={bolt}>
          <Label text={narrow ? bolt : `${bolt} bolt`} {...at} size={14} weight={600} />
          {THREE.map((task) => (
            <Task key={task} view={view} layout={layout} task={`${bolt} ${task}`} />
          ))}
        </g>
      ))}
    </>
  )
}

/** Nimbus, and the workers without a station. */
function Others({ view, layout: { spares, bench } }: Drawn) {
  const hasTitles = bench.width / spares.length > 64
  const all = spares.includes(view.hosts['total'] ?? '')
    ? ['other workers', 'others']
    : ['workers without a task', 'no task']
  const roleOf = (id: string) => (id === view.hosts['total'] ? 'total bolt' : 'no task')
  return (
    <g data-stage-part="others">
      <Robot view={view} id="m1" title="Nimbus" color="var(--gold)" />
      {spares.map((id) => (
        <Robot key={id} {...{ view, id }} title={hasTitles ? roleOf(id) : undefined} />
      ))}
      {!hasTitles && <Label text={all} box={bench} y={bench.y + bench.height + 14} size={14} color="var(--dim)" />}
    </g>
  )
}

type Shows = { hasJars: boolean; hasAcker: boolean }

function lookOf({ type, facts, payload }: Flying, { view, layout }: Drawn, shows: Shows): Look | null {
  const { source: from = '', target: to = '', task = 0, line } = factsOf({ facts })
  const text = payload ?? undefined
  if (type === 'Line') return { text, color: 'var(--grey)', route: layout.wayOf(from, to) }
  // With transaction ids, a word's line decides whether it counts.
  const numbered = view.state === 'txid' && layout.shelf !== null ? `${text}, line ${line}` : text
  if (type === 'Word') return { text: numbered, color: taskColor(task), route: layout.wayOf(from, to) }
  if (type === 'Ack' && shows.hasAcker && from.startsWith('count'))
    return { hollow: true, text: 'ack', color: taskColor(Number(from.at(-1))), route: layout.wayOf(from, 'acker') }
  if (type === 'Ack' && !shows.hasJars && from.startsWith('split'))
    return { hollow: true, text: 'ids', color: 'var(--blue)', route: layout.wayOf(from, 'acker') }
  const back = shows.hasAcker && layout.wayOf('acker', 'spout')
  if (type === 'LineDone' && back) return { hollow: true, text: 'done', color: 'var(--ok)', route: back }
  if (type === 'Ask' || type === 'Answer') return { color: 'var(--dim)' }
  const index = view.jars.findIndex(({ word }) => word.slice(0, WORD_ON_PILL) === text)
  const jar = jarBoxes(layout.jars, view.jars.length)[index]
  const start = layout.stations.get(from)
  if (type !== 'Add' || !shows.hasJars || jar === undefined || start === undefined) return null
  const { x } = middleOf(jar)
  const route = layout.shelf === null ? bent(start, { x, y: jar.y }, 0.15) : along(pipeOf(layout, task, x))
  return { text, color: taskColor(task), route }
}
