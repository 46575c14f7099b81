import type { LabProps } from '../../../../ui/lab-view.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import type { ShopConfig } from '../../protocol/shop/config.ts'
import type { ShopView } from '../../view-model/shop/view-types.ts'

type Props = LabProps<unknown> & { shop: ShopView }

/** Words that a phone leaves out. */
const wide = (text: string) => <span className="tx-wide">{text}</span>

/** Orders a drink, and injects the faults that show each protocol best. Challenges do not offer those. */
export function ShopBar(props: Props) {
  const { shop, dispatch, begin } = props
  const guest = shop.customers.find(({ place, status }) => place === 'away' && status === 'up')?.id
  return (
    <>
      <Tool
        uses="ask"
        title="For an espresso, click a customer"
        disabled={guest === undefined ? 'All customers wait for a drink' : null}
        onClick={() => dispatch({ type: 'invoke', client: guest ?? '', operation: { type: 'order', drink: 'latte' } })}
      >
        <span>Order{wide(' a latte')}</span>
      </Tool>
      {begin !== undefined && (shop.commit === 'saga' ? <Machines {...props} /> : <AskOthers {...props} />)}
      {begin !== undefined && <Crash {...props} />}
    </>
  )
}

function Machines({ shop, dispatch }: Props) {
  const works = shop.machines.some((machine) => !machine.works)
  const set = (process: string) => ({ type: 'act', process, action: { type: 'frother', works, both: true } }) as const
  return (
    <Tool
      title="Without its milk frother, a machine makes espresso but no latte"
      onClick={() => dispatch(set('b1'), [set('b2')])}
    >
      <span>
        {works ? 'Repair' : 'Break'}
        {wide(' machines')}
      </span>
    </Tool>
  )
}

function AskOthers({ world, dispatch }: Props) {
  const { askOthers } = world.config as ShopConfig
  return (
    <Tool
      pressed={askOthers}
      title="A service that hears no decision also asks the other services for it"
      onClick={() => dispatch({ type: 'configure', config: { askOthers: !askOthers } })}
    >
      {wide('Ask each other')}
      <span className="tx-narrow">Ask others</span>
    </Tool>
  )
}

function Crash({ shop, dispatch }: Props) {
  const isDown = shop.services.some(({ id, status }) => id === 'desk' && status === 'down')
  if (isDown || shop.commit === 'saga')
    return (
      <Tool
        className="button primary"
        onClick={() => dispatch({ type: isDown ? 'restart' : 'crash', process: 'desk' })}
      >
        {isDown ? 'Restart' : 'Crash'} the desk
      </Tool>
    )
  return (
    <Tool
      className="button primary"
      disabled={shop.crashesAfterVotes ? 'The desk crashes when an order has all four votes' : null}
      onClick={() => dispatch({ type: 'act', process: 'desk', action: { type: 'crashAfterVotes' } })}
    >
      Crash after votes
    </Tool>
  )
}
