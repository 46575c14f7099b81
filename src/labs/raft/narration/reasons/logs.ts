import { grounds, hasMistake, plural, valueRow, verb, who } from '../../../../kit/index.ts'
import type { Entry } from '../../protocol/log/entry.ts'
import { configText, entriesText } from '../labels.ts'
import { logsCard } from './cards.ts'
import {
  type Declared,
  data,
  entry,
  entryNumber,
  entryWords,
  keyOf,
  leads,
  type RaftClaim,
  type RaftHandled,
  term,
} from './facts.ts'
import { copies } from './quorums.ts'

const { has, lacks, trigger } = grounds

/** A leader commits `top`, and with it the entry that is asked about. */
export function commit({ self, before, after }: RaftHandled, top: Entry, asked: Entry): RaftClaim {
  const { count, counted, ground } = copies(self, after, top)
  const words = entryWords(asked)
  const earlier = before.log
    .slice(0, asked.index - 1)
    .find(({ client, serial }) => client !== '' && client === asked.client && serial === asked.serial)
  const isInherited = asked.term < top.term
  const rule = isInherited
    ? `${count} servers have entry ${top.index}, of ${who(self)}’s own term. That commits ${words} too.`
    : `${verb(counted, 'has', 'have')} ${words}. ${count} is a majority, so ${who(self)} commits it.`
  const isOnce = earlier && after.store.sessions.get(asked.client)?.index !== asked.index
  return {
    question: `Why did ${who(self)} commit ${words}?`,
    label: `commits: ${count}`,
    says: earlier
      ? `${rule} Entry ${earlier.index} is the same request, ${isOnce ? 'so it is applied only once' : 'and it is applied again'}.`
      : rule,
    grounds: [earlier && has(entry(earlier)), ground(true), isInherited && has(entry(asked))],
    key: keyOf(asked),
    about: asked.client ? [asked.client] : [],
    isRoutine: asked.command.type === 'noop',
    series: `commit ${asked.client}`,
  }
}

export const logNotes: Declared['notes'] = {
  committed({ index, entries }, handled) {
    const all = handled.before.log.slice(index - entries, index)
    const top = all.at(-1)
    return top && commit(handled, top, all.findLast(({ command }) => command.type !== 'noop') ?? top)
  },
  truncated({ from, leader, term: number }, { self, before, scene, config }) {
    const fate = hasMistake(config) || scene.world.disk.lying ? '' : ', which was never committed'
    const dropped = before.log.slice(from - 1)
    const erased = dropped.find(({ command }) => command.type !== 'noop') ?? dropped[0]
    const logs = [
      { id: leader, log: scene.stateOf(leader)?.log },
      { id: self, log: before.log, struckFrom: from },
    ]
    return (
      erased && {
        question: `Why did ${who(self)} erase ${entryWords(erased)}?`,
        label: `erases ${entryWords(erased)}`,
        says: `Entry ${from} differs in the log of the leader, ${who(leader)}. That log wins, so ${who(self)} erases ${entryWords(erased)}${fate}.`,
        grounds: [lacks(entry(erased), leader), has(leads(number), leader), trigger],
        card: logsCard(logs, erased.index),
        verdict: fate ? 'allowed' : 'broken',
        key: keyOf(erased),
        about: erased.client ? [erased.client] : [],
      }
    )
  },
  forgotEntries: ({ server, upTo }, { self }) => ({
    question: `Why has ${who(server)} forgotten entries?`,
    label: 'sends them again',
    says: `${who(self)} finds that ${who(server)} lacks entries that it had acknowledged, and sends them again.`,
    grounds: [lacks(entryNumber(upTo), server), trigger],
    about: [server],
  }),
  restored: ({ entries, snapshot }, { self, after }) => ({
    question: `Why did ${who(self)} restart ${after.store.values.size === 0 ? 'with no data' : 'with old data'}?`,
    label: 'restarts',
    says: `Its log is on disk. It applies ${snapshot > 0 ? 'the entries after its snapshot' : 'the entries'} again only when a leader says that they are committed.`,
    grounds: [lacks(data)],
    card: [
      valueRow('disk', `log: ${plural(entries, 'entry', 'entries')}`),
      valueRow('memory', snapshot > 0 ? `data up to ${snapshot}` : 'no data', 'lacks'),
    ],
    isRoutine: !after.log.slice(snapshot).some(({ command }) => 'value' in command),
  }),
  tookSnapshot: ({ index }, { self }) => ({
    question: `Why did ${who(self)} take a snapshot?`,
    label: `snapshot up to ${index}`,
    says: `${who(self)} has applied enough entries. It saves its data as of entry ${index}, and drops those entries.`,
    series: 'snapshot',
  }),
  sendsSnapshot: ({ to, index }, { self, scene }) => ({
    question: `Why did ${who(self)} send ${who(to)} a snapshot?`,
    label: 'entries are gone',
    says: `${who(self)} has dropped the entries that ${who(to)} lacks, so it sends its snapshot up to entry ${index}.`,
    grounds: [lacks(entryNumber((scene.stateOf(to)?.log.length ?? 0) + 1), to)],
    about: [to],
  }),
  installedSnapshot: ({ index, from }, { self, before }) => ({
    question: `Why did ${who(self)} install a snapshot?`,
    label: 'installs it',
    says: `${who(from)} has dropped the entries that ${who(self)} lacks. Its snapshot replaces them, up to entry ${index}.`,
    grounds: [lacks(entryNumber(before.log.length + 1)), trigger],
  }),
  configProposed({ index, config, changes }, { self, after, trigger: event }) {
    const logged = after.log.at(index - 1)
    const [change] = changes
    const isPromotion =
      event.type !== 'acted' && change && config.voters.includes(change.id) && event.type !== 'invoked'
    const because =
      isPromotion && event.type === 'delivered' && event.message.type !== 'JoinRequest'
        ? `${who(change.id)} has caught up. `
        : ''
    return (
      logged && {
        question: `Why did ${who(self)} log ${entryWords(logged)}?`,
        label: `logs ${entryWords(logged)}`,
        says: `${because}${who(self)} logs the new members, ${configText(config)}, like a write.`,
        about: changes.map(({ id }) => id),
      }
    )
  },
  forcedCluster: ({ kept, discarded }, { self }) => ({
    question: `Why is ${who(self)} a cluster of its own?`,
    label: 'the only voter',
    says: `${who(self)} makes itself the only voter. It keeps the ${plural(kept, 'entry', 'entries')} that it knows to be committed, and discards ${discarded}.`,
  }),
  expelled: ({ by }, { self }) => ({
    question: `Why did ${who(self)} stop?`,
    label: 'stops',
    says: `${who(by)} tells ${who(self)} that it is no member of the new cluster, so it stops.`,
  }),
  exitedEmpty: ({ by }, { self }) => ({
    question: `Why did ${who(self)} exit?`,
    label: 'exits',
    says: `${who(by)} knows that ${who(self)} has run before. With an empty disk it could break its promises, so it exits.`,
    grounds: [lacks(entryNumber(1)), trigger],
  }),
}

