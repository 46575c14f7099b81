import {
  acts,
  asks,
  type ChoiceControl,
  configures,
  type ControlContext,
  type Controls,
  crashButton,
  deciding,
  type Effect,
  numberChoice,
  numberOptions,
} from '../../../kit/index.ts'
import { attackWith, MERCHANT } from '../protocol/config.ts'
import { powerProblem, withPower } from '../protocol/power.ts'
import type { ChainView } from './view-types.ts'

const POWERS = [5, 10, 20, 25, 30, 35, 40, 45, 50, 60, 70]
const PAY = { id: 'pay', label: 'Pay 10', ...asks('c1', { type: 'pay', amount: 10 }) }

export const controls = (view: ChainView, context: ControlContext): Controls => [
  ...{ work, forks, attacks }[view.config.topic](view, context),
  context.mayBegin && sizeStepper(view),
]

const sizeStepper = ({ nodes: { length } }: ChainView): ChoiceControl => ({
  ...deciding('stepper', 'servers', 'Nodes'),
  value: `${length}`,
  options: numberOptions(Math.min(3, length), Math.max(12, length), (servers) => ({
    begin: { servers, config: { powers: '' } },
  })),
})

function work(view: ChainView): Controls {
  const { edited, height, trunk, nodes } = view
  const { status, height: own = 0 } = nodes[0] ?? {}
  const old = trunk.find(({ payment }) => payment !== null)?.height ?? Math.max(1, height - 2)
  const stopped = status === 'up' ? null : 'n1 is not running'
  return [
    {
      id: 'try',
      label: 'Try a nonce',
      short: 'Try',
      disabled: stopped,
      commands: [{ type: 'fire', process: 'n1', timer: 'hash' }],
    },
    edited === null || (edited.broken === 0 && edited.tries === null)
      ? {
          id: 'edit',
          label: 'Change a block',
          short: 'Change',
          primary: true,
          disabled: own > 0 ? stopped : 'no block is mined yet',
          ...acts('n1', { type: 'edit', height: Math.min(own, old) }),
        }
      : edited.tries === null
        ? { id: 'mine-again', label: 'Mine again', primary: true, ...acts(edited.by, { type: 'remine' }) }
        : { id: 'give-up', label: 'Give up', ...acts(edited.by, { type: 'strategy', strategy: 'honest' }) },
    { id: 'header', label: 'Real header', short: 'Header', popover: { label: 'Check a Bitcoin header' } },
    powerSlider(view, 'n1', configures),
  ]
}

function forks(view: ChainView): Controls {
  const running = view.nodes.filter(({ status }) => status === 'up')
  return [
    { ...PAY, primary: true },
    {
      id: 'two-blocks',
      label: 'Two blocks at once',
      short: 'Two blocks',
      disabled: running.length > 1 ? null : 'it takes two running nodes',
      commands: [0, -1].map((place) => ({ type: 'fire', process: running.at(place)?.id ?? '', timer: 'mine' })),
    },
    { ...crashButton('n2', 'Crash Ben’s node'), disabled: view.nodes[1]?.status === 'down' ? 'n2 is down' : null },
  ]
}

function attacks(view: ChainView, context: ControlContext): Controls {
  const { mayBegin, inputs } = context
  const { nodes, payment } = view
  const last = nodes.at(-1)?.id ?? ''
  const byHand = nodes.find(({ strategy }) => strategy === 'byHand' || strategy === 'withhold')
  const isOdds = inputs['odds'] === 'shown'
  return [
    byHand === undefined
      ? {
          id: 'double-spend',
          label: 'Double spend',
          primary: true,
          disabled: nodes.at(-1)?.status === 'up' ? null : `${last} is not running`,
          // In a challenge, the player decides when to publish.
          ...acts(last, { type: 'strategy', strategy: mayBegin ? 'doubleSpend' : 'byHand' }),
          inputs: { odds: 'hidden' },
        }
      : {
          id: 'publish',
          label: 'Publish',
          primary: true,
          disabled: byHand.hidden > 0 ? null : `${byHand.id} has no secret block`,
          ...acts(byHand.id, { type: 'publish', all: true }),
        },
    payment !== null && !payment.isShipped && !payment.isConflicted && mayBegin
      ? { id: 'ship', label: 'Ship now', short: 'Ship', ...acts(MERCHANT, { type: 'ship' }) }
      : { ...PAY, short: 'Pay' },
    { id: 'odds', label: 'Odds', on: isOdds, inputs: { odds: isOdds ? 'hidden' : 'shown' } },
    powerSlider(view, last, (config) => attackWith(config, context)),
  ]
}

function powerSlider({ nodes, config }: ChainView, id: string, change: (config: object) => Effect): ChoiceControl {
  const now = Math.round(100 * (nodes.find((node) => node.id === id)?.share ?? 0))
  const ids = nodes.map((node) => node.id)
  return {
    ...deciding('slider', 'power', `Hash power of ${id}`),
    short: `${id}’s power`,
    ...numberChoice(POWERS, now, (percent) => {
      const powers = withPower(config, ids, id, percent)
      return { label: `${percent}\u00A0%`, disabled: powerProblem(powers), ...change(powers) }
    }),
  }
}
