import { useEffect, useRef } from 'react'
import {
  NextPaint,
  onDemand,
  pathOf,
  type Room,
  routeIn,
  Scene,
  setInputs,
  StagePart,
  type Standing,
  useInputs,
  useIsFreePlay,
  useLayout,
  usePicture,
  usePointed,
  useShows,
  useSize,
  useSpareRoom,
  Wall,
} from '../../../../ui/index.ts'
import { FEW } from '../../scripting/topics.ts'
import { seatOrder } from '../../view-model/add-server.ts'
import { followedIn, subjectOf } from '../../view-model/subject.ts'
import { Probes } from '../inquiry/Probes.tsx'
import type { PartProps, PictureProps } from '../picture-props.ts'
import { RecordPanel } from '../record/RecordPanel.tsx'
import { Settings } from '../record/Settings.tsx'
import { SpokenTellings } from '../record/Tellings.tsx'
import { Calls } from './Calls.tsx'
import { Clients, Onlookers } from './Clients.tsx'
import { Clearing, Dusk } from './Dusk.tsx'
import { asSheet, type GossipLayout, layoutOf, type RecordSize } from './layout.ts'
import { lookOf } from './looks.ts'
import { Servers } from './Servers.tsx'
import { Signs } from './Signs.tsx'
import { Sky } from './Sky.tsx'
import { UnreadMail } from '../state/Mail.tsx'

const least = (narrow: boolean) => (narrow ? { width: 330, height: 350 } : { width: 680, height: 320 })

const Crowd = onDemand(async () => (await import('./Crowd.tsx')).Crowd)

/** The cluster with the calls of the present round, and beside it the record. */
export function Gathering(props: PictureProps) {
  const { view, world, playing, selected, guide, picture } = props
  const isTold = guide === 'beats'
  const tools = useTools(props)
  const hovered = usePointed()
  const stage = useRef<HTMLDivElement>(null)
  const stageWidth = useSize(stage)?.width
  const showsPings = useShows('pings')
  const isCanvas = view.matrix === null
  const showsServers = useShows('servers')
  const isSheet = (picture === 'record' || !showsServers) && !isCanvas
  const inquiry = isTold && view.newcomer === null ? view.inquiry : followedIn(view)
  // In a story or a scenario, news takes priority over failure detection.
  const subject = tools.isCalm && view.rumours[0] && !view.newcomer ? 'news' : inquiry ? 'probe' : subjectOf(view)
  const isFleeting = playing && (props.speed ?? 0) >= 2
  const pointed = isCanvas ? selected : hovered
  const partsOf = (layout: GossipLayout): PartProps => ({ ...props, ...tools, layout, inquiry, subject, pointed })
  return (
    <div ref={stage} className="gossip-gathering" data-many={view.servers.length > FEW || undefined}>
      <Scene<GossipLayout>
        {...props}
        world={isCanvas || isSheet || picture === 'calls' ? { ...world, flights: [], lost: [] } : world}
        label="The cluster"
        layout={useLayout(layOut, useCast(props, isSheet))}
        least={least}
        cuts={isCanvas || isSheet ? 'none' : 'drawn'}
        island="none"
        message={(flight) => (isFleeting ? null : lookOf(flight, view, inquiry, showsPings))}
        under={(layout, { width, height }) => (
          <>
            {layout.sky.height > 0 && (
              <Dusk {...{ width, height }} horizon={layout.field.y + (layout.isGroup ? 44 : 14)} />
            )}
            {!isSheet && <Floor {...partsOf(layout)} isFleeting={isFleeting} />}
          </>
        )}
        over={(layout) => (
          <>
            {isCanvas && <Crowd {...partsOf(layout)} />}
            <Settings {...partsOf(layout)} stageWidth={stageWidth} />
          </>
        )}
      >
        {(layout) => (
          <>
            {!isCanvas && !isSheet && <Figures {...partsOf(layout)} isFleeting={isFleeting} />}
            {layout.sky.height > 0 && <Sky {...partsOf(layout)} />}
            {tools.hasClients
              ? !isSheet && <Clients {...partsOf(layout)} />
              : isCanvas && <Onlookers layout={layout} />}
            <StagePart name="record">
              <RecordPanel {...partsOf(layout)} />
            </StagePart>
          </>
        )}
      </Scene>
      <SpokenTellings view={view} />
    </div>
  )
}

