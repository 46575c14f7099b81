import { who } from '../../../../kit/index.ts'
import {
  type Box,
  hueColor,
  Label,
  Machine,
  memoByValue,
  row,
  Server,
  StagePart,
  Tag,
  useAskedPart,
  useShows,
  fitName,
} from '../../../../ui/index.ts'
import { savedVoteOf } from '../../view-model/ballots.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { holds, isSaving } from '../../view-model/reach.ts'
import { describeServer, faceOf, leaderLook } from '../describe.ts'
import { dataOf, roleWords } from '../stage/RaftMark.tsx'
import { Check, Ring } from './Check.tsx'
import type { Columns } from './columns.ts'
import { Entries } from './Entries.tsx'
import { Markers } from './Markers.tsx'
import type { RowsLayout } from './layout.ts'
import { Erased } from '../Erased.tsx'
import { Note } from './Note.tsx'
import { type Remark, REMARKS, erasedIndex } from './remarks.ts'
import type { PartProps } from '../part-props.ts'

interface RowProps extends PartProps<RowsLayout> {
  server: ServerView
  columns: Columns
  isFast: boolean
}

const KINDS = ['stores', 'sessions', 'disks', 'winners'] as const

const isConfirmed = ({ id, decided }: ServerView, { servers }: RaftView): boolean =>
  decided?.type === 'stored' &&
  servers.some(({ followers }) => followers.some((one) => one.id === id && one.matchIndex >= decided.to))

/** The remark that the beat asks for, and the name of its part. */
function useRemark({ server, view, world, isFast }: RowProps): [string | undefined, Remark | null] {
  const hasDecisions = useShows('decisions', !isFast)
  const kind = useAskedPart(KINDS) ?? (hasDecisions ? 'decisions' : undefined)
  const marks = { hasCommit: useShows('commit-index'), hasNext: useShows('next-index') }
  const counts = useShows('counts') && kind === 'decisions' ? REMARKS.counts(server) : null
  const held = useShows('held', false) && REMARKS.held(server, view, world)
  const isOver = !useShows('confirmed') && kind === 'decisions' && isConfirmed(server, view)
  if (!useShows('notes')) return [kind, null]
  if (held) return ['held', held]
  if (isOver) return [kind, null]
  // A count has a colour if the commit rule holds an entry back.
  return [kind, counts?.color ? counts : ((kind && REMARKS[kind](server, view, world, marks)) ?? counts)]
}

/** A server's name, its log with the markers, and what it has decided. */
export function Row(props: RowProps) {
  const { server, view, layout, columns, isFast } = props
  const [kind, remark] = useRemark(props)
  const boxes = layout.rows.get(server.id)
  if (boxes === undefined) return null
  const name = fitName(server.id, boxes.id?.width ?? Infinity, layout.font)
  const cellsOf = (id: string) => layout.rows.get(id)?.cells
  const progress = view.servers.find(({ id }) => id === view.leader)?.followers.find(({ id }) => id === server.id)
  return (
    <g data-row={server.id}>
      {boxes.id && <Label text={name} box={boxes.id} anchor="start" size={19} weight={700} />}
      <Name words={roleWords(server)} term={server.term} box={boxes.name} font={layout.font} />
      <Entries {...{ server, view, columns, isFast }} box={boxes.cells} />
      <Markers {...{ server, progress, boxes, columns }} />
      <StagePart name="checks" usually={!isFast}>
        <Check {...props} cellsOf={cellsOf} />
      </StagePart>
      <StagePart name="last-entries" usually={false}>
        <Ring id={server.id} index={comparedIndex(server)} {...{ cellsOf, columns }} />
      </StagePart>
      <StagePart name="overlap" usually={false}>
        <Overlap {...{ server, view }} box={boxes.note} />
      </StagePart>
      {remark && (
        <g data-stage-part={kind}>
          <Erased server={server.id} index={erasedIndex(server, remark)} box={boxes.note}>
            <Note isBeside={layout.isWide} remark={remark} box={boxes.note} font={layout.font} />
          </Erased>
        </g>
      )}
    </g>
  )
}

export function Robot({ server, view, world, layout }: Omit<RowProps, 'columns' | 'isFast'>) {
  const { id, decided } = server
  const text = layout.rows.get(id)?.id ? '' : who(id)
  const face = faceOf(server, decided?.type === 'mismatch')
  return (
    <Server id={id} label={describeServer(view, world, id)} data={dataOf(server, id === view.leader)}>
      <Machine {...{ id, face, text }} {...leaderLook(server)} size={layout.robot} />
    </Server>
  )
}

const Name = memoByValue(function Name(props: { words: readonly string[]; term: number; box: Box; font: number }) {
  const { words, term, box, font } = props
  const place = { x: box.x, width: box.width, anchor: 'start', size: font } as const
  const y = box.y + box.height / 2
  const rise = box.height >= 32 ? font * 0.6 : 0
  return (
    <>
      {rise > 0 && <Label {...place} text={words} y={y - rise} weight={640} />}
      {box.height > 0 && <Label {...place} text={[`term ${term}`, `t${term}`]} y={y + rise} color="var(--dim)" />}
    </>
  )
})

/** The last entry that a server had in the election. A winner's own entries came later. */
const comparedIndex = ({ role, term, recent, status }: ServerView): number =>
  status === 'down' ? 0 : (recent.findLast((entry) => role !== 'leader' || entry.term < term)?.index ?? 0)

/** Two columns: the majority that stored the leader's last inherited entry, and the one that elected it. */
function Overlap({ server, view, box }: Pick<RowProps, 'server' | 'view'> & { box: Box }) {
  const leader = view.servers.find(({ id }) => id === view.leader)
  const entry = leader?.recent.findLast(({ term }) => term < leader.term)
  if (leader === undefined || entry === undefined) return null
  const size = Math.min(18, box.height - 10)
  const [left, right] = row(box, 2) as [Box, Box]
  return (
    <>
      {holds(server, entry) && !isSaving(server, entry) && (
        <Tag box={left} size={size} text={`stored entry ${entry.index}`} color={hueColor(entry.hue)} />
      )}
      {server.term === leader.term && savedVoteOf(server) === leader.id && (
        <Tag box={right} size={size} text={`voted for ${who(leader.id)}`} color={hueColor(leader.hue)} />
      )}
    </>
  )
}
