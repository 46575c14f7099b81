import { carryOut, type Order } from './orders.ts'

/** Ctrl-C reaches workers too. The parent decides when to exit. */
process.on('SIGINT', () => {})
process.on('disconnect', () => process.exit())
process.on('message', (order: Order) => {
  carryOut(order).then(
    (answer) => process.send?.(answer, undefined, {}, () => {}),
    (error: unknown) => {
      console.error(error)
      process.exit(1)
    },
  )
})
process.send?.('ready')
