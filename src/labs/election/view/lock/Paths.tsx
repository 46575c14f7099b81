import type { WorldView } from '../../../../kit/index.ts'
import { clamp, Label, type Route, useIsFreePlay, useShows } from '../../../../ui/index.ts'
import { MANAGER } from '../../protocol/config.ts'
import { idOf } from '../../protocol/ids.ts'
import type { ElectionView, ServerView } from '../../view-model/view-types.ts'
import { Tag, Trail } from '../marks.tsx'
import { colorOf, isHollow } from '../paint.ts'
import type { LockLayout } from './layout.ts'

interface Props {
  layout: LockLayout
  view: ElectionView
}

/** What the air between the servers shows besides the messages in flight. */
export function Paths(props: Props & Pick<WorldView, 'cuts'> & { hasNoLock: boolean }) {
  const { layout, view } = props
  const { algorithm, ring } = view
  const showsFile = useShows('file', props.hasNoLock)
  return (
    <g aria-hidden="true">
      {algorithm === 'token' &&
        ring.map((id, i) => {
          const route = layout.homeRoute(id, ring[(i + 1) % ring.length] ?? id)
          return route && <Trail key={id} route={route} color="var(--scene-wood-shade)" width={3} isDashed />
        })}
      {showsFile ? <File {...props} /> : algorithm === 'central' ? <Entry {...props} /> : <HeldReplies {...props} />}
      <Losses {...props} />
    </g>
  )
}

/** The count in the shared file, and what the servers inside have read. */
function File({ layout: { area, door, isBeside }, view: { file } }: Props) {
  const { count, updates, read } = file
  const reads = Object.entries(read).map(([id, seen]) => `${id} read ${seen}`)
  const title = [`Visits in the file: ${count}`, `File: ${count}`]
  const isSpoilt = count < updates
  const detail = isSpoilt ? `✕ after ${updates} updates` : reads.slice(0, 2).join(', ')
  const left = door.x + door.width + 6
  const width = area.x + area.width - left - 4
  const place = { x: left + width / 2, width, color: isSpoilt ? 'var(--bad)' : undefined }
  return (
    <>
      <Label {...place} text={title} y={area.y + 28} size={isBeside ? 30 : 20} weight={700} />
      <Label {...place} text={detail} y={area.y + 62} size={isBeside ? 20 : 14} lines={2} weight={640} />
    </>
  )
}

const LEVELS: Record<string, number> = { Request: 1, Grant: 0.66, Release: 0.32 }

/** The messages of the latest entry that have arrived, from the first at the top to the last. They end at its owner's place, so none is drawn while it is inside. */
function Entry({ layout, view: { round, holders } }: Props) {
  const isShown = useShows('trails')
  const owner = round.hops.findLast(({ type }) => type === 'Grant')?.owner
  const own = round.hops.filter((hop) => hop.owner === owner)
  const since = own.findLastIndex(({ type }) => type === 'Request')
  if (!isShown || !layout.isBeside || holders.includes(`n${owner}`) || round.hops.some(({ fate }) => fate === 'lost'))
    return null
  return own.slice(since).map(({ type, from, to, fate }) => {
    const route = layout.homeRoute(from, to, LEVELS[type] ?? 1)
    const color = colorOf(from === MANAGER ? to : from)
    if (route === null || fate !== 'arrived') return null
    return (
      <g key={type}>
        <Trail {...{ route, color }} width={3} isDashed={isHollow(type)} />
        <Tag {...route(0.5)} text={[type.toLowerCase()]} color={color} width={120} size={15} />
      </g>
    )
  })
}

/** Says why the foremost server defers its replies. */
function HeldReplies({ layout, view: { servers } }: Props) {
  const [first] = servers
    .filter(({ lock }) => lock.deferred.length > 0)
    .toSorted(
      (a, b) =>
        Number(b.lock.phase === 'inside') - Number(a.lock.phase === 'inside') ||
        b.lock.deferred.length - a.lock.deferred.length,
    )
  if (first === undefined) return null
  const { area, door } = layout
  const left = layout.isBeside ? 300 : door.x + door.width + 8
  const width = area.x + area.width - left - 4
  const place = layout.isBeside
    ? { x: left + width / 2, y: area.y + 28, size: 18 }
    : ({ x: left, y: door.y + 8, size: 14, from: 'first', anchor: 'start', lines: 4 } as const)
  const text = [`${heldText(first)}: ${whyHeld(first)}`, heldText(first)]
  return <Label {...{ text, width }} {...place} weight={640} color={colorOf(first.id)} />
}

const heldText = ({ id, lock: { deferred } }: ServerView): string =>
  `${id} defers ${deferred.length === 1 ? 'its reply' : `${deferred.length} replies`}`

function whyHeld({ id, lock }: ServerView): string {
  const [only, other] = lock.deferred
  const isEarlier = only !== undefined && (lock.stamp - only.stamp || idOf(id) - idOf(only.to)) < 0
  if (!isEarlier || other !== undefined) return lock.phase === 'inside' ? 'it is inside' : 'it is first'
  return lock.stamp === only.stamp ? `same t, and ${id} < ${only.to}` : `t = ${lock.stamp} is before ${only.stamp}`
}

/** The share of its way at which a lost message ends: at the first wall, or just before its receiver. */
function endOf(route: Route, { gaps = [] }: LockLayout, cuts: WorldView['cuts']): number {
  const walls = gaps.filter(({ left, right }) =>
    left.every((a) => right.every((b) => cuts.some(({ from, to }) => from === a && to === b))),
  )
  const isBeyond = (share: number) => walls.some(({ at }) => (route(0).x - at.x) * (route(share).x - at.x) <= 0)
  return Array.from({ length: 92 }, (_, i) => i / 100).find(isBeyond) ?? 0.92
}

function Losses({ layout, view: { round }, cuts }: Props & Pick<WorldView, 'cuts'>) {
  // Free play can lose many messages, so it draws only the latest to each server.
  const isFree = useIsFreePlay()
  const lost = new Map(
    round.hops.filter(({ fate }) => fate === 'lost').map((hop) => [isFree ? hop.to : `${hop.from} ${hop.to}`, hop]),
  )
  const left = isFree && layout.isBeside ? layout.door.x + layout.door.width + 56 : 70
  return [...lost].map(([key, { type, from, to }], i) => {
    const route = layout.homeRoute(from, to)
    if (route === null) return null
    const end = endOf(route, layout, cuts)
    const { x, y } = route(end)
    const above = y - (type === 'Token' ? 48 : 30)
    const aside = clamp(x + (route(1).x > route(0).x ? 56 : -56), left, layout.area.x + layout.area.width - 70)
    return (
      <g key={key}>
        <Trail route={route} color={type === 'Token' ? 'var(--gold)' : colorOf(from)} width={4} lostAt={end} />
        {i === (isFree ? lost.size - 1 : 0) && (
          <Tag text={[`${type.toLowerCase()} lost`]} color="var(--fault)" x={aside} y={above} width={140} />
        )}
      </g>
    )
  })
}
