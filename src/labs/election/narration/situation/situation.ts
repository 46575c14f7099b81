import { type Headline, headlines, repairs, type Situate } from '../../../../kit/index.ts'
import type { ElectionView } from '../../view-model/view-types.ts'
import { ofBully } from './bully.ts'
import { ofLock } from './lock.ts'
import { ofRing } from './ring.ts'

export const situate: Situate<ElectionView> = (view, context): Headline => {
  const { algorithm, servers } = view
  if (servers.every(({ status }) => status !== 'up'))
    return { ...headlines.allStopped('Nobody is left to send a message.'), suggestions: repairs(context.world) }
  return (algorithm === 'ring' ? ofRing : algorithm === 'bully' ? ofBully : ofLock)(view, context)
}
