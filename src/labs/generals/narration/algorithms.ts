import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Generals } from '../types.ts'
import { failureAlgorithms } from './failure-algorithms.ts'
import { pbftAlgorithms } from './pbft-algorithms.ts'

export const algorithms: readonly Algorithm<Generals>[] = [
  ...failureAlgorithms,
  {
    id: 'oral-messages',
    title: 'Oral messages, OM(m)',
    keywords: ['Byzantine generals', 'Byzantine agreement'],
    applies: ({ problem }) => problem === 'oral',
    scenario: 'intro-byzantine',
    lessons: ['three-generals'],
    isExact: true,
    blocks: listing`
      # Notation
      m: the most traitors. There are m + 1 rounds.
      A path lists different generals, beginning
          with the commander C. [C, L2] stands for
          “L2 says that C said”.
      heard[path] is retreat until it is set.

      # Commander, as round 1 begins
      send every lieutenant Say([C], my order)

      # Lieutenant: on Say(path, x) from g, in round k
      go on only if path has k generals, ends with
          g, and does not have me
      unless heard[path] is set: heard[path] ← x

      # Lieutenant: when round k ends
      if k = m + 1: obey value([C]); stop
      for each path of k generals, without me:
        send Say(path + me, heard[path]) to every
            general who is not in path + me

      # value(path)
      if path has m + 1 generals: return heard[path]
      votes ← heard[path], and value(path + g) for
          each general g who is not in path + me
      if over half of votes are attack: return attack
      return retreat
    `,
    assumes: {
      faults: 'At most m generals are traitors, who may say anything. There are at least 3m + 1 generals.',
      network: 'Every message arrives within its round, and its receiver knows who sent it.',
      clocks: 'Synchronous rounds, so that a missing message is noticed.',
    },
    guarantees:
      'All loyal lieutenants obey the same order. If the commander is loyal, it is the commander’s order. It takes m + 1 rounds.',
    checks: ['Loyal Lieutenants Agree', 'A Loyal Commander Is Obeyed'],
    why: 'Take m = 1 and four generals. If the commander is loyal, a loyal lieutenant holds the true order twice and at most one lie, so the majority is right. If the commander is the traitor, all three lieutenants report honestly. They hold the same three values, and take the same majority. Induction on m extends both cases.',
    source: 'Lamport, Shostak and Pease, The Byzantine Generals Problem (1982), §3',
    breaks: [
      { text: 'There are only three generals for one traitor', scenario: 'three-generals-lieutenant' },
      { text: 'The generals stop one round early', scenario: 'one-round-too-few', mistake: 'oneRoundTooFew' },
      { text: 'A tie goes to one’s own order', scenario: 'tie-goes-to-own-order', mistake: 'tieGoesToOwnOrder' },
    ],
  },
  {
    id: 'signed-messages',
    title: 'Signed messages, SM(m)',
    keywords: ['Byzantine generals with signatures'],
    applies: ({ problem }) => problem === 'signed',
    scenario: 'three-signatures',
    blocks: listing`
      # Commander and lieutenants
      the commander signs its order, and sends it to every lieutenant
      ignore an order with k signatures that comes after round k
      on a validly signed order that is new to me: add it to my set
      if fewer than m lieutenants have signed it: sign it, and send it to the rest
      after m + 1 rounds: obey the only order in my set, or else retreat
    `,
    assumes: {
      faults:
        'At most m generals are traitors. Nobody can forge a loyal general’s signature, and everybody can check it.',
      network: 'Every message arrives within its round.',
      clocks: 'Synchronous rounds, so that a missing message is noticed.',
    },
    guarantees:
      'All loyal lieutenants obey the same order. If the commander is loyal, it is the commander’s order. This holds for any number of generals.',
    checks: ['Loyal Lieutenants Agree', 'A Loyal Commander Is Obeyed'],
    why: 'A loyal commander signs one order, and nobody can forge another. Otherwise, take any order that a loyal lieutenant accepts. Either there is a round left to pass it on, or it bears m + 1 signatures. Then one signer is loyal, and has passed it on already. So all loyal lieutenants hold the same set of orders.',
    source: 'Lamport, Shostak and Pease, The Byzantine Generals Problem (1982), §4',
    breaks: [
      { text: 'Signatures are not checked', scenario: 'signatures-unchecked', mistake: 'signaturesUnchecked' },
      {
        text: 'An order counts although it came too late',
        scenario: 'late-signatures',
        mistake: 'lateSignaturesCount',
      },
    ],
  },
  ...pbftAlgorithms,
]
