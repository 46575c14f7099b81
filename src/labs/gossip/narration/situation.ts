import {
  type Headline,
  listOf,
  phase,
  phasesInOrder,
  plural,
  type Situate,
  type SuggestionContext,
  type WorldView,
} from '../../../kit/index.ts'
import type { GossipConfig } from '../protocol/config.ts'
import { FEW } from '../scripting/topics.ts'
import { isGone } from '../view-model/beliefs.ts'
import type { GossipView, Inquiry } from '../view-model/view-types.ts'
import { countText, followedIn, isFalseDeath, secondsText } from '../view-model/words.ts'
import { counterWords, heartbeatWords } from './heartbeat-words.ts'
import { inquiryWords, type Words } from './inquiry-words.ts'
import { lostNews, newSetting, readTold, retriedPings, rivalSides, spreading, stuckNews } from './news-words.ts'
import { everyoneKnows } from './outcome.ts'
import { cutPhases, newsPhases, probePhases } from './phases.ts'
import { recovery, REFUTATION } from './recovery.ts'
import { lastAction, suggest } from './suggestions.ts'

export const situate: Situate<GossipView> = (view, context) => {
  const told = tell(view, context)
  // Heartbeat detectors keep the chain of causes.
  const phases = told.phases ?? (view.heartbeats === null ? [] : undefined)
  return { ...told, phases, suggestions: suggest(view, context, told.state === 'stuck') }
}

function tell(view: GossipView, context: SuggestionContext): Headline {
  const { servers, rumours, read, outlook } = view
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
  const action = lastAction(context)
  if (read !== null && (context.last === undefined || action?.type === 'read')) {
    const own = view.answers.find(
      ({ client, isWrite }) => !isWrite && action?.type === 'read' && client === action.client,
    )
    return readTold(view, own ?? read, world)
  }
  const outcome = view.isPicked ? null : (lostNews(view, context) ?? recovery(view, context))
  if (outcome !== null) return outcome
  const ofNews = (headline: Headline) => ({ ...headline, phases: rumour && newsPhases(view, rumour, context.at) })
  if (rumour !== undefined && outlook !== null && !view.isPicked) return ofNews(spreading(view, rumour, world))
  const resumed = resumedIn(view, context)
  if (resumed !== null) return probed(view, resumed, context)
  const reunion = rumour === undefined ? reunited(view, world) : null
  if (reunion !== null) return reunion
  const inquiry = followedIn(view)
  if (inquiry !== null) return probed(view, inquiry, context)
  if (rumour !== undefined && rumour.at.length < rumour.of && outlook === null)
    return rivalSides(view, context) ?? ofNews(stuckNews(view, rumour, world))
  const isAfterWrite = rumour !== undefined && action?.type === 'write'
  return (
    divided(view, context) ??
    apart(view, world) ??
    retriedPings(view, context) ??
    newSetting(view, context) ??
    (isAfterWrite ? null : stopped(view)) ??
    (rumour === undefined ? idle(view) : ofNews(everyoneKnows(view, rumour)))
  )
}

/** The probe of the server that the user has just resumed. */
function resumedIn({ inquiry, sides }: GossipView, { last }: SuggestionContext): Inquiry | null {
  return last?.type === 'resume' && last.process === inquiry?.target && sides.length === 0 ? inquiry : null
}

const toldOf = (state: Headline['state'], { text, hint, why, tone }: Words): Headline => ({
  state,
  text,
  tone,
  why: why === undefined ? hint : `${why}\n${hint}`,
})

function probed(view: GossipView, inquiry: Inquiry, context: SuggestionContext): Headline {
  const { world, at, last, actedAt } = context
  const { step, truth, dueAt, target, witness, refutedWith, pingedAt } = inquiry
  // A running server is missed again and again, as long as messages are lost.
  const isRoutine = truth === 'running' && !view.isPicked && (pingedAt ?? 0) > actedAt
  const isResumed = last?.type === 'resume' && last.process === target && !isRoutine
  const own = inquiryWords(view, inquiry, world, isResumed)
  const words =
    isRoutine && world.network.loss > 0 && !isFalseDeath(inquiry)
      ? {
          text: 'The network loses messages, so some pings to running servers get no ack.',
          why: own.text,
          hint: own.hint,
        }
      : own
  const phases = probePhases(view, inquiry, context)
  const told = (state: Headline['state']) => ({ ...toldOf(state, words), about: [target], phases, isRoutine })
  // A witness that stands still never comes to a verdict.
  if (view.servers.some(({ id, status }) => id === witness && status !== 'up')) return told('calm')
  if (step === 'suspected' && refutedWith === null && dueAt !== null && dueAt >= at)
    return { ...told('waiting'), waitsUntil: dueAt }
  if (step === 'dead') return told(truth === 'paused' || truth === 'stalled' || truth === 'cut off' ? 'stuck' : 'calm')
  return told(step === 'ping' || step === 'helpers' || step === 'suspected' ? 'busy' : 'calm')
}

