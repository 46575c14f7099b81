import { memo } from 'react'
import { type Box, boxAround, overlaps } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { KeyView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { setDraft } from '../draft.ts'
import { select, useSelection } from '../selection.ts'
import { boxOutside, type Geometry, placeOfKey, pointAt } from './geometry.ts'

/** Keys are labelled if there are at most this many. */
const MAX_NAMED = 28

interface KeyDotsProps {
  keys: readonly KeyView[]
  /** The servers' names, separated by spaces. */
  names: string
  byLetters: boolean
  geometry: Geometry
  /** The followed key, which has a larger name of its own. */
  followed: string | null
  /** Areas that names keep clear of. */
  taken: readonly Box[]
}

/** Keys as dots on the band, in the colour of their first owner. A name that would touch something is left out. */
export const KeyDots = memo(function KeyDots({ keys, names, byLetters, geometry, followed, taken }: KeyDotsProps) {
  const picked = useSelection(({ key }) => key)
  const servers = names.split(' ')
  const { ring, band, small, server, seats } = geometry
  const size = small ? 14 : 17
  // The band of letters has no room for dots.
  const orbit = byLetters ? ring + band * 0.8 : ring
  const used = [...taken, ...Array.from(seats.values(), (seat) => boxAround(seat, server * 0.85, server * 0.85))]
  const labelOf = (key: string, place: number): Box | null => {
    if (keys.length > MAX_NAMED || key === followed) return null
    const box = boxOutside(geometry, place, orbit + band / 2 + 4, key.length * size * 0.56 + 2, size * 1.25)
    if (used.some((other) => overlaps(box, other))) return null
    used.push(box)
    return box
  }
  return (
    <Marks className="ring-dots" label="Keys" ids={keys.map(({ key }) => key)}>
      {keys.map((one) => {
        const { key, owners, agreed, copies } = one
        const place = placeOfKey(one, byLetters)
        const at = pointAt(geometry, place, orbit)
        const label = labelOf(key, place)
        const fill = ownerColor(Math.max(0, servers.indexOf(owners[0] ?? '')))
        const isStranded = !copies.some((copy) => owners.includes(copy.server))
        const r = band * (keys.length > MAX_NAMED ? 0.2 : 0.26)
        return (
          <Mark
            key={key}
            id={key}
            label={`key ${key}, owned by ${owners.join(', ')}${agreed ? '' : '; its replicas differ'}${isStranded ? '; no owner has it' : ''}`}
            at={at}
            className="ring-key"
            selected={key === picked}
            data={{ 'data-key': key, 'data-disputed': !agreed || undefined }}
            onPoint={(pointed) => select({ hovered: pointed ? key : null })}
            onPress={() => choose(key, key === picked)}
          >
            <circle r={Math.max(12, band / 2)} fill="transparent" />
            {!agreed && key !== followed && <circle className="ring-key-disputed" r={r + 4} />}
            {isStranded ? (
              <path className="ring-key-stranded" d={`M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`} />
            ) : (
              <circle className="ring-key-dot" r={r} style={{ fill }} />
            )}
            {label !== null && (
              <text
                className="mid ring-halo"
                x={label.x + label.width / 2 - at.x}
                y={label.y + size - at.y}
                style={{ fill, fontSize: size }}
              >
                {key}
              </text>
            )}
          </Mark>
        )
      })}
    </Marks>
  )
})

/** The stage follows the chosen key, and the dock reads and writes it. */
function choose(key: string, isChosen: boolean): void {
  select({ key: isChosen ? null : key })
  if (!isChosen) setDraft({ key })
}
