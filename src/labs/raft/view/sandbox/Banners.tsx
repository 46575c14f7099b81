import { divide, listOf, sidesOf, type WorldView } from '../../../../kit/index.ts'
import { labelled, shownName, SideBanner } from '../../../../ui/index.ts'
import { goBetweenOf } from '../../view-model/go-between.ts'
import { canLead, followedBy, oneWay, votersIn, workingLeader } from '../../view-model/reach.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import type { SandboxLayout } from './layout.ts'

const SAYS = {
  commits: ['a majority: writes commit', 'writes commit', 'commits'],
  elects: ['a majority, but no leader yet', 'no leader yet', 'elects'],
  hears: ['hears, but is not heard', 'not heard', 'mute'],
  'is heard': ['is heard, but hears nothing', 'cannot hear', 'deaf'],
  stuck: ['no majority: nothing commits', 'no majority', 'stuck'],
}

/** Over each side, how many voters it has and what they can do. A whole cluster that runs has no banner. */
export function Banners(props: { view: RaftView; world: WorldView; layout: SandboxLayout; isTold: boolean }) {
  const { view, world, layout, isTold } = props
  const [sides, voters, leader] = [sidesOf(world), votersIn(view), workingLeader(view, world)]
  const { step, font, stands } = layout.sizes
  // A wide banner ends before Ben's bubble.
  const end = layout.sizes.width - (stands[1].isOnBridge ? stands[1].room + 2 * font + 8 : 0)
  const links = sides.length === 1 && (linkWords(sides.flat(), world) ?? (isTold && lossWords(view, world)))
  if (links) {
    const width = Math.min(440, 2 * end - layout.sizes.width - 12)
    return (
      <g role="img" aria-label={labelled(`${links.title}: ${links.says[0]}`)}>
        <SideBanner
          box={{ x: (layout.sizes.width - width) / 2, width, ...layout.bands.banner }}
          tone="bad"
          {...links}
        />
      </g>
    )
  }
  return sides.map((ids) => {
    const members = view.servers.filter(({ id }) => ids.includes(id) && voters.includes(id))
    const up = members.filter(({ status }) => status === 'up').length
    if (members.length === 0 || (up === voters.length && (leader !== undefined || world.cuts.length === 0))) return null
    const isAble = members.some((server) => canLead(server, view, world))
    const can = leader !== undefined && ids.includes(leader.id) ? 'commits' : isAble ? 'elects' : 'stuck'
    const way = can === 'stuck' && leader !== undefined ? oneWay(world, ids[0] ?? '', leader.id) : null
    const followed = can === 'elects' && followedBy(members, view, world)
    const says = followed ? [`still following ${followed}`, `follow ${followed}`, 'stuck'] : SAYS[way ?? can]
    const xs = ids.map((id) => layout.spots.get(id)?.x ?? 0)
    const span = step * ids.length - Math.min(14, step * 0.06)
    const middle = (Math.min(...xs) + Math.max(...xs)) / 2
    const width = Math.min(span, 440, Math.max(150, 2 * (end - middle)))
    const count = width < 60 ? `${up}/${voters.length}` : `${up} of ${voters.length}`
    return (
      <g
        key={ids[0]}
        role="img"
        aria-label={labelled(`${ids.map(shownName).join(', ')}: ${up} of ${voters.length}, ${says[0]}`)}
      >
        {width >= 48 && (
          <SideBanner
            box={{ x: middle - width / 2, width, ...layout.bands.banner }}
            tone={can === 'commits' ? 'good' : can === 'elects' && !followed ? 'plain' : 'allowed'}
            title={
              sides.length === 1 && up < members.length && width > 130
                ? `${count} ${up === 1 ? 'is' : 'are'} up`
                : count
            }
            says={says}
          />
        )}
      </g>
    )
  })
}

/** A scenario has no control that shows the loss. A stopped server needs the banner more. */
function lossWords({ servers }: RaftView, { network: { loss } }: WorldView) {
  if (loss === 0 || servers.some(({ status }) => status !== 'up')) return null
  return { title: `${Number((100 * loss).toPrecision(3))} %`, says: ['of all messages are lost', 'lost'] }
}

/** Names the cut links that leave no sides. */
function linkWords(servers: readonly string[], world: WorldView) {
  const { sides, between = [] } = goBetweenOf(world) ?? {}
  const reach = `${listOf(between, { max: 3 })} ${between.length === 1 ? 'reaches' : 'reach'} both`
  if (sides)
    return { title: sides.map((ids) => ids.join(' ')).join(' ✕ '), says: [`are cut apart, but ${reach}`, reach] }
  const { pairs } = divide(servers, world.cuts)
  const names = pairs.map(({ a, b, ab, ba }) => (ab && ba ? `${a} ✕ ${b}` : ab ? `${a} → ${b}` : `${b} → ${a}`))
  if (pairs[0] === undefined) return null
  if (names.length > 3) return { title: `${names.length} links`, says: ['are cut'] }
  const what = names.length > 1 ? 'these links are' : pairs[0].ab === pairs[0].ba ? 'this link is' : 'this direction is'
  return { title: names.join(', '), says: [`only ${what} cut`, 'cut'] }
}
