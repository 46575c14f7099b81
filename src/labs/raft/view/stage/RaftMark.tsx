import { type Micros, who } from '../../../../kit/index.ts'
import {
  FaultBadge,
  fitLine,
  hueColor,
  Label,
  Machine,
  memoByValue,
  onDemand,
  type Point,
  Server,
  Tally,
  useWideNameTop,
  type Votes,
} from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import type { NamedVotes } from '../../view-model/ballots.ts'
import { campaigns } from '../../view-model/reach.ts'
import { type Condition, conditionOf, faceOf, leaderLook, standingOf, tallyOf, votesOf } from '../describe.ts'
import { middleOfShelf, type Sizes } from './layout.ts'
import { ShelfWords } from './Shelf.tsx'
import { Alarm, Stopwatch } from './Stopwatch.tsx'
import type { Tag } from './tags.ts'

const NamedTally = onDemand(async () => (await import('./NamedTally.tsx')).NamedTally)

/** Plain data, so that an unchanged mark skips rendering. */
interface RaftMarkProps extends Pick<ServerView, 'id' | 'role' | 'status' | 'stale' | 'term' | 'hue'> {
  sizes: Sizes
  /** The accessible name. */
  label: string
  /** The role or status written below the mark, in ever shorter wordings. */
  words: readonly string[]
  showsTerm: boolean
  /** Whether it is the leader of the highest term. */
  leads: boolean
  /** Whether no leader's heartbeats can reach it. */
  lonely: boolean
  votes: Votes | null
  /** The votes that it has, or that it won a later term with: `3 of 5`. May be empty. */
  tally: string
  /** Whether it is a learner or not a member. */
  voteless: boolean
  /** Whether it is removed and switched off. That is no fault, so it does not look crashed. */
  isRetired?: boolean
  waitsForDisk?: boolean
  /** The longest election timeout; null if the timers are drawn elsewhere. */
  timeout: Micros | null
  /** The last key that it has applied, with its value, to be written on its chest in place of its name. */
  held: readonly string[] | null
  /** Whether a candidate has its votes as dots on the bridge. */
  showsVotes: boolean
  /** Whether a candidate shows that its timer has run out, in place of its new one. */
  rings: boolean
  /** A candidate's voters, or else the first tag, take the second line of its words. Further tags take the role's line. */
  voters?: NamedVotes | null
  tags: readonly Tag[]
  hasHeal: boolean
  /** The middle of its words, measured from its own, if they are not on the bridge. */
  wordsAt?: Point | undefined
}

export function markOf(server: ServerView) {
  const { id, role, status, stale, term, hue } = server
  const words = roleWords(server)
  const voteless = ['learner', 'outside'].includes(standingOf(server))
  return { id, role, status, stale, term, hue, words, voteless, votes: votesOf(server), tally: shownTally(server) }
}

export function roleWords(server: ServerView): string[] {
  const condition = standingOf(server)
  const full = server.isShutDown ? 'shut down' : (WORDS[condition] ?? conditionOf(server))
  if (condition === 'preCandidate') return [full, 'pre-vote', 'pre']
  return [full, SHORT[condition] ?? `${full.slice(0, 4).trim()}.`]
}

export const dataOf = ({ role, term, stale }: Pick<ServerView, 'role' | 'term' | 'stale'>, leads: boolean) => ({
  'data-role': role ?? 'none',
  'data-term': term,
  'data-leader': leads || undefined,
  'data-stale': stale || undefined,
})

function shownTally(server: ServerView): string {
  if (campaigns(server)) return server.votesGranted.length === 0 ? '' : tallyOf(server)
  return server.term > 1 && server.wonWith > 0 ? `${server.wonWith} of ${server.configuration?.voters.length}` : ''
}

const WORDS: Partial<Record<Condition, string>> = { down: 'crashed', stale: 'old leader', outside: 'non-member' }
const SHORT: Partial<Record<Condition, string>> = { follower: '', down: 'down', stale: 'old', outside: 'out' }

