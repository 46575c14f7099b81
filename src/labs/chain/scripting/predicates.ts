import { byPattern, type Meaning, noServerRuns, type Predicate, type World } from '../../../kit/index.ts'
import { coinOf, firstBits, workOf } from '../protocol/block.ts'
import { MERCHANT } from '../protocol/config.ts'
import { shareOf } from '../protocol/power.ts'
import { isBroken } from '../protocol/rewrite.ts'
import { spendOf } from '../protocol/rules.ts'
import type { NodeState } from '../protocol/state.ts'
import { overtakes } from '../studies/odds.ts'
import type { Chain } from '../types.ts'
import {
  allReceipts,
  followOneTip,
  heaviestTip,
  minedBy,
  nodeState,
  receiptsOf,
  runningNodes,
  walletState,
} from '../view-model/states.ts'

/** A sentence that begins with a node. It is false while the node is down. */
const ofNode = (
  says: string,
  holds: (self: NodeState, args: readonly string[], world: World<Chain>) => boolean,
): Meaning<Chain> => ({
  says,
  holds(world, args) {
    const self = nodeState(world, args[0] ?? '')
    return self !== null && holds(self, args, world)
  },
})

function confirmations(self: NodeState | null, id: string): number {
  if (self === null) return -1
  const spend = spendOf(self, coinOf(id), self.tip)
  return spend?.payment.id === id ? self.tip.block.height - spend.entry.block.height + 1 : 0
}

const difficulty = ({ tip }: NodeState, world: World<Chain>): number =>
  (100 * workOf(tip.block.bits)) / workOf(firstBits(world.config))

export const predicates: readonly Predicate<Chain>[] = byPattern({
  'payment WORD has NUMBER confirmations on SERVER': {
    says: 'At least this many.',
    holds: (world, [id, count, node]) => confirmations(nodeState(world, node), id) >= Number(count),
  },
  'payment WORD is in the mempool of SERVER': {
    says: 'It waits for a block there.',
    holds: (world, [id, node]) => nodeState(world, node)?.mempool.get(coinOf(id))?.id === id,
  },
  'payment WORD lost NUMBER confirmations': {
    says: 'A wallet saw at least this many, and then none, since it last started.',
    noted: true,
    holds: (world, [id, count]) =>
      allReceipts(world).some(({ payment, lost }) => payment.id === id && lost >= Number(count)),
  },
  'a payment lost NUMBER confirmations': {
    says: 'The same for any payment.',
    noted: true,
    holds: (world, [count]) => allReceipts(world).some(({ lost }) => lost >= Number(count)),
  },
  'the merchant shipped': {
    says: 'The merchant has sent goods for a payment.',
    noted: true,
    holds(world) {
      const disk = walletState(world, MERCHANT)?.disk ?? (world.has(MERCHANT) ? world.durable(MERCHANT) : null)
      const isSaved = disk !== null && 'shipments' in disk && disk.shipments.size > 0
      return isSaved || receiptsOf(world, MERCHANT).some(({ shipped }) => shipped)
    },
  },
  'the merchant lost a payment': {
    says: 'It shipped, and its node now has another payment of that coin in the chain.',
    holds: (world) => receiptsOf(world, MERCHANT).some(({ shipped, rival }) => shipped && rival > 0),
  },
  'OPERATION was confirmed': {
    says: 'The wallet was told ok.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'ok',
  },
  'the merchant sees NUMBER confirmations': {
    says: 'Exactly this many, for its latest payment.',
    holds: (world, [count]) => receiptsOf(world, MERCHANT).at(-1)?.confirmations === Number(count),
  },
  'the odds of a double spend are below NUMBER in NUMBER': {
    says: 'By the formula, for the last node’s `power` and the setting `confirmations`.',
    holds: ({ config }, [part, whole]) =>
      overtakes(config.power / 100, config.confirmations).ahead < Number(part) / Number(whole),
  },
  'all nodes follow one tip': {
    says: 'All running nodes have the same last block.',
    vacuous: noServerRuns,
    holds: followOneTip,
  },
  'SERVER follows a lighter branch': ofNode(
    'Another node follows more work.',
    ({ tip }, _args, world) => tip.work < (heaviestTip(world)?.work ?? 0),
  ),
  'SERVER follows the longest branch': ofNode('No node follows more blocks.', ({ tip }, _args, world) =>
    runningNodes(world).every((other) => other.tip.block.height <= tip.block.height),
  ),
  'SERVER has NUMBER blocks': ofNode(
    'Its tip has at least this height.',
    ({ tip }, [, count]) => tip.block.height >= Number(count),
  ),
  'SERVER has NUMBER secret blocks': ofNode(
    'At least this many.',
    ({ hidden }, [, count]) => hidden.length >= Number(count),
  ),
  'SERVER has NUMBER broken blocks': ofNode(
    'Exactly this many blocks of its edited copy miss the target.',
    ({ edited }, [, count]) => edited.filter(isBroken).length === Number(count),
  ),
  'SERVER has tried NUMBER nonces': ofNode(
    'At least this many in its latest search.',
    ({ attempts }, [, count]) => (attempts[0]?.count ?? 0) >= Number(count),
  ),
  'SERVER mines on its copy': ofNode('It spends its tries on its edited copy.', ({ rework }) => rework !== null),
  'SERVER is NUMBER blocks behind': ofNode(
    'Its secret branch, or the valid part of the copy that it mines on, is shorter than the public one by at least this.',
    ({ secret, rework, tip }, [, count]) =>
      tip.block.height - (rework?.valid ?? secret ?? tip).block.height >= Number(count),
  ),
  'SERVER has NUMBER stale blocks': ofNode(
    'At least this many blocks that it knows are outside its chain.',
    ({ disk, tip }, [, count]) => disk.blocks.length - tip.block.height >= Number(count),
  ),
  'SERVER is ahead in secret': ofNode(
    'Its secret branch has more work than the public one.',
    ({ secret, tip }) => secret !== null && secret.work > tip.work,
  ),
  'SERVER has more than its share of the blocks': {
    ...ofNode(
      'Its share of its public chain is larger than its share of the hash power.',
      ({ tip }, [id = ''], world) =>
        minedBy(tip, id) > tip.block.height * shareOf(id, world.ids('server'), world.config),
    ),
    noted: true,
  },
  'SERVER is honest': ofNode('It follows no attack, or has ended it.', ({ strategy }) => strategy === 'honest'),
  'SERVER has left a branch': ofNode('It has reorganised, or given up secret blocks.', ({ left }) => left !== null),
  'SERVER has a difficulty below NUMBER': ofNode(
    'In per cent of the first difficulty.',
    (self, [, limit], world) => difficulty(self, world) < Number(limit),
  ),
  'SERVER earned NUMBER blocks': {
    ...ofNode(
      'It mined at least this many blocks of its public chain.',
      ({ tip }, [id = '', count]) => tip.block.height >= Number(count) && minedBy(tip, id) >= Number(count),
    ),
    noted: true,
  },
})
