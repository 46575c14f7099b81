import type { Micros, ProcessId, WorldView } from '../../../../kit/index.ts'
import { type LabProps, type Point, useMarkedFaults, useRemarks, useShows } from '../../../../ui/index.ts'
import { votersOf } from '../../view-model/ballots.ts'
import { dueAt, hasSlowDisk, isLonely } from '../../view-model/reach.ts'
import { outsidersOf } from '../../view-model/retired.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { describeServer, roundedTime, standingOf } from '../describe.ts'
import { markOf, RaftMark } from '../stage/RaftMark.tsx'
import type { RaftLayout } from '../stage/layout.ts'
import { diskTag, stateTags, type Tag, voteTag } from '../stage/tags.ts'

interface Props extends LabProps<RaftView> {
  layout: RaftLayout & { wordsAt?(id: ProcessId): Point | undefined }
  isFree: boolean
  /** The picture's own tag for a server. */
  tagOf?(server: ServerView): Tag | null | false
  picture: string
}

const OUTSIDE = ['not a member', 'outside', 'out']
/** An operator shuts servers down too, so the map does not call them crashed. */
const DOWN = ['down']
const REMOVED = ['removed', 'out']

export function Servers({ view, world, layout, isFree, tagOf, picture, at, playing, bare }: Props) {
  const { sizes } = layout
  // A lesson may be about servers that disagree on who is a member.
  const outside = isFree ? outsidersOf(view) : []
  const namesVotes = useShows('votes', isFree)
  const isAboutTerms = picture === 'timers' || picture === 'roles' || view.servers.some(({ term }) => term > 1)
  const showsTerm = useShows('terms', isFree || (!bare && isAboutTerms))
  const showsData = useShows('data', false)
  const showsNotes = useShows('notes')
  const showsBallots = useShows('ballots', false)
  const showsCountdowns = useShows('countdowns')
  const faults = useMarkedFaults()?.faults ?? []
  const tags = useRemarks(
    view.servers.flatMap((server) =>
      [
        ...(isFree ? [diskTag(server, world), ...stateTags(server, view, faults)] : []),
        tagOf?.(server),
        namesVotes && voteTag(server, view, world, picture === 'circle'),
      ].flatMap((one) => (one ? { ...one, beside: server.id } : [])),
    ),
  )
  return view.servers.map((server) => {
    const own = tags.filter(({ beside }) => beside === server.id)
    const lonely = isLonely(server, view, world)
    const waitsForDisk = isFree && server.disk.unsynced > 0 && hasSlowDisk(world, server.id)
    const hasTimer = showsCountdowns && (sizes.below === 0 || ((isFree || lonely) && picture !== 'timers'))
    return (
      <RaftMark
        key={server.id}
        {...markOf(server)}
        {...(picture === 'sites' && server.status === 'down' && { words: DOWN })}
        {...(outside.includes(server.id) && { words: server.status === 'down' ? REMOVED : OUTSIDE, voteless: true })}
        {...{ sizes, lonely, showsTerm, waitsForDisk }}
        isRetired={outside.includes(server.id) && server.status === 'down'}
        label={describeServer(view, world, server.id) + (isFree ? timerText(server, world, playing ? null : at) : '')}
        leads={server.id === view.leader}
        timeout={hasTimer && standingOf(server) !== 'learner' ? view.settings.electionTimeoutMax : null}
        held={showsData ? (server.store.at(-1) ?? ['–']) : null}
        showsVotes={sizes.below > 0 && !showsBallots && !(picture === 'logs' && showsNotes)}
        rings={!isFree}
        voters={namesVotes ? votersOf(server, view, world) : null}
        tags={own}
        hasHeal={layout.isRow && world.cuts.length > 0}
        wordsAt={layout.wordsAt?.(server.id)}
      />
    )
  })
}

/** The time that is left is given only while the run stands still. */
function timerText({ id, status }: ServerView, world: WorldView, at: Micros | null): string {
  const due = dueAt(world, id, 'election')
  if (due === undefined || status !== 'up') return ''
  return `, election timer ${at === null ? 'running' : `at ${roundedTime(due - at)}`}`
}
