import { who } from '../../../../kit/index.ts'
import { type LabProps, Tag } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import type { RaftLayout } from '../stage/layout.ts'

/** Each server's schema version, and what it gets wrong in the next message if the run is slow enough to read that. */
export function VersionMarks(props: LabProps<RaftView> & { layout: Pick<RaftLayout, 'spots' | 'sizes'> }) {
  const { view, playing, speed = 0, layout } = props
  const r = layout.sizes.size / 2
  const corner = `translate(${r * 0.8 + 6} ${-r * 0.7})`
  const isSlow = !playing || speed <= 0.05
  return view.versions.map(({ id, number, trouble }) => {
    const spot = layout.spots.get(id)
    if (spot === undefined) return null
    return (
      <g key={id} transform={`translate(${spot.x} ${spot.y})`} pointerEvents="none">
        <g transform={corner} role="img" aria-label={`${who(id)} runs version ${number}`}>
          <VersionBadge number={number} />
        </g>
        {isSlow && trouble !== null && r >= 36 && (
          <Tag text={trouble} y={r - 2} color="var(--bad)" ink="var(--bad-ink)" />
        )}
      </g>
    )
  })
}

/** Outlined for the first version, filled for later ones. */
export function VersionBadge({ number }: { number: number }) {
  const look = number === 1 ? { hollow: true } : { ink: 'var(--panel)' }
  return <Tag text={`v${number}`} width={32} color="var(--ink)" {...look} />
}
