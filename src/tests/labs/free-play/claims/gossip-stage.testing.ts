import type { ProcessId, Situation, World } from '../../../../kit/index.ts'
import type { Gossip } from '../../../../labs/gossip/types.ts'
import { followedIn, type Subject, subjectOf } from '../../../../labs/gossip/view-model/subject.ts'
import type { GossipView } from '../../../../labs/gossip/view-model/view-types.ts'
import type { PartProps } from '../../../../labs/gossip/view/picture-props.ts'
import { layoutOf } from '../../../../labs/gossip/view/stage/layout.ts'
import { marksOf } from '../../../../labs/gossip/view/stage/marks.ts'
import { remarksOf, sideSigns } from '../../../../labs/gossip/view/stage/sign-words.ts'
import { ruleOf, tallyOf } from '../../../../labs/gossip/view/stage/sky-words.ts'

/** The headlines that need one subject on the stage. */
const HEADLINES: Partial<Record<Subject, RegExp>> = {
  newcomer: /^(seeds-down|asks-seeds|newcomer-.*)$/,
  probe: /^(.*ly-dead|silent-server|pings-lost|helper-ack|refuted|missed-ack|acks-unread)$/,
  news: /^(spreading|anti-entropy|under-way|rival-sides|news-.*|.*all-know)$/,
  servers: /^(leave|partition|one-way|split|servers-stopped)$/,
}

/** Reads the servers' memories, without the view model. */
function truthOf(world: World<Gossip>, rumour = '') {
  const ids = world.ids('server')
  const present = ids.filter((id) => world.state(id) !== null)
  const held = (id: ProcessId, about: ProcessId) => {
    const members = world.state(id)?.members
    return members?.get(about)?.standing ?? (members?.hasMet(about) ? 'forgotten' : 'never met')
  }
  return {
    ids,
    present,
    held,
    up: ids.filter((id) => world.status(id) === 'up'),
    knowers: ids.filter((id) => world.state(id)?.rumours.has(rumour)),
    holding: (about: ProcessId, belief: RegExp) => present.filter((id) => id !== about && belief.test(held(id, about))),
  }
}

type Truth = ReturnType<typeof truthOf>
type Claim = [words: RegExp, holds: (...parts: string[]) => boolean]

