import { acts, cutOff, repairs, type Suggest } from '../../../../kit/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'

export const suggest: Suggest<ChainView> = (view, context) => [
  ...{ work, forks, attacks }[view.config.topic](view, context),
  ...repairs(context.world).slice(0, 2),
]

const work: Suggest<ChainView> = ({ edited, nodes }, { world }) => [
  ...repairs(world, ['n1']).slice(0, 1),
  { control: 'edit', label: 'Change an old block' },
  { control: 'mine-again', label: 'Mine the copy again' },
  (nodes[0]?.share ?? 0) <= 0.5 && { control: 'power=70', label: 'Give n1 70 % of the power' },
  edited !== null && { control: 'give-up', label: 'Give the copy up' },
  { control: 'try', label: 'Try one nonce' },
]

const forks: Suggest<ChainView> = ({ nodes, payment, config, branches }, { world }) => {
  const isCut = world.cuts.length > 0
  const isAtRisk = branches[0]?.blocks.some((block) => block.payment !== null) === true
  const isAccepted = isAtRisk && Math.max(payment?.confirmations ?? 0, payment?.atMerchant ?? 0) >= config.confirmations
  return [
    !isCut && nodes.length > 2 && cutOff(['n1', 'n2'], world, 'Cut n1 and n2 off'),
    isCut && isAccepted && { control: 'heal', label: 'Heal: is Ben still paid?' },
    (payment === null || payment.isShipped) && { control: 'pay', label: isCut ? 'Pay during the cut' : 'Let Ada pay' },
    isCut &&
      nodes[1]?.status === 'up' && {
        label: 'Let n2 find a block',
        commands: [{ type: 'fire', process: 'n2', timer: 'mine' }],
      },
    !isCut && { control: 'two-blocks' },
    { label: 'See the longest chain lose', scenario: 'chain/longest-is-not-heaviest', more: true },
  ]
}

const attacks: Suggest<ChainView> = ({ nodes, payment, config }, { inputs }) => {
  const { id = '', strategy, status, share = 0 } = nodes.at(-1) ?? {}
  const isRobbed = payment?.isShipped === true && payment.isConflicted
  return [
    isRobbed && config.confirmations < 6 && { control: 'confirmations=6', label: 'Same race, wait for 6' },
    strategy === 'honest' && { control: 'double-spend', label: `Let ${id} double spend` },
    (payment?.atMerchant ?? 0) > 0 && { control: 'ship' },
    strategy !== 'honest' && share <= 0.5 && { control: 'power=60', label: `Give ${id} 60 % of the power` },
    inputs['odds'] !== 'shown' && { control: 'odds', label: 'Run 100 attacks', more: true },
    strategy === 'honest' &&
      status === 'up' && { label: 'Mine selfishly', ...acts(id, { type: 'strategy', strategy: 'selfish' }) },
  ]
}
