import { range } from 'd3'
import { plural, who } from '../../../../kit/index.ts'
import {
  type Box,
  Card,
  Label,
  memoByValue,
  Plate,
  Server,
  StatusBadge,
  Stroke,
  useShows,
} from '../../../../ui/index.ts'
import type { ZooView } from '../../view-model/view-types.ts'
import { colorOf, softOf } from '../colors.ts'
import { Key } from '../marks.tsx'

type StoreView = NonNullable<ZooView['store']>
type Write = StoreView['writes'][number]

/** A recent write that was refused, or should have been. */
export const lateWrite = ({ writes }: StoreView) => writes.slice(-2).findLast(({ verdict }) => verdict !== 'accepted')

const DOWN = { text: 'down: takes no writes', color: 'var(--fault)' }

function verdictOf(store: StoreView): { text: string; color?: string } {
  const late = lateWrite(store)
  const newest = store.writes.findLast(({ verdict }) => verdict === 'accepted')
  if (late?.verdict === 'stale') return { text: `✕ ${who(late.by)}’s write arrived late`, color: 'var(--bad)' }
  if (late !== undefined) return { text: `✓ Refused ${who(late.by)}’s old token ${late.number}`, color: 'var(--ok)' }
  if (!store.fencing) return { text: 'accepts every write' }
  return { text: newest === undefined ? 'checks tokens' : `accepts token ${newest.number} or higher` }
}

/** The saved writes. A refused write does not split the holder's work in two. */
function versionsOf({ writes }: StoreView): Write[] {
  const versions: Write[] = []
  for (const write of writes.filter(({ verdict }) => verdict !== 'refused')) {
    const last = versions.at(-1)
    if (last?.token === write.token && last.verdict === write.verdict)
      versions.splice(-1, 1, { ...write, count: last.count + write.count })
    else versions.push(write)
  }
  return versions
}

/** The resource behind the lock, as a file with its latest versions. It knows nothing of ZooKeeper. */
export const Store = memoByValue(function Store(props: { store: StoreView; width: number; height: number }) {
  const { store, width, height } = props
  const saved = versionsOf(store)
  const rows = Math.max(2, Math.min(3, Math.floor((height - 76) / 30)))
  const pitch = Math.min(52, (height - (height > 150 ? 88 : 64)) / rows)
  const first = Math.max(0, saved.length - rows)
  const hasRule = useShows('rule')
  const verdict = hasRule ? verdictOf(store) : { text: 'outside ZooKeeper' }
  const [head, foot] = height > 150 ? [46, 22] : [36, 14]
  const blank = range(saved.length, rows).map((i) => `M22 ${head + (i + 0.45) * pitch}H${width - 22}`)
  const highest = store.fencing && hasRule ? saved.at(-1) : undefined
  const footer = { x: width / 2, y: height - foot, width: width - 14, size: 16, lines: height > 150 ? 2 : 1 }
  return (
    <Server id="store" label={`The shared store: ${verdict.text}`}>
      <g transform={`translate(${-width / 2} ${-height / 2})`}>
        <Card x={0} y={0} width={width} height={height} rx={14} />
        <Label text="Shared file" x={14} y={head / 2} anchor="start" size={20} weight={700} />
        {highest && <Key x={width - 48} y={head / 2} number={highest.number} color="var(--ink)" r={13} />}
        <Stroke d={blank.join('')} color="var(--line)" />
        {saved.slice(first).map((write, i, shown) => {
          const box = { x: 12, y: head + i * pitch, width: width - 24, height: pitch - 5 }
          return <Version key={`${write.token} ${first + i}`} {...{ write, box }} next={shown[i + 1]} />
        })}
        <Label {...(store.status === 'down' ? DOWN : verdict)} {...footer} weight={verdict.color ? 640 : 400} />
        <StatusBadge status={store.status} x={width - 4} y={4} />
      </g>
    </Server>
  )
})

function Version({ write: { by, count, verdict }, next, box }: { write: Write; next: Write | undefined; box: Box }) {
  const fate = next?.verdict === 'stale' ? 'lost' : verdict === 'stale' ? 'stale' : next ? 'earlier' : 'current'
  const work = `${who(by)}’s work`
  const bad = { stroke: 'var(--bad)', color: 'var(--bad)' }
  const look = {
    lost: { ...bad, text: `${work}: overwritten`, fill: 'none', dashed: true },
    stale: { ...bad, text: `${who(by)}’s outdated work`, fill: 'var(--bad-soft)' },
    earlier: { text: work, fill: 'none', stroke: 'var(--line)', weight: 400, color: 'var(--dim)' },
    current: { text: [`${work}: ${plural(count, 'write')}`, work], fill: softOf(by), stroke: colorOf(by) },
  }[fate]
  return (
    <g data-version={fate}>
      <Plate box={box} size={17} {...look} />
    </g>
  )
}
