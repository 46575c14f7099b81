import { type Headline, SECOND } from '../../../../kit/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { countText } from '../../view-model/words.ts'
import { asks, asksOf } from '../subjects.ts'
import { busy, calm, type Facts, good, headlineCase, strandedText, stuck } from './facts.ts'
import { allKnow } from './news-cases.ts'
import { healPhases, joinPhases } from './phases.ts'

/** After this time, the headline tells what is still wrong instead. */
const LONGEST_RECOVERY = 20 * SECOND

const REFUTATION =
  'A server that hears of its own death refutes it: it gossips “I am alive” with a higher incarnation number.'

export const NO_SERVER = headlineCase('no-server', {
  when: ({ running }) => running.length === 0,
  say: () =>
    stuck(
      'No server is running.',
      'Only a running server answers. A crash also erases its news, which it keeps only in memory.',
    ),
})

/** Whether nothing known keeps the servers apart. */
const isConnected = ({ hasCut, stopped, split, config, isPicked }: Facts): boolean =>
  !hasCut && !isPicked && stopped.every(({ status }) => status === 'down') && (!split || config.reconnectInterval > 0)

const isRecent = ({ at, actedAt }: Facts): boolean => at - actedAt < LONGEST_RECOVERY

const isHealed = (facts: Facts): boolean =>
  facts.last?.type === 'mend' && facts.running.length > 1 && isConnected(facts)

const isBehind = ({ news }: Facts): boolean => news !== undefined && news.at.length < news.of

function ofJoin(facts: Facts, joiner: ServerView, state: Headline['state'], text: string): Headline {
  return { state, text, subject: asks('join', joiner.id), about: [joiner.id], phases: joinPhases(facts, joiner) }
}

/** The user's last restart, new server, leave or heal. */
export const RECOVERY_CASES = [
  headlineCase('join-unanswered', {
    when: ({ joiner, at, actedAt }) => joiner?.isAlone && at - actedAt > SECOND && joiner,
    say(facts, joiner) {
      const text = strandedText(facts, joiner.id) ?? `${joiner.id} knows no other server: no seed has answered it.`
      return ofJoin(facts, joiner, 'calm', text)
    },
  }),
  headlineCase('joining', {
    when(facts) {
      const { joiner, news, outlook, doubted } = facts
      if (joiner === undefined || !isRecent(facts) || (news && joiner.knows)) return null
      return (joiner.isAlone || outlook !== null || (doubted.includes(joiner.id) && isConnected(facts))) && joiner
    },
    say(facts, joiner) {
      const did = facts.last?.type === 'join' ? 'has started' : 'has restarted'
      return ofJoin(facts, joiner, 'busy', `${joiner.id} ${did} with an empty memory, and must catch up.`)
    },
  }),
  headlineCase('joined', {
    when(facts) {
      const { joiner, doubted, outlook, news } = facts
      if (joiner === undefined || !isConnected(facts) || (isBehind(facts) && !(joiner.knows && outlook))) return null
      return (!doubted.includes(joiner.id) || (news && isRecent(facts))) && joiner
    },
    say(facts, joiner) {
      const { id, heard } = joiner
      const { news, doubted } = facts
      const isNew = facts.last?.type === 'join'
      const text = news
        ? `${id} ${isNew ? 'has joined' : 'forgot everything'}, and learned “${news.name}” from ${heard?.from ?? 'another server'}.`
        : `${id} ${isNew ? 'has joined, and all believe it alive' : 'has restarted, and is a member again'}.`
      const isDone = !doubted.includes(id)
      return {
        ...ofJoin(facts, joiner, isDone ? 'calm' : 'busy', text),
        ...(news && { subject: asksOf('news', news.id, id) }),
        tone: isDone ? 'good' : undefined,
      }
    },
  }),
  headlineCase('leave', {
    when: ({ action, last, servers }) =>
      action?.type === 'leave' &&
      last?.type === 'act' &&
      servers.find(({ id, phase }) => id === last.process && ['leaving', 'left'].includes(phase)),
    say(_, { id, phase }) {
      const subject = asks('leave', id)
      if (phase === 'leaving') return busy(`${id} tells the others that it leaves.`, subject)
      return calm(`${id} has announced its leave, and has shut down.`, subject)
    },
  }),
  headlineCase('healed-all-know', {
    when: (facts) => isHealed(facts) && facts.subject === 'news' && !isBehind(facts) && facts.news,
    say: (facts, news) => ({ ...allKnow(facts, news), phases: healPhases(facts) }),
  }),
  headlineCase('healing', {
    claim: true,
    when: (facts) => isHealed(facts) && isRecent(facts) && (isBehind(facts) ? facts.outlook : facts.doubted.length),
    say: (facts) =>
      busy(
        `The cut has healed. ${facts.config.reconnectInterval > 0 ? 'Servers compare notes, and any that was thought dead says “I am alive!”' : 'The servers must catch up.'}`,
        facts.doubted[0] ? asks('reunion') : asksOf('news', facts.news?.id),
        { why: REFUTATION, phases: healPhases(facts) },
      ),
  }),
  headlineCase('one-cluster', {
    claim: true,
    when: (facts) =>
      (isHealed(facts) || (facts.action?.type === 'join' && isConnected(facts) && facts.running.length > 1)) &&
      facts.doubted.length === 0 &&
      !isBehind(facts),
    say(facts) {
      const all = `${countText(facts.running.length)} ${facts.running.length < facts.servers.length ? 'running ' : ''}`
      const text = `All ${all}servers are one cluster${isHealed(facts) || facts.totals.refutations > 0 ? ' again' : ''}.`
      return good(text, asks('reunion'), { why: REFUTATION, phases: isHealed(facts) ? healPhases(facts) : [] })
    },
  }),
]
