import { monitor } from '../../../kit/index.ts'
import type { Chain } from '../types.ts'
import { walletState } from '../view-model/states.ts'

/** Never reports a violation. It notices when a wallet that has accepted its own payment sees it undone. */
export const paymentsLast = monitor<Chain, { isBroken: boolean }>({
  name: 'Accepted Payments Last',
  says: 'A payment that a wallet has accepted stays in the chain.',
  source: 'Nakamoto 2008, §11',
  on: ['noted'],
  begin: () => ({ isBroken: false }),
  unpromised: ({ isBroken }) =>
    isBroken ? 'Confirmations make it unlikely that a payment is undone, but never impossible.' : null,
  watch(memory, event, world) {
    if (event.type !== 'noted' || event.note.type !== 'undone') return null
    const receipt = walletState(world, event.process)?.receipts.get(event.note.payment)
    memory.isBroken ||= receipt?.payment.from === event.process && event.note.had >= world.config.confirmations
    return null
  },
})
