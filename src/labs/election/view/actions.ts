import type { Action, Offers } from '../../../ui/index.ts'
import { isLock } from '../protocol/config.ts'
import { idOf } from '../protocol/ids.ts'
import { hindrance } from '../view-model/controls.ts'
import type { ElectionView } from '../view-model/view-types.ts'

export const offers: Offers<ElectionView> = ({ algorithm, servers, ring }, id) => {
  const server = servers.find((one) => one.id === id)
  if (server === undefined) return []
  const [type, label] = isLock(algorithm) ? ['request', 'Ask for the lock'] : ['elect', 'Start an election']
  const command = { type: 'act', process: id, action: { type } } as const
  const start = { id: type, label, disabled: hindrance(server), command }
  if (algorithm !== 'ring') return [[start]]
  const swap = (step: number, way: string): Action => {
    const other = ring.at((ring.indexOf(id) + step) % ring.length) ?? id
    const ringOrder = ring.map((one) => idOf(one === id ? other : one === other ? id : one)).join(' ')
    return {
      id: way,
      label: `Move ${way}, past ${other}`,
      disabled: null,
      command: { type: 'configure', config: { ringOrder } },
    }
  }
  return [[start], [swap(1, 'forward'), swap(-1, 'back')]]
}
