import {
  type Headline,
  headlines,
  joinSentences,
  listOf,
  plural,
  repairs,
  siteOf,
  type Suggestions,
  who,
} from '../../../../../kit/index.ts'
import { mergesOf } from '../../../view-model/draft.ts'
import { isLost } from '../../../view-model/standing.ts'
import { isUnconfirmed, headlineCase, type StoreFacts } from '../store-facts.ts'
import { waysToQuorum } from '../suggestions.ts'
import {
  askAgainWith,
  busy,
  calm,
  clip,
  copiesOfKey,
  good,
  isAtLiveSite,
  letAsk,
  list,
  stuck,
  valueAt,
  warning,
} from '../words.ts'
import { distinct } from '../../../protocol/quorum.ts'
import { unmet } from '../../../protocol/levels.ts'
import { inSite, levelRule } from '../../level-words.ts'

type Request = NonNullable<StoreFacts['answer']>

const NOUNS = { get: 'read', put: 'write', delete: 'delete', find: 'search' }
const SEARCH = 'A search by value names no key, so any shard may have a match.'

export const whose = ({ name, what }: Request): string => `${name}’s ${NOUNS[what.type]}`
const fails = (request: Request): string =>
  `${whose(request)} ${request.what.type === 'get' || request.what.type === 'find' ? 'failed' : 'is not confirmed'}`
export const only = (count: number): string => (count === 0 ? 'none' : `only ${count}`)

function quorumText({ view: { n, needs, levels }, config }: StoreFacts, { what }: Request): string {
  const use = what.type === 'get' ? 'r' : 'w'
  if (levels[use]) return `At ${levels[use]}, a ${NOUNS[what.type]} waits for ${levelRule(config, use)}.`
  if (n === 1) return 'Every server knows the ring, so it can work out from a key’s hash whom to ask.'
  return what.type === 'get'
    ? `A read waits for R = ${plural(needs.r, 'answer')}, and returns the newest value among them.`
    : `A write is saved once W = ${needs.w} of its servers have it on disk. Any others get it later.`
}

/** The owners whose answer a coordinator still has a chance of. It sends no message twice. */
const attainable = ({ tally, causes }: Request) =>
  distinct([...(tally?.owners ?? []), ...((tally?.hasLevel && tally.coming) || [])]).filter(
    (id) => id === tally?.coordinator || !causes.some(({ from, to }) => to === id || from === id),
  )

const waits = ({ givesUpAt, subject }: Request, text: string) =>
  headlines.waiting(text, subject, { waitsUntil: givesUpAt })

export const OPEN_REQUEST_CASES = [
  headlineCase('waiting-in-vain', {
    when: ({ waiting }) => (waiting?.unheard ?? waiting?.unforwarded) && waiting,
    say(_, request) {
      const { name, server, unheard, unforwarded } = request
      const did = unheard ? `${name} waits for an answer` : `${who(server)} has passed ${whose(request)} on`
      return waits(request, `${did}, but ${(unheard ?? unforwarded)?.clause}.`)
    },
  }),
  headlineCase('short-of-quorum', {
    claim: true,
    when({ waiting, view, context: { world } }) {
      const short = waiting?.tally && unmet(waiting.tally.quotas, attainable(waiting), (id) => siteOf(world, id))
      return !view.sloppy && short && { ...waiting, ...short }
    },
    say({ context }, request) {
      const { what, need, alive, tally } = request
      const needs = `${plural(need, what.type === 'get' ? 'answer' : 'confirmation')}${inSite(context.world, request)}`
      return waits(request, `${whose(request)} needs ${needs}, and ${who(tally?.coordinator)} can get ${only(alive)}.`)
    },
  }),
  headlineCase('asking', {
    when: ({ waiting }) => waiting,
    say(facts, request) {
      const { name, server, what, key, keyName } = request
      if (what.type === 'find') return busy(`${name} asks every server who likes ${clip(what.value)}.`, SEARCH)
      const wish =
        what.type === 'put' ? `write ${keyName} = ${clip(what.value)}` : `${NOUNS[what.type]} the key ${keyName}`
      const where = key?.owners.length ? `, which belongs on ${list(key.owners)}` : ''
      const asks = `${name} asks ${who(server)} to ${wish}`
      return busy(joinSentences([`${asks}${where}.`, `${asks}.`]), quorumText(facts, request))
    },
  }),
]

