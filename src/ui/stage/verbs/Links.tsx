import { who } from '../../../base/names.ts'
import { use, useState } from 'react'
import { among, divide, linksToCut, linksToMend, pairsAcross } from '../../../base/sides.ts'
import type { Link, ProcessId } from '../../../kernel/types.ts'
import { useForbidden } from '../../forbidden.ts'
import type { LabProps } from '../../lab-view.ts'
import { Mark, Marks } from '../Mark.tsx'
import { memoByValue } from '../memo-by-value.ts'
import { pathOf, routeIn } from '../scene/layout.ts'
import { useScene } from '../scene/scene-context.ts'
import { useStage } from '../stage-context.ts'
import { arm, VerbsContext } from './armed.ts'
import { MarkMenu } from './MarkMenu.tsx'
import { Disc } from './Power.tsx'
import './links.css'

/** With more single links cut than this, their labels would cover each other. */
const MOST_LABELS = 3

/** A line between each two servers. A click cuts or heals it, and its menu has the single directions. */
export function Links({ world: { processes, cuts } }: Pick<LabProps<unknown>, 'world'>) {
  return <Network processes={processes.map(({ id, beside }) => ({ id, beside }))} cuts={cuts} />
}

const Network = memoByValue(function Network(network: Parameters<typeof linksToCut>[0]) {
  const { servers } = useStage().geometry
  const { dispatch } = useScene()
  const forbidden = useForbidden('cut')
  const [menu, setMenu] = useState<{ mark: SVGGElement; ways: Link[] } | null>(null)
  const isCut = (ways: Link[]) => among(ways, network.cuts).length > 0
  const toggle = (ways: Link[]) => {
    arm(null)
    dispatch(
      isCut(ways)
        ? { type: 'mend', links: linksToMend(network, ways) }
        : { type: 'cut', links: linksToCut(network, ways) },
    )
  }
  const { within } = divide(servers, network.cuts)
  const pairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ a, b, ways: pairsAcross([[a], [b]]) })))
  const linkOf = (a: ProcessId, b: ProcessId): LinkProps => {
    const ways = pairsAcross([[a], [b]])
    return { a, b, onPress: () => toggle(ways), onMenu: (mark) => setMenu({ mark, ways }) }
  }
  return (
    <>
      <Marks label="Links between the servers" ids={pairs.map(({ a, b }) => `${a} ${b}`)}>
        {pairs.map(({ a, b, ways }) => (
          <Line key={`${a} ${b}`} {...linkOf(a, b)} isCut={isCut(ways)} />
        ))}
      </Marks>
      {within.length <= MOST_LABELS && within.map(({ a, b }) => <CutLabel key={`${a} ${b}`} {...linkOf(a, b)} />)}
      {menu && (
        <MarkMenu
          mark={menu.mark}
          label="Directions of the link"
          onClose={() => setMenu(null)}
          items={menu.ways.map((way) => ({
            label: `${isCut([way]) ? 'Heal' : 'Cut'} from ${who(way.from)} to ${who(way.to)}`,
            disabled: isCut([way]) ? null : forbidden,
            choose: () => toggle([way]),
          }))}
        />
      )}
    </>
  )
})

interface LinkProps {
  a: ProcessId
  b: ProcessId
  onPress(): void
  onMenu(mark: SVGGElement): void
}

/** The link's path, and the place of its button. With an even number of servers, several links share their middle. */
function usePlace({ a, b }: LinkProps) {
  const { layout } = useScene()
  const route = routeIn(layout, a, b)
  return route && { d: pathOf(route, 0, 1, 1), ...route(layout.spots.size % 2 === 0 ? 0.62 : 0.5) }
}

function Line(props: LinkProps & { isCut: boolean }) {
  const { a, b, isCut, onPress, onMenu } = props
  const place = usePlace(props)
  const isPlayed = use(VerbsContext) !== null
  if (place === null) return null
  const line = <path className="link-line" data-cut={isCut || undefined} d={place.d} />
  if (!isPlayed) return line
  const label = `${isCut ? 'Heal' : 'Cut'} the link between ${who(a)} and ${who(b)}`
  return (
    <g
      onContextMenu={(event) => {
        event.preventDefault()
        onMenu(event.currentTarget.firstElementChild as SVGGElement)
      }}
    >
      <Mark id={`${a} ${b}`} {...{ label, onPress }} className="scissors link-mark" data={{ 'data-shown': true }} blurs>
        <title>{`${label}. Right-click for one direction`}</title>
        {line}
        <path className="link-hit" d={place.d} />
        <g className="verb" data-anchor data-picture="none" transform={`translate(${place.x} ${place.y})`}>
          {isCut ? <circle className="verb-hit" r={14} /> : <Disc icon="scissors" />}
        </g>
      </Mark>
    </g>
  )
}

/** A cross in the picture. In free play, *Heal* and the menu's arrow cover it. */
function CutLabel(props: LinkProps) {
  const { a, b, onPress, onMenu } = props
  const place = usePlace(props)
  const isFree = use(VerbsContext)?.cut
  const names = `${who(a)}–${who(b)}`
  const button = { className: 'cut-label', data: { 'data-picture': 'none' } }
  if (place === null) return null
  return (
    <g className="heal-cross" transform={`translate(${place.x} ${place.y})`}>
      <g className="cut-label" pointerEvents="none">
        <circle r={12} />
        <path d="M-4 -4 4 4M4 -4 -4 4" />
      </g>
      {isFree && (
        <>
          <Mark {...button} id={names} label={`Heal ${names}`} onPress={onPress}>
            <rect x={-32} y={-14} width={74} height={28} rx={14} />
            <text x={-6} y={5}>
              Heal
            </text>
          </Mark>
          <Mark {...button} id={`${names} menu`} label={`Directions of ${names}`} at={{ x: 28, y: 0 }} onPress={onMenu}>
            <circle className="link-more" r={14} />
            <path d="M-4 -2 0 2 4 -2" fill="none" />
          </Mark>
        </>
      )}
    </g>
  )
}
