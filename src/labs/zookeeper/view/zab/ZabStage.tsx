import { type Flying, who } from '../../../../kit/index.ts'
import {
  Card,
  Client,
  hueColor,
  Indoors,
  Label,
  type LabProps,
  type Layout,
  type Room,
  Scene,
  SideBanner,
  SpeechBubble,
  StagePart,
  useAnswers,
  useLayout,
  usePicture,
  useShows,
  useSpeeches,
  Wire,
} from '../../../../ui/index.ts'
import { moveTo } from '../../view-model/controls.ts'
import type { ServerView, ZooView } from '../../view-model/view-types.ts'
import { Robot } from '../marks.tsx'
import { clientOf, lookOf, withWaitingPlaces } from '../messages.ts'
import { orderedSides, type Sides } from '../sides.ts'
import { Visitor, wordingOf } from '../Visitor.tsx'
import { Ballot } from './Ballot.tsx'
import { layOutZab, type ZabLayout } from './layout.ts'
import { ZabLogs } from './Logs.tsx'
import { phaseOf, Phases } from './Phases.tsx'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 370 } : { width: 760, height: 310 })

/** Steps of the handshake, which the phases and the ballots already tell. */
const QUIET = new Set(['Notification', 'FOLLOWERINFO', 'ACKEPOCH', 'NEWLEADER', 'UPTODATE'])

function anyMessage(flight: Flying, layout: Layout) {
  const look = lookOf(flight, layout)
  return QUIET.has(flight.type) || clientOf(flight) !== undefined ? { ...look, text: undefined } : look
}

/** A beat draws only the messages that carry something, in plain words. */
function worded(flight: Flying, layout: Layout) {
  const look = anyMessage(flight, layout)
  const isRoutine = QUIET.has(flight.type) || clientOf(flight) === undefined || flight.type === 'Connect'
  return look.text === undefined && isRoutine ? null : look
}

export function ZabStage(props: LabProps<ZooView>) {
  const { view } = props
  const isFree = usePicture() === undefined
  const message = isFree ? anyMessage : worded
  const sides = orderedSides(props.world)
  const inOrder = sides.flat().flatMap((id) => view.servers.filter((one) => one.id === id))
  const layOut = useLayout(layOutZab, sides, isFree)
  const under = (layout: ZabLayout, room: Room) => (
    <>
      <Indoors {...room} floor={layout.floor} panels={0} />
      {view.servers.map((server) => (
        <LeaderLink key={server.id} server={server} />
      ))}
    </>
  )
  return (
    <Scene
      {...props}
      {...{ message, least, under }}
      world={withWaitingPlaces(props.world)}
      label="The ensemble and its logs"
      layout={layOut}
      island="none"
    >
      {(layout, { narrow }) => (
        <>
          <StagePart name="logs">
            <ZabLogs servers={inOrder} layout={layout} />
          </StagePart>
          {view.servers.map((server) => (
            <Member key={server.id} server={server} layout={layout} />
          ))}
          <StagePart name="ballots">
            {view.servers.map((server) => (
              <HeldBallot key={server.id} server={server} layout={layout} />
            ))}
          </StagePart>
          {!(isFree && narrow) && <Notice byId={view.electsById} layout={layout} narrow={narrow} />}
          {isFree && <Banners {...{ view, sides, layout }} />}
          <StagePart name="phases" usually={!isFree}>
            <Phases now={phaseOf(view.servers)} box={layout.phases} />
          </StagePart>
          <Clients {...props} {...{ layout, narrow }} />
        </>
      )}
    </Scene>
  )
}

function LeaderLink({ server: { id, role, leader, phase, epoch, patience } }: { server: ServerView }) {
  if ((role !== 'follower' && role !== 'observer') || leader === null || patience !== null) return null
  return (
    <Wire from={leader} to={id} color={hueColor(phase === 'broadcast' ? epoch : null)} dashed={phase !== 'broadcast'} />
  )
}

/** What each side can do. The leader's side also shows a confirmed write that its log lacks. */
function Banners({ view, sides, layout: { log, step } }: { view: ZooView; sides: Sides; layout: ZabLayout }) {
  const lost = useAnswers().findLast(({ verdict }) => verdict === 'lost')
  const voters = view.servers.filter(({ votes }) => votes)
  return sides.map((side) => {
    const up = voters.filter(({ id, status }) => side.includes(id) && status === 'up').length
    const x = log.box.x + step * sides.flat().indexOf(side[0] ?? '')
    const box = { x: x + 6, y: 8, width: step * side.length - 12, height: 28 }
    const title = `${up} of ${voters.length}`
    if (lost && view.leader !== null && side.includes(view.leader)) {
      const says = [
        `${view.leader} leads without a write that was confirmed to ${who(lost.client)}`,
        'a confirmed write',
      ]
      return <SideBanner key={side[0]} {...{ box, says }} tone="bad" title="✕ Lost" />
    }
    const words =
      up >= view.quorum
        ? ({ tone: 'good', says: ['a quorum: it can elect and commit', 'a quorum'] } as const)
        : ({ tone: 'notice', says: ['no quorum: nothing commits', 'no quorum'] } as const)
    return <SideBanner key={side[0]} {...{ box, title }} {...words} />
  })
}

