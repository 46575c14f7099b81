import { castName, failedPhase, type Headline, phase, plural, type Subject } from '../../../../kit/index.ts'
import { readText } from '../../view-model/read.ts'
import { beyondCut } from '../../view-model/subject.ts'
import type { RumourView } from '../../view-model/view-types.ts'
import { countText, cutRoundsOf, isTie, nameIn, roundsIn } from '../../view-model/words.ts'
import { CLASSIC_RULES, secondsText } from '../../protocol/config.ts'
import { asksOf } from '../subjects.ts'
import { calm, type Facts, headlineCase, serversThat, stuck, warning, withRemark } from './facts.ts'
import { cutPhases, newsPhases } from './phases.ts'

const MULTIPLY = 'The servers that know multiply, so ten times as many need only a little longer.'

export const REQUEST_CASES = [
  headlineCase('read', {
    when: ({ read, last, action, answers }) =>
      action?.type === 'read' && read
        ? (answers.find(({ client, isWrite }) => !isWrite && client === action.client) ?? read)
        : last === undefined && read,
    say({ lostWrite, rumours }, read) {
      const { server, client, at, answer, missing } = read
      const got = answer === null ? 'has no news' : `answered “${nameIn(rumours, answer)}”`
      const loss = missing === null && lostWrite && `the write of “${lostWrite.name}” at ${lostWrite.server}`
      const text = loss ? `${server} ${got}: ${loss} was confirmed, but is lost.` : `${readText(read)}.`
      const ask = phase('ask', `${client === null ? 'a client' : castName(client)} asks ${server}`, { at })
      const phases = [ask, phase('answer', `${server} answers from memory`, { at })]
      const tone = loss || missing ? 'allowed' : 'good'
      return calm(text, asksOf('read', client ?? '', server), { tone, about: [server], phases })
    },
  }),
  headlineCase('write-lost', {
    claim: 'certain',
    when: ({ lostWrites, last, actedAt, isPicked }) =>
      !isPicked &&
      last !== undefined &&
      lostWrites.findLast(
        ({ lostAt, isBeaten }) => !isBeaten && (last.type === 'act' ? lostAt > actedAt : lostAt >= actedAt),
      ),
    say({ actedAt, last }, { rumour, name, server, at, wasSent }) {
      const subject = asksOf('lost', rumour)
      if (last?.type !== 'crash') return warning(`“${name}” is lost: no running server has it.`, subject)
      const reason = wasSent
        ? 'every server that knew it has crashed'
        : `${server} confirmed it, but crashed before it could gossip`
      const steps = [phase('told', `${server} confirms`, { at }), phase('crash', 'a crash', { at: actedAt })]
      const phases = [...steps, failedPhase('all', 'no copy is left')]
      return warning(`“${name}” is lost: ${reason}.`, subject, { phases })
    },
  }),
]

/** `why` is for a crowd, whose messages are too many to be searched. */
function ofNews(facts: Facts, state: Headline['state'], text: string, about?: Subject): Headline {
  const subject = about ?? asksOf('news', facts.news?.id)
  return { state, text, subject, why: gossipText(facts), phases: newsPhases(facts) }
}

/** Why the write before the newest loses. A bare rumour replaces nothing. */
const replacement = ({ rumours: [news, old], record }: Facts) =>
  old && [news, old].every((one) => one?.id !== one?.text)
    ? asksOf('overwritten', record?.loser?.id ?? old.id)
    : undefined

function gossipText({ settings: { pace } }: Facts): string {
  if (pace.isOnPings) return `Each server that knows it adds it to its pings and acks. ${MULTIPLY}`
  const does =
    pace.mode === 'memberlist'
      ? `Each server that knows it tells ${plural(pace.fanout, 'other')}`
      : CLASSIC_RULES[pace.mode]
  return `${does} at random, every ${secondsText(pace.round)}. ${MULTIPLY}`
}

const reached = ({ name, at, of }: RumourView) =>
  `“${name}” has reached ${countText(at.length)} of ${plural(of, 'server')}`

