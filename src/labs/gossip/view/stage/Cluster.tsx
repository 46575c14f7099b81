import { clamp, middleOf, NextPaint, type Room, Scene, textWidth, useShows } from '../../../../ui/index.ts'
import type { GossipView, ServerView } from '../../view-model/view-types.ts'
import { showsSplit } from '../../view-model/words.ts'
import { describeServer, loneServer, truthOf } from '../describe.ts'
import { Probes } from '../inquiry/Probes.tsx'
import { castOf, hasTags } from '../inquiry/tag-words.ts'
import { Tags } from '../inquiry/Tags.tsx'
import type { PictureProps } from '../picture-props.ts'
import type { Subject } from '../subject.ts'
import { Branches } from './Branches.tsx'
import { Dusk, Light } from './Dusk.tsx'
import { lookOf } from './looks.ts'
import { enlarged, type GossipLayout, MOST_ON_RING, layoutOf } from './layout.ts'
import { SeatMark } from './Seat.tsx'
import { Sky } from './Sky.tsx'
import { FirstWords, Repeats } from './Talk.tsx'
import { Progress } from './Progress.tsx'
import { tellingsOf } from './tellings.ts'
import { buttonBox, PictureButton, StageButton } from './StageButton.tsx'

const least = (narrow: boolean) => (narrow ? { width: 330, height: 420 } : { width: 760, height: 340 })

/** A story's picture: the spread of the latest rumour, or the detection of one failure. */
export function Cluster(props: PictureProps) {
  const { view, world, at, subject, playing } = props
  const showsPings = useShows('pings')
  const lasts = view.servers.length > MOST_ON_RING ? view.settings.pace.round * 0.45 : Infinity
  // In a large cluster at real speed, an arrow or a letter would be gone before it is seen.
  const isFleeting = lasts < Infinity && playing && (props.speed ?? 0) >= 1
  const under = (layout: GossipLayout, { width, height }: Room) => (
    <>
      <Dusk width={width} height={height} horizon={layout.horizon} />
      <Light colour={subject?.colour ?? '--ink'} />
      {view.inquiry !== null && view.viewpoint === null && !showsSplit(view) && (
        <Probes inquiry={view.inquiry} {...{ world, layout }} />
      )}
      {subject?.news === null && !isFleeting && (
        <Branches tellings={tellingsOf(view.servers, at, lasts)} colour={subject.colour} layout={layout} />
      )}
    </>
  )
  return (
    <Scene
      {...props}
      label="The cluster"
      layout={layoutOf}
      least={least}
      message={(flight) => (isFleeting ? null : lookOf(flight, view, subject, showsPings))}
      under={under}
    >
      {(layout, room) => (
        <>
          <NextPaint defers={isFleeting}>
            <Seats {...props} {...{ subject, layout, room }} />
          </NextPaint>
          {room.width > 900 && subject?.news === null && view.read === null && !layout.isRing && (
            <>
              <FirstWords {...{ view, subject, layout }} />
              {!playing && <Repeats {...{ world, subject, layout }} />}
            </>
          )}
          <Signs {...props} {...{ layout, room }} />
        </>
      )}
    </Scene>
  )
}

function Signs(props: PictureProps & { layout: GossipLayout; room: Room }) {
  const { view, world, at: now, subject, layout, room, toggleViewpoint } = props
  const { focus, viewpoint, inquiry, rumours } = view
  const [sees, below] = [`See it as ${focus} does`, layout.sky.y + layout.sky.height + 26]
  const toggle = focus === null ? null : buttonBox(sees, layout.sky.x + layout.sky.width, below)
  const table = view.tables.length === 0 ? null : { ...buttonBox(layout.style.tableButton, 0, below), x: layout.sky.x }
  // Each of a few servers has a tag, which says more than a count.
  const hasCount =
    !layout.isFew || (inquiry === null && viewpoint === null && rumours.length > 0 && layout.style.countsFew)
  const corners = !hasCount ? [] : inquiry === null ? [layout.tally, layout.chart] : [layout.tally]
  return (
    <>
      <Sky {...{ view, world, now }} areas={layout} />
      {hasCount && <Progress {...{ view, subject, now }} areas={layout} />}
      <Tags
        {...{ view, now, layout, room }}
        taken={[layout.sky, ...corners, ...[toggle, table].filter((box) => box !== null)]}
      />
      {table && <PictureButton picture="table" text={layout.style.tableButton} box={table} />}
      {toggle && (
        <StageButton
          id="viewpoint"
          text={viewpoint === null ? sees : 'Back to all'}
          box={toggle}
          onPress={toggleViewpoint}
        />
      )}
    </>
  )
}

/** With more servers to point out than this, names and notes would crowd the picture. */
const MOST_NAMED = 4

