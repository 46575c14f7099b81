import {
  castName,
  failedPhase,
  type Headline,
  phase,
  plural,
  type SuggestionContext,
  type WorldView,
} from '../../../kit/index.ts'
import type { GossipConfig } from '../protocol/config.ts'
import { stampOf } from '../protocol/stamps.ts'
import { FEW } from '../scripting/topics.ts'
import { readText } from '../view-model/read.ts'
import type { AnswerView, GossipView, RumourView } from '../view-model/view-types.ts'
import { countText, isTie, nameIn, retriesText, secondsText } from '../view-model/words.ts'
import { cutPhases } from './phases.ts'

const IN_MEMORY = 'A server confirms a write at once, and keeps it only in memory. Gossip makes the copies later.'

/** The write that the user's crashes have just erased. */
export function lostNews(
  { lostWrite }: GossipView,
  { last, done: commands, actedAt }: SuggestionContext,
): Headline | null {
  if (lostWrite === null || last?.type !== 'crash' || lostWrite.lostAt < actedAt) return null
  const { name, server, at, wasSent } = lostWrite
  const since = commands.slice(commands.findLastIndex((one) => one.type === 'act' && one.process === server) + 1)
  if (since.some(({ type }) => type === 'restart') || (!wasSent && last.process !== server)) return null
  const reason = wasSent
    ? 'every server that knew it is down'
    : `${server} confirmed it, but crashed before it could gossip`
  return {
    state: 'calm',
    tone: 'allowed',
    text: `“${name}” is lost: ${reason}.`,
    why: IN_MEMORY,
    phases: [
      phase('told', `${server} confirms`, { at }),
      phase('crash', `${last.process} crashes`, { at: actedAt }),
      failedPhase('all', 'no copy is left'),
    ],
  }
}

export function readTold(view: GossipView, read: AnswerView, world: WorldView): Headline {
  const [text, about] = [`${readText(read)}.`, [read.server]]
  const own = `${read.server} answers from its own memory, and asks nobody.`
  const phases = [
    phase('ask', `${read.client === null ? 'a client' : castName(read.client)} asks ${read.server}`, { at: read.at }),
    phase('answer', `${read.server} answers from memory`, { at: read.at }),
  ]
  if (read.missing === null && view.lostWrite !== null) {
    const got = read.answer === null ? 'has no news' : `answered “${nameIn(view.rumours, read.answer)}”`
    const loss = `${read.server} ${got}: the write of “${view.lostWrite.name}” at ${view.lostWrite.server} was confirmed, but is lost.`
    return { state: 'calm', text: loss, about, phases, why: IN_MEMORY, tone: 'allowed' }
  }
  if (read.missing === null) return { state: 'calm', text, about, phases, why: own, tone: 'good' }
  const hasHeard = view.servers.some(({ id, knows }) => id === read.server && knows)
  const isCutOff = view.sides.some(
    ({ ids }) => ids.includes(read.server) && !view.servers.some(({ id, knows }) => knows && ids.includes(id)),
  )
  const isComing = hasHeard || (view.outlook !== null && !isCutOff)
  const reason = isComing ? 'The newest news was still on its way.' : obstacleOf(view, world)
  const state = isComing || view.outlook !== null ? 'calm' : 'stuck'
  return { state, text, about, phases, why: `${own} ${reason} Gossip allows stale reads.`, tone: 'allowed' }
}

const NEWEST =
  'Each write has a timestamp, and a server keeps the highest. So an older write is overwritten, even though its client was told that it succeeded.'

export const ANTI_ENTROPY =
  'Each server repeats news only a few times. But now and then it exchanges all that it knows with another server, even one that it believes dead. This is anti-entropy.'

/** Why one write wins over another. */
export function contestText(winner: RumourView, loser: RumourView): string {
  const [high, low] = [stampOf(winner.id), stampOf(loser.id)]
  if (high === null || low === null) return NEWEST
  return high === low
    ? `Both writes have the same timestamp. All servers break a tie alike, so that they agree: the value that sorts last wins.`
    : `${NEWEST} The timestamp of “${winner.name}” is ${high - low < 1000 ? 'slightly' : secondsText(high - low)} later than that of “${loser.name}”.`
}

