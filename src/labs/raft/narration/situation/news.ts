import { type Headline, joinSentences, subjects, verb, withSiteNews } from '../../../../kit/index.ts'
import { clashIn, lacks } from '../../view-model/reach.ts'
import type { EntryView, ServerView } from '../../view-model/view-types.ts'
import { linesOf, operationOf } from '../facts.ts'
import type { Facts } from './facts.ts'
import { entryName, WHY } from './words.ts'

/** Whatever the headline is about, a loss comes before it, and a join after it. */
export function withNews(headline: Headline, facts: Facts): Headline {
  const { id = '', text, tells } = headline
  const { join, context, request } = facts
  if (tells !== undefined) return headline
  const wordings = [text, text.replace(/\. .*/, '.'), ...(request?.fate ?? [])]
  const loss = clashNews(facts) ?? wipeNews(facts)
  if (loss) {
    const { wiped } = context
    const rest = wordings.filter((one) => !wiped || !one.includes(wiped.clause))
    return { ...headline, ...loss, text: joinSentences(loss.text, [...rest, '']), tone: 'bad', isCertain: true }
  }
  if (!join || id === 'joins' || id === 'members-changed' || (id === 'join-stuck' && !join.open[1]))
    return withSiteNews(headline, context)
  const news = join.isDone
    ? `${verb(join.ids, 'has', 'have')} joined.`
    : `${verb(join.open, 'is', 'are')} still joining.`
  return withSiteNews({ ...headline, text: joinSentences([...wordings.map((one) => `${one} ${news}`), text]) }, context)
}

function clashNews({ view }: Facts) {
  const clash = clashIn(view)
  if (!clash) return undefined
  const about = clash.others.map(({ id }) => id)
  const [ours, theirs] = [clash.entry, clash.others[0]?.atFork].map((one) => (one ? entryName(one) : ''))
  const text = `The logs differ at entry ${view.fork}${ours === theirs ? '' : `: ${theirs} or ${ours}`}.`
  const own = view.servers.find(({ atFork }) => atFork === clash.entry)?.id ?? ''
  return { text, about, subject: subjects.headline('clash', { about: [own, ...about] }), why: WHY.clash }
}

/** A committed write is at risk once the voters that lack it are a majority. */
function wipeNews({ view: { servers, lastCommits }, context: { wiped, events }, voters, majority }: Facts) {
  if (!wiped) return undefined
  const commits = linesOf(events, 'committed').flatMap(({ details }) => details.operations)
  const write = servers
    .flatMap(({ id, recent }) =>
      recent
        .filter((one) => one.index <= (lastCommits[id] ?? 0) || commits.includes(operationOf(one)))
        .map((one) => ({ ...one, holder: id })),
    )
    .findLast(
      (entry) =>
        entry.kind === 'write' &&
        servers.filter((one) => voters.includes(one.id) && !has(one, entry)).length >= majority,
    )
  const fate = servers.every(({ lastIndex }) => lastIndex === 0)
    ? 'all data is lost'
    : write && `${entryName(write)} may be lost`
  const subject = write ? ({ type: 'item', process: write.holder, name: String(write.index) } as const) : null
  return fate && { text: `${wiped.clause}, so ${fate}.`, about: wiped.about, subject, why: WHY.loss }
}

/** A retry may have put the same request at another index. */
const has = (server: ServerView, entry: EntryView): boolean =>
  !lacks(server, entry) || server.recent.some((one) => operationOf(one) === operationOf(entry))