function spreadingText(facts: Facts, { id, name }: RumourView): string {
  const { rumours, servers, record, last, answers } = facts
  const beyond = beyondCut(facts)
  const heldBy = (some: Facts['servers']) => rumours.slice(1).find((one) => some.some(({ news }) => news === one.id))
  const old = heldBy(servers.filter((one) => !beyond.includes(one)))
  const rival = heldBy(beyond)
  // A new size starts a new run, in which the page makes the write.
  if (last === undefined && answers.some(({ answer, client }) => answer === id && client !== null))
    return `For this new run, the page has let Ada write “${name}”. Servers pass it on.`
  if (rumours[1] && isTie(id, rumours[1].id))
    return `“${name}” and “${rumours[1].name}” tie on their timestamps. The one that sorts last wins.`
  if (rival && rival.id === record?.loser?.id)
    return `“${name}” is spreading on its side of the cut. Its rival “${rival.name}” is beyond the cut.`
  if (old && rival) return `“${name}” replaces “${old.name}”, but only on its side of the cut.`
  if (old)
    return `“${name}” is newer, so it replaces “${old.name}” as ${facts.settings.mode === 'pull' ? 'servers ask for news' : 'it spreads'}.`
  return `“${name}” is spreading: servers ${facts.settings.mode === 'pull' ? 'ask others for news' : 'pass it on to others'} at random.`
}

export const SPREADING_CASES = [
  headlineCase('spreading', {
    claim: true,
    when: ({ outlook, isPicked, news }) => outlook === 'gossip' && !isPicked && news,
    say: (facts, news) => ofNews(facts, 'busy', spreadingText(facts, news), replacement(facts)),
  }),
  headlineCase('anti-entropy', {
    claim: true,
    when: ({ outlook, isPicked, news }) => outlook === 'anti-entropy' && !isPicked && news,
    say(facts, news) {
      const howFar = beyondCut(facts).length > 0 ? 'on, but not across the cut' : 'further'
      return ofNews(facts, 'busy', `${reached(news)}. Anti-entropy will carry it ${howFar}.`)
    },
  }),
  headlineCase('under-way', {
    when: ({ outlook, isPicked, news }) => outlook && !isPicked && news,
    say(facts, news) {
      const { onlyFault, outlook, isRepeated } = facts
      const rest = outlook === 'anti-entropy' && !isRepeated && 'Only anti-entropy still passes it on.'
      const text = withRemark(`${reached(news)}.`, onlyFault ? `Meanwhile, ${onlyFault.clause}.` : rest)
      // A later write that loses is the greater surprise.
      const isUpset = facts.rumours.some(({ id, begunAt }) => id === facts.record?.loser?.id && begunAt >= news.begunAt)
      return ofNews(facts, facts.isSpreading ? 'busy' : 'calm', text, isUpset ? replacement(facts) : undefined)
    },
  }),
]

function obstacleText({ servers, hasCut, isRepeated, outlook, last }: Facts): string | false {
  if (servers.every(({ knows, status }) => !knows || status !== 'up')) return 'No running server has it.'
  const over =
    last?.type === 'mend' ? 'The cut has healed, but the gossip is over.' : 'Nobody is passing it on any more.'
  return hasCut ? 'Some links are cut.' : !isRepeated && !outlook && over
}