/** What each wording of the counter, a tag, a banner, a phase or the headline claims. */
function claimsOf(world: World<Gossip>, { ids, present, up, knowers, held, holding }: Truth): Claim[] {
  const is = (count: string, some: readonly unknown[]) => Number(count) === some.length
  const members = (some: ProcessId[]) => some.filter((id) => world.state(id)?.phase !== 'joining')
  const beliefIn = (verb: string) => (verb.startsWith('suspect') ? /suspect/ : /dead/)
  return [
    [/^(\d+) of (\d+) servers are running/, (n, all) => is(n, up) && is(all, ids)],
    [/^(\d+) of (\d+) knows? “/, (n, all) => is(n, knowers) && is(all, present)],
    [/(?:reached|news at) (\d+) of (\d+)/, (n, all) => is(n, knowers) && is(all, present)],
    [/^(\d+) left out/, (n) => Number(n) === present.length - knowers.length],
    [/^All (\d+) running servers/, (n) => is(n, up)],
    [
      /^(\d+) of (\d+) knows? of (?:(.*) and )?(g\d+)/,
      (n, all, others = '', id) => {
        const knows = (one: ProcessId, about: ProcessId) =>
          one === about || /alive|suspect|dead|left/.test(held(one, about))
        const knowing = holding(id, /./).filter((one) =>
          [id, ...(others.match(/g\d+/g) ?? [])].every((about) => knows(one, about)),
        )
        return is(n, knowing) && is(all, holding(id, /./))
      },
    ],
    [
      /^(\d+) of \d+ believes? “(g\d+) is (\w+)/,
      (n, id, word) => is(n, members(holding(id, word === 'dead' ? /dead|forgotten/ : RegExp(word)))),
    ],
    [/(g\d+) is (held dead|suspected) by (\d+)/, (id, verb, n) => is(n, holding(id, beliefIn(verb)))],
    [
      /(g\d+) is [^.]* and itself (hold|suspect)s (\d+)/,
      (id, verb, n) =>
        is(
          n,
          ids.filter((one) => beliefIn(verb).test(held(id, one))),
        ),
    ],
    [/(g\d+) (?:crashed|has left)(?:$|\n|, [sd][a-z ]+$)/, (id) => world.status(id) === 'down'],
    [/(g\d+) (?:is )?(paused|stalled)(?:$|\n|, [sw][a-z ]+$)/, (id, status) => world.status(id) === status],
    [
      /(?:(\d+) running servers are|g\d+ is) wrongly believed dead(?:, and (\d+) more)?/,
      (n = '1', more = '0') => Number(n) + Number(more) === up.filter((id) => holding(id, /dead/)[0]).length,
    ],
    [
      /(g\d+) reads no acks, and believes (\d+)/,
      (id, n) =>
        is(
          n,
          up.filter((one) => /dead|forgotten/.test(held(id, one))),
        ),
    ],
    [/^(g\d+) (?:\w+, )?suspected$/, (id) => holding(id, /suspect/).length > 0],
    [/^(g\d+) (?:\w+, )?declared dead$/, (id) => holding(id, /dead/).length > 0 && !present.includes(id)],
    [/^(g\d+) (?:\w+, )?wrongly held dead$/, (id) => holding(id, /dead/).length > 0 && present.includes(id)],
    [/^(g\d+): “I am alive!”\nstill dead to (\d+)/, (id, n) => is(n, holding(id, /dead/))],
    [/^(g\d+): “I am alive!”\nincarnation #(\d+)/, (id, n) => Number(n) <= (world.state(id)?.incarnation ?? 0)],
  ]
}

/** The numbers and marks of free play's stage that the engine contradicts. */
export function stageFindings(world: World<Gossip>, view: GossipView, situation: Situation): (string | false)[] {
  if (view.heartbeats !== null || view.matrix === null) return []
  const subject = subjectOf(view)
  const truth = truthOf(world, subject === 'loss' ? view.lostWrite?.rumour : view.rumours[0]?.id)
  const layout = layoutOf(
    { width: 1240, height: 514, narrow: false },
    truth.ids,
    view.sides.map(({ ids }) => ids),
  )
  const props = { view, layout, subject, inquiry: followedIn(view), at: world.now, pointed: null } as PartProps
  const { count, all, verb, what } = tallyOf(props)
  const texts = [
    `${count} of ${all}${verb} ${what[0]}`,
    ruleOf(props, false)[0] ?? '',
    ...remarksOf(props, { accuser: false, beliefs: true }).map(({ words }) => words[0] ?? ''),
    ...[situation, ...(situation.phases ?? [])].map(({ text }) => text),
  ]
  const lit = marksOf(props).filter(({ glows }, i) => glows && truth.ids[i] !== view.newcomer?.id).length
  const told = Object.entries(HEADLINES).find(([, ids]) => ids.test(situation.id ?? ''))?.[0] ?? subject
  return [
    ...claimsOf(world, truth).flatMap(([words, holds]) =>
      texts.map((text) => words.test(text) && !holds(...(words.exec(text) ?? []).slice(1)) && `“${text}” is false`),
    ),
    told !== subject && `the stage is about the ${subject}, and “${situation.id}” about the ${told}`,
    lit !== (what[0]?.endsWith('running') ? 0 : count) && `${lit} servers are lit for “${texts[0]}”`,
    ...bannerFindings(props, world, truth),
    ...chartFindings(view, truthOf(world, view.rumours[0]?.id)),
  ]
}

const bannerFindings = (props: PartProps, world: World<Gossip>, { up, present, held }: Truth) =>
  sideSigns(props).map(({ id, words: [text = ''] }) => {
    const side = props.view.sides.find(({ ids }) => ids[0] === id)?.ids ?? []
    const live = up.filter((one) => side.includes(one) && world.state(one)?.phase !== 'leaving')
    const dead = present.filter(
      (one) => !side.includes(one) && live.every((own) => /dead|forgotten/.test(held(own, one))),
    )
    const [, size = live.length, given = dead.length] = /^(\d+) [\w ]+\n(?:wrongly thinks?\n(\d+))?/.exec(text) ?? []
    return (Number(size) !== live.length || Number(given) !== dead.length) && `the banner “${text}” is false`
  })

/** A column keeps the totals of its round, so only that of the present round is held against the engine. */
function chartFindings({ record }: GossipView, { knowers, present }: Truth) {
  return [...(record?.rounds ?? []), ...(record?.late ?? [])].map(({ round, known, of }) => {
    const isPresent = round === record?.round && record.doneIn === null
    const isTrue = isPresent ? known === knowers.length && of === present.length : known <= of
    return !isTrue && `the chart has ${known} of ${of} in round ${round}`
  })
}
