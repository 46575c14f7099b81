import { acts, castName, type Effect, type Inputs, type ProcessId } from '../../../kit/index.ts'
import type { GossipView, ServerView } from './view-types.ts'

/** Ada and Ben are no processes. Each stands at a server, and their requests are actions on it. */
export const CLIENTS = ['c1', 'c2'].map((id) => ({ id, name: castName(id) }))

/** The input that holds the server which the user has chosen for a client. */
export const asksInput = (client: string): string => `asks-${client}`

const isRunning = ({ status, phase }: ServerView): boolean => status === 'up' && phase !== 'left'

/** The chosen server. Without a choice, Ada asks the first that runs, and Ben the last. */
export function askedBy(client: string, servers: readonly ServerView[], inputs: Inputs): ServerView {
  const wanted = inputs[asksInput(client)]
  const chosen = wanted === undefined ? undefined : servers.find(({ id }) => id === wanted)
  const usual =
    client === 'c1' ? (servers.find(isRunning) ?? servers[0]) : (servers.findLast(isRunning) ?? servers.at(-1))
  return (chosen ?? usual) as ServerView
}

/** Why a server takes no request, or null. */
export function whySilent({ id, status, phase }: ServerView): string | null {
  if (phase === 'left') return `${id} has left`
  return status === 'up' ? null : `${id} is ${status}`
}

export const writes = (client: string, server: ProcessId, value: string): Effect =>
  acts(server, { type: 'write', value, client })

export const reads = (client: string, server: ProcessId): Effect => acts(server, { type: 'read', client })

const RUMOURS = ['deploy', 'reload', 'backup', 'upgrade']

const rumourName = (n: number): string =>
  `${RUMOURS[n % RUMOURS.length]}${n < RUMOURS.length ? '' : Math.floor(n / RUMOURS.length) + 1}`

/** The inverse of `rumourName`; −1 for any other name. */
function rumourNumber(text: string): number {
  const [, word = '', round] = /^([a-z]+)(\d*)$/.exec(text) ?? []
  return RUMOURS.includes(word) ? RUMOURS.indexOf(word) + RUMOURS.length * (Number(round || 1) - 1) : -1
}

/** The next unused rumour name: `deploy`, `reload` and so on, then `deploy2`. */
export const nextRumour = ({ rumours }: GossipView): string =>
  rumourName(Math.max(-1, ...rumours.map(({ text }) => rumourNumber(text))) + 1)