/** The newest news has not reached everyone, and is not on its way. */
export const STUCK_CASES = [
  headlineCase('rival-sides', {
    claim: 'certain',
    when({ isPartitioned, sides, running, rumours, record }) {
      if (!isPartitioned || sides.length !== 2 || !record?.loser) return null
      const [left, right] = sides.map(({ ids }) => {
        const held = new Set(running.flatMap(({ id, news }) => (ids.includes(id) ? [news] : [])))
        return held.size === 1 ? rumours.slice(0, 2).find(({ id }) => held.has(id)) : undefined
      })
      return left && right && left !== right && `One side has “${left.name}”, the other “${right.name}”.`
    },
    say: (facts, fact) =>
      stuck(
        `${fact} ${facts.sides.every(({ dead, others }) => dead === others) ? 'Each believes the other dead' : 'Neither hears the other'}.`,
        replacement(facts) ?? asksOf('news', facts.news?.id),
        { phases: cutPhases(facts) },
      ),
  }),
  headlineCase('news-behind-cut', {
    claim: 'certain',
    when: (facts) => facts.news && beyondCut(facts).length > 0 && facts.news,
    say(facts, { id, name }) {
      const behind = beyondCut(facts)
      const [old, ...others] = new Set(behind.map(({ news }) => news))
      const held = old && others.length === 0 && `${isTie(id, old) ? '' : 'the old '}“${nameIn(facts.rumours, old)}”`
      const who = serversThat(behind, 'has', behind.length > 3 ? 'beyond it have' : 'have')
      const text = `“${name}” cannot cross the cut: ${who} ${held || 'not heard it'}.`
      return ofNews(facts, 'stuck', text, asksOf('news', id, behind[0]?.id))
    },
  }),
  headlineCase('news-missed', {
    when: ({ news, subject }) => subject === 'news' && news && news.at.length < news.of && news,
    say(facts, news) {
      const behind = facts.servers.filter(({ knows, status }) => !knows && status !== 'down')
      const still = ['paused', 'stalled'].find((status) => behind.every((one) => one.status === status))
      const who = serversThat(behind, still ? `is ${still}` : 'lacks it', still ? `are ${still}` : 'lack it')
      const restart =
        facts.last?.type === 'restart' && facts.joiner?.news === null && `${facts.joiner.id} restarted empty`
      const isOpen = (facts.isRepeated && !still) || facts.hasOtherFault
      const end = !still && obstacleText(facts)
      const subject = asksOf('news', news.id, restart ? facts.joiner?.id : behind[0]?.id)
      return ofNews(facts, isOpen ? 'calm' : 'stuck', withRemark(`${reached(news)}. ${restart || who}.`, end), subject)
    },
  }),
]

/** How long the news took, and what it replaced or how it compares with the news before. */
export function allKnow(facts: Facts, news: RumourView): Headline {
  const { servers, rumours, record, answers, settings } = facts
  const { id, name, of } = news
  const old = rumours[1]
  const { inRounds = false, interval = 0, doneIn, rival, loser } = record ?? {}
  const span = (count: number) => (inRounds ? plural(count, 'round') : secondsText(count * interval))
  const cut = roundsIn(cutRoundsOf(facts, news))
  const isTied = old !== undefined && isTie(id, old.id)
  const took = cut === 0 && !isTied && news.lastAt === news.at.at(-1) && doneIn
  const left = of === facts.running.length ? 'running' : 'remaining'
  const who = `${of === 2 ? 'Both' : `All ${countText(of)}`} ${of === servers.length ? '' : `${left} `}servers know`
  const writer = answers.find(({ isWrite, answer }) => isWrite && answer === old?.id)?.client
  const isSynced = took && record?.learners.at(-1)?.byAntiEntropy
  const remark = [
    isSynced && !rival && facts.loss && 'Anti-entropy got past the loss, over TCP.',
    took && rival && `With ${rival.settings}, it took ${span(rival.doneIn)}.`,
    isSynced && record?.late.length && 'The last one heard it by anti-entropy.',
    isTied && `It won a tie with “${old.name}” by sorting last.`,
    loser && `It overwrote ${writer ? `${castName(writer)}’s` : 'the'} concurrent write ${loser.name}.`,
    old && `It replaced the older “${old.name}”.`,
  ].find(Boolean)
  const fact = `${of === 1 ? 'The only running server knows' : who} “${name}”${took ? `${inRounds ? ', after' : ' within'} ${span(took)}` : ''}.`
  const limit = settings.mode === 'memberlist' ? `\nEach server stops after ${plural(settings.mostCalls, 'call')}.` : ''
  const luck = took && rival && `Partners are picked at random, so one try may be lucky or unlucky.${limit}`
  const isContest = loser || isTied || (cut === 0 && remark && remark.startsWith('It replaced'))
  const text = withRemark(fact, remark || undefined)
  const headline = ofNews(facts, 'calm', text, isContest ? replacement(facts) : undefined)
  return { ...headline, ...(luck && { subject: null, why: luck }), tone: 'good' }
}

export const ALL_KNOW = headlineCase('all-know', {
  // A later fault is the newer matter.
  when: ({ news, isNewsRecent, hasOtherFault, subject }) =>
    subject === 'news' && (isNewsRecent || !hasOtherFault) && news && news.at.length >= news.of && news,
  say: allKnow,
})
