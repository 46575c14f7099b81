import {
  type Headline,
  joinSentences,
  listOf,
  plural,
  casesOver,
  type Subject,
  type Suggestion,
  subjects,
  who,
  whoAll,
} from '../../../../kit/index.ts'
import { clusterOf } from '../../view-model/cluster-size.ts'
import { addAgain, replaceActions } from '../../view-model/membership-actions.ts'
import { formerLeader, isCut } from '../../view-model/reach.ts'
import { linesOf } from '../facts.ts'
import type { Facts } from './facts.ts'
import { busy, calm } from './words.ts'

const headlineCase = casesOver<Facts>()

/** `n1 and n5 have stopped.`, and the same without names. */
function ofServers(ids: readonly string[], one: string, many: string): string[] {
  const names = whoAll(ids)
  return [
    `${listOf(names, { max: 3 })} ${names[1] ? many : one}.`,
    `${plural(ids.length, 'server')} ${ids[1] ? many : one}.`,
  ]
}

/** The forced cluster, and these servers of the old one. */
const forced = (about: readonly string[]) => subjects.headline('forced', { about })

/** Bad news first: the writes that were given up since the last action, or else what became of the user's request. */
function withLoss(facts: Facts, text: string[], own: Subject | null, otherwise?: string): Headline {
  const { context, lines, request, view } = facts
  const lost = context.answers.filter(({ verdict, promise }) => verdict === 'lost' && promise === 'allowed')
  const tells = lost.findLast(({ seq }) => seq >= (lines[0]?.seq ?? Infinity))
  if (request?.wrong && request.wrong.verdict !== 'lost')
    return calm(request.wrong.text, subjects.request(request), { tells: request.wrong })
  const { lost: total } = view.recovery
  const count = `${plural(total, 'acknowledged write')} ${total === 1 ? 'is' : 'are'} lost.`
  const first = tells ? (total === 1 ? [tells.text, count] : [count]) : otherwise ? [otherwise] : request?.fate
  const wordings = text.flatMap((one) => first?.map((news) => `${news} ${one}`) ?? one)
  const subject = (!otherwise && subjects.request(request)) || own
  return (request?.isOpen ? busy : calm)(joinSentences(wordings), subject, { tells, tone: 'allowed' })
}

/** From forcing a new cluster until no server of the old one runs. */
export const RECOVERY_CASES = [
  headlineCase('two-clusters', {
    when: ({ view, world, leader }) => leader && formerLeader(view, world),
    say(facts, old) {
      const both = `Two clusters take writes: ${who(facts.leader?.id)} leads the new one, ${who(old.id)} the old.`
      return withLoss(facts, [both, 'Two clusters take writes.'], forced([old.id]))
    },
  }),
  headlineCase('cluster-forced', {
    when: ({ lines, view, voters, stopped }) =>
      linesOf(lines, 'forcedCluster')[0] && voters.length === 1 && !stopped[0] && view.recovery.founder,
    say(facts, id) {
      const { leader, view, election } = facts
      const text = [`${who(id)} ${leader ? 'leads' : 'starts'} a new cluster of one.`, 'A new cluster is forced.']
      const isWhole = leader !== undefined && view.recovery.lost === 0
      const told = withLoss(facts, text, forced([]), isWhole ? 'No acknowledged write is lost.' : undefined)
      return { ...told, ...(!leader && { state: 'busy', ...election.waits }), about: [id] }
    },
  }),
  headlineCase('old-servers-run', {
    when({ view: { servers, recovery } }) {
      const ids = servers.flatMap(({ id, status }) => (status === 'up' && recovery.former.includes(id) ? id : []))
      return ids[0] && ids
    },
    say(facts, ids) {
      const text = ofServers(ids, 'still belongs to the old cluster', 'still belong to the old cluster')
      const stuck = !facts.leader && !facts.electable[0] ? 'The new cluster has no majority.' : undefined
      return withLoss(facts, text, forced(ids), stuck)
    },
  }),
  headlineCase('old-servers-stopped', {
    when({ lines, leader }) {
      const ids = [...new Set(linesOf(lines, 'expelled').flatMap(({ about }) => about.slice(0, 1)))]
      return leader && ids[0] && ids.toSorted()
    },
    say(facts, ids) {
      const told = (whose: string) => `shut down on hearing of ${whose} removal`
      const subject = subjects.event(linesOf(facts.lines, 'expelled').at(-1))
      return withLoss(facts, ofServers(ids, told('its'), told('their')), subject)
    },
  }),
  headlineCase('wiped-member-exits', {
    when: ({ lines, leader, request }) => leader && !request && linesOf(lines, 'exitedEmpty').at(-1)?.about[0],
    say: (_facts, id) =>
      calm(`${who(id)}’s disk was wiped, so it exits. It must be removed and added again.`, subjects.process(id), {
        tone: 'allowed',
        about: [id],
      }),
  }),
]

/** The fewest voters that survive a failure. */
const SAFE_SIZE = 3

/** Forcing a new cluster from the best survivor. Then adding the other survivors, and new servers until it is safe. */
export function recoverySteps({ view, world, context, leader, voters, join }: Facts): Suggestion[] {
  const { survivors, founder, former } = view.recovery
  const [best] = survivors
  if (best) return [{ label: 'Force a new cluster…', inputs: { force: best.id }, more: true }]
  if (!founder || !leader || join?.open[0] || formerLeader(view, world)) return []
  const hasSurvived = (id: string) =>
    view.servers.some((one) => one.id === id && one.status === 'up') ||
    linesOf(context.events, 'expelled').some(({ about }) => about[0] === id)
  const id = former.find((one) => hasSurvived(one) && !voters.includes(one) && !isCut(world, leader.id, one))
  if (id === undefined)
    return voters.length < SAFE_SIZE
      ? [{ control: `servers=${clusterOf(view).length + 1}`, label: 'Add a new server' }]
      : []
  const { label: title, command, also = [], disabled } = addAgain(view, id)
  return disabled ? [] : [{ label: `Add ${who(id)} again`, title, commands: [command, ...also] }]
}

/** A member of etcd whose disk was wiped would exit if it were only restarted. */
export const replaceSteps = ({ view, context, voters }: Facts): Suggestion[] =>
  view.servers
    .filter(({ id, lastIndex }) => lastIndex === 0 && voters.includes(id) && context.wiped?.about.includes(id))
    .flatMap(({ id }) =>
      replaceActions(view, id).flatMap(({ label: title, command, also = [], disabled }) =>
        disabled ? [] : { label: `Replace ${who(id)}`, title, commands: [command, ...also] },
      ),
    )
