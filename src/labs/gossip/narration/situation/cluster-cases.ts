import { capitalize, type Headline, joinSentences, listOf, phase, plural } from '../../../../kit/index.ts'
import { CLASSIC_RULES, FEW, secondsText } from '../../protocol/config.ts'
import { countText, retriesText } from '../../view-model/words.ts'
import { asks, asksOf } from '../subjects.ts'
import {
  afterFault,
  busy,
  calm,
  type Facts,
  headlineCase,
  PROBING,
  serversThat,
  strandedText,
  stuck,
  verdictText,
  withRemark,
} from './facts.ts'
import { cutPhases, stopPhases } from './phases.ts'

const loneServer = ({ sides, servers }: Facts) =>
  sides.length === 2 && servers.length > 2 ? sides.find(({ ids }) => ids.length === 1)?.ids[0] : undefined

function cutText(facts: Facts): string {
  const { sides, servers, running } = facts
  if (loneServer(facts)) return `${loneServer(facts)} is cut off.`
  const sizes = `sides of ${listOf(sides.map((side) => `${side.running}`))}${running.length < servers.length ? ' running servers' : ''}`
  return `The network is cut into ${sides.length > 4 ? `${sides.length} sides` : sizes}.`
}

/** What the others believe about the servers that run. */
function doubtsText({ running, split }: Facts): string {
  // One server that hears nobody believes all others dead, so the majority's verdicts come first.
  const doubts = [
    [running.filter(({ deadTo, reputed }) => deadTo > 0 && reputed === 'dead'), 'believed dead'],
    [running.filter(({ deadTo }) => deadTo > 0), 'believed dead by some'],
    [running.filter(({ suspectedBy }) => suspectedBy > 0), 'suspected'],
  ] as const
  const [[first, ...more], word] = doubts.find(([some]) => some.length > 0) ?? doubts[0]
  if (!first) return split ? 'Some running servers have forgotten each other.' : 'No running server is suspected.'
  const rest = doubts[1][0].length - more.length - 1
  return `${more.length > 0 ? `${more.length + 1} running servers are` : `${first.id} is`} wrongly ${word}${rest > 0 ? `, and ${rest} more by some` : ''}.`
}

/** The running server that most others doubt. */
function mostDoubted({ running }: Facts): Headline['subject'] {
  const [first] = running
    .filter(({ deadTo, suspectedBy }) => deadTo + suspectedBy > 0)
    .toSorted((a, b) => b.deadTo - a.deadTo || b.suspectedBy - a.suspectedBy)
  return first ? asks('standing', first.id) : null
}

const hasFalseDeath = ({ running, split }: Facts): boolean => split !== null || running.some(({ deadTo }) => deadTo > 0)

/** A stalled server goes on pinging, so it accuses the servers that answer it. */
function unreadAcksText({ stopped, running }: Facts): string | false {
  const stalled = stopped.find(({ status }) => status === 'stalled')
  const { length } = running.filter(({ id }) => stalled?.believesDead.includes(id))
  return length > 0 && `${stalled?.id} reads no acks, and believes ${plural(length, 'running server')} dead.`
}

/** A ping counts as missed only at the end of its protocol period. */
const slownessText = ({ onlyFault, hasSlowServer, doubted, split, settings }: Facts): string | false =>
  hasSlowServer &&
  onlyFault !== undefined &&
  doubted.length === 0 &&
  !split &&
  `${onlyFault.clause}, but is not suspected: it has ${secondsText(settings.probeInterval)} to answer each ping.`

/** The user's change of fan-out, timing or loss, which shows only in the next news. */
function settingText({ last, settings, loss }: Facts): string | false {
  if (last?.type === 'network' && 'loss' in last.settings) return capitalize(loss ?? 'message loss is off')
  if (last?.type !== 'configure') return false
  const { mode } = settings.pace
  if (mode !== 'memberlist') return 'rumourMode' in last.config && `${CLASSIC_RULES[mode]}, at random`
  if (settings.pace.isOnPings)
    return ('gossipInterval' in last.config || 'rumourMode' in last.config) && 'News now rides only on pings and acks'
  if ('gossipNodes' in last.config || 'rumourMode' in last.config)
    return `Each server now tells ${plural(settings.gossipNodes, 'other')} at a time`
  const timing = settings.pace.inStep
    ? 'All servers now gossip together, in rounds'
    : 'Each server now gossips on its own timer'
  return 'rounds' in last.config && timing
}

