import type { ReadBack } from '../../../kit/testing/read-back.ts'
import { above } from '../protocol/block.ts'
import type { Operation, Outcome } from '../protocol/wallet-state.ts'
import type { Chain } from '../types.ts'
import { followOneTip, runningNodes } from '../view-model/states.ts'

/** The oracle knows its payments by their amounts. All others are lower. */
const LEAST = 70

export const readBack: ReadBack<Chain> = {
  write(run, random, value) {
    const amount = LEAST + (Number(value.slice(1)) % 20)
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation: { type: 'pay', amount } })
  },
  told: ({ operations }) =>
    operations.flatMap(({ id: operation, client, callSeq: begun, returnSeq, outcome, ...record }) => {
      const what = record.what as Operation
      if (what.type !== 'pay' || what.amount < LEAST) return []
      const confirmed = (outcome as Outcome | undefined)?.type === 'ok' ? (returnSeq ?? Infinity) : Infinity
      return { operation, client, key: `${what.amount}`, value: 'paid', begun, confirmed }
    }),
  settle(run) {
    run.wait(2 * run.world.config.spacing)
    for (let round = 0; round < 20 && !followOneTip(run.world); round++) run.wait(run.world.config.spacing / 4)
  },
  /** Anybody can read a node's public chain. A double spend has the same amount, but goes back to its payer. */
  read({ world }, key) {
    const found = runningNodes(world).map(({ tip }) =>
      above(tip, 0).some(({ block }) =>
        block.payments.some(({ amount, from, to }) => `${amount}` === key && from !== to),
      ),
    )
    return found.every(Boolean) ? ['paid'] : found.includes(true) ? null : []
  },
}
