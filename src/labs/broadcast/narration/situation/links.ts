import { cutOffServers, type Headline, headlines, timerOf, type WorldView } from '../../../../kit/index.ts'
import type { BroadcastConfig } from '../../protocol/config.ts'
import type { Owed } from '../../view-model/view-types.ts'
import { asksOwed } from '../subjects.ts'

const isFlying = ({ from, to }: Owed, { flights }: WorldView): boolean =>
  flights.some((one) => one.from === from && one.to === to && one.type !== 'Ack')

/** The receiver runs, but the link to it is cut. */
const isCutOff = ({ from, to }: Owed, { processes, cuts }: WorldView): boolean =>
  processes.some(({ id, status }) => id === to && status === 'up') &&
  cuts.some((cut) => cut.from === from && cut.to === to)

/** Why the packets of this link cannot arrive, or null. Only their acknowledgements need the way back. */
export function blockOf(owed: Owed, world: WorldView): string | null {
  const { from, to } = owed
  const [sender, receiver] = [from, to].map((id) => world.processes.find((one) => one.id === id)?.status)
  if (receiver !== 'up') return `${to} is ${receiver}`
  if (isCutOff(owed, world))
    return cutOffServers(world).includes(from) ? `${from} is cut off from ${to}` : `${to} is cut off from ${from}`
  return sender === 'up' || isFlying(owed, world) ? null : `${from} is ${sender}`
}

/** Of links that nothing blocks: a packet in flight, or else the one that is repeated next. Null without such links. */
export function progress(
  all: readonly Owed[],
  world: WorldView,
  words: { busy: Headline; lacks(owed: Owed): string },
): Headline | null {
  const open = all.filter((owed) => blockOf(owed, world) === null)
  if (open.some((owed) => isFlying(owed, world))) return words.busy
  const [next] = open
    .map((owed) => ({ owed, dueAt: timerOf(world, owed.from, `resend ${owed.to}`)?.dueAt }))
    .toSorted((a, b) => (a.dueAt ?? 0) - (b.dueAt ?? 0))
  if (next === undefined) return null
  if (next.dueAt === undefined) return words.busy
  const { from, to } = next.owed
  if ((world.config as BroadcastConfig).mistakes.neverResend) {
    const text = `${words.lacks(next.owed)}, and nobody sends it again.`
    return headlines.stuck(text, asksOwed(next.owed), { isHopeless: true })
  }
  return headlines.waiting(`${words.lacks(next.owed)}. ${from} will send it again.`, asksOwed(next.owed), {
    waitsUntil: next.dueAt,
    about: [from, to],
  })
}
