import { percent, plural, who } from '../../../../kit/index.ts'
import { Facts, type LabProps, Section, Tool } from '../../../../ui/index.ts'
import type { RingLabView, ServerView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { LADDER } from './ladder.ts'
import { PanelTable } from './PanelTable.tsx'

/** Shows the layout and the load per server. */
export function Load(props: LabProps<RingLabView>) {
  return (
    <>
      <Ladder {...props} />
      <Shares {...props} />
    </>
  )
}

function Ladder({ view, begin }: LabProps<RingLabView>) {
  const here = LADDER.find(({ layout }) => layout === view.layout)
  return (
    <Section title="From one server to the ring">
      <div className="row ring-line-up" role="group" aria-label="Setups; each begins a new run">
        {LADDER.map(({ layout, title, about, servers }, i) => (
          <Tool
            key={layout}
            className="button small"
            pressed={layout === view.layout}
            disabled={begin === undefined ? 'no other run can be begun here' : null}
            title={`${about} Begins a new run with ${plural(servers, 'server')}.`}
            onClick={() => begin?.({ config: { layout }, servers })}
          >
            {i + 1} {title}
          </Tool>
        ))}
      </div>
      {here && <Facts facts={Object.entries({ Is: here.about, Solves: here.solves, Brings: here.brings })} />}
    </Section>
  )
}

/** Beyond this many servers, only the most loaded are listed. */
const MOST_BARS = 24

function Shares({ view, selected, onSelect }: LabProps<RingLabView>) {
  const total = view.servers.reduce((sum, { keys }) => sum + keys, 0)
  const present = view.servers.filter(({ member }) => member === 'normal' || member === 'leaving').length
  const most = Math.max(1, ...view.servers.map(({ keys }) => keys))
  const even = total / Math.max(1, present)
  const isCut = view.servers.length > MOST_BARS
  const shown = isCut ? view.servers.toSorted((a, b) => b.keys - a.keys).slice(0, MOST_BARS) : view.servers
  const rowOf = (server: ServerView) => {
    const { id, keys, share } = server
    const bar = { share: keys / most, color: ownerColor(view.servers.indexOf(server)) }
    return {
      cells: [who(id), { text: `${keys}`, bar }, share === null ? '' : percent(share, 1)],
      lit: id === selected && 'var(--accent)',
      press: { label: who(id), selected: id === selected, onPress: () => onSelect(id === selected ? null : id) },
    }
  }
  return (
    <Section title="Copies on each server">
      <PanelTable heads={['server', 'copies', view.circle ? 'of the circle' : '']} rows={shown.map(rowOf)} />
      <p className="ring-caption">
        {total === 0
          ? 'Nothing is stored yet.'
          : `The mean is ${even.toFixed(1)}, and the busiest server has ${(most / even).toFixed(2)} times that.`}
        {isCut && ` The ${MOST_BARS} with most of ${view.servers.length} are shown.`}
      </p>
    </Section>
  )
}
