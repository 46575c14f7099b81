import {
  type Headline,
  phase,
  phasesInOrder,
  type ProcessId,
  SECOND,
  type SuggestionContext,
} from '../../../kit/index.ts'
import type { GossipConfig } from '../protocol/config.ts'
import type { GossipView } from '../view-model/view-types.ts'
import { countText } from '../view-model/words.ts'
import { FACT } from './facts.ts'
import { ANTI_ENTROPY } from './news-words.ts'
import { everyoneKnows } from './outcome.ts'
import { allKnow, nextStop } from './phases.ts'

/** After this time, the headline tells what is still wrong instead. */
const LONGEST_RECOVERY = 20 * SECOND

export const REFUTATION =
  'A server that hears of its own death refutes it: it gossips “I am alive” with a higher incarnation number.'

const RECONNECT =
  'A cut looks like a crash, so servers keep calling those that they believe dead. If one answers, the two compare notes.'

/** The user's restart or heal. Null if another fault is in its way. */
export function recovery(view: GossipView, context: SuggestionContext): Headline | null {
  const { last, world, at, actedAt } = context
  if (last?.type !== 'restart' && last?.type !== 'mend') return null
  const staysApart = view.split !== null && (world.config as GossipConfig).reconnectInterval === 0
  const isStill = view.servers.some(({ status }) => status === 'paused' || status === 'stalled')
  if (last.type === 'restart' && view.sides.length > 0 && !isStill) return restartedInCut(view, last.process, context)
  if (world.cuts.length > 0 || staysApart || isStill) return null
  const told = last.type === 'restart' ? restarted(view, last.process, context) : healed(view, context)
  return at - actedAt > LONGEST_RECOVERY && (told?.state === 'busy' || world.network.loss > 0) ? null : told
}

/** The running servers that some other does not believe alive. Message loss raises suspicions of its own. */
function doubted({ servers, matrix }: GossipView, { world }: SuggestionContext): ProcessId[] {
  const isMissed = (i: number) => matrix?.some((row) => row[i] === 'u' || row[i] === 'l') === true
  return servers
    .filter(
      ({ status, phase: membership, deadTo, suspectedBy }, i) =>
        status === 'up' &&
        membership === 'member' &&
        (deadTo > 0 || (suspectedBy > 0 && world.network.loss === 0) || isMissed(i)),
    )
    .map(({ id }) => id)
}

function restarted(view: GossipView, id: ProcessId, context: SuggestionContext): Headline | null {
  const { events, actedAt } = context
  const [rumour] = view.rumours
  const server = view.servers.find((one) => one.id === id)
  if (server?.status !== 'up' || !view.servers.some((one) => one !== server && one.status === 'up')) return null
  const own = (wanted: unknown) =>
    events.find(({ fact, about, at }) => fact === wanted && about[0] === id && at >= actedAt)
  const [joined, refuted] = [own(FACT.joined), own(FACT.refuted)]
  const isJoining = server.phase === 'joining'
  const isBack = !isJoining && !doubted(view, context).includes(id)
  if (isBack && rumour !== undefined && rumour.at.length < rumour.of && view.outlook === null) return null
  const phases = phasesInOrder([
    phase('restart', `${id} restarts`, { at: actedAt }),
    isJoining
      ? phase('join', 'asks to join')
      : joined && phase('join', `joins through ${joined.about[1]}`, { at: joined.at }),
    refuted ? phase('refute', 'refutes', { at: refuted.at }) : server.deadTo > 0 && phase('refute', 'refutes'),
    rumour && phase('learn', 'hears the news', server.knows && { at: server.heard?.at }),
    phase('alive', 'all believe it alive', isBack),
  ])
  const told = {
    phases,
    about: [id],
    why: `A crash erases the news and the member list, so ${id} gets them from others. ${REFUTATION}`,
  }
  const isBusy = phases.some(({ state }) => state === 'now')
  if (isBusy && !(rumour && server.knows))
    return { ...told, state: 'busy', text: `${id} has restarted with an empty memory, and must catch up.` }
  const text = rumour
    ? `${id} forgot everything, and learned “${rumour.name}” from ${server.heard?.from ?? 'another server'}.`
    : `${id} has restarted, and is a member again.`
  return isBusy ? { ...told, state: 'busy', text } : { ...told, state: 'calm', tone: 'good', text }
}

/** The other side will not believe it alive, so only its wait for the news is told. */
function restartedInCut(view: GossipView, id: ProcessId, context: SuggestionContext): Headline | null {
  const lacks = view.outlook !== null && view.servers.some((one) => one.id === id && !one.knows)
  const told = lacks ? restarted(view, id, context) : null
  return told && { ...told, phases: told.phases?.filter((one) => one.id !== 'alive') }
}

function healed(view: GossipView, context: SuggestionContext): Headline | null {
  const { events, actedAt } = context
  const { servers, rumours, outlook } = view
  const running = servers.filter(({ status }) => status === 'up').length
  const news = rumours.slice(0, 1).find(({ at, of }) => at.length < of || (at.at(-1) ?? 0) > actedAt)
  const isBehind = news !== undefined && news.at.length < news.of
  if (running < 2 || (isBehind && outlook === null)) return null
  const { length: accused } = doubted(view, context)
  const call = events.find(({ at, fact }) => at >= actedAt && fact === FACT.reconnected)
  const phases = phasesInOrder([
    phase('heal', 'cut healed', { at: actedAt }),
    call
      ? phase('call', call.about.join(' calls '), { at: call.at })
      : view.split !== null && phase('call', 'the sides meet'),
    news &&
      (isBehind
        ? {
            ...phase('all', `news at ${countText(news.at.length)} of ${countText(news.of)}`),
            stopsAt: nextStop(view, news, context.at),
          }
        : phase('all', `${allKnow(news.of)} the news`, { at: news.at.at(-1) })),
    phase('alive', `${countText(running - accused)} of ${countText(running)} seem alive to all`, accused === 0),
  ])
  const retries = call !== undefined || view.split !== null
  // Agreement on the news is the outcome that the user waits for.
  if (news !== undefined && !isBehind) {
    const outcome = everyoneKnows(view, news)
    return { ...outcome, phases, ...(retries && accused > 0 && { why: `${outcome.why}\n${RECONNECT}` }) }
  }
  const why = retries
    ? `${RECONNECT}\n${REFUTATION}`
    : outlook === 'anti-entropy'
      ? `${ANTI_ENTROPY}\n${REFUTATION}`
      : REFUTATION
  const next =
    (context.world.config as GossipConfig).reconnectInterval > 0
      ? 'Servers compare notes, and any that was thought dead says “I am alive!”'
      : 'The servers must catch up.'
  if (isBehind || accused > 0) return { state: 'busy', text: `The cut has healed. ${next}`, why, phases }
  const text = `All ${countText(running)} ${running < servers.length ? 'running ' : ''}servers are one cluster again.`
  return { state: 'calm', tone: 'good', text, why, phases }
}
