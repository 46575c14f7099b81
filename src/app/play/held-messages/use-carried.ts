import { type RefObject } from 'react'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, MessageId } from '../../../kernel/types.ts'
import { type Point } from '../../../ui/stage/geometry.ts'
import { useDrag } from '../../../ui/stage/use-drag.ts'
import { onMessage, putBefore, type Tray } from './trays.ts'

/** The dragged message, its offset and its drop target. */
export interface Dragged {
  id: MessageId
  receiver: string
  dx: number
  dy: number
  target: Target | null
}

export type Target = { type: 'deliver' } | { type: 'drop' } | { type: 'before'; id: MessageId | null }

/**
 * Drags a message. Releasing it on its receiver or tray header delivers it, on the bin drops it, and within its tray
 * reorders it. Escape cancels.
 */
export function useCarried(
  root: RefObject<HTMLElement | null>,
  trays: readonly Tray[],
  dispatch: (command: Command<LabTypes>) => void,
): Dragged | null {
  const drag = useDrag(root, {
    pick(target) {
      const id = target.closest<HTMLElement>('[data-chip]')?.dataset['chip']
      const tray = trays.find(({ waiting }) => waiting.some((one) => one.id === id))
      return id === undefined || tray === undefined ? null : { id, tray }
    },
    within: () => document.documentElement,
    onDrop({ subject: { id, tray }, to }) {
      const target = targetAt(to, tray, id)
      const command = target && commandOf(target, tray, id)
      if (command !== null) dispatch(command)
    },
  })
  if (drag === null) return null
  const {
    subject: { id, tray },
    from,
    to,
  } = drag
  return { id, receiver: tray.receiver, dx: to.x - from.x, dy: to.y - from.y, target: targetAt(to, tray, id) }
}

function commandOf(target: Target, tray: Tray, id: MessageId): Command<LabTypes> | null {
  if (target.type === 'drop') return onMessage(id, 'drop')
  if (target.type === 'deliver') return tray.closed === null ? onMessage(id, 'deliver') : null
  return putBefore(tray, id, target.id)
}

function targetAt(onPage: Point, { receiver, waiting }: Tray, id: MessageId): Target | null {
  const x = onPage.x - scrollX
  const y = onPage.y - scrollY
  for (const element of document.elementsFromPoint(x, y)) {
    if (element.closest('[data-held-bin]') !== null) return { type: 'drop' }
    const server = element.closest<SVGElement | HTMLElement>('[data-server], [data-held-door]')
    const name = server?.dataset['server'] ?? server?.dataset['heldDoor']
    if (name !== undefined) return name === receiver ? { type: 'deliver' } : null
    const other = element.closest<HTMLElement>('[data-held-place]')
    if (other === null || other.dataset['heldPlace'] === id) continue
    const place = waiting.findIndex((one) => one.id === other.dataset['heldPlace'])
    if (place < 0) return null
    const box = other.getBoundingClientRect()
    const next = y > box.top + box.height / 2 ? waiting[place + 1] : waiting[place]
    return { type: 'before', id: next?.id ?? null }
  }
  return null
}
