import { keptIn, type Rulebook } from '../../../kit/index.ts'
import type { Ping } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

export const rulebook: Rulebook<Ping> = {
  procedures: [],
  variables(world, id) {
    const self = serverState(world, id)
    if (self === null) return []
    const { asked, answered, missed, open } = self
    return keptIn('memory', { asked, answered, missed, 'waits for': open?.to ?? 'nobody' })
  },
}
