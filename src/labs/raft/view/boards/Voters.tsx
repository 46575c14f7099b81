import { who } from '../../../../kit/index.ts'
import { hueColor, hueSoft, Label, Plate, Tag, useShows } from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { reachedBy } from '../../view-model/reach.ts'
import type { BridgeProps } from '../part-props.ts'

type Age = 'Old' | 'New' | null

const LEAST_PITCH = 52

/** A band for each set of voters that some member uses, the oldest first. A joint configuration has two. */
export function Voters({ view, world, sizes }: BridgeProps) {
  const uses = view.servers.flatMap((server) => {
    const { voters = [], outgoing = [], index = 0 } = server.configuration ?? {}
    const sets = [
      { voters: outgoing, index: index - 0.5 },
      { voters, index },
    ]
    return [...voters, ...outgoing].includes(server.id)
      ? sets.flatMap((set) => (set.voters.length > 0 ? { ...set, server, key: set.voters.join() } : []))
      : []
  })
  const sets = [...new Map(uses.toSorted((a, b) => a.index - b.index).map(({ key, voters }) => [key, voters]))].slice(
    -Math.max(1, Math.floor(sizes.below / LEAST_PITCH)),
  )
  const pitch = Math.min(96, (sizes.below - 10) / sets.length)
  return sets.map(([key, voters], row) => (
    <g key={key} data-voters={key} transform={`translate(0 ${sizes.floor + sizes.shelf + 8 + row * pitch})`}>
      <Band
        {...{ view, world, sizes, pitch, voters }}
        age={sets.length === 1 ? null : row === sets.length - 1 ? 'New' : 'Old'}
        users={uses.flatMap((one) => (one.key === key ? one.server : []))}
      />
    </g>
  ))
}

const countColor = (reached: number, voters: number): string => (2 * reached > voters ? 'var(--ok)' : 'var(--warn)')

function verdictOf(age: string | null, voters: number, reached: number | null): string[] {
  const needed = Math.floor(voters / 2) + 1
  const name = age === null ? 'Voters' : `${age} list`
  const need = `needs ${needed} of ${voters}`
  if (reached === null || reached === voters) return [`${name}: ${need}`, `${age ?? 'It'} ${need}`, need]
  const has = `has ${reached} ${reached < needed ? '✕' : '✓'}`
  return [`${name}: ${need}, ${has}`, `${age ?? 'It'} ${need}, ${has}`, `${need}, ${has}`, `needs ${needed}, ${has}`]
}

/** The voters that the leader among its users can reach are filled. */
function Band(props: BridgeProps & { pitch: number; age: Age; voters: readonly string[]; users: ServerView[] }) {
  const { view, world, sizes, pitch, age, voters, users } = props
  const speaker = users.find(({ role }) => role === 'leader') ?? users[0]
  const showsMajority = useShows('majorities')
  const namesOutsiders = useShows('outsiders', false) && age === null
  if (!speaker?.configuration) return null
  const { learners, outgoing } = speaker.configuration
  const noteOn = (id: string) => (learners.includes(id) ? 'no vote' : namesOutsiders ? ['not a member', 'out'] : '')
  const { first, step, font } = sizes
  const hue = age === 'New' ? 7 : 0
  const reached = reachedBy(speaker.id, view.servers, world).filter((id) => showsMajority && voters.includes(id))
  const places = view.servers.map(({ id }, i) => ({ id, x: first + i * step }))
  const xs = places.flatMap(({ id, x }) => (voters.includes(id) ? x : []))
  const r = Math.min(20, step * 0.3, (pitch - font * 2.2) / 2.6)
  const y = r * 1.3 + 2
  const pad = Math.min(step * 0.42, r * 2.4)
  const color = hueColor(hue)
  const left = Math.min(...xs) - pad
  const right = Math.max(...xs) + pad
  const band = { x: left, y: 2, width: right - left, height: r * 2.6 }
  const name = age === 'New' && outgoing.length > 0 ? 'AND new' : age
  const own = places.flatMap(({ id, x }) =>
    users.some((one) => one.id === id) && (voters.includes(id) || users.length === 1) ? x : [],
  )
  return (
    <>
      <Plate box={band} rx={r * 1.3} fill={hueSoft(hue)} stroke={color} />
      {places.map(({ id, x }) =>
        voters.includes(id) ? (
          <Tag key={id} text={who(id)} size={r} hollow={!reached.includes(id)} {...{ x, y, color }} />
        ) : (
          <Label key={id} text={noteOn(id)} {...{ x, y }} size={font} width={step} className="note" />
        ),
      )}
      <Label
        className="raft-outlined"
        text={verdictOf(name, voters.length, showsMajority ? reached.length : null)}
        x={Math.max(first + step * 0.6, ((own[0] ?? left) + (own.at(-1) ?? right)) / 2)}
        y={y + r * 1.3 + font}
        size={font + 4}
        width={Math.max(2, own.length) * step - 10}
        weight={660}
        color={showsMajority && reached.length < voters.length ? countColor(reached.length, voters.length) : color}
      />
    </>
  )
}
