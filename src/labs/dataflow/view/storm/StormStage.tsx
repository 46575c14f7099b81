import { useCallback } from 'react'
import type { Flying } from '../../../../kit/index.ts'
import {
  Arc,
  bent,
  type Box,
  Outdoors,
  pathThrough,
  Label,
  type LabProps,
  type Look,
  middleOf,
  pathOf,
  type Room,
  row,
  Scene,
  StagePart,
  useAnswer,
  useIsFreePlay,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import type { Config } from '../../protocol/config.ts'
import type { Hosts } from '../../protocol/messages.ts'
import { type FlowView, WORD_ON_PILL } from '../../view-model/view-types.ts'
import { Ada, Robot } from '../parts/Cast.tsx'
import { least, taskColor } from '../parts/layout.ts'
import { LostWord, Plank, Stilts } from '../parts/marks.tsx'
import { Paper } from '../parts/Paper.tsx'
import { Checksum } from './Checksum.tsx'
import { jarBoxes, Jars } from './Jars.tsx'
import { along, pipeOf, layoutOf, type StormLayout } from './layout.ts'
import { factsOf } from '../../view-model/message-facts.ts'

const THREE = [0, 1, 2]
const RULE = [
  ['Same line as on the lid: skip', 'Same line: skip'],
  ['Other line: add, and change the lid', 'Other line: add'],
]

export function StormStage(props: LabProps<FlowView>) {
  const { view, world } = props
  const { line } = view
  const hosts = JSON.stringify(view.hosts)
  const hasJars = usePicture() !== 'checksum'
  const isFreePlay = useIsFreePlay()
  const layout = useCallback(
    (room: Room) => layoutOf(JSON.parse(hosts) as Hosts, room, !hasJars, isFreePlay),
    [hosts, hasJars, isFreePlay],
  )
  const hasAcker = useShows('acker')
  const under = (laid: StormLayout, room: Room) => (
    <>
      <Outdoors {...room} horizon={room.height - 84} hills={room.height * 0.28} />
      {!room.narrow && <Towers layout={laid} room={room} />}
      <StagePart name="jars">{hasJars && <Pipes view={view} layout={laid} />}</StagePart>
      <Ways layout={laid} split={line?.split ?? null} />
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, least, under }}
      label="Lines are split into words, which are counted"
      message={(flight, laid) => lookOf(flight, laid as StormLayout, view, { hasJars, hasAcker })}
    >
      {(laid, { narrow }) => (
        <>
          <StagePart name="input" usually={hasJars || narrow}>
            <Paper
              box={laid.paper}
              lines={view.page}
              of={view.lines}
              current={line?.number ?? 0}
              sent={view.lambda.sent}
            />
          </StagePart>
          <Tasks view={view} layout={laid} narrow={narrow} />
          <StagePart name="acker">
            <Acker view={view} layout={laid} config={world.config as Config} />
          </StagePart>
          {hasJars ? (
            <StagePart name="jars">
              <Store view={view} layout={laid} />
            </StagePart>
          ) : (
            line && <Checksum line={line} box={laid.board} />
          )}
          {THREE.map((task) => {
            const lost = line?.tuples.find((tuple) => tuple.state === 'lost' && tuple.task === task)
            const way = laid.wayOf(`split ${line?.split}`, `count ${task}`)
            return lost && way && <LostWord key={task} word={lost.word} at={way(0.55)} />
          })}
          <Others view={view} layout={laid} />
          <StagePart name="crew">{hasJars && <Ada side="left" />}</StagePart>
        </>
      )}
    </Scene>
  )
}

type Drawn = { view: FlowView; layout: StormLayout }

