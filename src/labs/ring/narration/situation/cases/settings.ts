import { copiesOf, hasSites, listOf, plural, capitalize } from '../../../../../kit/index.ts'
import { positionOf } from '../../../protocol/store/positions.ts'
import { plainCircle, shownShares } from '../../../view-model/shares.ts'
import { copyOf } from '../../../view-model/standing.ts'
import { weakWriteOf } from '../../../view-model/table/quorums.ts'
import { headlineCase, type StoreFacts } from '../store-facts.ts'
import { calm, clip, list, valueAt, verb, warning } from '../words.ts'
import { inSite, levelsText } from '../../level-words.ts'

/** The change that began the run again, in place of its phases. */
export function replayCauses({ replayed = '', view, config }: StoreFacts) {
  const tokens = `You set ${plural(config.tokens, 'virtual node')}`
  const versions = `You turned siblings ${view.lastWrite ? 'off' : 'on'}`
  const did = { versions, tokens, restocked: tokens, splitAt: 'You changed the ranges' }[replayed]
  const run =
    replayed === 'restocked' ? 'a new run with the same servers and values' : 'the run was played again from its start'
  return did === undefined ? undefined : [{ text: did }, { text: run }]
}

const CHANCE =
  'Positions fall at random, so a few can be worse than one, but many average out. A share counts all possible hashes: a few keys fall unevenly even on fair shares.'

export const REPLAY_CASES = [
  headlineCase('versions-replayed', {
    when: ({ replayed }) => replayed === 'versions',
    say: ({ view }) =>
      view.lastWrite
        ? calm('Of two concurrent writes, the later timestamp now wins.')
        : calm('Writes that have not seen each other are now both kept, as siblings.'),
  }),
  headlineCase('tokens-replayed', {
    when: ({ replayed, view }) => (replayed === 'restocked' || replayed === 'tokens') && view.coming,
    say({ view, config, context }, coming) {
      const largest = (circle: typeof coming) =>
        Math.round(100 * Math.max(...shownShares(circle, view.servers.length, view.size)))
      const before = largest(plainCircle(coming, view, config, context.inputs['plainPlaces']))
      const after = largest(coming)
      if (config.tokens === 1) return calm(`With one position each, the largest share is ${after} %.`, CHANCE)
      const text = `Largest share: ${before} % with one position each, ${after} % with ${config.tokens}.`
      return calm(text, CHANCE)
    },
  }),
]

export const hasSet = ({ last }: StoreFacts, ...keys: string[]): boolean =>
  last?.type === 'configure' && keys.some((key) => key in last.config)

/** Follows a change of W or R at once, even during a cut. */
export const EARLIER_WRITE = headlineCase('earlier-write', {
  when: (facts) => hasSet(facts, 'r', 'w') && !hasSet(facts, 'n') && weakWriteOf(facts.view),
  say: ({ view: { n, needs } }, { key, acks, lacking }) =>
    warning(
      `W + R = ${needs.w} + ${needs.r} is above ${n}, but ${clip(key)} was last written with W = ${acks.length}. ${list(lacking)} ${verb(lacking, 'lacks', 'lack')} that write.`,
      'A new W holds only for new writes, so a read may still miss this one.',
    ),
})

export const isAtRest = ({ shards, faults }: StoreFacts): boolean => !shards && faults.length === 0

export const isCopied = ({ view: { keys, n, circle, lost } }: StoreFacts): boolean =>
  lost.length === 0 &&
  circle !== null &&
  keys.length > 0 &&
  keys.every((key) => key.agreed && key.owners.filter((id) => copyOf(key, id)).length === n)

const quorumsText = ({ view: { needs, sites }, config }: StoreFacts): string =>
  sites
    ? levelsText(config)
    : `A write waits for W = ${plural(needs.w, 'confirmation')}, and a read for R = ${plural(needs.r, 'answer')}.`

const nextText = (n: number): string => `the next ${n === 1 ? 'server' : `${n} servers`} clockwise from its hash`

export const RESTING_CASES = [
  headlineCase('lossy', {
    when: ({ faults: [fault, other], isRush, shards }) =>
      fault?.kind === 'loss' && !other && !isRush && !shards && fault,
    say: (facts, { label }) =>
      calm(`The network has ${label}, and a coordinator sends no message twice.`, quorumsText(facts)),
  }),
  headlineCase('link-cut', {
    when: ({ faults: [fault, other], shards }) =>
      fault?.kind === 'partial-cut' && fault.about.length === 2 && !other && !shards && fault,
    say: (_, { clause }) => calm(`${capitalize(clause)}. All other links work.`),
  }),
  headlineCase('copies-set', {
    when: (facts) => hasSet(facts, 'n') && isAtRest(facts) && isCopied(facts) && facts.view,
    say(facts, { n, needs }) {
      const quorums = hasSet(facts, 'w') && hasSet(facts, 'r') ? ` Now W = ${needs.w} and R = ${needs.r}.` : ''
      return calm(`Each key is now on ${nextText(n)}.${quorums}`, quorumsText(facts))
    },
  }),
  headlineCase('quorums-set', {
    claim: true,
    when: (facts) => hasSet(facts, 'r', 'w') && isAtRest(facts) && isCopied(facts) && !facts.view.sloppy && facts.view,
    say(facts, { n, needs: { r, w } }) {
      const meets = 'so every read meets a server with the last saved write'
      const [is, rest] = w + r > n ? ['is', meets] : ['is not', 'so a read can miss a saved write']
      return calm(`W + R = ${w} + ${r} ${is} above the ${plural(n, 'copy', 'copies')}, ${rest}.`, quorumsText(facts))
    },
  }),
  headlineCase('placement', {
    claim: true,
    when: isAtRest,
    say({ view: { n, circle, size }, key, members, context, config }) {
      if (n > members.length) return calm(`N = ${n} needs ${n} servers, and the ring has ${members.length}.`)
      if (circle === null) return calm('A key’s server is its hash modulo the number of servers.')
      const isMap = hasSites(context.world)
      const copies = copiesOf(config).map((count, site) => `${count}${inSite(context.world, { site })}`)
      const why = isMap
        ? copies[0]
          ? `Copies: ${listOf(copies)}.`
          : 'A key’s copies go to different sites where possible.'
        : `A key is stored on ${nextText(n)}.`
      if (!key?.owners[0]) return calm(why)
      const isStored = key.owners.every((id) => !['–', '†'].includes(valueAt(key, id)))
      const does = isStored ? verb(key.owners, 'stores', 'store') : verb(key.owners, 'owns', 'own')
      if (isMap) return calm(`${list(key.owners)} ${does} the key “${clip(key.key)}”.`, why)
      const hash = `The key “${clip(key.key)}” hashes to ${positionOf(key.place, size)}.`
      return calm(`${hash} Clockwise from there, ${list(key.owners)} ${does} it.`, why)
    },
  }),
]
