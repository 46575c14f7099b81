import { type Micros, nameIds, who } from '../../../../kit/index.ts'
import { type Box, column, inset, Label, useShows, Tag } from '../../../../ui/index.ts'
import { dotText, sameDot, stampText, type Version } from '../../protocol/store/versions.ts'
import { type Holding, holdingOf } from '../../view-model/focus.ts'
import type { KeyView, RingLabView, ServerView } from '../../view-model/view-types.ts'
import { conditionOf } from '../describe.ts'
import { shardColor } from '../colours.ts'
import { Robot } from '../stage/Robot.tsx'
import { Clock, timeOfDay } from './Clock.tsx'
import { CARD, type Entry, Line } from './Line.tsx'
import type { CopiesLayout } from './layout.ts'
import { hasGap, ownVectorText, vectorOf, writeOf } from '../../view-model/vectors.ts'
import type { Versioning } from '../stage/messages.ts'

interface ReplicaProps {
  view: RingLabView
  server: ServerView
  layout: CopiesLayout
  keys: readonly KeyView[]
  versioning: Versioning
  /** Its clock, if clocks are drawn. */
  now: Micros | null
  /** Whether it answered the latest read. */
  isAsked: boolean
  /** How its copy changed after it answered that read, if it did. */
  since: 'repaired' | 'updated' | null
}

const LAGGING = { stroke: 'var(--notice)', strokeWidth: 2.5, strokeDasharray: '7 5' }
const HINT = { fill: 'color-mix(in srgb, var(--violet) 14%, var(--panel))', stroke: 'var(--violet)', strokeWidth: 2.5 }

/** A server over the card with its copy. */
export function Replica({ server, layout, keys, versioning, now, isAsked, since, ...props }: ReplicaProps) {
  const view = useRoles(props.view)
  const { robot, card } = layout
  const holdings = keys.map((key) => ({ key, ...holdingOf(key, server.id, view) }))
  // While a write is under way, a copy that it has not reached is not yet at fault.
  const isWriting =
    view.requests.some(({ type, replied }) => type === 'write' && !replied) ||
    view.unconfirmed.some(({ isOpen }) => isOpen)
  const [first] = holdings
  const showsLag = useShows('lag', true)
  const lag = isWriting || !showsLag ? null : (holdings.find((one) => one.lag !== null)?.lag ?? null)
  const lines = linesOf(holdings, useStamps(view, now !== null, versioning))
  const isHint = (first?.hints.length ?? 0) > 0
  const paint = { ...CARD, ...(lag !== null && LAGGING), ...(isHint && !first?.isOwner && HINT) }
  const lift = (card.height + 4) / 2
  const box = { x: -card.width / 2, y: robot / 2 - lift + 4, ...card }
  const note = noteOf(view, server, first && { ...first, lag }, isAsked, since)
  const color = colorOf(view, server, lag !== null, first?.isOwner === false)
  const dial =
    card.width < 220
      ? { x: 0, y: -lift - robot * 0.72 - 12, r: 0 }
      : { x: robot * 0.55 + 46, y: -lift - 12, r: robot * 0.27 }
  const boxes = column(inset(box, 0, 5), lines.length)
  return (
    <Robot {...{ view, server, lift, color }} size={robot}>
      {now !== null && <Clock now={now} offset={server.clockError} {...dial} />}
      <rect {...box} {...paint} rx={12} fillOpacity={lines.length === 0 ? 0.45 : 1} />
      {lines.length === 0 && first?.isOwner !== false && (
        <Label text={['no copy', '–']} box={inset(box, 4)} color="var(--dim)" />
      )}
      {lines.map((line, i) => (
        <Line key={`${line.name} ${line.value} ${line.stamp?.[0]}`} {...line} box={boxes[i] as Box} />
      ))}
      {note !== null && (
        <Tag className="ring-note" {...note} y={box.y + box.height + 13} width={card.width + 6} hollow={!isHint} />
      )}
    </Robot>
  )
}

/** A lesson that sends every write through the first server may draw it as the leader. */
const useRoles = (view: RingLabView): RingLabView =>
  useShows('leader', false) ? { ...view, layout: 'replicas' } : view