/** The store with its jars. Its rule gives way to the client's answer. */
function Store({ view, layout: { jars, shelf } }: Drawn) {
  const { line, lambda, state } = view
  const hasRule = useAnswer('c1') === null && state === 'txid'
  const board = shelf && { x: shelf.x + shelf.width * 0.24, y: 14, width: shelf.width * 0.6, height: shelf.y - 22 }
  return (
    <>
      <Robot view={view} id="s1" title="store" color="var(--gold)" />
      <Jars
        box={jars}
        jars={view.jars}
        hasStamps={state === 'txid'}
        isSettled={line?.isOpen === false && line.number === lambda.sent}
      />
      {hasRule && board && (
        <StagePart name="rule">
          <rect className="df-board" {...board} rx={8} />
          {RULE.map((text, i) => (
            <Label
              key={text[0]}
              text={text}
              x={board.x + 12}
              y={board.y + board.height * (0.3 + 0.4 * i)}
              anchor="start"
              width={board.width - 22}
              size={board.height > 60 ? 18 : 14}
              weight={600}
              color="#f4f7f2"
            />
          ))}
        </StagePart>
      )}
    </>
  )
}

/** The platform of the spout and the acker, and a tower for each bolt. */
function Towers({ layout, room: { height } }: { layout: StormLayout; room: Room }) {
  return (
    <>
      {[...layout.stations].map(([task, { x, y, r }]) => {
        const left = task === 'spout' ? 4 : x - r - 12
        const plank = { x: left, y: y + r - 2, width: x + r + 12 - left }
        return (
          (task !== 'acker' || x > layout.headings.count.x) && (
            <g key={task}>
              {task.endsWith('0') && <Stilts {...plank} ground={height - 8} />}
              {!task.includes(' ') && <Stilts {...plank} ground={height - 60} />}
              <Plank {...plank} />
            </g>
          )
        )
      })}
    </>
  )
}

/** The store's shelf, and a pipe from each count task to the jars of its words. */
function Pipes({ view: { jars }, layout }: Drawn) {
  if (layout.shelf === null) return null
  const mouths = jarBoxes(layout.jars, jars.length).map((box) => middleOf(box).x)
  const pipes = (task: number) =>
    jars.map((jar, i) => (jar.task === task ? pathThrough(pipeOf(layout, task, mouths[i] ?? 0)) : '')).join('')
  return (
    <>
      <Stilts {...layout.shelf} ground={layout.jars.y + layout.jars.height - 52} />
      <Plank {...layout.shelf} />
      {THREE.map((task) => (
        <path key={task} className="df-way" d={pipes(task)} stroke={taskColor(task)} />
      ))}
    </>
  )
}

function Ways({ layout, split }: { layout: StormLayout; split: number | null }) {
  const pairs = THREE.flatMap((task) => [
    ['spout', `split ${task}`] as const,
    [`split ${split}`, `count ${task}`] as const,
  ])
  return pairs.map(([from, to]) => {
    const way = layout.wayOf(from, to)
    return (
      way && (
        <path
          key={to}
          className="df-way"
          d={pathOf(way)}
          stroke={from === 'spout' ? 'var(--dim)' : taskColor(Number(to.at(-1)))}
        />
      )
    )
  })
}

