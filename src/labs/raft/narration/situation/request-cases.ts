import {
  asSentence,
  crashOf,
  type Headline,
  joinSentences,
  listOf,
  obstacle,
  repairs,
  casesOver,
  subjects,
  who,
  whoAll,
} from '../../../../kit/index.ts'
import { dueAt, hasLed } from '../../view-model/reach.ts'
import { linesOf } from '../facts.ts'
import { READS } from '../../protocol/config.ts'
import type { Facts } from './facts.ts'
import type { RequestFacts } from './request-facts.ts'
import { awaitsOwnEntry } from './request-phases.ts'
import { busy, calm, electionOf, until, WHY } from './words.ts'

const headlineCase = casesOver<Facts>()

const READ_STEPS = {
  log: 'The read goes through the log, like a write.',
  readIndex: 'The leader first checks that it still leads.',
  followerRead: 'Any server may answer, once the leader confirms.',
  lease: 'With a lease, the leader answers alone.',
  dirty: 'The server answers from its own data, unchecked.',
}

/** A request's outcome, followed by the news of the cluster, or by the request on the other side of a cut. */
function outcome(facts: Facts, text: string | string[], more: Partial<Headline>) {
  const { leader, election, earlier, world, request } = facts
  const won =
    leader && election.won && !more.about?.includes(leader.id) && `${who(leader.id)} leads term ${leader.term}.`
  const news = leader === undefined ? 'The servers need a new leader.' : won
  return calm(joinSentences(text, news || (world.cuts.length > 0 && earlier?.fate)), subjects.request(request), more)
}

/** How a write came to be committed, if that took more than the usual steps. */
function detourText({ election, world }: Facts, request: RequestFacts): string | undefined {
  const { name, what, command, entry, logged, committed, isErased, isOpen, answer, own } = request
  const [by] = committed?.about ?? []
  if (isOpen && request.isStranded && by && world.cuts[0])
    return `${who(by)} has committed ${name}’s ${what}, but ${name} is cut off and still waits.`
  if (command.type === 'cas' || command.type === 'delete') return undefined
  if (isErased && logged.length > 1) return `The first copy was erased, but ${name} retried: ${what} is committed.`
  if (!isOpen && answer === undefined) return `${name} got no answer, but ${what} is committed after all.`
  if ((entry?.term ?? logged.at(-1)?.details.term ?? Infinity) < (committed?.details.term ?? 0))
    return `${name}’s ${what} is committed: it survived in the log of the new leader ${who(by)}.`
  const isRetried = election.won?.about[0] === by && by !== undefined && linesOf(own, 'retried', 'redirected')[0]
  return isRetried ? `${name} retried at the new leader ${who(by)}, and ${what} is committed.` : undefined
}

/** Follows a commit whose reply is lost or late. */
function replyText({ context, config }: Facts, { name, isOpen, isRepeated, committed }: RequestFacts) {
  if (isRepeated && isOpen) return `${name} has no reply, and sends the same request again.`
  if (isRepeated && config.mistakes.noDeduplication)
    return `${name} sent it again, and no server checks for duplicates.`
  if (isRepeated) return `${name}’s retry was the same request, so it is not applied again.`
  const isDisturbed = context.last?.type === 'message' && context.actedAt >= (committed?.at ?? Infinity)
  return isOpen && isDisturbed && `${name} has no reply yet.`
}