/** While a scenario plays, its clients appear only once they have made a request. */
function useTools({ guide, view }: PictureProps): Pick<PartProps, 'isCalm' | 'hasClients' | 'hidesArrows'> {
  const isTold = guide === 'beats'
  const isWatched = !useIsFreePlay() && guide === 'script'
  const hasClient = useInputs(({ client }) => client !== undefined)
  // With the clients on the stage, the dock's requests are theirs.
  useEffect(() => void (hasClient || isTold || setInputs({ client: 'c1' })), [hasClient, isTold])
  return {
    hidesArrows: !useShows('arrows'),
    isCalm: isTold || isWatched,
    hasClients: isWatched ? view.answers.some(({ client }) => client !== null) : !isTold,
  }
}

type LayerProps = PartProps & { isFleeting: boolean }

const LOSSY = { fill: 'none', stroke: 'var(--fault)', strokeWidth: 12, strokeDasharray: '4 4' }

function Floor(props: LayerProps) {
  const { view, layout, inquiry, guide, isFleeting } = props
  const hasWall = layout.isCanvas && !view.sides.some(({ isHeard }) => isHeard)
  // Once all know the verdict, free play clears the stage for the next news.
  const isSettled =
    guide !== 'beats' &&
    view.rumours.length > 0 &&
    inquiry?.step === 'dead' &&
    inquiry.news.at.length >= inquiry.news.of
  return (
    <>
      {layout.clearing && <Clearing {...layout.clearing} />}
      {hasWall && layout.cutLines.map((line) => <Wall key={line[0].x} line={line} />)}
      {view.lossyLinks.map(({ from, to }) => {
        const route = routeIn(layout, from, to)
        return route && <path key={`${from} ${to}`} d={pathOf(route)} {...LOSSY} />
      })}
      {inquiry && !isSettled && <Probes {...props} inquiry={inquiry} />}
      {!isFleeting && (layout.clearing || layout.isCanvas) && <Calls {...props} />}
    </>
  )
}

/** Without a clearing, calls pass in front of the servers. One that passed behind a server would seem to start there. */
const Figures = (props: LayerProps) => (
  <>
    <NextPaint defers={props.isFleeting}>
      <Servers {...props} />
    </NextPaint>
    {!props.isFleeting && !props.layout.clearing && (
      <g className="gossip-overhead">
        <Calls {...props} />
      </g>
    )}
    <UnreadMail {...props} />
    <Signs {...props} />
  </>
)

/** In free play, the record of a large cluster stays folded until something happens, or the user opens a tab. */
function useRecordsRoom({ view, world, guide, playing }: PictureProps): number {
  const isOpened = useInputs((inputs) => inputs['tab'] !== undefined || inputs['beside'] === 'twin')
  const isEmpty =
    view.rumours.length === 0 &&
    view.lastMove === null &&
    world.workload === null &&
    view.servers.every(({ suspectedBy, deadTo }) => suspectedBy + deadTo === 0)
  const mayFold = guide === undefined && view.servers.length > FEW && view.matrix !== null
  const spare = useSpareRoom(mayFold && isEmpty && !isOpened, playing, isOpened)
  return mayFold ? spare : 0
}

/** What the layout depends on. */
function useCast(props: PictureProps, isSheet: boolean) {
  const { view, picture } = props
  const size: RecordSize = useShows('record') ? (picture === 'rounds' ? 'wide' : 'usual') : 'none'
  const sides = view.sides.map(({ ids }) => ids)
  const seats = view.matrix === null ? [] : view.seatedAfter
  return { size, sides, seats, isSheet, spare: useRecordsRoom(props), isChosen: usePicture() !== undefined }
}

function layOut(room: Room, cast: ReturnType<typeof useCast>, processes: readonly Standing[]): GossipLayout {
  const ids = processes.map(({ id }) => id)
  const layout = layoutOf(room, seatOrder(ids, cast.seats), cast.sides, cast.size, cast.spare)
  return cast.isSheet ? asSheet(layout, cast.isChosen) : layout
}
