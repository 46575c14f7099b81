import { plural, type Situation, type WorldView } from '../../../kit/index.ts'
import type { GossipConfig } from '../protocol/config.ts'
import { valueIn } from '../protocol/stamps.ts'
import { readText } from '../view-model/read.ts'
import type { AnswerView, GossipView, RumourView } from '../view-model/view-types.ts'
import { countText, cutRoundsOf, lastRoundOf, roundsIn, secondsText } from '../view-model/words.ts'

export type Told = Omit<Situation, 'suggestions'>

export function readTold(view: GossipView, read: AnswerView, world: WorldView): Told {
  const [text, about] = [`${readText(read)}.`, [read.server]]
  const own = `${read.server} answers from its own memory, and asks nobody.`
  if (read.missing === null) return { state: 'calm', text, about, why: own, tone: 'good' }
  const hasHeard = view.servers.some(({ id, knows }) => id === read.server && knows)
  const isCutOff = view.sides.some(
    ({ ids }) => ids.includes(read.server) && !view.servers.some(({ id, knows }) => knows && ids.includes(id)),
  )
  const isComing = hasHeard || (view.outlook !== null && !isCutOff)
  const reason = isComing ? 'The newest news was still on its way.' : obstacleOf(view, world)
  const state = isComing || view.outlook !== null ? 'calm' : 'stuck'
  return { state, text, about, why: `${own} ${reason} Gossip allows stale reads.`, tone: 'allowed' }
}

const NEWEST =
  'Each write has a timestamp, and a server keeps the highest. So an older write is overwritten, even though its client was told that it succeeded.'

const lossText = ({ cost: { sent, lost } }: GossipView): string =>
  lost === 0
    ? ''
    : `Of ${plural(sent, 'message')} with this news, ${countText(lost)} ${lost === 1 ? 'was' : 'were'} lost. `

/** The stage has the count of those who know. A headline is held for reading, so its count would lag behind. */
export function spreading(view: GossipView, { id, text }: RumourView, { network }: WorldView): Told {
  const { settings, outlook, servers, cost } = view
  const told = (headline: string, why: string): Told => ({ state: 'busy', text: headline, why: lossText(view) + why })
  if (outlook === 'anti-entropy')
    return told(
      `“${text}” has yet to reach some servers. It will, when they compare notes.`,
      'Each server repeats news only a few times. But now and then it exchanges all that it knows with another server, even one that it believes dead. This is anti-entropy.',
    )
  const rule =
    settings.mode === 'memberlist'
      ? `Each server that knows it tells ${plural(settings.gossipNodes, 'other')} at random, every ${secondsText(settings.gossipInterval)}.`
      : `Each server calls one other at random, by ${settings.mode}.`
  if (network.loss > 0 && cost.lost > 0)
    return told(
      `“${text}” is spreading, but the network loses ${Math.round(network.loss * 100)}% of the messages.`,
      `${rule} One copy that arrives is enough.`,
    )
  const old = servers.find(({ news }) => news !== null && news !== id && valueIn(news) !== text)?.news
  return old
    ? told(`“${text}” is newer, so it replaces “${valueIn(old)}” as it spreads.`, NEWEST)
    : told(
        `“${text}” is spreading: each server that hears it passes it on.`,
        `${rule} So the servers that know multiply.`,
      )
}

export function stuckNews(view: GossipView, { text, at, of }: RumourView, world: WorldView): Told {
  const behind = view.servers.filter(({ knows, status, phase }) => !knows && status !== 'down' && phase !== 'left')
  const [old = null, ...others] = new Set(behind.map(({ news }) => news))
  const isOne = of - at.length === 1
  const lack = old === null || others.length > 0 ? 'not heard it' : `the old “${valueIn(old)}”`
  const who = `${isOne ? behind[0]?.id : `${countText(of - at.length)} servers`} ${isOne ? 'has' : 'have'} ${lack}`
  const isCut = view.sides.length > 0 && behind.some(({ status }) => status === 'up')
  return {
    state: 'stuck',
    text: `“${text}” ${isCut ? 'cannot cross the cut' : 'is stuck'}: ${who}.`,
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

export function everyoneKnows(view: GossipView, rumour: RumourView): Told {
  const { servers, rumours, settings, cost } = view
  const { text, of } = rumour
  const cut = roundsIn(cutRoundsOf(view, rumour))
  const rounds = lastRoundOf(rumour, settings.pace)
  const all =
    of === 1
      ? 'The only running server knows'
      : `All ${countText(of)} ${of < servers.length ? 'running ' : ''}servers know`
  const old = rumours[1]?.text
  const replaces = old !== undefined && old !== text
  const end = replaces ? `. It replaced the older “${old}”` : rounds === 0 ? '' : `, after ${plural(rounds, 'round')}`
  const reason = replaces
    ? NEWEST
    : `The servers that know multiply in each round, so ten times as many need only a little longer. They have sent ${plural(cost.sent, 'message')}, because none can see who knows already.`
  return {
    state: 'calm',
    tone: 'good',
    text: `${all} “${text}”${end}.`,
    why: `${cut > 0 ? `The network was cut for ${cut} of the ${plural(rounds, 'round')}. ` : ''}${lossText(view)}${reason}`,
  }
}