/** The user's requests, and the writes that a repair erases. */
export const REQUEST_CASES = [
  headlineCase('wrong-answer', {
    when: ({ request }) => request?.wrong,
    say: (_, wrong) => calm(wrong.text, subjects.request({ id: wrong.operation }), { tells: wrong }),
  }),
  headlineCase('erased', {
    // It waits for the last copy, so that it names all.
    when: ({ erasure, losers, request }) => !losers[0] && !(request?.isErased && request.isCommitted) && erasure,
    say({ request }, { what, isOne, places, line, operation }) {
      const [is, it] = isOne ? ['is', 'it'] : ['are', 'them']
      const text = [
        `${what} ${is} erased at ${listOf(whoAll(places), { max: 3 })}: ${who(line.about[1])} won term ${line.details.term} without ${it}.`,
        `${what} ${is} erased.`,
      ]
      const more = { about: places }
      const subject = subjects.headline('erased', { seq: line.seq, key: operation })
      if (request?.isUnderWay)
        return busy(joinSentences(text, request.isErased && `${request.name} tries again.`), subject, more)
      const fate = request?.isErased && !request.answer ? `${request.name} has given up.` : request?.fate
      return calm(joinSentences(text, fate), subject, more)
    },
  }),
  headlineCase('old-leader-returns', {
    claim: true,
    when: ({ isRepair, election, laggards, losers, followers, erasure }) =>
      isRepair &&
      !election.won &&
      (erasure ? losers : laggards).length > 0 &&
      followers.find(({ id, role }) => role === 'leader' || election.deposals[0]?.about[0] === id),
    say: ({ leader, election }, { id }) =>
      busy(
        `${who(id)} is back, and must follow ${who(leader?.id)}.`,
        electionOf(election.deposals.find(({ about }) => about[0] === id)) ?? subjects.process(id),
      ),
  }),
  headlineCase('read-answered', {
    when: ({ request }) => request?.mode && request.answer && { ...request, ...request.answer },
    say(facts, { fate, from, served, via = from }) {
      const server = hasLed(facts.view, from, served.term) ? `the leader ${who(from)}` : who(from)
      const source = via === from ? `${who(from)} answered.` : `The answer came from ${server}, not from ${who(via)}.`
      return outcome(facts, [joinSentences(fate, [source, `${who(from)} answered.`]), ...fate], {
        tone: 'good',
        about: [from],
      })
    },
  }),
  headlineCase('committed', {
    when: ({ request }) => request?.mode === null && request.isCommitted && request,
    say(facts, request) {
      const { fate, committed } = request
      const text = detourText(facts, request) ?? joinSentences(fate, replyText(facts, request))
      return outcome(facts, [text, ...fate], { tone: 'good', about: committed?.about })
    },
  }),
  headlineCase('request-stranded', {
    claim: true,
    when: ({ request, world }) =>
      world.cuts[0] && request?.isStranded && !request.answer && !request.maySurvive && request,
    say(facts, { name, what, client, failure, isOpen, id }) {
      const subject = `${name}’s ${what}`
      if (!isOpen) return outcome(facts, `${subject} ${failure}: that side has no majority.`, { tone: 'allowed' })
      const waits = until(dueAt(facts.world, client, 'timeout'))
      if (!facts.leader)
        return busy(`${subject} cannot reach the majority, which elects a leader.`, subjects.request({ id }), waits)
      const more = { ...waits, state: 'stuck', suggestions: repairs(facts.world) } as const
      return outcome(facts, `${subject} waits on a side without a majority.`, more)
    },
  }),
  headlineCase('read-awaits-write', {
    when: (facts) => facts.request?.isUnderWay && awaitsOwnEntry(facts, facts.request) && facts.request,
    say: (_facts, { id, name }) =>
      busy(
        `${name}’s read waits. Without a no-op, the leader first needs a new entry, such as a write.`,
        subjects.request({ id }),
        { why: WHY.ownTerm },
      ),
  }),
  headlineCase('request-awaits-election', {
    claim: true,
    when: ({ request, leader, election }) =>
      request?.isUnderWay && request.mode !== 'dirty' && (leader === undefined || election.won) && request,
    say({ election: { absence, waits } }, { name, what, id }) {
      const text = joinSentences(
        [what, 'request'].map((it) => `${absence ? `${absence}, so ` : ''}${name}’s ${it} depends on a new leader.`),
      )
      return busy(text, subjects.request({ id }), { ...waits, why: WHY.inheritance })
    },
  }),
  headlineCase('request-runs', {
    claim: true,
    when: ({ request }) => request?.isUnderWay && request,
    say({ world, context, leader, electable, majority }, request) {
      const { client, command, name, what, askedMode, entry, asking } = request
      const blocked = entry === undefined && asking !== null && obstacle(world, client, asking)
      const waits = until(blocked ? dueAt(world, client, 'retry') : undefined)
      const subject = subjects.request(request)
      const wait = blocked && `${asSentence(blocked)} ${name} waits, and then tries the next server.`
      if (command.type === 'get') {
        const text = `${name} reads ${command.key}. ${wait || READ_STEPS[askedMode]}`
        return busy(text, subject, { ...waits, why: READS[askedMode][1] })
      }
      const write = command.type === 'cas' ? `asks for a ${what}` : `writes ${what}`
      const deed = command.type === 'delete' ? `deletes ${command.key}` : write
      const mayCrash = context.last?.type === 'invoke' && electable.length > majority
      const suggestions = [mayCrash && leader && crashOf(leader.id, `Crash ${who(leader.id)} now`)]
      const more = { ...waits, why: WHY.commit, suggestions }
      return busy(`${name} ${deed}. ${wait || 'The leader commits it once a majority confirms.'}`, subject, more)
    },
  }),
  headlineCase('request-unconfirmed', {
    when: ({ request }) => request,
    say({ fault, leader, world }, { id, client, name, what, fate, isOpen, mode, logged, entry, answer }) {
      if (isOpen)
        return busy(joinSentences(`${name}’s ${what} has no answer yet.`, fault), subjects.request({ id }), {
          why: WHY.retry,
        })
      const isLeftBehind = mode === null && !answer && logged[0] && leader && !entry
      const blocked = !answer && leader && obstacle(world, client, leader.id)
      const text = joinSentences(
        fate,
        blocked ? asSentence(blocked) : fault,
        isLeftBehind && [`The leader ${who(leader.id)} does not have it.`, 'The leader does not have it.'],
      )
      return calm(text, subjects.request({ id }), { tone: 'allowed', why: mode === null ? WHY.unknown : WHY.retry })
    },
  }),
]
