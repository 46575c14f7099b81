import { plural } from '../../../../kit/index.ts'
import { Label, memoByValue, Tag } from '../../../../ui/index.ts'
import type { LogView } from '../../view-model/view-types.ts'
import { columnX, type Office } from './layout.ts'

/** The number of the view, and the votes of the latest view change, each above its sender. */
export const ViewRow = memoByValue(function ViewRow(
  props: Pick<LogView, 'view' | 'viewChange' | 'quorum'> & { office: Office },
) {
  const { office, view, viewChange: change, quorum } = props
  const { width, left, step, scale, narrow } = office
  const [y, wordsY] = narrow ? [48, 27] : [24 + 34 * scale, 24 + 34 * scale]
  const sign = (
    <Label
      text={`View ${view}`}
      x={narrow ? 12 : 30 * scale}
      y={wordsY}
      anchor="start"
      size={narrow ? 15 : 20}
      weight={700}
    />
  )
  if (change === null) return sign
  const hasBegun = change.view === view
  const score = hasBegun
    ? `✓ ${plural(change.received, 'vote')}`
    : `${change.primary} has ${change.received} of ${quorum}`
  return (
    <>
      {sign}
      <g role="img" aria-label={`Votes for view ${change.view} from ${change.voters.join(', ')}: ${score}`}>
        <path
          d={`M${left} ${y}H${width - left}`}
          strokeWidth={3 * scale}
          style={{ stroke: 'var(--scene-wood-shade)' }}
        />
        {change.voters.map((id) => (
          <Tag
            key={id}
            text={step > 150 ? `${id} for view ${change.view}` : step > 70 ? `view ${change.view}` : `${change.view}`}
            x={columnX(office, id)}
            y={y}
            size={14}
            color={hasBegun ? 'var(--dim)' : 'var(--ink)'}
            hollow
          />
        ))}
        <Label
          text={score}
          x={narrow ? width - 14 : width - left / 2}
          y={wordsY}
          anchor={narrow ? 'end' : 'middle'}
          size={14}
          weight={700}
          color={hasBegun ? 'var(--ok)' : 'var(--ink)'}
        />
      </g>
    </>
  )
})
