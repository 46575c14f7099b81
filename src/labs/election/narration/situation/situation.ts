import { type Headline, headlines, repairs, type Situate } from '../../../../kit/index.ts'
import type { ElectionView } from '../../view-model/view-types.ts'
import { ofBully } from './bully.ts'
import { ofLock } from './lock.ts'
import { ofRing } from './ring.ts'

export const situate: Situate<ElectionView> = (view, context): Headline => {
  const { algorithm, servers } = view
  if (servers.every(({ status }) => status !== 'up')) {
    const why = 'Nobody is left to send a message.'
    return headlines.stuck('No server is running.', why, { isCertain: true, suggestions: repairs(context.world) })
  }
  const told = (algorithm === 'ring' ? ofRing : algorithm === 'bully' ? ofBully : ofLock)(view, context)
  // After a pause, a timer may be overdue.
  return { ...told, waitsUntil: told.waitsUntil && Math.max(context.at, told.waitsUntil) }
}