/** What stands beside a value, in wordings from long to short. */
function useStamps(view: RingLabView, hasClock: boolean, versioning: Versioning) {
  const hasWriters = useShows('writers', false)
  return (version: Version, key: KeyView): readonly string[] => {
    if (hasClock) return [`at ${timeOfDay(version.stamp)}`, timeOfDay(version.stamp)]
    if (hasWriters) return writerOf(view, version)
    if (versioning !== 'vectors') return versioning === null ? [] : [stampText(version)]
    const write = writeOf(key, version)
    const vector = vectorOf(write)
    const isPlain =
      !hasGap(write) && view.servers.length <= 5 && Object.keys(vector).every((by) => key.owners.includes(by))
    return [
      ownVectorText(write),
      isPlain ? `[${view.servers.map(({ id }) => vector[id] ?? 0).join(',')}]` : `dot ${nameIds(dotText(version.dot))}`,
    ]
  }
}

/** A leader and its replicas keep the colours that they have beside their piles. */
function colorOf(view: RingLabView, server: ServerView, lags: boolean, isStandIn: boolean): string {
  if (view.layout === 'replicas') return shardColor(view.servers.indexOf(server))
  return lags ? 'var(--gold)' : isStandIn ? 'var(--violet)' : 'var(--teal)'
}

/** Known while the version is its client's latest write. */
function writerOf({ clients }: RingLabView, { dot }: Version): string[] {
  const writer = clients.find(({ written }) => written?.outcome.type === 'written' && sameDot(written.outcome.dot, dot))
  return writer === undefined ? [] : [`by ${who(writer.id)}`]
}

/** At most two lines. The second counts any further siblings. */
function linesOf(holdings: readonly (Holding & { key: KeyView })[], stampOf: ReturnType<typeof useStamps>): Entry[] {
  const all = holdings.flatMap(({ key, versions, dropped, hints, isOwner }): Entry[] => {
    const held = !isOwner && versions.length === 0 ? (hints[0]?.versions ?? []) : versions
    return [...held, ...(dropped === null ? [] : [dropped])].map((version) => ({
      name: key.key,
      value: version.value ?? 'deleted',
      stamp: stampOf(version, key),
      isDropped: version === dropped,
    }))
  })
  return all.length <= 2 ? all : [all[0] as Entry, { name: '', value: `and ${all.length - 1} more` }]
}

const LAGS = {
  old: ['old value', 'old'],
  missing: ['has no copy', 'no copy', 'none'],
  conflict: ['in conflict', 'differs'],
  unconfirmed: ['stored, but by too few', 'too few have it', 'unsure'],
}

/** The one thing worth saying about a server, in wordings from long to short. */
function noteOf(
  view: RingLabView,
  server: ServerView,
  holding: Holding | undefined,
  isAsked: boolean,
  since: string | null,
) {
  const say = (color: string, ...text: string[]) => ({ text, color: `var(--${color})` })
  const [hint] = holding?.hints ?? []
  if (hint !== undefined)
    return say(
      'violet',
      holding?.isOwner ? `hint for ${who(hint.for)}: ${hint.value}` : `a hint, kept for ${who(hint.for)}`,
      `hint for ${who(hint.for)}`,
      `for ${who(hint.for)}`,
    )
  if (server.status === 'down') return say('bad', 'crashed', 'down')
  if (server.status !== 'up') return say('bad', server.status)
  if (view.layout === 'ring' && server.member !== 'normal') return say('dim', conditionOf(view, server))
  if (since !== null) return say('ok', `${since} after the read`, `${since} since`, since)
  if (holding?.dropped) return say('warn', 'dropped: older timestamp', 'dropped one')
  if (holding?.isSaving) return say('dim', 'not on disk yet', 'saving')
  if (holding?.lag) return say('warn', ...LAGS[holding.lag])
  if (holding?.isOwner === false)
    return isAsked ? say('violet', 'stand-in, has no copy', 'stand-in') : say('dim', 'not an owner', 'no owner', '–')
  if ((holding?.versions.length ?? 0) > 1) return say('violet', `${holding?.versions.length} siblings`, 'siblings')
  return view.layout === 'replicas' ? say('dim', conditionOf(view, server)) : null
}
