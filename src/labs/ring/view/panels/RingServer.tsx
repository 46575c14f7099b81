import { useEffect, useState } from 'react'
import { formatDuration, listOf, percent, plural, readDecimal, who, whoAll } from '../../../../kit/index.ts'
import { Facts, type LabProps, Section, ServerSelect, TextField, Tool } from '../../../../ui/index.ts'
import type { RingLabView, ServerView } from '../../view-model/view-types.ts'
import { act } from '../../view-model/act.ts'
import { positionText } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { conditionOf, hintCount } from '../describe.ts'
import { placeOfPosition } from '../../protocol/store/positions.ts'

/** The state of the selected server, or else the first. */
export function RingServer(props: LabProps<RingLabView>) {
  const { view, selected, onSelect, setWindow } = props
  const picked = view.servers.findIndex(({ id }) => id === selected)
  const place = Math.max(0, picked)
  // Frames include only the displayed server's tokens.
  useEffect(() => setWindow({ server: place }), [place, setWindow])
  const server = view.servers[place]
  if (server === undefined) return null
  return (
    <>
      <Section>
        <div className="server-head">
          <i style={{ background: ownerColor(place) }} />
          <h3>{who(server.id)}</h3>
          <span className="dim">{conditionOf(view, server)}</span>
          <ServerSelect className="small" servers={view.servers} value={server.id} onChange={onSelect} />
        </div>
        <p className="ring-says">{sentenceOf(view, server)}</p>
        <ServerFacts view={view} server={server} at={props.at} />
      </Section>
      <Hints server={server} />
      {view.layout === 'ring' && <Tokens {...props} server={server} />}
    </>
  )
}

function sentenceOf(view: RingLabView, { id, status, moving, member }: ServerView): string {
  if (status === 'down') return `${who(id)} is down. When it restarts it has what its disk kept.`
  if (status === 'paused') return `${who(id)} is paused: it does nothing, and incoming messages wait.`
  if (status === 'stalled') return `${who(id)} is stalled: its timers run, and messages wait.`
  if (moving !== null) {
    const waits =
      moving.waitsFor.length === 0 ? 'lets the ring hear of it' : `waits for ${listOf(whoAll(moving.waitsFor))}`
    if (moving.type === 'move') return `${who(id)} moves a token, and ${waits}.`
    return moving.type === 'join'
      ? `${who(id)} joins: ${plural(moving.keys, 'key')} ${moving.keys === 1 ? 'has' : 'have'} come, and it ${waits}.`
      : `${who(id)} leaves and sends its ranges on; it ${waits}.`
  }
  if (member === 'left') return `${who(id)} ${view.removed.includes(id) ? 'was removed from' : 'has left'} the ring.`
  return `${who(id)} ${roleOf(view, id)}.`
}

/** A healthy server's role in this layout. */
function roleOf({ layout, servers }: RingLabView, id: string): string {
  const first = servers[0]?.id === id
  switch (layout) {
    case 'single':
      return first ? 'holds everything' : 'holds nothing and passes on what it is asked'
    case 'replicas':
      return first ? 'takes all writes and sends them on' : 'follows the leader and answers reads'
    case 'ranges':
      return 'holds a range of the keys, and the only copy of each'
    case 'ring':
      return 'is in the ring, and coordinates what it is asked'
  }
}

function ServerFacts({ view, server, at }: { view: RingLabView; server: ServerView; at: number }) {
  const { suspects, coordinating, differs, ring, root, keys, share, behind, rack } = server
  const lag = behind === 0 ? 'has all that the leader has' : `${plural(behind ?? 0, 'key')} behind the leader`
  const avoided = suspects
    .filter(({ until }) => until > at)
    .map(({ server: id, until }) => `${who(id)} for ${formatDuration(Math.ceil((until - at) / 100_000) * 100_000)}`)
  return (
    <Facts
      facts={[
        ['Holds', `${plural(keys, 'key')}${server.first > 0 ? `, first owner of ${server.first}` : ''}`],
        share !== null && ['Share', `${percent(share, 1)} of the circle`],
        behind !== null && ['Lag', lag, behind > 0],
        rack !== null && ['Rack', rack],
        ['Coordinates', plural(coordinating, 'request')],
        view.layout === 'ring' && [
          'Its ring',
          `${hex(ring)}, ${differs ? 'another than most know' : 'as most know it'}`,
          differs,
        ],
        ['Merkle root', hex(root)],
        avoided.length > 0 && ['Avoids', avoided.join(', ')],
      ]}
    />
  )
}

const hex = (digest: number): string => (digest >>> 0).toString(16).padStart(8, '0')

function Hints({ server }: { server: ServerView }) {
  return (
    <Section title={`Hints that wait: ${hintCount(server)}`}>
      {server.hints.length === 0 ? (
        <p className="dim">It keeps nothing for others.</p>
      ) : (
        <Facts facts={server.hints.map((hint) => [`for ${who(hint.for)}`, hint.keys.join(', ')])} />
      )}
    </Section>
  )
}

/** A form for moving a server's tokens: the keyboard alternative to dragging. */
function Tokens({ view, server, dispatch }: LabProps<RingLabView> & { server: ServerView }) {
  const [chosen, setChosen] = useState(0)
  const [to, setTo] = useState('')
  const tokens = view.tokens
  const token = tokens[Math.min(chosen, tokens.length - 1)]
  const position = readDecimal(to)
  const why =
    server.status !== 'up'
      ? `${who(server.id)} is ${server.status}.`
      : token === undefined
        ? `${who(server.id)} has no token.`
        : !(position >= 0 && position < view.size)
          ? `Type a position from 0 to ${view.size - 1}.`
          : null
  const move = () => {
    if (why !== null || token === undefined) return
    dispatch(act(server.id, { type: 'moveToken', token, to: placeOfPosition(position, view.size) }))
    setTo('')
  }
  return (
    <Section title={`Tokens: ${tokens.length}`}>
      <form
        className="row ring-line-up"
        onSubmit={(event) => {
          event.preventDefault()
          move()
        }}
      >
        <select
          className="select small tabular"
          aria-label="Token to move"
          value={Math.min(chosen, Math.max(0, tokens.length - 1))}
          onChange={(event) => setChosen(Number(event.target.value))}
        >
          {tokens.map((at, i) => (
            <option key={at} value={i}>
              {positionText(at, view.size, tokens)}
            </option>
          ))}
        </select>
        <span>to</span>
        <TextField
          className="tabular"
          hideLabel
          label="New position"
          inputMode="decimal"
          placeholder={`0–${view.size - 1}`}
          value={to}
          onChange={setTo}
        />
        <Tool submits className="button small" disabled={why}>
          Move token
        </Tool>
      </form>
      <p className="ring-caption">{why ?? 'Keys between the two places are handed to their new owners.'}</p>
    </Section>
  )
}
