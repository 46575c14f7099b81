import { type Inputs, type Suggestion, type SuggestionContext, who } from '../../../../kit/index.ts'
import { clusterOf } from '../../view-model/cluster-size.ts'
import { votersIn } from '../../view-model/reach.ts'
import { askAt, draftOf } from '../../view-model/requests.ts'
import type { RaftView } from '../../view-model/view-types.ts'

/** A snapshot needs a picture with room for long logs: the circle, or else rows. */
const logPicture = ({ picture }: Inputs) => ({ picture: picture === 'circle' ? picture : 'rows' })

/** The menu of further experiments. */
export function experiments(view: RaftView, context: SuggestionContext): Suggestion[] {
  return [race(view), snapshot(view, context)].flatMap((one) => (one ? { ...one, more: true } : []))
}

function race(view: RaftView): Suggestion | false {
  const voters = votersIn(view)
  const able = view.servers.filter(
    ({ id, role, status }) => status === 'up' && role !== 'leader' && voters.includes(id),
  )
  // Rivals ask for the same votes only if they begin the same term.
  const [first, ...rest] = able.filter(({ term }) => term === Math.max(...able.map((one) => one.term)))
  const last = rest.at(-1)
  if (first === undefined || last === undefined) return false
  return {
    label: 'Let two candidates race',
    title: `${who(first.id)} and ${who(last.id)} time out at the same instant.`,
    commands: [first, last].map(({ id }) => ({ type: 'fire', process: id, timer: 'election' })),
  }
}

function snapshot(view: RaftView, { world, inputs }: SuggestionContext): Suggestion | false {
  const { leader } = view
  const cluster = clusterOf(view)
  const servers = view.servers.filter(({ id }) => cluster.includes(id))
  const absent = servers.find(({ status }) => status === 'down') ?? servers.findLast(({ id }) => id !== leader)
  if (leader === null || absent === undefined || servers.length < 3) return false
  const first = Number(draftOf(view, { next: inputs['next'] }).value)
  const write = (i: number) =>
    askAt(view, world, leader, { type: 'put', key: 'x', value: String(first + i) }).commands.slice(i === 0 ? 0 : -1)
  return {
    label: 'Catch up from a snapshot',
    title: `${who(absent.id)} is down while the others compact their logs. Then restart it.`,
    inputs: logPicture(inputs),
    commands: [
      { type: 'configure', config: { snapshotThreshold: 3, trailingEntries: 0 } },
      ...(absent.status === 'down' ? [] : [{ type: 'crash', process: absent.id } as const]),
      ...[0, 1, 2].flatMap(write),
    ],
  }
}