/** A smaller server's plate has no room for a name. */
const LEAST_NAMED = 20

function Seats(props: PictureProps & { layout: GossipLayout; room: Room }) {
  const { view, selected, subject, layout, room } = props
  const { isRing, isDetailed } = layout
  const { noteSize } = layout.style
  const isTagged = hasTags(view)
  const cast = castOf(view)
  const showsCopies = useShows('copies', false)
  const alone = loneServer(props.world)
  const notes = view.servers.map((server): Remark | null =>
    isTagged ? null : server.id === alone ? { text: 'cut off' } : noteOf(server, view, subject, isDetailed),
  )
  const isNoted = isDetailed || notes.filter((note) => note !== null).length <= MOST_NAMED
  return view.servers.map((server, i) => {
    const { id, status, phase } = server
    const { x, y, r: usual } = layout.spots.get(id) ?? { x: 0, y: 0, r: 0 }
    const r = cast.includes(id) && !isRing ? enlarged(usual, layout) : usual
    const noteKind = notes[i]?.kind
    const isObvious = !layout.style.notesCrashes && !isRing && noteKind === 'crashed'
    const said = isNoted && !isObvious ? (notes[i]?.text ?? '') : ''
    const isNamed = isTagged
      ? isRing || cast.includes(id)
      : isRing ||
        (said !== '' && noteKind !== 'crashed') ||
        id === selected ||
        id === (view.rumours[0]?.origin ?? view.servers[0]?.id)
    const note = isNamed && r < LEAST_NAMED && !isRing ? `${id} ${said}`.trim() : said
    const name = isNamed && (isRing || r >= LEAST_NAMED) ? id : ''
    const half = textWidth(note, noteSize) / 2 + 4
    const isFront = !isRing && y + 2 * r > layout.field.y + layout.field.height
    return (
      <SeatMark
        key={id}
        {...{ id, status, phase, r, note, noteKind, noteSize }}
        {...suspicionOf(server, view)}
        label={describeServer(view, id)}
        name={showsCopies && server.knows ? `${server.copiesLeft}` : name}
        believed={beliefOf(server, view)}
        heard={layout.isFew && view.inquiry !== null ? null : heardBy(server, subject)}
        colour={subject?.colour ?? '--ink'}
        noteX={clamp(x, half, room.width - half) - x}
        noteY={isFront || (isRing && y < middleOf(layout.field).y - r) ? -r * 1.3 - 16 : r * (isRing ? 1.3 : 1) + 14}
      />
    )
  })
}

/** What the viewpoint believes, or else the inquiry's witness, or else the majority. */
function beliefOf(server: ServerView, view: GossipView): ServerView['believed'] {
  const { viewpoint, inquiry } = view
  if (showsSplit(view)) return 'alive'
  if (viewpoint !== null) return server.believed
  if (inquiry?.target !== server.id) return server.reputed
  return inquiry.step === 'dead' ? 'dead' : inquiry.step === 'suspected' ? 'suspect' : server.reputed
}

function heardBy({ id, knows }: ServerView, subject: Subject | null): 'rumour' | 'news' | null {
  if (subject?.news) return subject.news.holders.includes(id) ? 'news' : null
  return knows ? 'rumour' : null
}

function suspicionOf({ id, patience, reputed }: ServerView, { focused, viewpoint, inquiry }: GossipView) {
  const own = viewpoint === null ? undefined : focused?.suspicions.find(({ node }) => node === id)
  if (own?.dueAt != null) return { dueAt: own.dueAt, full: own.dueAt - own.startedAt }
  // Behind a cut, every server is somebody's suspect.
  const isShown = viewpoint === null && (inquiry?.target === id || reputed === 'suspect')
  return (isShown ? patience : null) ?? { dueAt: null, full: 1 }
}

interface Remark {
  text: string
  kind?: 'crashed' | 'dead' | 'suspect'
}

function noteOf(server: ServerView, view: GossipView, subject: Subject | null, isDetailed: boolean): Remark | null {
  const { id, status, phase, reputed, incarnation } = server
  if (phase === 'left' || reputed === 'left') return { text: 'has left' }
  if (status !== 'up') return status === 'down' ? { text: 'crashed', kind: 'crashed' } : { text: status }
  if (reputed === 'dead' && truthOf(server) === 'there') return { text: 'believed dead', kind: 'dead' }
  if (reputed === 'suspect') return { text: 'suspected', kind: 'suspect' }
  if (phase !== 'member') return { text: phase }
  if (id === view.rumours[0]?.origin && subject?.news === null && isDetailed) return { text: 'began here' }
  return incarnation > 1 && subject?.news?.about === id ? { text: `incarnation ${incarnation}` } : null
}
