import type { ProcessId } from '../../../kit/index.ts'
import { hueColor } from '../../../ui/index.ts'
import { MANAGER } from '../protocol/config.ts'
import { idOf } from '../protocol/ids.ts'
import { hueOf } from '../view-model/hue.ts'

/** The theme has seven hues, so higher ids get mixtures of two. */
export const colorOfId = (id: number): string =>
  id <= 7 ? hueColor(hueOf(id)) : `color-mix(in oklch, ${hueColor(hueOf(id))}, ${hueColor(hueOf(id + 2))})`

export const colorOf = (process: ProcessId): string => (process === MANAGER ? 'var(--gold)' : colorOfId(idOf(process)))

/** The crown and the token look the same in both themes. */
export const GOLD = '#f0b429'

/** Answers and announcements are outlined, and questions are filled. */
export const isHollow = (type: string): boolean => ['Elected', 'Ok', 'Reply', 'Grant'].includes(type)

export type ChipLook = 'filled' | 'hollow' | 'missing'

/** The paint of a tag, a disc or a block, for a `Plate`. `missing` is an empty place. */
export function chip(look: ChipLook, color: string) {
  if (look === 'missing')
    return {
      size: 14,
      fill: 'none',
      stroke: 'var(--dim)',
      strokeWidth: 1.25,
      dashed: true,
      weight: 400,
      color: 'var(--dim)',
    }
  const outline = { size: 14, stroke: color, strokeWidth: 1.75, color }
  return look === 'filled' ? { ...outline, fill: color, color: 'var(--on-strong)' } : outline
}