export const logRules: Declared['rules'] = {
  'append.prevLog'({ request: { leaderId, prevLogIndex: index, entries }, found }, { self, before, scene }) {
    const theirs = scene.stateOf(leaderId)?.log
    const lacking = theirs?.at(index - 1)
    const own = found === null ? undefined : before.log.at(index - 1)
    const what = entries[0] ? entriesText(entries[0].index, index + entries.length) : `${who(leaderId)}’s heartbeat`
    const problem = own ? `Its entry ${index} is of another term` : `It has no entry ${index}`
    return {
      question: `Why did ${who(self)} refuse ${what}?`,
      label: own ? `another entry ${index}` : `no entry ${index}`,
      says: `${who(self)} takes entries only if it has the one before them. ${problem}, so it refuses.`,
      grounds: [lacks(lacking ? entry(lacking) : entryNumber(index)), own && has(entry(own))],
      card: logsCard(
        [
          { id: leaderId, log: theirs },
          { id: self, log: before.log },
        ],
        index,
      ),
      series: `${self} refuses entries`,
      sends: ({ type }) => type === 'AppendEntriesReply',
    }
  },
  'append.term': ({ request, theirs, mine }, { self }) => ({
    question: `Why did ${who(self)} refuse ${who(request.leaderId)} as leader?`,
    label: `is in term ${mine}`,
    says: `${who(self)} is in term ${mine}, so it refuses a leader of term ${theirs}.`,
    grounds: [has(term(mine))],
    about: [request.leaderId],
    sends: ({ type }) => type === 'AppendEntriesReply',
  }),
  'append.store'({ from, to }, { self, before, after, trigger: event, notes }) {
    const first = after.log.at(from - 1)
    const isLate =
      event.type === 'delivered' && event.message.type === 'AppendEntries' && event.message.leaderCommit >= from
    if (!isLate || !first || notes.some(({ type }) => type === 'truncated')) return null
    return {
      question: `Why did ${who(self)} get ${entriesText(from, to)} late?`,
      label: 'catches up',
      says: `${who(event.from)} sends ${who(self)} the entries after the last one that they share, and it catches up.`,
      grounds: [lacks(entry(first)), trigger],
      card: logsCard(
        [
          { id: event.from, log: after.log },
          { id: self, log: before.log },
        ],
        from,
      ),
      series: `${self} catches up`,
    }
  },
  'reply.back': ({ follower, to }, { self }) => ({
    question: `Why did ${who(self)} go back in ${who(follower)}’s log?`,
    label: `tries from ${to}`,
    says: `${who(follower)} has refused, so ${who(self)} tries again from entry ${to}.`,
    isRoutine: true,
  }),
  'commit.ownTerm': ({ index, term: old, mine }, { self, after }) => ({
    question: `Why did ${who(self)} not commit entry ${index}?`,
    label: 'waits',
    says: `A majority has entry ${index}, but it is of term ${old}. ${who(self)} commits by counting only entries of its own term ${mine}.`,
    card: logsCard([{ id: self, log: after.log }], index),
  }),
}
