import { who } from '../../../../kit/index.ts'
import { Label, type LabProps, textWidth } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import type { RaftLayout } from '../stage/layout.ts'

/** Each server's schema version, and what it gets wrong in the next message if the run is slow enough to read that. */
export function VersionMarks(props: LabProps<RaftView> & { layout: Pick<RaftLayout, 'spots' | 'sizes'> }) {
  const { view, playing, speed = 0, layout } = props
  const [r, isSlow] = [layout.sizes.size / 2, !playing || speed <= 0.05]
  return view.versions.map(({ id, number, trouble }) => {
    const spot = layout.spots.get(id)
    if (spot === undefined) return null
    const half = textWidth(trouble ?? '', 14) / 2 + 8
    return (
      <g key={id} transform={`translate(${spot.x} ${spot.y})`} pointerEvents="none">
        <g
          transform={`translate(${r * 0.8 + 6} ${-r * 0.7})`}
          role="img"
          aria-label={`${who(id)} runs version ${number}`}
        >
          <VersionBadge number={number} />
        </g>
        {isSlow && trouble !== null && r >= 36 && (
          <g transform={`translate(0 ${r - 2})`}>
            <rect x={-half} y={-11} width={2 * half} height={22} rx={11} fill="var(--bad)" />
            <Label text={trouble} size={14} weight={600} color="var(--bad-ink)" />
          </g>
        )}
      </g>
    )
  })
}

/** Outlined for the first version, filled for later ones. */
export function VersionBadge({ number }: { number: number }) {
  const [fill, ink] = number > 1 ? ['var(--ink)', 'var(--panel)'] : ['var(--panel)', 'var(--ink)']
  return (
    <>
      <rect x={-16} y={-12} width={32} height={24} rx={7} fill={fill} stroke="var(--ink)" />
      <Label text={`v${number}`} size={14} weight={650} color={ink} />
    </>
  )
}
