import { capitalize } from '../../../kit/index.ts'
import type { Action, Offers } from '../../../ui/index.ts'
import { STRATEGY_TEXT } from '../narration/story.ts'
import { powerProblem, withPower } from '../protocol/power.ts'
import { STRATEGIES } from '../protocol/state.ts'
import type { Action as NodeAction } from '../types.ts'
import type { ChainView } from '../view-model/view-types.ts'

export const offers: Offers<ChainView> = ({ nodes, config }, process) => {
  const node = nodes.find(({ id }) => id === process)
  if (node === undefined) {
    const command = { type: 'invoke', client: process, operation: { type: 'takeBack' } } as const
    return [[{ id: 'takeBack', label: 'Spend the last coin again', disabled: null, command }]]
  }
  const stopped = node.status === 'up' ? null : `${process} is not running`
  const offer = (label: string, action: NodeAction): Action => ({
    id: label,
    label,
    disabled: stopped,
    command: { type: 'act', process, action },
  })
  const find: Action = {
    id: 'find',
    label: 'Find a block now',
    disabled: stopped,
    command: { type: 'fire', process, timer: 'mine' },
  }
  const blocks = [
    ...(config.topic === 'work' ? [] : [find]),
    offer('Mine a block that spends a coin twice', { type: 'forge', flaw: 'twice' }),
    ...(node.hidden > 0
      ? [
          offer('Publish one block', { type: 'publish', all: false }),
          offer('Publish all blocks', { type: 'publish', all: true }),
        ]
      : []),
    ...(config.mistakes.ownLimit ? [offer('Take the lower limit', { type: 'adoptLimit' })] : []),
  ]
  const strategies = STRATEGIES.filter(
    (one) =>
      (one !== node.strategy || one === 'byHand') && (config.topic === 'attacks' || one === 'honest' || one === 'warp'),
  )
  const ids = nodes.map(({ id }) => id)
  const powers = [0, 30, 51, null].map((percent): Action => {
    const change = withPower(config, ids, process, percent)
    return {
      id: `power-${percent}`,
      label: percent === null ? 'Equal hash power' : `Hash power ${percent} %`,
      disabled: powerProblem(change),
      command: { type: 'configure', config: change },
    }
  })
  const plans = strategies.map((strategy) => offer(capitalize(STRATEGY_TEXT[strategy]), { type: 'strategy', strategy }))
  return config.topic === 'work' ? [blocks, powers] : [blocks, plans, powers]
}