/** What the others believe about one server, and it about them. False before any doubt, and once it is forgotten. */
function mutualText({ matrix, servers }: Facts, id: string): string | false {
  const i = servers.findIndex((one) => one.id === id)
  const { deadTo = 0, suspectedBy = 0, suspects = 0, reputed } = servers[i] ?? {}
  if (deadTo + suspectedBy === 0 || reputed === 'unknown') return false
  const dead = matrix?.[i]?.match(/d/g)?.length
  const theirs =
    deadTo > 0 ? `held dead by ${plural(deadTo, 'server')}` : `suspected by ${plural(suspectedBy, 'server')}`
  return `${id} is ${theirs}, and itself ${dead ? `holds ${dead} dead` : `suspects ${suspects || 'nobody'}`}.`
}

/** Cuts, faults of several servers, and settings. */
export const CLUSTER_CASES = [
  headlineCase('partition', {
    claim: 'certain',
    when: ({ isPartitioned, sides, subject }) =>
      isPartitioned && subject === 'servers' && sides.filter(({ running }) => running > 0),
    say(facts, live) {
      const cut = cutText(facts)
      const lone = loneServer(facts)
      const phases = cutPhases(facts)
      const apart = (text: string, more?: Partial<Headline>) =>
        stuck(text, asks('apart', lone), { why: PROBING, phases, ...more })
      if (live.length < 2) return stuck(`${cut} Only one side has a running server.`, PROBING, { phases: [] })
      if (lone && live.some(({ ids, dead }) => ids.length > 1 && dead === 1)) {
        const text = `${lone} is declared dead, but it is only cut off.`
        const verdict = phase('dead', `${lone} believed dead`, true)
        return apart(text, { subject: asks('verdict', lone), about: [lone], phases: [...phases.slice(0, -1), verdict] })
      }
      const verdict = verdictText(facts)
      const waits = strandedText(facts)
      const alone = live.find(({ stranded, running }) => stranded.length === running)
      if (waits && alone)
        return apart(waits, { subject: asks('join', facts.sides.flatMap(({ stranded }) => stranded)[0]?.id) })
      if (verdict) return apart(waits ? `${verdict} ${waits}` : `${cut} ${verdict}`)
      return apart(waits ? `The network is cut. ${waits}` : `${cut} No ping gets across.`, { state: 'busy' })
    },
  }),
  headlineCase('one-way', {
    when: ({ sides, subject }) => sides.length === 2 && subject === 'servers' && sides.find(({ isHeard }) => !isHeard),
    say(facts, { ids }) {
      const lone = loneServer(facts)
      const fact = lone && (ids[0] === lone ? `Nobody hears ${lone}.` : `${lone} hears nobody.`)
      const beliefs = (lone && mutualText(facts, lone)) || 'No ping across the cut gets its ack.'
      const subject = (lone && mutualText(facts, lone) ? asks('standing', lone) : mostDoubted(facts)) ?? asks('apart')
      const text = `${fact ?? 'Messages cross the cut only one way.'} ${beliefs}`
      return calm(text, subject, { why: PROBING, isRoutine: true })
    },
  }),
  headlineCase('split', {
    when: ({ split, config, hasCut, hasOtherFault, subject }) =>
      subject === 'servers' && split && config.reconnectInterval === 0 && !hasCut && !hasOtherFault,
    say: ({ pastCuts }) =>
      stuck(
        `${pastCuts.length > 0 ? 'No link is cut now, but some' : 'Some'} running servers still believe each other dead.`,
        asks('apart'),
      ),
  }),
  headlineCase('pings-retried', {
    when: (facts) =>
      facts.last?.type === 'network' && !facts.isNewsRecent && !hasFalseDeath(facts) && retriesText(facts),
    say({ settings, config }, counts) {
      const ways = [settings.helpers > 0 && ' through helpers', config.streamProbe && ' over TCP'].filter(Boolean)
      const why = `${counts}. A helper is another server that pings on request. TCP sends a lost packet again.`
      const text = `Pings get lost too. But before it suspects anyone, a server retries${ways.join(' and')}.`
      return calm(text, asks('rescue'), { why })
    },
  }),
  headlineCase('new-setting', {
    when: (facts) => facts.servers.length > FEW && !facts.isNewsRecent && !hasFalseDeath(facts) && settingText(facts),
    say: ({ news }, fact) => calm(withRemark(`${fact}.`, news ? 'Write again, and compare.' : 'Write some news.')),
  }),
  headlineCase('servers-stopped', {
    when: ({ stopped, last, subject }) => subject === 'servers' && last?.type !== 'cut' && stopped.length > 0,
    say(facts) {
      const { stopped } = facts
      const phases = stopPhases(facts)
      const hasCrashed = stopped.every(({ status }) => status === 'down')
      const them = stopped[1] ? 'them' : 'it'
      const left = facts.servers.filter((one) => !facts.running.includes(one) && !stopped.includes(one))
      const isKnown = phases.every(({ state }) => state === 'done')
      const isNoticed = stopped.some(({ suspectedBy, deadTo }) => suspectedBy + deadTo > 0)
      const belief = isKnown
        ? `All running servers ${hasCrashed ? 'know that' : `believe ${them} dead`}.`
        : `${isNoticed ? `Not everyone believes ${them} dead` : `Nobody suspects ${them}`} yet.`
      const causes = (['down', 'paused', 'stalled'] as const).flatMap((status) => {
        const some = stopped.filter((one) => one.status === status)
        if (some.length === 0) return []
        return hasCrashed
          ? `${serversThat(some, 'has', 'have')} crashed`
          : `${serversThat(some, 'is', 'are')} ${status}`
      })
      const fact = listOf([...causes, ...(left.length > 0 ? [`${serversThat(left, 'has', 'have')} left`] : [])])
      const [least] = stopped.toSorted((a, b) => a.deadTo - b.deadTo || a.suspectedBy - b.suspectedBy)
      const unread = unreadAcksText(facts)
      const text = joinSentences(`${fact}.`, [unread || (hasFalseDeath(facts) ? doubtsText(facts) : belief), ''])
      const subject = (hasFalseDeath(facts) && mostDoubted(facts)) || asks('standing', least?.id)
      return (isKnown || !facts.matrix ? calm : busy)(text, subject, {
        why: PROBING,
        phases,
        isCertain: unread !== false,
      })
    },
  }),
  headlineCase('doubts', {
    when: (facts) =>
      !(facts.hasWritten && facts.news) && (hasFalseDeath(facts) || (facts.onlyFault && !facts.isNewsRecent)),
    say: (facts) =>
      calm(
        slownessText(facts) || afterFault(facts, doubtsText(facts)),
        mostDoubted(facts) ?? (facts.split ? asks('apart') : facts.hasCut || facts.loss ? asks('rescue') : null),
        { why: PROBING, isRoutine: true },
      ),
  }),
]

export const IDLE = headlineCase('idle', {
  claim: true,
  when: ({ news }) => news === undefined,
  say({ servers, running, settings, doubted, lostWrite }) {
    if (servers.length === 1) return calm(`${servers[0]?.id} is a cluster of one. Others can join through it.`)
    const pings = `Every ${secondsText(settings.probeInterval)}, each server pings one other.`
    if (servers.length <= FEW) return calm(withRemark(pings, !doubted[0] && 'Nobody is suspected.'))
    const text = `${countText(running.length)} servers, and no news ${lostWrite ? 'is left' : 'yet'}.`
    return calm(text, lostWrite && asksOf('lost', lostWrite.rumour), { why: pings })
  },
})