function divided(view: GossipView, context: SuggestionContext): Headline | null {
  const { sides, servers } = view
  if (sides.length === 0) return null
  const live = sides.filter(({ running }) => running > 0)
  const lone = sides.length === 2 ? sides.find(({ ids }) => ids.length === 1 && servers.length > 2)?.ids[0] : undefined
  const sizes =
    sides.length > 4
      ? `${sides.length} sides`
      : `sides of ${listOf(sides.map(({ running }) => `${running}`))}${servers.every(({ status }) => status === 'up') ? '' : ' running servers'}`
  const cut = lone === undefined ? `The network is cut into ${sizes}.` : `${lone} is cut off.`
  const why =
    'No ack crosses the cut, and to a server that looks just like a crash. So each side suspects the other, and then declares it dead. No timeout helps while the cut lasts.'
  if (sides.some(({ isHeard }) => isHeard)) return { state: 'stuck', text: `${cut} Messages cross one way only.`, why }
  if (live.length < 2) return { state: 'stuck', text: `${cut} Only one side has a running server.`, why }
  const phases = cutPhases(view, context)
  if (lone !== undefined && live.some(({ ids, dead }) => ids.length > 1 && dead === 1))
    return {
      state: 'stuck',
      text: `${lone} is declared dead, but it is only cut off.`,
      about: [lone],
      why,
      phases: [...phases.slice(0, -1), phase('dead', `${lone} believed dead`, true)],
    }
  if (live.every(({ forgotten, others }) => forgotten === others))
    return {
      state: 'stuck',
      text: `${cut} The sides have forgotten each other.`,
      why: `${why} After a while, a server drops the dead from its member table.`,
      phases,
    }
  if (live.every(({ dead, others }) => dead === others))
    return {
      state: 'stuck',
      text: `${cut} Each side believes the other${sides.length > 2 ? 's' : ''} dead.`,
      why,
      phases,
    }
  return { state: 'busy', text: `${cut} No ping gets across.`, why, phases }
}

/** Running servers that are believed dead while the network is whole. */
function apart(view: GossipView, { config, cuts, network }: WorldView): Headline | null {
  const { servers, split } = view
  const calls = (config as GossipConfig).reconnectInterval > 0
  if (split !== null && !calls && cuts.length === 0) return withoutReconnects(view, split)
  const accused = servers.filter((one) => one.status === 'up' && one.phase === 'member' && one.deadTo > 0)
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
    isRoutine: true,
    tone: mends ? 'plain' : 'allowed',
    text: mends ? `The servers are finding each other again. ${fact}` : fact,
    why: `${REFUTATION}${calls ? ' It hears of it because servers keep calling those that they have lost.' : ''}`,
  }
}

/** A split is final only once no table has a row for both sides. */
function withoutReconnects({ servers, matrix }: GossipView, split: readonly string[]): Headline {
  const places = split.map((id) => servers.findIndex((one) => one.id === id))
  const mayMeet = matrix?.some((row) => places.every((i) => row[i] !== 'u' && row[i] !== '-'))
  const [fact, future] = mayMeet
    ? [
        'each side still believes the other dead',
        'Only gossip can still reunite the sides, until they forget each other.',
      ]
    : ['the sides have forgotten each other', 'So the sides stay apart until a server joins again.']
  return {
    state: 'stuck',
    text: `No link is cut now, but ${fact}.`,
    why: `Nobody pings the dead, and reconnects are off. ${future}`,
  }
}

/** After a split, most servers have had to refute. */
function reunited({ servers, wrong }: GossipView, { cuts, network }: WorldView): Headline | null {
  const refuters = servers.filter(({ incarnation }) => incarnation > 1).length
  const isWhole = cuts.length === 0 && network.loss === 0 && servers.every(({ status }) => status === 'up')
  if (!isWhole || wrong?.beliefs !== 0 || 2 * refuters <= servers.length) return null
  const why = `${refuters} of them were accused while out of reach, and have refuted that.`
  return { state: 'calm', tone: 'good', text: `All ${servers.length} servers are one cluster again.`, why }
}

/** Several servers that have crashed or stand still. */
function stopped({ servers, matrix, rumours }: GossipView): Headline | null {
  const out = servers.flatMap(({ id, status, phase: membership }, i) =>
    status === 'up' || membership === 'left' ? [] : { id, status, i },
  )
  if (out.length === 0 || (out.length === 1 && rumours.length > 0)) return null
  const who = out.length > 3 ? plural(out.length, 'server') : listOf(out.map(({ id }) => id))
  const fact = `${who} ${out.length === 1 ? 'has' : 'have'} ${out.every(({ status }) => status === 'down') ? 'crashed' : 'stopped'}.`
  const why =
    'Each server pings one other at a time. A silent one is suspected, and declared dead unless it refutes in time. Gossip tells the others.'
  if (matrix === null) return { state: 'calm', text: `${fact} The others go on.`, why }
  const rows = matrix.filter((_, i) => servers[i]?.status === 'up')
  const buried = out.filter(({ i }) => rows.every((row) => isGone(row[i]))).length
  const missed = out.filter(({ i }) => rows.some((row) => row[i] !== 'a')).length
  const counted = (id: string, count: number) => phase(id, `${count} of ${out.length} ${id}`, count === out.length)
  const phases = phasesInOrder([counted('suspected', missed), counted('dead to all', buried)])
  if (buried === out.length)
    return { state: 'calm', tone: 'good', text: `${fact} All running servers know that.`, why, phases }
  const unknown = out.length === 1 ? 'that' : out.length === 2 ? 'about both' : 'about all of them'
  const news = missed === 0 ? `Nobody suspects ${out.length === 1 ? 'it' : 'them'}` : `Not everyone knows ${unknown}`
  return { state: 'busy', text: `${fact} ${news} yet.`, why, phases }
}

function idle({ servers, settings }: GossipView): Headline {
  const pings = `Every ${secondsText(settings.probeInterval)}, each server pings one other.`
  const isQuiet = servers.every(({ suspectedBy }) => suspectedBy === 0)
  return servers.length > FEW
    ? {
        state: 'calm',
        text: `${countText(servers.length)} servers, and no news yet.`,
        why: pings,
      }
    : { state: 'calm', text: `${pings}${isQuiet ? ' Nobody is suspected.' : ''}` }
}