/** A failed request is stuck for as long as one of its causes lasts. */
function failed(facts: StoreFacts, request: Request, text: string, ...ways: Suggestions): Headline {
  const { client, what, causes, subject } = request
  const lasting = causes.flatMap(({ lasts, to }) => (lasts && facts.last?.type !== 'move' ? to : []))
  if (lasting.length > 0)
    return stuck(text, subject, { suggestions: [...ways, ...repairs(facts.context.world, lasting)] })
  const { via: _, ...again } = what
  return warning(text, subject, {
    suggestions: [again.type !== 'find' && letAsk(facts.context, client, again, 'Ask again'), ...ways],
  })
}

export const FAILURE_CASES = [
  headlineCase('caught-up', {
    when: ({ failure, isRepair, copies }) =>
      isRepair &&
      failure?.causes[0]?.lasts === false &&
      copies?.repaired[0] &&
      copies.key.agreed && { failure, ...copies },
    say(facts, { failure, key, repaired }) {
      const write = valueAt(key, repaired[0] ?? '') === '†' ? 'delete' : 'latest write'
      const news = `The ${write} has since reached ${list([...new Set(repaired)])}.`
      const text = `${fails(failure)}. ${news}`
      const isItsOwn = failure.what.type !== 'get' && failure.key?.key === key.key
      return failed(facts, { ...failure, ...(isItsOwn && { subject: copiesOfKey(key) }) }, text)
    },
  }),
  headlineCase('no-answer', {
    when: ({ failure }) => failure?.unheard && failure,
    say: (facts, request) => failed(facts, request, `${whose(request)} got no answer: ${request.unheard?.clause}.`),
  }),
  headlineCase('future-owner-silent', {
    when({ failure, context }) {
      const { owners = [], quotas = [], coming } = failure?.tally ?? {}
      const heir = failure?.silent.find((id) => coming?.includes(id) && !owners.includes(id))
      const stored = owners.filter((id) => !failure?.silent.includes(id))
      return (
        failure && heir && !unmet(quotas, stored, (id) => siteOf(context.world, id)) && { ...failure, heir, stored }
      )
    },
    say(facts, request) {
      const { heir, stored } = request
      const text = `${fails(request)}: ${list(stored)} stored it, but ${who(heir)}, the key’s next owner, did not answer.`
      return failed(facts, request, text)
    },
  }),
  headlineCase('too-few-answered', {
    when({ failure }) {
      if (!failure?.tally) return false
      const { owners, quotas } = failure.tally
      const short = quotas.find(({ got, need }) => got < need)
      return short && (owners.length > 1 || short.need > 1) && { ...failure, ...failure.tally, ...short }
    },
    say(facts, request) {
      const { what, key, keyName, need, got, causes } = request
      const clauses = [...new Set(causes.map(({ clause }) => clause))]
      const site = inSite(facts.context.world, request)
      const text =
        clauses[0] && !site && causes.every(({ isOfLink }) => isOfLink)
          ? `${fails(request)}: ${clauses[0]}, so ${only(got)} of ${need} answered.`
          : `${fails(request)}: ${plural(need, 'owner')}${site || ` of ${keyName}`} must answer, and ${only(got)} did.`
      const ways = waysToQuorum(facts.context, request, key, what.type === 'get' ? 'r' : 'w')
      return failed(facts, request, text, ...ways)
    },
  }),
  headlineCase('failed', {
    // Without a recorded cause, the kit names the fault.
    when: ({ failure, context }) => (failure?.causes[0] || context.unaccounted.length === 0) && failure,
    say(facts, request) {
      const { key, keyName, causes, outcome, told } = request
      const owner = causes.find(({ to, isOfLink }) => key?.owners.length === 1 && to === key.owners[0] && !isOfLink)
      const stores = key?.copies.some(({ server }) => server === owner?.to) ? 'stores' : 'owns'
      const cause = owner
        ? `only ${who(owner.to)} ${stores} ${keyName}, and ${owner.clause}`
        : (causes[0]?.clause ?? (outcome?.type === 'failed' ? told : 'it timed out'))
      return failed(facts, request, `${fails(request)}: ${cause}.`)
    },
  }),
]