const RETIRED = { color: 'var(--dim)', face: 'asleep', status: 'up' } as const

/** A server. A leader is filled and crowned, and one without a vote is small and pale. */
export const RaftMark = memoByValue(function RaftMark(props: RaftMarkProps) {
  const { id, sizes, label, held, leads, lonely, role, status, votes, timeout, rings } = props
  const { size } = sizes
  const color = hueColor(props.hue)
  const chest = held === null ? id : fitLine([held.join(' = '), held.join('='), held.at(-1) ?? ''], size * 0.74, 14)
  const height = props.voteless && held === null ? Math.max(size * 0.76, Math.min(size, 42)) : size
  const look = { ...leaderLook(props), face: faceOf(props, lonely), ...(props.isRetired && RETIRED) }
  return (
    <Server id={id} label={label} data={dataOf(props, leads)}>
      <g className="raft-mark" data-voteless={props.voteless || undefined} data-retired={props.isRetired || undefined}>
        <g transform={`translate(0 ${(size - height) / 2})`}>
          <Machine id={id} size={height} text={chest} {...look} />
        </g>
        {status === 'up' && role !== 'leader' && timeout !== null && (
          <g transform={`translate(${size * 0.49} ${size * -0.52})`}>
            {votes === null || !rings ? (
              <Stopwatch id={id} r={Math.max(8, size * 0.17)} full={timeout} color={color} />
            ) : (
              <Alarm r={size * 0.17} color={color} />
            )}
          </g>
        )}
        {props.waitsForDisk && <Hourglass {...{ id, size }} />}
        {sizes.shelf > 0 && <Words {...props} />}
      </g>
    </Server>
  )
})

function Hourglass({ id, size }: { id: string; size: number }) {
  const r = Math.max(9, size * 0.2)
  const y = Math.min(size * 0.16, useWideNameTop(id, size) - r)
  return <FaultBadge kind="wait" words="waits for its disk" x={size * 0.32 + r} {...{ y, r }} />
}

function Words(props: RaftMarkProps) {
  const { id, sizes, held, role, status, term, votes, voters, wordsAt } = props
  const [remark, ...more] = props.tags
  const { size, step, shelf, font } = sizes
  const color = hueColor(props.hue)
  const words = held === null ? props.words : [`${who(id)}, ${props.words[0]}`, id]
  const hasDots = votes !== null && props.showsVotes && !voters
  const terms = props.showsTerm ? [`term ${term}`, `t${term}`] : null
  const sub = props.tally !== '' && sizes.below === 0 ? [`${props.tally} votes`, props.tally] : terms
  const isTaken = hasDots || Boolean(voters ?? remark)
  const both = more[0]
    ? [more.map(({ text }) => text[0]).join(', '), ...more[0].text]
    : [...(terms ?? []).map((one) => `${words[0]}, ${one}`), ...words.filter(Boolean), ...(terms ?? [''])]
  // Scissors or Heal stand between the words of two servers. Closer servers have them beside the second line only.
  const width = step - (props.hasHeal && step >= 102 ? 56 : wordsAt || step < 130 ? 2 : 36)
  const y = middleOfShelf(shelf) + font * 0.74
  const second = { y: y - 1, width: wordsAt ? width : width - 4 }
  return (
    <g transform={`translate(${wordsAt?.x ?? 0} ${wordsAt ? wordsAt.y - shelf * 0.56 : size / 2})`}>
      {hasDots && <Tally {...votes} y={shelf * 0.76} r={Math.min(5.5, step / votes.of / 3.3)} color={color} />}
      <ShelfWords
        sizes={sizes}
        text={isTaken ? fitLine(both, (step < 130 ? step - 2 : width) - (wordsAt ? 0 : 6), font, 660) : words}
        sub={isTaken ? '' : sub}
        strong={role === 'leader' || votes !== null || status === 'down'}
      />
      {voters && <NamedTally votes={voters} {...{ y, width, color }} />}
      {!voters && remark && <Label text={remark.text} color={remark.color} {...second} size={font} weight={680} />}
    </g>
  )
}
