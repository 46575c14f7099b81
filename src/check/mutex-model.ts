import { asked, keyIn, takesRead } from './formats/input.ts'
import type { Model } from './operation.ts'
import { same } from './plain.ts'
import { flag } from './store-models.ts'

/** False if the lock is free. Otherwise its owner, or true if the owner is unnamed. */
export type Holder = unknown

/**
 * A lock. `acquire` (or `lock`) needs it free; `release` (or `unlock`) needs it held, by the `owner` if the input names
 * one. An output of false means that the attempt was refused, which is legal only if it could not succeed.
 */
export const mutex: Model<Holder, unknown, unknown> = {
  init: () => false,
  key: keyIn,
  step: takesRead((holder: Holder, input: unknown, output: unknown) => {
    const what = asked(input)
    if (what.type !== 'acquire' && what.type !== 'release') {
      throw new TypeError(`a mutex does not understand “${what.type}”`)
    }
    const owner = what.owner ?? true
    const can = what.type === 'acquire' ? holder === false : holder !== false && same(holder, owner)
    if (flag(output) === false) return can ? null : holder
    if (can) return what.type === 'acquire' ? owner : false
    // The outcome is unknown.
    return output === undefined ? holder : null
  }),
}