/** The newest other value that the rumour can reach, and the newest beyond a cut. */
function otherValues({ servers, sides, rumours }: GossipView, name: string): (RumourView | undefined)[] {
  const knowers = new Set(sides.length === 0 ? [] : servers.filter(({ knows }) => knows).map(({ id }) => id))
  const beyond = new Set(sides.flatMap(({ ids }) => (ids.some((id) => knowers.has(id)) ? [] : ids)))
  return [false, true].map((isBeyond) =>
    rumours.find(
      (one) => one.name !== name && servers.some(({ id, news }) => news === one.id && beyond.has(id) === isBeyond),
    ),
  )
}

export const lossText = ({ cost: { sent, lost } }: GossipView): string =>
  lost === 0
    ? ''
    : `Of ${plural(sent, 'message')} with this news, ${countText(lost)} ${lost === 1 ? 'was' : 'were'} lost. `

export function spreading(view: GossipView, rumour: RumourView, { network }: WorldView): Headline {
  const { id, name } = rumour
  const { settings, outlook, rumours } = view
  const told = (headline: string, why: string): Headline => ({
    state: 'busy',
    text: headline,
    why: lossText(view) + (outlook === 'anti-entropy' ? ANTI_ENTROPY : why),
  })
  const rule =
    settings.mode === 'memberlist'
      ? `Each server that knows it tells ${plural(settings.gossipNodes, 'other')} at random, every ${secondsText(settings.gossipInterval)}.`
      : `Each server calls one other at random, by ${settings.mode}.`
  const hops = settings.pace.inStep ? '' : ' Each has its own timer, so news can make several hops in that time.'
  const tied = rumours.find((one) => one.name !== name && isTie(id, one.id))
  if (tied)
    return told(
      `“${name}” and “${tied.name}” tie: they have the same timestamp. The one that sorts last wins.`,
      contestText(rumour, tied),
    )
  if (network.loss > 0)
    return told(
      `“${name}” is spreading, but the network loses ${Math.round(network.loss * 100)}% of the messages.`,
      `${rule} One copy that arrives is enough.`,
    )
  const [old, beyond] = otherValues(view, name)
  if (beyond !== undefined && beyond.id === view.record?.loser?.id)
    return told(
      `“${name}” is spreading on its side of the cut. Its rival “${beyond.name}” is beyond the cut.`,
      contestText(rumour, beyond),
    )
  if (old && beyond && !view.sides.some(({ isHeard }) => isHeard))
    return told(`“${name}” replaces “${old.name}”, but only on its side of the cut.`, contestText(rumour, old))
  return old
    ? told(`“${name}” is newer, so it replaces “${old.name}” as it spreads.`, contestText(rumour, old))
    : told(
        `“${name}” is spreading: servers pass it on to others at random.`,
        `${rule} So the servers that know multiply.${hops}`,
      )
}

/** Each of two sides has its own write, while they give each other up. */
export function rivalSides(view: GossipView, context: SuggestionContext): Headline | null {
  const { sides, servers, rumours, record } = view
  const [winner, loser] = rumours
  if (!winner || !loser || record?.loser?.id !== loser.id || sides.length !== 2) return null
  const [left, right] = sides.map(({ ids, running }) => {
    const own = new Set(ids)
    const held = new Set(servers.flatMap(({ id, status, news }) => (status === 'up' && own.has(id) ? [news] : [])))
    return running > 0 && held.size === 1 ? [winner, loser].find(({ id }) => held.has(id)) : undefined
  })
  if (!left || !right || left === right || sides.some(({ isHeard }) => isHeard)) return null
  const verdict = sides.every(({ dead, others }) => dead === others)
    ? `Each ${sides.every(({ forgotten, dead }) => forgotten === dead) ? 'has forgotten the other' : 'believes the other dead'}.`
    : sides.every(({ dead }) => dead > 0)
      ? 'They declare each other dead.'
      : 'Neither hears the other.'
  return {
    state: 'stuck',
    text: `One side has “${left.name}”, the other “${right.name}”. ${verdict}`,
    why: `Neither news nor acks cross the cut, and to a server that looks like a crash. Once the two writes meet, “${winner.name}” wins.`,
    phases: cutPhases(view, context),
  }
}

