import {
  asCause,
  type Cause,
  chainOf,
  listOf,
  plural,
  type Situate,
  type SuggestionContext,
  type WorldView,
} from '../../../kit/index.ts'
import type { GossipConfig } from '../protocol/config.ts'
import { FEW } from '../scripting/topics.ts'
import { isGone } from '../view-model/beliefs.ts'
import type { GossipView, Inquiry } from '../view-model/view-types.ts'
import { countText, followedIn, secondsText } from '../view-model/words.ts'
import { counterWords, heartbeatWords } from './heartbeat-words.ts'
import { inquiryWords, type Words } from './inquiry-words.ts'
import { everyoneKnows, readTold, spreading, stuckNews, type Told } from './news-words.ts'
import { lastAction, suggest } from './suggestions.ts'

export const situate: Situate<GossipView> = (view, context) => {
  const told = tell(view, context)
  return { ...told, causes: causesOf(view, context, told), suggestions: suggest(view, context, told.state === 'stuck') }
}

function tell(view: GossipView, context: SuggestionContext): Told {
  const { servers, rumours, read, outlook, viewpoint } = view
  const { world } = context
  const [rumour] = rumours
  if (servers.every(({ status }) => status !== 'up'))
    return {
      state: 'stuck',
      text: 'No server is running.',
      why: 'Servers keep news only in memory, so a crash erases it.',
    }
  if (view.counters !== null) return toldOf('calm', counterWords(view, world))
  if (view.heartbeats !== null) return toldOf('calm', heartbeatWords(view, view.heartbeats, world))
  if (viewpoint !== null) return seenBy(view, viewpoint)
  const action = lastAction(context)
  if (read !== null && (context.last === undefined || action?.type === 'read')) {
    const own = view.answers.find(
      ({ client, isWrite }) => !isWrite && action?.type === 'read' && client === action.client,
    )
    return readTold(view, own ?? read, world)
  }
  if (rumour !== undefined && outlook !== null && !view.isPicked) return spreading(view, rumour, world)
  // After healing, agreement on the news is the outcome that the user waits for.
  const isHealed = context.last?.type === 'mend' && world.cuts.length === 0 && !view.isPicked
  const staysApart = view.split !== null && (world.config as GossipConfig).reconnectInterval === 0
  if (rumour && rumour.at.length >= rumour.of && isHealed && !staysApart) return everyoneKnows(view, rumour)
  const reunion = rumour === undefined ? reunited(view, world) : null
  if (reunion !== null) return reunion
  const inquiry = followedIn(view)
  if (inquiry !== null) return probed(view, inquiry, context)
  if (rumour !== undefined && rumour.at.length < rumour.of && outlook === null) return stuckNews(view, rumour, world)
  const isAfterWrite = rumour !== undefined && action?.type === 'write'
  return (
    divided(view) ??
    apart(view, world) ??
    (isAfterWrite ? null : stopped(view)) ??
    (rumour === undefined ? idle(view) : everyoneKnows(view, rumour))
  )
}

const toldOf = (state: Told['state'], { text, hint, why, tone }: Words): Told => ({
  state,
  text,
  tone,
  why: why === undefined ? hint : `${why}\n${hint}`,
})

function probed(view: GossipView, inquiry: Inquiry, { world, at }: SuggestionContext): Told {
  const { step, truth, dueAt, target, witness, refutedWith } = inquiry
  const told = (state: Told['state']) => ({ ...toldOf(state, inquiryWords(view, inquiry, world)), about: [target] })
  // A witness that stands still never comes to a verdict.
  if (view.servers.some(({ id, status }) => id === witness && status !== 'up')) return told('calm')
  if (step === 'suspected' && refutedWith === null && dueAt !== null && dueAt >= at)
    return { ...told('waiting'), waitsUntil: dueAt }
  if (step === 'dead') return told(truth === 'paused' || truth === 'stalled' || truth === 'cut off' ? 'stuck' : 'calm')
  return told(step === 'ping' || step === 'helpers' || step === 'suspected' ? 'busy' : 'calm')
}

