import { capitalize, cutOffServers, type Flying, obstacle, type WorldView } from '../../../kit/index.ts'
import { aheadText, valuesText } from '../narration/labels.ts'
import type { ClocksView, FriendView } from './view-types.ts'

/** The stage shows the note of the latest event. */
export const keyOf = (view: ClocksView): string =>
  view.friends.flatMap(({ events }) => events.slice(-1)).toSorted((a, b) => b.trueAt - a.trueAt)[0]?.key ??
  view.keys[0] ??
  'dinner'

/** A friend in words, for its accessible name. */
export function describeFriend(friend: FriendView, world: WorldView): string {
  if (friend.status !== 'up') return `${capitalize(friend.id)}, ${friend.status}`
  const versions = Object.values(friend.notes).flat()
  const cut = isCutOff(friend.id, world) ? ', cut off' : ''
  return `${capitalize(friend.id)}, clock ${aheadText(friend.ahead)}, holds ${valuesText(versions)}${cut}`
}

/** Where the cuts leave no sides, both ends of a cut link count. */
function isCutOff(id: string, world: WorldView): boolean {
  const apart = cutOffServers(world)
  return apart.length > 0 ? apart.includes(id) : world.cuts.some(({ from, to }) => from === id || to === id)
}

/** Like `obstacle`, but a crash does not hide a cut, and the cut-off side is named first. */
export function obstacles(world: WorldView, from: string, to: string): string | null {
  const [near, far] = isCutOff(to, world) ? [from, to] : [to, from]
  const still = obstacle({ ...world, cuts: [] }, from, to)
  const cut = obstacle({ ...world, processes: [] }, near, far)
  return still && cut ? `${still}, and the link is cut` : (still ?? cut)
}

export const isNote = ({ type }: Pick<Flying, 'type'>): boolean => type === 'Note'

export const clientOf = (world: WorldView, friend: string): string | null =>
  world.processes.find(({ beside }) => beside === friend)?.id ?? null

export const friendOf = (world: WorldView, client: string): string =>
  world.processes.find(({ id }) => id === client)?.beside ?? client

export const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday']
export const DISHES = ['Pizza', 'Sushi', 'Tacos', 'Curry']
const COLOURS = ['gold', 'orange', 'blue', 'green', 'pink', 'teal', 'violet']

/** Each plan has one colour everywhere. */
export function planColor(value: string | undefined): string {
  if (value === undefined) return 'var(--dim)'
  const day = DAYS.indexOf(value)
  const sum = Array.from(value, (letter) => letter.charCodeAt(0)).reduce((a, b) => a + b, 0)
  return `var(--${COLOURS[day < 0 ? sum % COLOURS.length : day]})`
}

/** A plan in the few letters that fit into a mark. */
export const shortPlan = (value: string): string => (value.length <= 5 ? value : value.slice(0, 3))

/** Why a process cannot be reached, or null. */
export const troubleOf = ({ id, status }: Pick<FriendView, 'id' | 'status'>, world: WorldView): string | null =>
  status === 'up' ? (isCutOff(id, world) ? 'cut off' : null) : status

/** Where there are only two friends, colours stand for them and not for plans. Alice is blue and Ben green. */
export const hueOf = (friend: string): number => (friend === 'alice' ? 1 : 3)
