import { formatDuration, grounds, names, plural, type ProcessId, valueRow, who } from '../../../../kit/index.ts'
import type { Gossip } from '../../types.ts'
import { newestRumour } from '../../view-model/spread.ts'
import {
  type Declared,
  belief,
  counter,
  type GossipClaim,
  type GossipScene,
  member,
  news,
  probing,
  quoted,
} from './facts.ts'

const { has, lacks, trigger, away } = grounds

/** Why an accusation stands: the accused is down, has not heard it, or its refutation has not arrived. */
export function unrefuted(node: ProcessId, incarnation: number, scene: GossipScene) {
  const own = scene.stateOf(node)?.incarnation ?? incarnation
  if (scene.world.status(node) === 'down') return away(node)
  return own > incarnation ? lacks(belief(node, 'alive', own)) : lacks(belief(node, 'suspect', incarnation), node)
}

export const notes: Declared['notes'] = {
  probeFailed({ node, helpers }, { self, after, notes: all }) {
    const asked = helpers === 0 ? ', and asks no helper' : `, directly or through ${plural(helpers, 'helper')}`
    const isFirst = all.some(({ type }) => type === 'suspects')
    return {
      question: isFirst
        ? `Why did ${who(self)} suspect ${who(node)}?`
        : `Why did ${who(self)} get no ack from ${who(node)}?`,
      label: isFirst ? `suspects ${who(node)}` : 'no ack',
      says: `${who(self)} gets no ack in time${asked}. So it ${after.members.get(node)?.standing === 'suspect' ? `suspects ${who(node)}` : 'gives up'}.`,
      about: [node],
      makes: belief(node, 'suspect', after.members.get(node)?.incarnation ?? 0),
      series: `probe of ${node} ${isFirst}`,
      isRoutine: !isFirst,
    }
  },
  believes({ node, standing, incarnation, before }, { self, before: earlier, trigger: event, config }) {
    if (event.type !== 'delivered') return null
    const old = earlier.members.get(node)
    const reversed =
      standing === 'alive' && (old ? has(belief(node, old.standing, old.incarnation)) : grounds.lost(member(node)))
    const isSwim = config.detector === 'swim'
    const fact = belief(node, standing, incarnation)
    const deed = {
      alive: `take ${who(node)} for alive${before === 'unknown' ? '' : ' again'}`,
      suspect: `suspect ${who(node)}`,
      dead: `take ${who(node)} for dead`,
      left: `mark ${who(node)} as left`,
    }[standing]
    const rule = {
      alive:
        before === 'unknown'
          ? 'It adds it to its member list.'
          : 'A higher incarnation number overrides the accusation.',
      suspect: 'It believes that without a ping of its own.',
      dead: 'It believes that without a ping of its own.',
      left: 'A server that says so itself is not suspected first.',
    }[standing]
    return {
      question: `Why did ${who(self)} ${deed}?`,
      label: fact.label ?? '',
      says: isSwim
        ? `${who(self)} hears ${fact.name} from ${who(event.from)}. ${rule}`
        : `${who(self)} has a new heartbeat of ${who(node)}, so it is alive.`,
      grounds: isSwim ? [has(fact), reversed] : [trigger],
      makes: fact,
      about: [node],
      series: `hears ${node} ${standing} ${incarnation}`,
      isRoutine: before === 'unknown',
    }
  },
  declares: ({ node, incarnation, since }, { self, scene, trigger: event }) => ({
    question: `Why did ${who(self)} declare ${who(node)} dead?`,
    label: `${who(node)} is dead`,
    says: `${who(self)} waits ${formatDuration(Math.round((event.at - since) / 1e5) * 1e5)} for a refutation, but ${scene.world.status(node) === 'down' ? `${who(node)} is down` : 'none reaches it'}. So it declares ${who(node)} dead.`,
    grounds: [has(belief(node, 'suspect', incarnation)), unrefuted(node, incarnation, scene)],
    verdict: scene.world.status(node) === 'down' ? null : 'allowed',
    about: [node],
    series: `declares ${node} ${incarnation}`,
  }),
  misses({ node }, { self, before, waited, config, scene }) {
    const count = before.counters[node]?.count ?? 0
    const isCounted = config.detector === 'gossip'
    return {
      question: `Why did ${who(self)} declare ${who(node)} dead?`,
      label: `${who(node)} is dead`,
      says: isCounted
        ? `${who(node)}’s counter has stayed at ${count} for ${formatDuration(config.failTime)}, so ${who(self)} declares it dead.`
        : `${who(self)} has had no heartbeat from ${who(node)} for ${waited}, so it declares it dead.`,
      grounds: isCounted
        ? [scene.world.status(node) === 'up' ? lacks(counter(node, count + 1)) : away(node), has(counter(node, count))]
        : [trigger],
      about: [node],
      series: `declares ${node}`,
    }
  },
  refutes({ incarnation, accused }, { self, before, trigger: event }) {
    const heard = accused === 'alive' ? 'of its life before the restart' : `that it is ${accused}`
    const accusation = belief(self, accused, Math.max(before.incarnation, incarnation - 1))
    return {
      question: `Why did ${who(self)} raise its incarnation number?`,
      label: `alive, incarnation ${incarnation}`,
      says: `${who(self)} hears ${heard}. It refutes that with a higher incarnation number, ${incarnation}.`,
      grounds: [event.type === 'delivered' && has(accusation, event.from), trigger],
      card: [
        valueRow(accused, `incarnation ${incarnation - 1}`, 'struck'),
        valueRow('alive', `incarnation ${incarnation}`, 'decides'),
      ],
    }
  },
  hears: ({ rumour, from }, { self }) => ({
    question: `Why did ${who(self)} get ${quoted(rumour)}?`,
    makes: news(rumour),
    label: 'hears it',
    says: `${who(from)} picks whom to tell at random, and ${who(self)} hears ${quoted(rumour)}.`,
    grounds: [has(news(rumour))],
    series: `hears ${rumour}`,
  }),
  losesInterest: ({ rumour }, { self, config }) => ({
    question: `Why did ${who(self)} stop telling ${quoted(rumour)}?`,
    label: 'loses interest',
    says: `${who(self)} has told ${quoted(rumour)} in vain ${plural(config.rumourInterest, 'time')}, so it stops.`,
    series: `stops ${rumour}`,
  }),
  answers(_, { self, after, scene }): GossipClaim {
    const newest = newestRumour(scene.world)
    const own = newestRumour(scene.world, [self])
    const isStale = newest !== null && !after.rumours.has(newest)
    return {
      question: isStale
        ? `Why did the read at ${who(self)} miss ${quoted(newest)}?`
        : `Why did ${who(self)} answer ${own === null ? 'with no news' : quoted(own)}?`,
      label: own === null ? 'answers: no news' : `answers ${quoted(own)}`,
      says: `${who(self)} answers with the newest news that it has heard, and asks nobody.`,
      grounds: [isStale ? lacks(news(newest)) : own !== null && has(news(own))],
      verdict: isStale ? 'allowed' : null,
    }
  },
  joins: ({ seeds }, { self, trigger: event }) => ({
    question: `Why did ${who(self)} ask to join?`,
    label: 'asks to join',
    says: `${who(self)}${event.type === 'started' ? ' starts with an empty memory, and' : ''} ${seeds[0] ? `asks ${names(seeds)} for the member list` : 'has no seed but itself, so it asks nobody'}.`,
    isRoutine: event.type !== 'started' || !event.restarted,
  }),
  joined: ({ via, known }, { self }) => ({
    question: `Why is ${who(self)} a member?`,
    label: `knows ${known}`,
    says: `${who(via)} answers with its member list, so ${who(self)} knows ${plural(known, 'server')}.`,
  }),
  reconnects: ({ to }, { self, before }) => ({
    question: `Why did ${who(self)} call ${who(to)} again?`,
    label: `calls ${who(to)}`,
    says: `Now and then, ${who(self)} tries a server that it holds dead. It sends ${who(to)} its member list.`,
    grounds: [has(belief(to, 'dead', before.members.get(to)?.incarnation ?? 0))],
    about: [to],
    series: 'reconnects',
  }),
  leaves: (_, { self }) => ({
    question: `Why did ${who(self)} leave?`,
    label: 'leaves',
    says: `${who(self)} tells the others that it is leaving.`,
    isRoutine: true,
  }),
  gone: (_, { self, after }) => ({
    question: `Why did ${who(self)} shut down?`,
    label: 'shuts down',
    says: `${who(self)} has had time to spread the news of its leaving, so it shuts down.`,
    grounds: [has(belief(self, 'left', after.incarnation)), trigger],
  }),
  forgets: ({ nodes }, { self, before, config }) =>
    nodes.map((node) => ({
      makes: member(node),
      question: `Why did ${who(self)} forget ${who(node)}?`,
      label: `forgets ${who(node)}`,
      says: `${who(self)} has held ${who(node)} dead for ${formatDuration(config.detector === 'gossip' ? config.cleanupTime : config.gossipToTheDead)}, and removes it from its member list.`,
      grounds: [has(belief(node, 'dead', before.members.get(node)?.incarnation ?? 0))],
      about: [node],
      series: `forgets ${node}`,
    })),
}