const isOnNoServer = ({ key }: Request, value: string): boolean =>
  key?.copies.every(({ versions }) => versions.siblings.every((one) => one.value !== value)) === true

/** What became of the write that a stale read has missed, if no read could have found it. */
function missedLoss({ view }: StoreFacts, request: Request): string | false {
  const { key, missedValue, isMissedLost } = request
  if (key && isLost(key, view)) return 'it is lost'
  if (!isMissedLost && (missedValue === undefined || !isOnNoServer(request, missedValue))) return false
  const isBeaten = view.servers.some(
    ({ dropped }) =>
      dropped &&
      dropped.key === key?.key &&
      dropped.lost.value === missedValue &&
      dropped.lost.stamp < dropped.by.stamp,
  )
  return isBeaten
    ? `the newer ${clip(missedValue ?? '')} is lost, because its timestamp was earlier`
    : 'the latest write is lost'
}

export const ANSWER_CASES = [
  headlineCase('write-gone', {
    when: ({ answer }) =>
      answer?.outcome?.type === 'written' &&
      (answer.lost || (answer.what.type === 'put' && isOnNoServer(answer, answer.what.value))) &&
      answer,
    say({ context }, request) {
      const { name, client, keyName, what, lost } = request
      const write = what.type === 'put' ? `${name}’s ${keyName} = ${clip(what.value)}` : whose(request)
      const read = 'key' in what && letAsk(context, client, { type: 'get', key: what.key })
      const why = 'A value stays only until another write replaces it, or its last copy is lost.'
      return lost
        ? warning(joinSentences([lost.text, `${write} was confirmed, but is lost.`]), request.subject, {
            suggestions: [read],
          })
        : calm(`${write} was confirmed, but no server has it any more.`, why, { suggestions: [read] })
    },
  }),
  headlineCase('found', {
    when: ({ answer }) => answer?.outcome?.type === 'found' && { ...answer, ...answer.outcome },
    say: (_, { name, from, keys }) =>
      good(`${name} had to ask ${plural(from.length, 'server')} to find ${plural(keys.length, 'key')}.`, SEARCH),
  }),
  headlineCase('siblings', {
    when({ answer, view }) {
      const values = answer?.outcome && 'values' in answer.outcome ? answer.outcome.values : []
      const fewest = answer?.what.type === 'delete' ? 1 : 2
      return answer && !view.lastWrite && values.length >= fewest && { ...answer, values }
    },
    say({ context }, { name, client, what, values, subject }) {
      const unread = clip(values.find((value) => what.type !== 'put' || value !== what.value) ?? 'the same value')
      const [did, made] = what.type === 'put' ? ['wrote', 'new value'] : ['deleted', 'tombstone']
      const key = 'key' in what ? what.key : ''
      const text =
        what.type === 'get'
          ? `${name} reads ${values.length} siblings, ${listOf(values.map(clip), { max: 3 })}, and must merge them.`
          : `${name} ${did} without having read ${unread}, so it stays beside the ${made}, as a sibling.`
      return warning(text, subject, {
        suggestions: mergesOf(values).map(({ label, value }) =>
          letAsk(context, client, { type: 'put', key, value }, label),
        ),
      })
    },
  }),
  headlineCase('saved', {
    when: ({ answer }) => answer?.outcome?.type === 'written' && { ...answer, ...answer.outcome },
    say(facts, request) {
      const { name, client, what, keyName, acks, values, tally, subject } = request
      const other =
        facts.view.clients.find(({ id }) => id !== client && isAtLiveSite(facts.context.world, id))?.id ?? client
      const read = 'key' in what && letAsk(facts.context, other, { type: 'get', key: what.key })
      const confirmed = `${list(acks)} confirmed it.`
      const written = what.type === 'put' && `${name}’s ${keyName} = ${clip(what.value)}`
      const more = tally?.coming && acks.length > tally.need ? ['Its next owners needed a quorum too.', ''] : false
      if (written)
        return good(joinSentences(`${written} is saved: ${confirmed}`, more), subject, { suggestions: [read] })
      const hasTombstone = values.length === 0 && !facts.config.mistakes.noTombstones
      const did = hasTombstone ? `${list(acks)} stored a tombstone in its place.` : confirmed
      return good(`${name} has deleted ${keyName}: ${did}`, subject, { suggestions: [read] })
    },
  }),
  headlineCase('stale-read', {
    when: ({ answer }) => answer?.outcome?.type === 'read' && answer.stale && { ...answer, ...answer.outcome },
    say(facts, request) {
      const { name, keyName, stale, isUsersKey, missedAcks: acks, from, values } = request
      const { view } = facts
      const [value] = values
      const loss = missedLoss(facts, request)
      const r = view.n - (acks?.length ?? view.w) + 1
      const got = `${name} ${value === undefined ? `found no ${keyName}` : `got the old ${clip(value)}`}`
      const isWeaker = acks && !view.sites && acks.length < view.needs.w
      const confirmed = `${list(acks ?? [])} confirmed the write${isWeaker ? ` at W = ${acks.length}` : ''}`
      const isCut = acks?.every((id) =>
        facts.context.world.cuts.some((cut) => cut.from === id && from.includes(cut.to)),
      )
      const byLevel = `A read at ${view.levels.r} does not wait for ${list(acks ?? [])}`
      const reasons = view.levels.r
        ? [
            `${byLevel}, which confirmed the write${isCut ? ' beyond the cut' : ''}.`,
            `A read at ${view.levels.r} can miss a write${isCut ? ' beyond the cut' : ''}.`,
          ]
        : [`${confirmed}, but the read used only ${list(from)}.`, `${confirmed}, but did not answer the read.`]
      const text =
        isUsersKey && acks?.every((id) => !from.includes(id))
          ? joinSentences(`${got}.`, reasons)
          : `${got}: ${list(from)} answered, without the newest value that was stored.`
      const raise = view.sites
        ? view.levels.r !== 'ALL' && askAgainWith(facts.context, { r: 'ALL' }, 'R = ALL')
        : view.r < r && askAgainWith(facts.context, { r }, `R = ${r}`)
      const told = loss
        ? warning(`${got}: ${loss}.`, request.subject)
        : warning(text, request.subject, { suggestions: [raise] })
      return { ...told, tells: stale?.promise === 'broken' ? undefined : stale }
    },
  }),
  headlineCase('read', {
    when: ({ answer }) => answer?.outcome?.type === 'read' && { ...answer, ...answer.outcome },
    say(facts, request) {
      const { name, key, keyName, from, values, versions, subject } = request
      const none = `${name} reads no value for ${keyName}`
      if (key && values.length === 0 && isLost(key, facts.view)) return warning(`${none}: it is lost.`, subject)
      if (versions.siblings.length === 0) return good(`${none}: ${list(from)} answered.`, subject)
      if (values[0] === undefined) return good(`${none}: it is deleted, and the read found its tombstone.`, subject)
      const isKept = key !== undefined && isUnconfirmed(facts.context, key.key, values[0])
      const source = isKept ? 'the unconfirmed write was not undone' : `${list(from)} answered`
      return good(`${name} reads ${keyName} = ${clip(values[0])}: ${source}.`, subject)
    },
  }),
]
