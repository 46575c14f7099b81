import { listOf } from '../../../../kit/index.ts'
import { Bubble, type BubbleProps, Machine, type Point, Stroke } from '../../../../ui/index.ts'
import type { GeneralsView, WallView } from '../../view-model/view-types.ts'
import { personOf } from '../../view-model/describe.ts'
import { Doubt } from '../figures/Doubt.tsx'
import { CABLE } from '../figures/paint.ts'
import { colorOf } from './Equipment.tsx'
import type { MonitorsLayout } from './layout.ts'

interface RemarksProps {
  view: GeneralsView
  wall: WallView
  layout: MonitorsLayout
  /** The timeout in words. */
  timeout: string
  isSnapped: boolean
  /** Whether the run has just begun, so that they introduce themselves. */
  isNew: boolean
}

/** What each monitor believes. More servers or monitors leave no room for it. */
export function Remarks(props: RemarksProps) {
  const { view, wall, layout, isSnapped, isNew } = props
  const { spots, size, sites, narrow } = layout
  const [west, east] = sites
  const server = wall.machines.at(-1)
  if (!west || !east || !server || narrow || wall.machines.length > 2 || wall.monitors.length > 2) return null
  const bubble = (id: string, words: Pick<BubbleProps, 'title' | 'text' | 'bad'>) => {
    const isWest = west.ids.includes(id)
    const { x = 0, y = 0, height = 0 } = spots.get(id) ?? {}
    const to = { x: x + (isWest ? 0.54 : -0.54) * height, y: y - height * 0.2 }
    return (
      personOf(view, id)?.status === 'up' && (
        <Bubble
          key={id}
          to={to}
          tail={Math.abs((isWest ? west.right : east.left) - to.x) + 30 * size}
          side={isWest ? 'right' : 'left'}
          shift={(isNew && !isWest ? -26 : -12) * size}
          size={size > 0.85 ? 19 : 14}
          maxWidth={(east.left - west.right) * 0.48}
          {...words}
        />
      )
    )
  }
  const [first = ''] = wall.monitors
  if (isNew)
    return [
      bubble(first, { text: 'I am a monitor. Hearts\nrefill my hourglasses.' }),
      bubble(server.id, { text: 'I am a server. Each heart\nsays that I am alive.' }),
    ]
  const isWrong = isSnapped && server.up && server.verdicts[0] === 'down' && personOf(view, first)?.status === 'up'
  if (!isWrong || size <= 0.85) return wall.monitors.map((id, i) => bubble(id, beliefOf(props, i)))
  const from = { x: west.right + 14 * size, y: spots.get(first)?.y ?? 0 }
  return <Cases id={server.id} from={from} x={layout.width / 2} y={from.y - 64 * size} size={size * 1.16} />
}

function beliefOf({ view, wall, timeout }: RemarksProps, monitor: number) {
  const says = (verdict: string) => {
    const ids = wall.machines.flatMap(({ id, verdicts }) => (verdicts[monitor] === verdict ? id : []))
    return ids.length === 0 ? null : `${listOf(ids)} ${ids.length > 1 ? 'are' : 'is'} ${verdict}`
  }
  if (says('down') === null) return { title: `${says('unclear') ?? 'Both are up'}.` }
  const isHonest = view.people.every(({ traitor }) => traitor === null)
  return { title: `${says('down')}!`, text: isHonest ? `Silent for ${timeout}.` : undefined, color: 'var(--notice)' }
}

/** The two causes of a silence. */
function Cases({ id, ...place }: Point & { id: string; from: Point; size: number }) {
  const server = { x: 24, y: -33, size: 66, text: id, fontSize: 18, color: colorOf(id) }
  const scene = (isCut: boolean) => (
    <>
      <Stroke d={isCut ? 'M-74 -14h12q10 0 14 -12M0 -14h-14q-10 0 -14 -12' : 'M-74 -14H0'} color={CABLE} width={4} />
      {isCut && <Stroke d="M-46 -36l-4 -7M-38 -38v-8M-30 -36l4 -7" color="var(--fault)" width={3} />}
      <Machine {...server} face="happy" status={isCut ? 'up' : 'down'} filled />
    </>
  )
  const cases = { 'a crash': scene(false), 'a cut cable': scene(true) }
  return <Doubt {...place} title={`m1 wonders: why is ${id} silent?`} cases={cases} />
}
