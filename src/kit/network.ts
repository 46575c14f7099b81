import type { Distribution } from '../base/random.ts'
import type { Micros } from '../base/units.ts'
import type { NetworkSettings } from '../kernel/types.ts'

export const constant = (value: Micros): Distribution => ({ type: 'constant', value })
export const uniform = (min: Micros, max: Micros): Distribution => ({ type: 'uniform', min, max })

/** By default a network loses and repeats nothing, has no limit on bandwidth, and lets messages overtake each other. */
export function networkWith(latency: Distribution, change: Partial<NetworkSettings> = {}): NetworkSettings {
  return { latency, loss: 0, duplication: 0, fifo: false, bandwidth: 0, ...change }
}
