import {
  acts,
  capitalize,
  type Cause,
  chainOf,
  formatDuration,
  type Headline,
  headlines,
  idsOf,
  obstacle,
  plural,
  subjects,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import type { ZooConfig } from '../../protocol/config.ts'
import type { ServerView, Ticket, ZooView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { names, they, troubleOf, waysOut } from './ensemble.ts'

const FENCING =
  'Each write carries a fencing token, a number that grows with each holder. With fencing, the file refuses a token below the highest that it has seen.'

/** With a working leader: who has the lock, or whose session the queue waits for. */
export function lockSituation(view: ZooView, context: SuggestionContext, leader: ServerView): Headline {
  const { queue, clients, store } = view
  const live = queue.tickets.filter(({ deleted }) => !deleted)
  const silent = (queue.kind === 'register' ? live : live.slice(0, 1)).flatMap(
    (one) => expiring(view, context, leader, one) ?? [],
  )
  const holder = clients.find(({ activity, status }) => activity === 'holding' && status === 'up')?.id
  const wasRefused = store?.writes.some(({ verdict }) => verdict === 'refused') === true
  return {
    causes: causesOf(context),
    suggestions: [
      store?.fencing === false && context.broken.length > 0 && { control: 'fencing', label: 'Replay with fencing' },
      store?.fencing === true && wasRefused && { control: 'fencing', label: 'Replay without fencing' },
      ...(silent.length > 0 ? [{ control: 'add-worker' }] : []),
      { control: 'resume' },
      ...waysOut(context),
      { control: 'pause' },
      holder !== undefined && { label: `Let ${who(holder)} unlock`, ...acts(holder, { type: 'unlock' }) },
      { control: 'cut-line' },
      { control: 'crash' },
    ],
    ...(silent[0] ?? holding(view, context, leader, live)),
  }
}

/** A holder that connects again reads the queue again, and finds the same number in front. */
function causesOf(context: SuggestionContext): Cause[] {
  const gains = context.events.filter(({ fact }) => fact === FACT.acquired)
  const repeats = gains.filter(({ keys }, i) => keys !== undefined && keys[0] === gains[i - 1]?.keys?.[0])
  return chainOf(context).map((cause) => {
    const { details, about: [holder] = [] } = repeats.find(({ seq }) => seq === cause.seq) ?? {}
    return holder === undefined ? cause : { ...cause, text: `${who(holder)} kept the ${details?.type}` }
  })
}

/** A znode whose session the leader no longer hears. */
function expiring(view: ZooView, context: SuggestionContext, leader: ServerView, ticket: Ticket): Headline | null {
  const owner = view.clients.find(({ id }) => id === ticket.owner)
  if (owner === undefined) return null
  const name = who(owner.id)
  const isOrphan =
    ticket.orphan ||
    (owner.status === 'up' && owner.number === null && owner.phase === 'connecting' && owner.activity !== 'registered')
  const trouble = troubleOf(view, context, owner, leader)
  const isLeft = isOrphan && !trouble?.isLasting
  const clause = isLeft ? `${name} has left an old session behind` : trouble?.clause
  if (clause === undefined) return null
  if ((ticket.expiresAt ?? 0) < context.at)
    return passing(view, 1) ?? headlines.busy(`${name}’s session has expired, and its znode is being deleted.`)
  const { tickTime } = context.world.config as ZooConfig
  const timeout =
    owner.session === null || owner.session === 'expired' ? '' : ` of ${formatDuration(owner.session.timeout)}`
  const text =
    trouble?.isLasting === false && !isOrphan
      ? `${clause}. ${name} must reach another server before the session expires.`
      : `${clause}. ${view.queue.kind === 'register' ? `${name} stays listed` : 'The queue waits'} until ${isLeft ? 'that' : `${name}’s`} session expires.`
  const why = `${name}’s znode is ephemeral: it lasts as long as the session. The leader cannot tell a dead client from a slow one, so it waits for the whole timeout${timeout}. It checks once a tick, which adds up to ${formatDuration(tickTime)}.`
  return headlines.waiting(text, why, { waitsUntil: ticket.expiresAt ?? context.at })
}

export const prizeOf = ({ queue }: ZooView): string => (queue.kind === 'elect' ? 'the lead' : 'the lock')

/** The lock goes to the owner of the znode at this place in the queue. */
function passing(view: ZooView, place: number): Headline | null {
  const heir = view.queue.tickets.filter(({ deleted }) => !deleted)[place]?.owner
  if (!heir || view.queue.kind === 'register') return null
  return headlines.busy(`${capitalize(prizeOf(view))} passes to ${who(heir)}, who is next in the queue.`)
}

function holding(view: ZooView, context: SuggestionContext, leader: ServerView, live: readonly Ticket[]): Headline {
  const { queue, clients } = view
  if (queue.kind === 'register') {
    const expiry = context.events.findLast(({ fact, at }) => fact === FACT.sessionExpired && at >= context.actedAt)
    return headlines.calm(`${queue.path} lists ${plural(live.length, 'service')}.`, subjects.event(expiry))
  }
  const prize = prizeOf(view)
  const holders = clients.filter(({ activity }) => activity === 'holding')
  const holder = holders.find(({ id }) => id === live[0]?.owner)
  if (holder === undefined) return vacant(view, context, leader, live[0])
  const name = who(holder.id)
  const blocked = view.store && obstacle(context.world, holder.id, 'store')
  if (blocked) {
    const text = `${name} has ${prize}, but cannot write: ${blocked}.`
    const why = 'The file is no part of ZooKeeper. The session is alive, so nobody else gets a turn.'
    return headlines.stuck(text, why, { suggestions: waysOut(context, ['store']) })
  }
  const subject = subjects.headline('holder', { about: [holder.id] })
  if (holders.length > 1)
    return headlines.warning(`${names(holders)} each believe that they have ${prize}. Only ${name} does.`, subject, {
      why: `A holder that is paused or cut off loses its session, and is the last to know.\n${FENCING}`,
    })
  const late = context.events.findLast(({ fact, at }) => fact === FACT.stored && at >= context.actedAt)
  if (late !== undefined)
    return (late.tone === 'bad' ? headlines.broken : headlines.good)(`${late.text}.`, subjects.event(late), {
      why: FENCING,
    })
  const waiters = clients.filter(
    ({ activity, status, session }) => activity === 'waiting' && status === 'up' && session !== 'expired',
  )
  return headlines.calm(
    `${name} has ${prize}, with the lowest number.${waiters.length === 0 ? '' : ` ${they(waiters, 'waits', 'wait')}.`}`,
    subject,
    {
      why: `Each worker creates an ephemeral znode with the next number under ${queue.path}. The lowest number has ${prize}, and every other worker watches the znode before its own.`,
    },
  )
}

function vacant(view: ZooView, context: SuggestionContext, leader: ServerView, head: Ticket | undefined): Headline {
  const prize = prizeOf(view)
  const next = view.clients.find(({ id }) => id === head?.owner)
  if (next?.activity === 'waiting' && next.number !== head?.number)
    return headlines.stuck(
      `The queue has stopped: ${who(next.id)} does not know that number ${head?.number} is theirs.`,
      'The answer to a create was lost, and the worker created a second znode. The first stays for as long as the session.',
      { suggestions: [{ control: 'crash' }] },
    )
  if (next !== undefined)
    return passing(view, Number(next.activity === 'leaving')) ?? headlines.busy(`${who(next.id)} gives up ${prize}.`)
  const willing = view.clients.filter(({ activity, status }) => activity !== 'idle' || status === 'down')
  const troubles = willing.map((one) => troubleOf(view, context, one, leader))
  if (willing.length === 0) return headlines.calm(`Nobody has asked for ${prize}.`)
  if (!troubles.every((one) => one?.isLasting))
    return headlines.busy(`Nobody has ${prize}. The workers ask for a number.`)
  const text = `Nobody has ${prize}: no worker is running and connected.`
  return headlines.stuck(text, troubles.map((one) => `${one?.clause}.`).join(' '), {
    suggestions: waysOut(context, idsOf(willing)),
  })
}