function divided({ sides, servers }: GossipView): Told | null {
  if (sides.length === 0) return null
  const live = sides.filter(({ running }) => running > 0)
  const lone = sides.length === 2 ? sides.find(({ ids }) => ids.length === 1 && servers.length > 2)?.ids[0] : undefined
  const sizes =
    sides.length > 4 ? `${sides.length} sides` : `sides of ${listOf(sides.map(({ ids }) => `${ids.length}`))}`
  const cut = lone === undefined ? `The network is cut into ${sizes}.` : `${lone} is cut off.`
  const why =
    'No ack crosses the cut, and to a server that looks just like a crash. So each side suspects the other, and then declares it dead. No timeout helps while the cut lasts.'
  if (sides.some(({ isHeard }) => isHeard)) return { state: 'stuck', text: `${cut} Messages cross one way only.`, why }
  if (live.length < 2) return { state: 'stuck', text: `${cut} Only one side has a running server.`, why }
  if (live.every(({ dead, others }) => dead === others))
    return { state: 'stuck', text: `${cut} Each side believes the other${sides.length > 2 ? 's' : ''} dead.`, why }
  if (lone !== undefined && live.some(({ others, dead }) => others === 1 && dead === 1))
    return { state: 'stuck', text: `${lone} is declared dead, but it is only cut off.`, about: [lone], why }
  const isNoticed = live.some(({ dead, doubted }) => dead + doubted > 0)
  return {
    state: 'busy',
    text: `${cut} ${isNoticed ? 'Pings across it fail, so suspicion grows.' : 'Nobody has noticed yet.'}`,
    why,
  }
}

/** Running servers that are believed dead while the network is whole. */
function apart({ servers, split }: GossipView, { config, cuts, network }: WorldView): Told | null {
  const calls = (config as GossipConfig).reconnectInterval > 0
  if (split !== null && !calls && cuts.length === 0)
    return {
      state: 'stuck',
      text: 'No link is cut now, but each side still believes the other dead.',
      why: 'Nobody pings the dead, and reconnects are off. So the sides stay apart until a server joins again.',
    }
  const accused = servers.filter(({ status, phase, deadTo }) => status === 'up' && phase === 'member' && deadTo > 0)
  if (accused.length === 0 && split === null) return null
  const names = accused.length > 3 ? plural(accused.length, 'running server') : listOf(accused.map(({ id }) => id))
  const mends =
    calls &&
    cuts.length === 0 &&
    network.loss === 0 &&
    servers.every(({ status }) => status !== 'paused' && status !== 'stalled')
  const fact =
    accused.length === 0 ? 'Some running servers have forgotten each other.' : `Some still believe ${names} dead.`
  return {
    state: mends ? 'busy' : 'calm',
    tone: mends ? 'plain' : 'allowed',
    text: mends ? `The servers are finding each other again. ${fact}` : fact,
    why: `A server that hears of its own death refutes it with a higher incarnation number.${calls ? ' It hears of it because servers keep calling those that they have lost.' : ''}`,
  }
}

/** After a split, most servers have had to refute. */
function reunited({ servers, wrong }: GossipView, { cuts, network }: WorldView): Told | null {
  const refuters = servers.filter(({ incarnation }) => incarnation > 1).length
  const isWhole = cuts.length === 0 && network.loss === 0 && servers.every(({ status }) => status === 'up')
  if (!isWhole || wrong?.beliefs !== 0 || 2 * refuters <= servers.length) return null
  const why = `${refuters} of them were accused while out of reach, and have refuted that.`
  return { state: 'calm', tone: 'good', text: `All ${servers.length} servers are one cluster again.`, why }
}