export function stuckNews(view: GossipView, { id, name, at, of }: RumourView, world: WorldView): Headline {
  const behind = view.servers.filter((one) => !one.knows && one.status !== 'down' && one.phase !== 'left')
  const [old = null, ...others] = new Set(behind.map(({ news }) => news))
  const isOne = of - at.length === 1
  const lack =
    old === null || others.length > 0
      ? 'not heard it'
      : `${isTie(id, old) ? '' : 'the old '}“${nameIn(view.rumours, old)}”`
  const who = `${isOne ? behind[0]?.id : `${countText(of - at.length)} servers`} ${isOne ? 'has' : 'have'} ${lack}`
  const isCut = view.sides.length > 0 && behind.some(({ status }) => status === 'up')
  return {
    state: 'stuck',
    text: `“${name}” ${isCut ? 'cannot cross the cut' : 'is stuck'}: ${who}.`,
    why: obstacleOf(view, world),
  }
}

/** Why a rumour has not reached some servers. */
function obstacleOf(view: GossipView, { network, config }: WorldView): string {
  const { servers, sides } = view
  if (sides.length > 0 && servers.some(({ knows, status }) => !knows && status === 'up')) {
    const later = (config as GossipConfig).pushPullRumours
      ? 'Once the cut heals, it crosses when two servers compare notes.'
      : 'If the cut outlasts that, healing alone does not bring it across.'
    return `Servers pick their partners blindly, and every copy sent across the cut is lost. Each repeats the news only a few times. ${later}`
  }
  if (servers.some(({ knows, status }) => !knows && (status === 'paused' || status === 'stalled')))
    return 'A server that stands still reads no messages.'
  const missed = network.loss > 0 ? 'lost every copy' : 'was down, cut off or never picked'
  return `${lossText(view)}Each server repeats news only a few times. A server that ${missed} hears it only through anti-entropy, an exchange of all that two servers know.`
}

/** Why the message loss that the user has set makes so few suspects. */
export function retriedPings(view: GossipView, { last, world, actedAt }: SuggestionContext): Headline | null {
  const counts = retriesText(view)
  if (counts === null || last?.type !== 'network' || (view.rumours[0]?.at.at(-1) ?? 0) > actedAt) return null
  const { streamProbe } = world.config as GossipConfig
  const ways = [view.settings.helpers > 0 && 'through helpers', streamProbe && 'over TCP'].filter(Boolean)
  if (ways.length === 0) return null
  return {
    state: 'calm',
    text: `Pings get lost too. But before it suspects anyone, a server retries ${ways.join(' and ')}.`,
    why: `${counts}. Only a failed one raises a suspicion. A helper is another server that pings on request.${streamProbe ? ' TCP sends a lost packet again.' : ''}`,
  }
}

/** The user's change of fan-out, timing or loss, which shows only in the next news. */
export function newSetting(
  { settings, rumours, servers }: GossipView,
  { last, world, actedAt }: SuggestionContext,
): Headline | null {
  if (servers.length <= FEW || (rumours[0]?.at.at(-1) ?? 0) > actedAt) return null
  const next = rumours.length > 0 ? 'Write again, and compare.' : 'Write some news.'
  const told = (fact: string, why: string): Headline => ({ state: 'calm', text: `${fact}. ${next}`, why })
  const { loss } = world.network
  if (last?.type === 'network' && 'loss' in last.settings)
    return told(
      `The network now loses ${loss === 0 ? 'no' : `${Math.round(loss * 100)}% of the`} messages`,
      'Gossip does not notice a lost message. But each server is told several times, and one copy that arrives is enough.',
    )
  if (last?.type !== 'configure' || settings.mode !== 'memberlist') return null
  if ('gossipNodes' in last.config)
    return told(
      `Each server now tells ${plural(settings.gossipNodes, 'other')} at a time`,
      'That number is the fan-out. The higher it is, the faster the servers that know multiply.',
    )
  if (!('rounds' in last.config)) return null
  return settings.pace.inStep
    ? told('All servers now gossip together, in rounds', 'News makes one hop in a round, and does not ride on pings.')
    : told(
        'Each server now gossips on its own timer',
        'This is memberlist’s timing. News also rides on pings and acks.',
      )
}