export const rules: Declared['rules'] = {
  'probe.ack'({ node, from }, { self, before }) {
    const { probe } = before
    if (probe?.stage !== 'indirect') return null
    const way =
      from === node
        ? `${who(node)}’s ack comes after all`
        : `${who(from)} gets an ack from ${who(node)} and passes it on`
    const quorum = {
      members: [node],
      counted: [],
      isMet: false,
      since: probing(probe.seq),
      asks: pingOf(probe.seq),
      answers: () => false,
    }
    return {
      question: `Why did ${who(self)} not suspect ${who(node)}?`,
      label: `${who(node)} is alive`,
      says: `${who(self)} had no ack in time, and asked for help. ${way}, so it is not suspected.`,
      grounds: [trigger, grounds.quorum(quorum)],
      verdict: 'fine',
      about: [node],
      series: `rescue of ${node}`,
    }
  },
}

export const pingOf =
  (seq: number) =>
  (message: Gossip['message']): boolean =>
    message.type === 'Ping' && message.seq === seq

const off = (id: ProcessId, rule: string) => `${who(id)} should ${rule}, but that rule is off.`

export const mistakes: Declared['mistakes'] = {
  noRefutation: ({ self, tests }) =>
    tests.some(([rule]) => rule === 'self.refute') && off(self, 'refute the accusation'),
  noIndirectProbes: ({ self, notes: all }) =>
    all.some(({ type }) => type === 'probeFailed') && off(self, 'first ask helpers'),
  believeOldNews: ({ self, tests }) =>
    tests.some(([rule, , heard]) => rule === 'alive.take' && heard.incarnation < (heard.row?.incarnation ?? 0)) &&
    off(self, 'ignore an older incarnation'),
  raiseOthers: ({ self, tests }) =>
    tests.some(([rule], i) => rule === 'probe.ack' && tests[i + 2]?.[0] === 'alive.take') &&
    off(self, 'leave it to the accused to raise its number'),
  pushPullKills: ({ self, trigger: event, tests }) =>
    event.type === 'delivered' &&
    event.message.type === 'PushPull' &&
    tests.some(([rule]) => rule === 'dead.take') &&
    off(self, 'only suspect whom a member list calls dead'),
  waitForConfirmation: ({ self, notes: all }) =>
    all.some(({ type }) => type === 'suspects') && off(self, 'start a timer for its suspicion'),
  probeAtRandom: ({ self, tests }) =>
    tests.some(([rule]) => rule === 'probe.ping') && off(self, 'ping all members in turn'),
  noRetransmitLimit: ({ self, tests }) =>
    tests.some(([rule]) => rule === 'round.gossip') && off(self, 'stop telling the same news'),
}