/** How to read an entry's number and, once it is shown, the rule of the election. */
function Notice({ byId, layout: { lobby }, narrow }: { byId: boolean; layout: ZabLayout; narrow: boolean }) {
  const hasRule = useShows('rule')
  const hasOrder = useShows('order', false)
  const order = narrow ? 'epoch, then zxid, then id' : 'The highest wins'
  const rule = byId
    ? { text: ['The highest id wins', 'Highest id wins'], color: 'var(--notice)' }
    : { text: hasOrder ? order : ['The newest log wins', 'Newest log wins'] }
  const width = lobby.width - 28
  const middle = { x: 16 + width / 2, width: width - 12 }
  const place = narrow
    ? ({ x: lobby.x + lobby.width, y: lobby.height + 18, anchor: 'end', size: 14 } as const)
    : { ...middle, y: 80, size: 18 }
  return (
    <>
      {!narrow && (
        <>
          <Card x={16} y={12} width={width} height={hasRule ? 86 : 54} rx={12} />
          <Label {...middle} text={hasOrder ? 'Server’s epoch,' : '(1, 2) means'} y={29} size={16} weight={700} />
          <Label {...middle} text={hasOrder ? 'then zxid, then id' : 'epoch 1, entry 2'} y={49} size={16} />
          {hasRule && <path d={`M28 64h${width - 24}`} stroke="var(--line-strong)" />}
        </>
      )}
      <StagePart name="rule">
        <Label {...rule} {...place} weight={700} />
      </StagePart>
    </>
  )
}

interface MemberProps {
  server: ServerView
  layout: ZabLayout
}

function stateOf({ status, role, phase, epoch, promised, patience, leader }: ServerView): string[] {
  if (status !== 'up') return [status, '']
  if (patience)
    return role === 'leader'
      ? ['leader, hears no quorum', 'no quorum', '']
      : [`follower, ${leader} is silent`, `${leader} is silent`, '']
  if (promised > epoch) return [`promised epoch ${promised}`, `promised ${promised}`, '']
  if (phase !== 'broadcast') return [`epoch ${epoch}, not serving`, `epoch ${epoch}`, '']
  return [`${role}, epoch ${epoch}`, role, '']
}

function Member({ server, layout: { spots, robot, step, words, isRoomy } }: MemberProps) {
  const { id, phase, epoch, role, status, ballot } = server
  const x = spots.get(id)?.x ?? 0
  const hasBallot = useShows('ballots') && ballot !== null
  const isClosed = status === 'up' && (phase !== 'broadcast' || server.patience !== null)
  const place = isRoomy ? ({ x: x - robot / 2, anchor: 'start' } as const) : { x }
  const width = step - (isRoomy || step < 100 ? 6 : 24)
  const look = isClosed ? { weight: 640, color: 'var(--notice)' } : { weight: role === 'leader' ? 640 : 400 }
  return (
    <>
      <Robot server={server} size={robot} color={hueColor(Math.max(1, epoch))} />
      {(isRoomy || !hasBallot) && (
        <Label text={stateOf(server)} {...place} y={words} width={width} size={16} {...look} />
      )}
    </>
  )
}

function HeldBallot({ server: { id, ballot }, layout: { spots, robot, isRoomy, log } }: MemberProps) {
  const { x = 0, y = 0 } = spots.get(id) ?? {}
  if (ballot === null) return null
  const height = isRoomy ? Math.max(52, robot * 0.76) : 50
  const corner = isRoomy ? [x + robot / 2 + 8, y + robot / 2 - height] : [x - log.width / 2, y + robot / 2 + 4]
  return (
    <g transform={`translate(${corner.join(' ')})`}>
      <Ballot {...{ ballot, height, isRoomy }} width={isRoomy ? log.width - robot : log.width} />
    </g>
  )
}

/** The first clients. The one that waits, or that got the latest answer, has the bubble. */
function Clients({ view, dispatch, layout, narrow }: LabProps<ZooView> & { layout: ZabLayout; narrow: boolean }) {
  const { speechOf, speakerOf } = useSpeeches(wordingOf())
  const hasWords = useShows('answers')
  const { clientSize: size, clientStep, lobby, wing } = layout
  const speaker = speakerOf(view.clients)
  return view.clients.map((client) => {
    const spot = layout.spots.get(client.id)
    if (spot === undefined) return null
    const speech = speechOf(client)
    const mood = speech?.mood ?? 'calm'
    const place = narrow
      ? ({ to: { x: spot.x + 16, y: spot.y }, side: 'right', size: 14 } as const)
      : { to: { x: spot.x, y: spot.y - size / 2 - 4 }, size: lobby.width > 220 ? 17 : 14 }
    const within = wing === null ? lobby : { ...lobby, x: spot.x - wing / 2 - 4, width: wing + 8 }
    const { id, server, phase } = client
    const asked = server !== null && (phase === 'connected' ? { asks: server } : { tries: server })
    const onAsk = (other: string) => {
      const [move, connect] = moveTo(id, other)
      dispatch(move, [connect])
    }
    return (
      <g key={id}>
        {wing === null || client.status !== 'up' ? (
          <Visitor {...{ client, mood, size }} room={clientStep} />
        ) : (
          <Client {...{ id, mood, onAsk }} name={who(id)} {...asked} />
        )}
        {speech && hasWords && (wing !== null || client === speaker) && (
          <SpeechBubble speech={speech} {...place} within={within} />
        )}
      </g>
    )
  })
}
