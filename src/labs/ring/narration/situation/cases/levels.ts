import { joinSentences, listOf, obstacle, plural, repairs, siteOf } from '../../../../../kit/index.ts'
import { within } from '../../../protocol/levels.ts'
import { reachOfSites } from '../../../view-model/sides.ts'
import { inSite, levelsText, overlapText } from '../../level-words.ts'
import { headlineCase } from '../store-facts.ts'
import { requestsAcross, weakerLevel } from '../suggestions.ts'
import { calm, clip, letAsk, stuck, verb, warning } from '../words.ts'
import { faultText } from './outages.ts'
import { only, whose } from './requests.ts'
import { hasSet, isAtRest, isCopied } from './settings.ts'

export const UNAVAILABLE = headlineCase('unavailable', {
  when: ({ failure }) =>
    failure?.outcome?.type === 'failed' &&
    failure.outcome.unavailable && { ...failure, ...failure.outcome.unavailable },
  say({ context }, request) {
    const { level, need, alive, server = '', key, what, client, subject } = request
    const { world } = context
    const needs = `${level} needs ${plural(need, 'owner')}`
    const knew = `${only(alive)} seemed up.`
    const text = joinSentences(
      [`${whose(request)} is refused:`, 'Unavailable:'],
      [`${needs}${inSite(world, request)}, and ${knew}`],
    )
    const owners = within(request, key?.owners ?? [], (id) => siteOf(world, id))
    const away = owners.filter((id) => obstacle(world, server, id) ?? obstacle(world, id, server))
    if (away[0] && owners.length - away.length < need) {
      const weaker = weakerLevel(context, server, key, what.type === 'get' ? 'r' : 'w')
      return stuck(text, subject, { suggestions: [weaker, ...repairs(world, away)] })
    }
    return warning(text, subject, { suggestions: [what.type !== 'find' && letAsk(context, client, what, 'Ask again')] })
  },
})

export const SITES_IN_REACH = headlineCase('sites-in-reach', {
  claim: true,
  when: ({ outage, view, isRetimed }) => view.sites && !isRetimed && outage,
  say(facts, outage) {
    const { view, context, config } = facts
    const { world } = context
    const ableFor = (key: typeof outage.key, use: 'w' | 'r') =>
      reachOfSites(key, use, view, world).flatMap(({ site, lacks }) => (lacks ? [] : site))
    // Bad news first: the key and the kind of request that the fewest sites are left with.
    const cases = [outage.key, ...view.keys].flatMap((key) =>
      (['w', 'r'] as const).map((use) => ({ key, use, able: ableFor(key, use) })),
    )
    const { key, use, able } = cases.reduce((worst, one) => (one.able.length < worst.able.length ? one : worst))
    const names = able.map((site) => world.sites?.[site]?.name ?? '')
    const isHarmless = able.length === reachOfSites(key, use, view, world).length
    const some = [listOf(names), plural(able.length, 'site')].map(
      (sites) => `${isHarmless ? sites : `Only ${sites}`} ${verb(able, 'reaches', 'reach')}`,
    )
    const subjects =
      able.length === 0 ? ['No site reaches'] : able.length === view.sites?.length ? ['Each site reaches'] : some
    const deed = `${use === 'w' ? 'write' : 'read'} ${clip(key.key)}`
    const text = joinSentences(
      `${faultText(facts, outage)}.`,
      subjects.flatMap((subject) => [
        `${subject} enough owners to ${deed} at ${view.levels[use] || `${use.toUpperCase()} = ${view[use]}`}.`,
        `${subject} enough owners to ${deed}.`,
      ]),
    )
    const served = able.flatMap((site) => view.sites?.[site]?.servers ?? [])
    const requests = requestsAcross(context, key, served)
    if (able.length === 0)
      return stuck(text, levelsText(config), { suggestions: [...repairs(world, key.owners), ...requests] })
    return (isHarmless ? calm : warning)(text, levelsText(config), { suggestions: requests })
  },
})

export const LEVELS_SET = headlineCase('levels-set', {
  claim: true,
  when: (facts) => facts.view.sites && hasSet(facts, 'r', 'w') && isAtRest(facts) && isCopied(facts) && facts.view,
  say: ({ config }, { levels, needs }) =>
    calm(`With W = ${levels.w || needs.w} and R = ${levels.r || needs.r}, ${overlapText(config)}.`, levelsText(config)),
})