function Task({ view, layout, task, title }: Drawn & { task: string; title?: string }) {
  const [id = '', at] = [view.hosts[task], layout.stations.get(task)]
  const color = task.startsWith('count') ? taskColor(Number(task.at(-1))) : undefined
  return <Robot {...{ view, id, at, color, title }} isRepeat={layout.spots.get(id) !== at} />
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

/** It knows only whether the line is complete. The ring is the time left until the replay. */
function Acker({ view, layout, config }: Drawn & { config: Config }) {
  const { line } = view
  const { x = 0, y = 0, r = 0 } = layout.stations.get('acker') ?? {}
  // The checksum takes the timer's room, and says the line's state itself.
  const hasTimer = usePicture() !== 'checksum'
  // In free play it keeps clear of the spout's power button.
  const [right, up] = useIsFreePlay() && r > 20 ? [0.85, 1.4] : [1.5, r > 20 ? 1.2 : 0.7]
  const state = line?.isOpen ? 'waiting' : config.mistakes.unanchored ? 'untracked' : '✓ done'
  return (
    <>
      <Task view={view} layout={layout} task="acker" title="acker" />
      {hasTimer && line && (
        <Label
          text={[`line ${line.number}: ${state}`, state]}
          x={x + (r > 20 ? 8 : 0)}
          y={y + r + 33}
          width={r > 20 ? 2 * r + 58 : 80}
          weight={700}
          color={line.isOpen || config.mistakes.unanchored ? undefined : 'var(--ok)'}
        />
      )}
      {hasTimer && line?.dueAt != null && (
        <g pointerEvents="none" transform={`translate(${x + r * right} ${y - r * up}) scale(${r / 21})`}>
          <path d="M-4 -16h8M0 -16v4" stroke="var(--ink)" strokeWidth={2.5} strokeLinecap="round" />
          <circle r={12} fill="var(--panel)" stroke="var(--ink)" strokeWidth={1.5} />
          <Arc dueAt={line.dueAt} full={2 * config.tupleTimeout} radius={7} color="var(--orange)" />
        </g>
      )}
    </>
  )
}

function Others({ view, layout: { others, bench, spots } }: Drawn) {
  const ids = view.machines.map(({ id }) => id).filter((id) => !spots.has(id))
  const label = 62
  const isShown = useShows('others') || view.machines.some(({ id, status }) => ids.includes(id) && status !== 'up')
  if (!isShown) return null
  if (bench !== null) return <Bench {...{ view, ids, bench }} />
  return (
    <g data-stage-part="others">
      <Label
        text={ids.length > 1 ? 'Nimbus,\nothers' : 'Nimbus'}
        lines={2}
        x={others.x}
        y={middleOf(others).y}
        anchor="start"
        size={13}
        color="var(--dim)"
      />
      {row({ ...others, x: others.x + label, width: Math.min(others.width - label, 44 * ids.length) }, ids.length).map(
        (cell, i) => (
          <Robot
            key={ids[i]}
            view={view}
            id={ids[i] ?? ''}
            color={ids[i] === 'm1' ? 'var(--gold)' : undefined}
            at={{ ...middleOf(cell), r: Math.min(cell.width, cell.height) * 0.42 }}
          />
        ),
      )}
    </g>
  )
}

/** Nimbus, and the workers without a station, each with its role. */
function Bench({ view, ids, bench }: { view: FlowView; ids: readonly string[]; bench: Box }) {
  return (
    <g data-stage-part="others">
      {row(bench, ids.length, 76).map(({ x, y, width, height }, i) => {
        const [id = '', r] = [ids[i], Math.min(width * 0.4, height / 2)]
        const isDown = view.machines.some((one) => one.id === id && one.status === 'down')
        const role = isDown ? 'down' : id === view.hosts['total'] ? 'total' : 'idle'
        return (
          <Robot
            key={id}
            {...{ view, id }}
            color={id === 'm1' ? 'var(--gold)' : undefined}
            title={id === 'm1' ? 'Nimbus' : width > 46 ? role : undefined}
            at={{ x: x + width / 2, y: y + height - r, r }}
          />
        )
      })}
    </g>
  )
}

function lookOf(
  { type, facts, payload }: Flying,
  layout: StormLayout,
  view: FlowView,
  shows: { hasJars: boolean; hasAcker: boolean },
): Look | null {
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
  if (type === 'Ask' || type === 'Answer') return { color: 'var(--dim)' }
  const jar = jarBoxes(layout.jars, view.jars.length)[
    view.jars.findIndex(({ word }) => word.slice(0, WORD_ON_PILL) === text)
  ]
  const start = layout.stations.get(from)
  if (type !== 'Add' || !shows.hasJars || jar === undefined || start === undefined) return null
  const { x } = middleOf(jar)
  const route = layout.shelf === null ? bent(start, { x, y: jar.y }, 0.15) : along(pipeOf(layout, task, x))
  return { text, color: taskColor(task), route }
}
