import { memo } from 'react'
import { type Box, boxAround, overlaps } from '../../../../ui/stage/geometry.ts'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { KeyView } from '../../view-model/view-types.ts'
import { CIRCLE } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { setDraft } from '../draft.ts'
import { select, useSelection } from '../selection.ts'
import { boxOutside, type Geometry, placeOfKey, pointAt } from './geometry.ts'
import type { Moves } from './use-moves.ts'

/** Keys are labelled if there are at most this many. */
const MAX_NAMED = 28

interface KeyDotsProps {
  keys: readonly KeyView[]
  /** The servers' names, separated by spaces. */
  names: string
  byLetters: boolean
  marksDisputes: boolean
  /** Whether a moved key says from where to where. */
  namesMoves: boolean
  geometry: Geometry
  /** The followed key, which has a larger name of its own. */
  followed: string | null
  /** Areas that names keep clear of. */
  taken: readonly Box[]
  moves: Moves
}

/** Keys as dots on the band, in the colour of their first owner. A name that would touch something is left out. */
export const KeyDots = memo(function KeyDots(props: KeyDotsProps) {
  const { keys, names, byLetters, geometry, followed, moves, marksDisputes } = props
  const picked = useSelection(({ key }) => key)
  const servers = names.split(' ')
  const { ring, band, small } = geometry
  const size = small ? 14 : 18
  // The band of letters has no room for dots.
  const orbit = byLetters ? ring + band * 0.8 : ring
  const hasGlyph = geometry.isSimple && band > 24 && keys.length <= MAX_NAMED
  const labelOf = labelPlacer(props, orbit, size)
  return (
    <Marks className="ring-dots" label="Keys" ids={keys.map(({ key }) => key)}>
      {keys.map((one) => {
        const { key, owners, agreed, copies } = one
        const place = placeOfKey(one, byLetters)
        const at = pointAt(geometry, place, orbit)
        const label = labelOf(key, place)
        const fill = ownerColor(Math.max(0, servers.indexOf(owners[0] ?? '')))
        const isStranded = !copies.some((copy) => owners.includes(copy.server))
        const stays = moves.size > 0 && !moves.has(key)
        const r = band * (keys.length > MAX_NAMED ? 0.2 : hasGlyph ? 0.47 : 0.3)
        return (
          <Mark
            key={key}
            id={key}
            label={`key ${key}, owned by ${owners.join(', ')}${agreed ? '' : '; its replicas differ'}${isStranded ? '; no owner has it' : ''}`}
            at={at}
            className="ring-key"
            selected={key === picked}
            data={{ 'data-key': key, 'data-disputed': !agreed || undefined, 'data-stays': stays || undefined }}
            onPoint={(pointed) => select({ hovered: pointed ? key : null })}
            onPress={() => choose(key, key === picked)}
          >
            <circle r={Math.max(12, band / 2)} fill="transparent" />
            {moves.has(key) && <circle r={r + 4} fill="var(--panel)" stroke={fill} strokeWidth={3} />}
            {!agreed && marksDisputes && key !== followed && <circle className="ring-key-disputed" r={r + 4} />}
            {isStranded ? (
              <path className="ring-key-stranded" d={`M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`} />
            ) : (
              <circle className="ring-key-dot" r={r} style={{ fill }} />
            )}
            {hasGlyph && !isStranded && <KeyGlyph />}
            {label !== null && (
              <Name
                x={label.x + label.width / 2 - at.x}
                y={label.y + size - at.y}
                {...{ one, size }}
                fill={stays ? 'var(--dim)' : fill}
                from={props.namesMoves ? moves.get(key) : undefined}
              />
            )}
          </Mark>
        )
      })}
    </Marks>
  )
})

export const KeyGlyph = () => <path className="ring-glyph" d="M-1 0a3.6 3.6 0 1 0 0 .1M-1 0h9.5v4M5 0v3" />

/** Gives each name the first free place beside its key. */
function labelPlacer(
  { keys, geometry, followed, taken, moves, namesMoves }: KeyDotsProps,
  orbit: number,
  size: number,
) {
  const { band, server, seats } = geometry
  const used = [...taken, ...Array.from(seats.values(), (seat) => boxAround(seat, server * 0.85, server * 0.85))]
  return (key: string, place: number): Box | null => {
    if (keys.length > MAX_NAMED || key === followed) return null
    const [letters, lines] = namesMoves && moves.has(key) ? [Math.max(8, key.length), 2] : [key.length, 1]
    const boxAt = (where: number, radius: number) =>
      boxOutside(geometry, where, radius, letters * size * 0.56 + 2, size * 1.25 * lines)
    const out = orbit + band / 2 + 7
    // Seen from the opposite place, a negative radius puts the name inside the band.
    const inside = moves.has(key) ? [boxAt(place + CIRCLE / 2, band / 2 + 4 - orbit)] : []
    const box = [boxAt(place, out), boxAt(place, out + size * 0.6), boxAt(place - CIRCLE * 0.012, out), ...inside].find(
      (one) => !used.some((other) => overlaps(one, other)),
    )
    if (box !== undefined) used.push(box)
    return box ?? null
  }
}

function Name(props: { one: KeyView; from: string | undefined; x: number; y: number; fill: string; size: number }) {
  const { one, from, x, y, fill, size } = props
  return (
    <text className="mid ring-halo" x={x} y={y} style={{ fill, fontSize: size }}>
      {one.key}
      {from !== undefined && (
        <tspan x={x} dy={size * 1.2} fill="var(--ink)" fontWeight={720}>
          {from} → {one.owners[0]}
        </tspan>
      )}
    </text>
  )
}

/** The stage follows the chosen key, and the dock reads and writes it. */
function choose(key: string, isChosen: boolean): void {
  select({ key: isChosen ? null : key })
  if (!isChosen) setDraft({ key })
}
