import type { Event, OperationId, World } from '../../../kit/index.ts'
import type { Chain } from '../types.ts'
import { allReceipts, nodeState } from '../view-model/states.ts'

/** Checks that a wallet accepts only what its node has admitted, and that the merchant ships once for a payment. */
export class WalletAudit {
  static readonly events = ['sent', 'delivered', 'invoked', 'completed'] as const
  problem: string | null = null
  /** `n2 p1`: the payment has been in the node's mempool, or in one of its valid blocks. */
  readonly #admitted = new Set<string>()
  readonly #shipped = new Set<string>()
  readonly #payments = new Map<OperationId, string>()

  observe(event: Event<Chain>, world: World<Chain>): void {
    for (const node of ['n1', 'n2'])
      for (const { id } of nodeState(world, node)?.mempool.values() ?? []) this.#admitted.add(`${node} ${id}`)
    if (event.type === 'invoked')
      for (const { operation, payment } of allReceipts(world))
        if (operation !== null) this.#payments.set(operation, payment.id)
    if (event.type === 'completed' && event.outcome.type === 'ok')
      this.#accepts(event.process, this.#payments.get(event.operation) ?? '')
    if (event.type !== 'noted') return
    const { note, process } = event
    if (note.type === 'accepted')
      for (const { id } of nodeState(world, process)?.tree.get(note.block)?.block.payments ?? [])
        this.#admitted.add(`${process} ${id}`)
    if (note.type !== 'shipped') return
    this.#accepts(process, note.payment)
    if (this.#shipped.has(note.payment)) this.problem ??= `the merchant ships twice for ${note.payment}`
    this.#shipped.add(note.payment)
  }

  #accepts(wallet: string, payment: string): void {
    if (!this.#admitted.has(`n${wallet.slice(1)} ${payment}`))
      this.problem ??= `a wallet accepts what its node never admitted: ${payment} at ${wallet}`
  }
}
