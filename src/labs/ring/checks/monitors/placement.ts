import { monitor, type ProcessId, type World, who } from '../../../../kit/index.ts'
import { keyPlace, placement } from '../../protocol/placement.ts'
import type { RingView } from '../../protocol/store/view.ts'
import type { Ring } from '../../types.ts'
import { diskOf } from '../../view-model/cluster.ts'
import { allKeys } from '../../view-model/key-view.ts'

/** The defining property of consistent hashing. */
export const onlyItsShareMoves = monitor<Ring>({
  name: 'Only its share moves',
  says: 'A join gives keys to the newcomer alone, and a leave takes keys from the leaver alone: no key moves between two others.',
  source: 'Karger et al. 1997',
  on: ['noted'],
  watch(_memory, event, world) {
    if (event.type !== 'noted' || world.config.layout !== 'ring') return null
    if (event.note.type !== 'joined' && event.note.type !== 'left') return null
    const view = diskOf(world, event.process)?.view
    if (view === undefined) return null
    const mover = event.process
    const wasThere = event.note.type === 'left'
    const moved = allKeys(world).find((key) => changesElsewhere(world, view, key, mover, wasThere))
    if (moved === undefined) return null
    const text = `when ${who(mover)} ${wasThere ? 'left' : 'joined'}, ${moved} moved between two other servers`
    return { text, nodes: [mover] }
  },
})

/** Whether a key's owners change beyond swapping the joining or leaving server for one other. */
function changesElsewhere(
  world: World<Ring>,
  view: RingView,
  key: string,
  mover: ProcessId,
  wasThere: boolean,
): boolean {
  const member = view[mover]
  if (member === undefined) return false
  const owners = (status: 'normal' | 'left'): readonly ProcessId[] =>
    placement(world, { ...view, [mover]: { ...member, status } }, world.ids('server'), key, keyPlace(world.config, key))
      .owners
  const [before, after] = wasThere ? [owners('normal'), owners('left')] : [owners('left'), owners('normal')]
  const came = after.filter((id) => !before.includes(id))
  const went = before.filter((id) => !after.includes(id))
  return wasThere ? went.some((id) => id !== mover) : came.some((id) => id !== mover)
}