/** Several servers that have crashed or stand still. */
function stopped({ servers, matrix, rumours }: GossipView): Told | null {
  const out = servers.flatMap(({ id, status, phase }, i) =>
    status === 'up' || phase === 'left' ? [] : { id, status, i },
  )
  if (out.length === 0 || (out.length === 1 && rumours.length > 0)) return null
  const who = out.length > 3 ? plural(out.length, 'server') : listOf(out.map(({ id }) => id))
  const fact = `${who} ${out.length === 1 ? 'has' : 'have'} ${out.every(({ status }) => status === 'down') ? 'crashed' : 'stopped'}.`
  const why =
    'Each server pings one other at a time. A silent one is suspected, and declared dead unless it refutes in time. Gossip tells the others.'
  if (matrix === null) return { state: 'calm', text: `${fact} The others go on.`, why }
  const rows = matrix.filter((_, i) => servers[i]?.status === 'up')
  const buried = out.filter(({ i }) => rows.every((row) => isGone(row[i]))).length
  if (buried === out.length) return { state: 'calm', tone: 'good', text: `${fact} All running servers know that.`, why }
  const unknown = out.length === 1 ? 'that' : out.length === 2 ? 'about both' : 'about all of them'
  return { state: 'busy', text: `${fact} Not everyone knows ${unknown} yet.`, why }
}

function idle({ servers, settings }: GossipView): Told {
  const pings = `Every ${secondsText(settings.probeInterval)}, each server pings one other.`
  const isQuiet = servers.every(({ suspectedBy }) => suspectedBy === 0)
  return servers.length > FEW
    ? {
        state: 'calm',
        text: `${countText(servers.length)} servers, and no news yet. Write some, and watch it spread.`,
        why: pings,
      }
    : { state: 'calm', text: `${pings}${isQuiet ? ' Nobody is suspected.' : ''}` }
}

function seenBy({ servers }: GossipView, viewpoint: string): Told {
  const counts = (['alive', 'suspect', 'dead', 'left', 'unknown'] as const).flatMap((belief) => {
    const count = servers.filter(({ id, believed }) => id !== viewpoint && believed === belief).length
    return count === 0 ? [] : [`${count} ${belief}`]
  })
  return {
    state: 'calm',
    text: `${viewpoint}’s list of the others: ${counts.join(', ')}.`,
    why: 'Each server keeps its own list.',
  }
}

const REQUEST = /^You let (\S+) (write|read) /

/** News and failure detection run side by side, so a headline about one has no causes from the other. */
function causesOf({ rumours: [rumour] }: GossipView, context: SuggestionContext, told: Told): Cause[] {
  const { events, world, actedAt } = context
  const isNews = isAboutNews(told.text)
  const hasWaited = rumour !== undefined && (rumour.at.length < rumour.of || (rumour.at.at(-1) ?? 0) > actedAt)
  const contact =
    hasWaited && context.last?.type === 'mend'
      ? events.find(({ at, brief = '' }) => at >= actedAt && brief.includes(' contacted '))
      : undefined
  const concerns = (event: (typeof events)[number]) =>
    event.tone === 'user' || isAboutNews(event.brief ?? event.text) === isNews || event === contact
  const [first, ...rest] = chainOf({ ...context, events: events.filter(concerns) })
  if (first === undefined) return []
  if (!REQUEST.test(first.text)) return [first, ...rest]
  // A client's request is told as theirs, and follows the fault that is in force.
  const text = first.text.replace(REQUEST, (_, name, verb) => `${name} ${verb === 'write' ? 'wrote' : 'read'} `)
  const kind = world.cuts.length > 0 ? /^You (cut|split)/ : world.network.loss > 0 ? /^You [^“]*\blos[se]/ : null
  const fault = events.findLast((one) => one.tone === 'user' && kind?.test(one.text))
  const own = isNews ? [{ ...first, text }] : []
  if (fault === undefined) return [...own, ...rest]
  const cause = asCause(fault)
  const loss = `You set the loss to ${Math.round(world.network.loss * 100)}%`
  return [world.cuts.length > 0 ? cause : { ...cause, text: loss }, ...own, ...rest.slice(-1)]
}

const isAboutNews = (text: string): boolean => /“|no news/.test(text)
