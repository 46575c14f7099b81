import { failedPhase, type Headline, type Phase, phase, phasesInOrder, plural, SECOND } from '../../../../kit/index.ts'
import { joinersOf } from '../../view-model/subject.ts'
import type { NewcomerView } from '../../view-model/view-types.ts'
import { countText } from '../../view-model/words.ts'
import { asks, asksOf } from '../subjects.ts'
import { type Facts, headlineCase, seedsText, strandedText, verdictText, withRemark } from './facts.ts'
import { ROUND_LASTS } from './phases.ts'

/** After this long without progress, the headline only counts. */
const PATIENCE = 2 * SECOND

/** The sides go on judging each other while a server joins. */
const beliefsText = (facts: Facts): string | false =>
  facts.sides.some(({ dead }) => dead > 0) && (verdictText(facts) ?? 'Across it, servers are wrongly declared dead.')

function phasesOf(facts: Facts, newcomer: NewcomerView, isStuck: boolean): Phase[] {
  const { id, begunAt, spreadAt, listed, of, seeds } = newcomer
  const { knownTo } = joinersOf(newcomer, facts)
  const start = phase('start', `${id} starts`, { at: begunAt })
  if (isStuck && listed === null) return [start, failedPhase('ask', 'no seed answers')]
  const count = `known to ${countText(knownTo.length)} of ${countText(of)}`
  const { newsInterval } = facts.settings
  const pace = facts.at - spreadAt < 2 * newsInterval && { speed: newsInterval / ROUND_LASTS }
  return phasesInOrder([
    start,
    phase('ask', `asks ${plural(seeds.length, 'seed')}`, newcomer.knownTo.length > 0),
    listed
      ? phase('list', `member list from ${listed.from}`, { at: listed.at })
      : phase('list', 'gets the member list'),
    isStuck
      ? failedPhase('known', count)
      : { ...phase('known', count, listed !== null && knownTo.length === of && { at: spreadAt }), ...pace },
  ])
}

function ofNewcomer(facts: Facts, newcomer: NewcomerView, state: Headline['state'], text: string): Headline {
  const about = [newcomer.id, ...joinersOf(newcomer, facts).others]
  const phases = phasesOf(facts, newcomer, state === 'stuck')
  return { state, text, subject: asks('join', newcomer.id), about, phases }
}

/** The server that was added last, until all know of it. */
export const NEWCOMER_CASES = [
  headlineCase('seeds-down', {
    claim: 'certain',
    when: ({ newcomer, servers }) =>
      newcomer?.knownTo.length === 0 &&
      servers.every(({ id, status }) => status === 'down' || !newcomer.seeds.includes(id)) &&
      newcomer,
    say(facts, one) {
      const text = `${one.id} cannot join: it knows only ${seedsText(one)}, which ${one.seeds[1] ? 'are' : 'is'} down.`
      return ofNewcomer(facts, one, 'stuck', text)
    },
  }),
  headlineCase('asks-seeds', {
    when: ({ newcomer }) => newcomer?.listed === null && newcomer,
    say(facts, one) {
      if (facts.at - one.begunAt < PATIENCE)
        return ofNewcomer(facts, one, 'busy', `${one.id} is new. It asks ${seedsText(one)} for the member list.`)
      const text = strandedText(facts, one.id) ?? `${one.id} has no member list: no seed has answered it.`
      return ofNewcomer(facts, one, 'calm', text)
    },
  }),
  headlineCase('newcomer-known', {
    when: ({ newcomer, ...facts }) => newcomer && joinersOf(newcomer, facts).knownTo.length === newcomer.of && newcomer,
    say(facts, one) {
      const { news, servers } = facts
      const { id, of } = one
      const { knows, heard } = servers.find((server) => server.id === id) ?? {}
      const { names, others } = joinersOf(one, facts)
      const [has, it, subject] = others[0] ? ['have', 'them', id] : ['has', 'it', 'It']
      const fact = `${names} ${has} joined: every ${of < servers.length - 1 ? 'running ' : ''}server knows of ${it}.`
      const old =
        news &&
        (knows
          ? `${subject} got “${news.name}” from ${heard?.from ?? 'another server'}.`
          : `${subject} has not heard “${news.name}”.`)
      const missed = news && !knows && { subject: asksOf('news', news.id, id) }
      return { ...ofNewcomer(facts, one, 'calm', withRemark(fact, old)), ...missed, tone: 'good' }
    },
  }),
  headlineCase('newcomer-behind-cut', {
    claim: 'certain',
    when({ newcomer, isPartitioned, sides, running }) {
      if (newcomer === null || !isPartitioned) return null
      const side = new Set(sides.find(({ ids }) => ids.includes(newcomer.id))?.ids)
      const knowers = new Set([newcomer.id, ...newcomer.knownTo])
      return (
        running.some(({ id }) => !side.has(id)) &&
        running.every(({ id }) => side.has(id) === knowers.has(id)) &&
        newcomer
      )
    },
    say(facts, one) {
      const beyond = beliefsText(facts) || 'No server beyond the cut can hear of it.'
      return ofNewcomer(facts, one, 'stuck', `${one.id} has joined its side of the cut. ${beyond}`)
    },
  }),
  headlineCase('newcomer-spreads', {
    when: ({ newcomer }) => newcomer,
    say(facts, one) {
      const { id, spreadAt, of, knownTo } = one
      const { names, others } = joinersOf(one, facts)
      const isMoving = facts.at - Math.max(spreadAt, facts.actedAt) < PATIENCE
      const text = others[0]
        ? `${names} are new. ${isMoving ? 'Servers that know of them pass that on' : 'Not every server knows of each'}.`
        : isMoving
          ? `${id} has a member list. Servers that know of ${id} pass that on.`
          : `${id} has joined, but is unknown to ${plural(of - knownTo.length, 'server')}.`
      return ofNewcomer(facts, one, isMoving ? 'busy' : 'calm', text)
    },
  }),
]
