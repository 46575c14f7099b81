import { plural, who } from '../../../../kit/index.ts'
import { type LabProps, roomForNames, Tool } from '../../../../ui/index.ts'
import type { RingLabView, ServerView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { LADDER } from './ladder.ts'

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
    <section className="section">
      <h3 className="section-title">From one server to the ring</h3>
      <div className="ring-ladder" role="group" aria-label="Setups; each begins a new run">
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
      {here !== undefined && (
        <dl className="ring-rung">
          <dt>Is</dt>
          <dd>{here.about}</dd>
          <dt>Solves</dt>
          <dd>{here.solves}</dd>
          <dt>Brings</dt>
          <dd>{here.brings}</dd>
        </dl>
      )}
    </section>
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
  const busiest = even === 0 ? 0 : most / even
  return (
    <section className="section">
      <div className="ring-head-line">
        <h3 className="section-title">Copies on each server</h3>
        <span className="dim tabular">
          {total === 0 ? 'nothing is stored yet' : `busiest ${busiest.toFixed(2)} × the mean`}
        </span>
      </div>
      <ul className="ring-bars-list">
        {shown.map((server) => (
          <li key={server.id}>
            <button
              type="button"
              aria-pressed={server.id === selected}
              onClick={() => onSelect(server.id === selected ? null : server.id)}
              aria-label={barWords(server)}
            >
              <span className="name" style={{ width: 36 + roomForNames(14, 200) }}>
                {who(server.id)}
              </span>
              <span className="bar" aria-hidden="true">
                <i
                  style={{
                    width: `${(server.keys / most) * 100}%`,
                    background: ownerColor(view.servers.indexOf(server)),
                  }}
                />
                {total > 0 && <b style={{ left: `${Math.min(100, (even / most) * 100)}%` }} />}
              </span>
              <span className="dim tabular">
                {server.keys}
                {server.share === null ? '' : ` · ${(server.share * 100).toFixed(1)} %`}
              </span>
            </button>
          </li>
        ))}
      </ul>
      <p className="ring-caption">
        {view.circle === null
          ? 'The bar is the copies that each holds; the line is the mean.'
          : 'The bar is the copies that each holds, the line the mean; the per cent are its share of the circle.'}
        {isCut && ` The ${MOST_BARS} with most of ${view.servers.length} are shown.`}
      </p>
    </section>
  )
}

const barWords = ({ id, keys, share }: ServerView): string =>
  `${who(id)}: ${keys} copies${share === null ? '' : `, ${(share * 100).toFixed(1)} per cent of the circle`}`
