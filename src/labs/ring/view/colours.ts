import { hueColor } from '../../../ui/index.ts'
import { ownerHue } from '../view-model/owner-hue.ts'

/** After seven servers the hues repeat, first paler and then darker. Beyond that, only names tell servers apart. */
const HUES = 7

/** The colour of the server with this index. */
export function ownerColor(index: number): string {
  const hue = hueColor(ownerHue(index))
  const round = Math.floor(index / HUES) % 3
  if (round === 0) return hue
  return `color-mix(in srgb, ${hue} 62%, ${round === 1 ? 'var(--panel)' : 'var(--ink)'})`
}

/** The colours of reads and writes belong to the messages, so the shards have the others. */
const SHARD_COLORS = ['teal', 'orange', 'violet', 'green', 'gold']
export const shardColor = (index: number): string => `var(--${SHARD_COLORS[index % SHARD_COLORS.length]})`
