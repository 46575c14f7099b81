import {
  acts,
  chooseHeadline,
  crashOf,
  plural,
  repairs,
  type Situate,
  subjects,
  whatHappened,
  withSetting,
} from '../../../../kit/index.ts'
import { STABILIZE_EVERY } from '../../protocol/config.ts'
import type { ChordView } from '../../view-model/chord/view-types.ts'
import { chordFacts, headlineCase } from './chord-facts.ts'
import { lookupPhases, pointerPhases } from './chord-phases.ts'
import { busy, calm, good, list, stuck, verb, waiting, warning } from './words.ts'

const LOOKUP = { control: 'lookup', label: 'Look the key up' }

/** Each running node stabilises now, and then regularly. */
function stabilizeAll(nodes: ChordView['nodes']) {
  const running = nodes.filter(({ status, successors }) => status === 'up' && successors.length > 0)
  const commands = running.flatMap(({ name }) => acts(name, { type: 'stabilize' }).commands ?? [])
  return withSetting(
    running.length > 0 && { commands },
    { stabilizeInterval: STABILIZE_EVERY },
    'Let all nodes stabilise',
  )
}

const STABILISATION = 'To stabilise, a node asks its successor who comes before it, and refreshes one finger.'
const REJOIN =
  'Stabilisation asks only the nodes that a node already points at, so it cannot unite separate rings. Unlike in the paper, each node here also repeats its join through a known address.'

const lookupOf = ({ asker, key }: { asker: string; key: number }) =>
  subjects.headline('lookup', { about: [asker], key: `${key}` })

export const CHORD_CASES = [
  headlineCase('chord-found', {
    when: ({ lookup }) => lookup?.answer === lookup?.owner && lookup,
    say(_, { asker, key, owner, usualOwner, path }) {
      const hops = plural(path.length - 1, 'hop')
      if (owner === usualOwner)
        return good(`${asker} found key ${key} at ${owner}, after ${hops}.`, lookupOf({ asker, key }))
      const text = `${usualOwner} is down, so ${owner} is now responsible for key ${key}. ${asker}’s lookup took ${hops}.`
      return calm(text, lookupOf({ asker, key }))
    },
  }),
  headlineCase('chord-wrong-answer', {
    when: ({ lookup }) => lookup?.answer && { ...lookup, id: lookup.answer },
    say({ isAutomatic, nodes }, { asker, key, owner, id }) {
      const text = `${asker}’s lookup named ${id} for key ${key}, but it belongs to ${owner}.`
      return warning(text, lookupOf({ asker, key }), { suggestions: [!isAutomatic && stabilizeAll(nodes)] })
    },
  }),
  headlineCase('chord-silent-hop', {
    when: ({ lookup }) => lookup?.silent && { ...lookup, ...lookup.silent },
    say: (_, { holder, key, id, obstacle, until }) =>
      waiting(
        `${holder} has passed the lookup of ${key} on, but ${obstacle ?? `${id} has not confirmed it`}.`,
        `Without a reply before its timeout, ${holder} drops ${id} from its tables and takes another way.`,
        { waitsUntil: until },
      ),
  }),
  headlineCase('chord-looking', {
    when: ({ lookup }) => lookup?.isInFlight && lookup,
    say: (_, { asker, key }) => busy(`${asker} looks for key ${key}. Each hop brings the lookup closer.`),
  }),
  headlineCase('chord-no-answer', {
    when: ({ lookup }) => lookup,
    say: (_, { asker, key }) =>
      warning(`${asker} has no answer to its lookup of ${key}.`, lookupOf({ asker, key }), { suggestions: [LOOKUP] }),
  }),
  headlineCase('chord-cut', {
    when: ({ sides }) => sides,
    say: (_, sides) =>
      stuck(
        `${sides > 1 ? `The network is cut into ${sides} sides` : 'Some links are cut'}, so a lookup may name the wrong node.`,
        'A node drops a peer that does not answer. It cannot tell a crash from a cut.',
      ),
  }),
  headlineCase('chord-stabilising', {
    claim: true,
    when: ({ isResponsive, isAutomatic, outdated, rings }) => isResponsive && isAutomatic && (rings > 1 || outdated[0]),
    say({ outdated, rings }) {
      if (rings > 1)
        return busy(`The nodes form ${rings} separate rings. To unite them, each also repeats its join.`, REJOIN)
      const told = busy('Some pointers are outdated. Stabilisation will repair that.', `${STABILISATION}\n${REJOIN}`)
      return { ...told, about: outdated, isRoutine: true }
    },
  }),
  headlineCase('chord-outdated', {
    when: ({ outdated, isAutomatic }) => outdated.length > 0 && !isAutomatic,
    say({ outdated, nodes }) {
      const text = `${list(outdated)} ${verb(outdated, 'has', 'have')} outdated pointers. Stabilisation is off.`
      return stuck(text, subjects.headline('pointers', { about: outdated }), {
        suggestions: [stabilizeAll(nodes)],
        about: outdated,
      })
    },
  }),
  headlineCase('chord-stable', {
    claim: true,
    when: ({ isResponsive }) => isResponsive,
    say: ({ hasFingers }) =>
      hasFingers
        ? calm('A node passes a lookup to its last finger before the key.')
        : calm('Without fingers, a lookup walks from successor to successor.'),
  }),
]

export const situateChord: Situate<ChordView> = (view, context) => {
  const { nodes, lookup } = view
  const facts = chordFacts(view, context)
  const told = chooseHeadline(CHORD_CASES, facts, context) ?? whatHappened(context)
  const hop = nodes.find(({ id, status }) => id === lookup?.query.path[1] && status === 'up')
  const asked = facts.lookup && lookup && lookupPhases(lookup, context, told.id === 'chord-no-answer')
  return {
    ...told,
    phases: told.state === 'stuck' ? undefined : (asked ?? pointerPhases(view, context)),
    suggestions: [
      ...(told.suggestions ?? []),
      ...(told.id === 'chord-cut' || !facts.isResponsive ? [...repairs(context.world), LOOKUP] : []),
      context.last?.type !== 'act' && LOOKUP,
      hop && crashOf(hop.name, `Crash ${hop.name}, the first hop`),
      { control: 'add-node' },
    ],
  }
}
