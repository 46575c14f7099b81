import { type Box, Card, Label, middleOf, useIsFreePlay } from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { BATCH, SPEED } from './rows.ts'

export function Sum({ view: { followed, lambda, line, machines }, box }: { view: FlowView; box: Box }) {
  const { word, count, truth } = followed
  const isOpen = count < truth && line?.isOpen !== false && lambda.batch === lambda.batchTruth
  const counted = Math.max(lambda.sent, lambda.batchLines)
  const isFreePlay = useIsFreePlay()
  const isMute = isFreePlay && machines.some(({ id, status }) => id === 's1' && status !== 'up')
  const verdict =
    count === truth
      ? lambda.appended > counted
        ? [`✓ right up to line ${counted}`, `✓ to line ${counted}`]
        : '✓ right'
      : isOpen
        ? isFreePlay
          ? 'not complete yet'
          : 'still counting'
        : `⚠\uFE0E too ${count > truth ? 'high' : 'low'}: it is ${truth}`
  const { x, y } = middleOf(box)
  const step = Math.min(44, box.height * 0.31)
  return (
    <g data-word={word}>
      <Card {...box} rx={12} />
      <Label
        text={[`Answer for “${word}”`, `“${word}”`]}
        x={x}
        y={y - step}
        size={box.height > 90 ? 20 : 14}
        width={box.width - 12}
        weight={640}
      />
      <text
        className="mid"
        x={x}
        y={y}
        dy="0.35em"
        fontWeight={700}
        style={{ fontSize: Math.min(36, box.height * 0.3, box.width / (3.2 + 1.8 * `${count}`.length)) }}
      >
        {isMute ? (
          '?'
        ) : (
          <>
            <tspan fill={BATCH}>{lambda.batch}</tspan> + <tspan fill={SPEED}>{count - lambda.batch}</tspan> = {count}
          </>
        )}
      </text>
      <Label
        text={isMute ? ['no store, no answer', 'no answer'] : verdict}
        x={x}
        y={y + step}
        size={box.height > 90 ? 18 : 14}
        width={box.width - 12}
        weight={700}
        color={isMute ? 'var(--bad)' : count === truth ? 'var(--ok)' : isOpen ? 'var(--dim)' : 'var(--warn)'}
      />
    </g>
  )
}
