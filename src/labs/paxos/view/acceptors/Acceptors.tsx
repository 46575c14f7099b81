import { listOf } from '../../../../kit/index.ts'
import {
  type Box,
  type Cell,
  column,
  DiagramStage,
  hueColor,
  hueInk,
  inset,
  Label,
  type LabProps,
  Machine,
  middleOf,
  Plate,
  type Room,
  row,
  Server,
  StagePart,
  Table,
  type TableRow,
  useShows,
} from '../../../../ui/index.ts'
import { proposalText } from '../../narration/labels.ts'
import { ballotText, NO_BALLOT } from '../../protocol/ballot.ts'
import { hueOf } from '../../protocol/value.ts'
import { ownerIn } from '../../view-model/ballots.ts'
import type { PaxosView, ServerView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'
import { poseOf } from '../stage/value/speech.ts'
import { Inbox } from './Inbox.tsx'
import { choiceWords, comparisonWords, phaseWords, RULE_WORDS } from './words.ts'

function layoutOf({ width, height, narrow }: Room, hasCards: boolean) {
  const all = inset({ x: 0, y: 0, width, height }, Math.max(6, (width - 1200) / 2), 6)
  const size = narrow ? 14 : height > 380 && width > 1000 ? 20 : 15
  const cardsHeight = narrow ? 84 : size * 3.2
  const top = { ...all, height: hasCards ? cardsHeight : 0 }
  const table = { ...all, y: all.y + top.height + 4, height: all.height - top.height - size * 1.8 }
  return { size, phases: (narrow ? column : row)(top, 2), table }
}

const HEADS = ['', 'Promised', 'Accepted', { text: ['Last request received', 'Last request'] }, 'On the way to it']
/** On a phone, a row breaks after this many cells. The others explain themselves, and get no heads. */
const FIRST_LINE = 3

/** Single-decree Paxos as a table: both phases of one ballot, and a row for each acceptor. */
export function Acceptors(props: LabProps<PaxosView>) {
  const { view } = props
  const { length } = view.servers
  const showsRules = useShows('rules', false)
  const hasCards = useShows('phases') || showsRules
  const cards = showsRules ? RULE_WORDS : phaseWords(view)
  const least = (narrow: boolean) =>
    narrow ? { width: 340, height: 176 + 56 * length } : { width: 660, height: 126 + 36 * length }
  return (
    <DiagramStage of={props} label="The acceptors" className="paxos" least={least}>
      {(room) => {
        const { size, phases, table } = layoutOf(room, hasCards)
        const heads = room.narrow ? HEADS.slice(0, FIRST_LINE) : HEADS
        const rows = view.servers.map((one, i) => rowOf(props, one, i))
        return (
          <>
            <rect width={room.width} height={room.height} fill="var(--stone)" />
            <StagePart name={showsRules ? 'rules' : 'phases'}>
              {phases.map(
                (box, i) => cards[i] && <Phase key={box.x + box.y} {...cards[i]} box={inset(box, 2, 1)} size={size} />,
              )}
            </StagePart>
            <Table box={table} {...{ heads, rows }} size={20} breaksAfter={FIRST_LINE} />
            <Outcome {...{ view, room, size }} />
          </>
        )
      }}
    </DiagramStage>
  )
}

function Phase({ title, progress, isActive, box, size }: (typeof RULE_WORDS)[number] & { box: Box; size: number }) {
  const { x, y } = middleOf(box)
  const [fill, stroke] = isActive ? ['var(--paper)', 'var(--clay)'] : ['none', 'var(--paper-shade)']
  return (
    <>
      <Plate {...{ box, fill, stroke }} rx={12} />
      <Label text={title} {...{ x, size }} y={y - size * 0.62} width={box.width - 12} weight={700} />
      <Label text={progress} x={x} y={y + size * 0.68} size={size - 3} width={box.width - 12} />
    </>
  )
}

/** Each cell has room for its longest content, so that the columns stay where they are. */
function rowOf(props: LabProps<PaxosView>, server: ServerView, place: number): TableRow {
  const { id, acceptor } = server
  const { promised, vote } = acceptor
  const { hue = null, neutral = '', face = 'calm' } = poseOf(props.view, server, undefined)
  const label = describeServer(props.view, props.world, id)
  const robot = (box: Box, size: number) => {
    const r = Math.min(box.height * 0.36, size * 1.1)
    const y = middleOf(box).y
    return (
      <>
        <Server id={id} spot={{ x: box.x + r + 6, y: y + r / 6, r }} label={label}>
          <Machine size={2 * r} color={hue === null ? neutral : hueColor(hue)} face={face} />
        </Server>
        <Label text={id} x={box.x + 2 * r + 13} {...{ y, size }} anchor="start" weight={700} />
      </>
    )
  }
  const value = vote && hueOf(vote.value.id)
  const accepted: Cell = vote
    ? { text: proposalText(vote), color: hueInk(value), plate: { color: hueColor(value), look: 'solid' } }
    : { text: server.isAcceptor ? 'nothing' : 'only proposes', color: 'var(--dim)' }
  return {
    data: { 'data-acceptor': id },
    cells: [
      { room: [4.6, 1.6], draw: robot },
      promised === NO_BALLOT ? { text: server.isAcceptor ? 'none' : '–', color: 'var(--dim)' } : ballotText(promised),
      { ...accepted, room: [7.5, 0] },
      { ...requestOf(server, place), room: [12, 0] },
      {
        room: [11, 2],
        grows: true,
        draw: (box, size) => <Inbox {...props} server={id} box={inset(box, 2, 1)} size={size - 1} />,
      },
    ],
  }
}

function requestOf({ status, lastRequest, isSaving }: ServerView, place: number): Cell {
  if (status === 'down') return { text: 'crashed', color: 'var(--fault)' }
  if (!lastRequest || ownerIn(ballotText(lastRequest.ballot)) === place) return {}
  const { request, verdict } = comparisonWords(lastRequest, isSaving)
  return { text: verdict, note: request, color: lastRequest.isRefused ? 'var(--notice)' : undefined }
}

function Outcome({ view, room: { width, height }, size }: { view: PaxosView; room: Room; size: number }) {
  const hasMistake = useShows('mistakes') && view.mistakes.length > 0
  const mistake = [`⚠\uFE0E Mistake: ${listOf(view.mistakes).toLowerCase()}`, '⚠\uFE0E With a mistake']
  const place = { y: height - size, size, width: hasMistake ? width / 2 - 8 : width - 16, weight: 700 }
  return (
    <>
      <StagePart name="chosen">
        <Label {...place} {...choiceWords(view)} x={hasMistake ? width / 4 : width / 2} />
      </StagePart>
      {hasMistake && (
        <StagePart name="mistakes">
          <Label {...place} text={mistake} x={width * 0.75} size={size - 3} color="var(--warn)" />
        </StagePart>
      )}
    </>
  )
}
