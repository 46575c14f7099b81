import { useCallback, useEffect } from 'react'
import type { ProcessId } from '../../../../kernel/types.ts'
import type { Flying, WorldView } from '../../../../lab/narration/world-view.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { clamp } from '../../../../ui/stage/geometry.ts'
import type { Look } from '../../../../ui/stage/scene/message-marks.ts'
import { type Room, textWidth } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import type { Standing } from '../../protocol/roster.ts'
import type { GossipView, ServerView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import { NEWS_COLOURS, rumourColour, type Subject, subjectOf } from '../subject.ts'
import { Branches } from './Branches.tsx'
import { CrowdStage } from './CrowdStage.tsx'
import { countsOf, generationsOf } from './Generations.tsx'
import { type GossipPlan, planOf } from './plan.ts'
import { SeatMark } from './Seat.tsx'
import { MOST_ON_RING, tellingsOf, useSeating } from './seating.ts'
import { SpreadCard } from './SpreadCard.tsx'
import './gossip-stage.css'

const least = (narrow: boolean) => (narrow ? { width: 330, height: 420 } : { width: 760, height: 340 })

/** The cluster as the selected server, or the majority, sees it, and how far the latest rumour has spread. */
export function GossipStage(props: LabProps<GossipView>) {
  const { view, selected, setWindow } = props
  const place = view.servers.findIndex(({ id }) => id === selected)
  // The engine's view data depends on the focused server.
  useEffect(() => setWindow({ focus: place }), [place, setWindow])
  const subject = subjectOf(view)
  const Picture = view.matrix === null ? CrowdStage : Cluster
  return <Picture {...props} subject={subject} />
}

const NO_GENERATIONS: ReadonlyMap<ProcessId, number> = new Map()

function Cluster(props: LabProps<GossipView> & { subject: Subject | null }) {
  const { view, world, at, selected, subject } = props
  const order = useSeating(view, world, selected)
  const isTree = subject?.news === null && order.length > MOST_ON_RING
  const generations = isTree ? generationsOf(view) : NO_GENERATIONS
  const planFor = useCallback((room: Room) => planOf(room, order), [order])
  return (
    <Scene
      {...props}
      label="The cluster"
      plan={planFor}
      least={least}
      message={(flight) => lookOf(flight, view, world, subject)}
      under={(plan) =>
        subject?.news === null && (
          <Branches tellings={tellingsOf(view.servers)} plan={plan} colour={subject.colour} generations={generations} />
        )
      }
    >
      {(plan, room) => (
        <>
          <Seats {...props} {...{ subject, plan, room, generations }} />
          {!room.narrow && <FirstWords view={view} subject={subject} plan={plan} />}
          <SpreadCard
            view={view}
            subject={subject}
            now={at}
            box={plan.card}
            narrow={room.narrow}
            counts={isTree && !room.narrow ? countsOf(generations, view) : undefined}
          />
        </>
      )}
    </Scene>
  )
}

/** With more servers to point out than this, names and notes would crowd the picture. */
const MOST_NAMED = 4

/** The server in the middle speaks until the first that it told have passed the rumour on. */
function FirstWords({ view, subject, plan }: { view: GossipView; subject: Subject | null; plan: GossipPlan }) {
  const { centre, named, spots, r } = plan
  const spot = spots.get(view.origin ?? '')
  if (subject?.news !== null || subject.spread.at.length > 4 || r < 20) return null
  if (spot?.x !== centre.x || spot.y !== centre.y) return null
  const to = { x: centre.x - named - 2, y: centre.y }
  return <Bubble to={to} side="left" title={`“${subject.words.slice(0, 10)}”`} text="Pass it on!" size={r * 0.68} />
}

function Seats(
  props: LabProps<GossipView> & {
    subject: Subject | null
    plan: GossipPlan
    room: Room
    generations: typeof NO_GENERATIONS
  },
) {
  const { view, selected, subject, plan, room, generations } = props
  const isRing = view.servers.length <= MOST_ON_RING
  const notes = view.servers.map((server) => noteOf(server, view, subject, isRing && !room.narrow))
  const isNoted = (isRing && !room.narrow) || notes.filter((note) => note !== '').length <= MOST_NAMED
  return view.servers.map((server, i) => {
    const { id, status, phase } = server
    const said = isNoted ? (notes[i] ?? '') : ''
    const showsFace = !isRing && said === 'crashed'
    const note = showsFace ? `${id} crashed` : said
    const isNamed = isRing || note !== '' || id === selected || (id === view.origin && subject?.news === null)
    const r = isNamed ? plan.named : plan.r
    const { x, y } = plan.spots.get(id) ?? plan.centre
    const half = textWidth(note, room.narrow ? 13 : 16) / 2 + 4
    const isMiddle = !isRing && x === plan.centre.x && y === plan.centre.y
    const isAbove = isRing ? y < plan.centre.y - 1 : y > plan.centre.y * 1.6
    return (
      <SeatMark
        key={id}
        {...{ id, status, phase, r, note }}
        {...suspicionOf(server, view)}
        label={describeServer(view, id)}
        name={isNamed && !showsFace ? id : null}
        generation={generations.get(id)}
        believed={beliefOf(server, view.focus)}
        heard={heardBy(server, subject)}
        colour={subject?.colour ?? '--violet'}
        noteX={isMiddle ? -r - half - 4 : clamp(x, half, room.width - half) - x}
        noteY={isMiddle ? 6 : isAbove ? -r - 14 : r + 24}
      />
    )
  })
}

/** Without a viewpoint, a single doubter is enough to mark a server. */
function beliefOf({ believed, suspectedBy, deadTo }: ServerView, focus: ProcessId | null): ServerView['believed'] {
  if (focus !== null || believed !== 'alive') return believed
  return suspectedBy + deadTo > 0 ? 'suspect' : 'alive'
}

function heardBy({ id, knows }: ServerView, subject: Subject | null): 'rumour' | 'news' | null {
  if (subject?.news) return subject.news.holders.includes(id) ? 'news' : null
  return knows ? 'rumour' : null
}

function suspicionOf({ id, patience }: ServerView, { focused }: GossipView) {
  const own = focused?.suspicions.find(({ node }) => node === id)
  if (own?.dueAt != null) return { dueAt: own.dueAt, full: own.dueAt - own.startedAt }
  return patience ?? { dueAt: null, full: 1 }
}

function noteOf(server: ServerView, view: GossipView, subject: Subject | null, isDetailed: boolean): string {
  const { id, status, phase, believed, suspectedBy, deadTo, incarnation } = server
  if (phase === 'left' || believed === 'left') return 'has left'
  if (believed === 'dead') return 'declared dead'
  if (view.focus === null && deadTo > 0) return `dead to ${deadTo}`
  if (believed === 'suspect' || (view.focus === null && suspectedBy > 0)) return 'suspected'
  if (status !== 'up') return status === 'down' ? 'crashed' : status
  if (phase !== 'member') return phase
  if (id === view.origin && subject?.news === null && isDetailed) return 'began here'
  return incarnation > 1 && (isDetailed || subject?.news?.about === id) ? `incarnation ${incarnation}` : ''
}

const NEWS = /^g\d+ (alive|suspect|dead|left)$/
const PROBES: Readonly<Record<string, string>> = { Ping: 'ping', IndirectPing: 'ping for me', StreamPing: 'ping' }

/** The subject travels as pills. Only a small cluster also shows repeats of a rumour, and pings that are answered. */
function lookOf(
  { type, from, to, payload = null }: Flying,
  view: GossipView,
  world: WorldView,
  subject: Subject | null,
): Look | null {
  const isRing = view.servers.length <= MOST_ON_RING
  const isRumourSpreading = subject?.news === null && subject.spread.at.length < subject.spread.of
  if (payload !== null) {
    const standing = NEWS.exec(payload)?.[1] as Standing | undefined
    const color = `var(${standing === undefined ? rumourColour(payload) : NEWS_COLOURS[standing]})`
    // A rumour is news only to a running server that has not heard it.
    const isRepeat =
      payload === view.rumours[0]?.text &&
      view.servers.some(({ id, knows, status }) => id === to && (knows || status === 'down'))
    if (isRepeat && !isRing) return null
    return { text: standing === undefined || !isRumourSpreading ? payload.slice(0, 16) : undefined, color }
  }
  const isUnanswered =
    view.servers.some(({ id, status }) => id === to && status !== 'up') ||
    world.cuts.some((link) => link.from === from && link.to === to)
  if (!isRing && (isRumourSpreading || (!isUnanswered && type !== 'IndirectPing'))) return null
  return { text: isRumourSpreading ? undefined : PROBES[type], color: 'var(--grey)', hollow: true }
}
