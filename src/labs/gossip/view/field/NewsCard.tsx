import { bisectRight, range } from 'd3'
import { plural } from '../../../../kit/index.ts'
import { type Box, Label, memoByValue, middleOf } from '../../../../ui/index.ts'
import type { Cost, GossipView, RumourView } from '../../view-model/view-types.ts'
import { countText, cutRoundsOf, lastRoundOf, roundsIn } from '../../view-model/words.ts'
import { rumourColour } from '../subject.ts'
import type { FieldLayout } from './field-layout.ts'

/** How many know the newest news, after each round, and what that has cost. */
export function NewsCard({ view, layout }: { view: GossipView; layout: FieldLayout }) {
  const { rumours, servers, settings } = view
  const [rumour] = rumours
  const { isTall, narrow } = layout
  const card = rumour || narrow ? layout.card : { ...layout.card, height: 96 }
  const running = servers.filter(({ status }) => status !== 'down').length
  const [known, of] = rumour ? [rumour.at.length, rumour.of] : [running, servers.length]
  const says = rumour ? `know “${rumour.text}”` : 'servers are running'
  const color = `var(${rumour ? rumourColour(rumour) : '--ink'})`
  if (card.height < 40) return <OneLine {...{ card, color }} text={`${countText(known)} of ${countText(of)} ${says}`} />
  const [x, width] = [card.x + 12, narrow ? card.width * 0.42 : card.width - 24]
  const line = { anchor: 'start', x, width, size: 14 } as const
  const rounds = rumour && lastRoundOf(rumour, settings.pace)
  const cuts = rumour ? cutRoundsOf(view, rumour) : []
  const lower = narrow ? { x: card.x + card.width * 0.48, width: card.width * 0.5 } : {}
  const bottom = card.y + card.height - (narrow ? 20 : 18)
  return (
    <g className="gossip-card gossip-tally" style={{ color }}>
      <rect {...card} rx={14} />
      <text className="name" x={x} y={card.y + (narrow ? 31 : 38)} style={{ fontSize: of < 1000 ? 18 : 15 }}>
        <tspan className="gossip-count" style={{ fontSize: of < 1000 && !narrow ? 34 : 26 }}>
          {countText(known)}
        </tspan>{' '}
        of {countText(of)}
      </text>
      <Label {...line} y={card.y + (narrow ? 49 : 57)} text={says} size={15} />
      {rumour && isTall && (
        <Bars
          steps={stepsOf(rumour, (rumour.pace ?? settings.pace).round)}
          {...{ of, cuts }}
          box={{ x, y: card.y + 74, width, height: card.height - 74 - 52 }}
        />
      )}
      {rounds !== undefined && (
        <Label {...line} {...lower} y={bottom - 21} text={roundsText(rounds, roundsIn(cuts))} weight={640} />
      )}
      <Label {...line} {...lower} y={bottom} text={rumour ? costText(view.cost) : 'No news yet'} className="note" />
    </g>
  )
}

const roundsText = (rounds: number, cut: number): string[] => [
  ...(cut > 0 ? [`${plural(rounds, 'round')}, ${cut} while cut`, `${plural(rounds, 'round')}, ${cut} cut`] : []),
  rounds === 0 ? 'in round 0' : `after ${plural(rounds, 'round')}`,
]

const costText = ({ sent, lost }: Cost): string[] => [
  ...(lost > 0
    ? [`${countText(sent)} messages, ${countText(lost)} lost`, `${countText(sent)} sent, ${countText(lost)} lost`]
    : [`${countText(sent)} ${sent === 1 ? 'message' : 'messages'} sent`]),
  `${countText(sent)} sent`,
]

const OneLine = ({ card, color, text }: { card: Box; color: string; text: string }) => (
  <g className="gossip-card gossip-tally">
    <rect {...card} rx={14} />
    <Label {...{ text, color }} {...middleOf(card)} width={card.width - 16} weight={700} />
  </g>
)

type Step = readonly [round: number, known: number]

const MOST_BARS = 7

/** How many knew after each round. Of many rounds it takes evenly spaced ones, so that a stall looks like one. */
function stepsOf({ at, begunAt }: RumourView, length: number): Step[] {
  const last = Math.ceil(((at.at(-1) ?? begunAt) - begunAt) / length)
  const stride = Math.max(1, Math.ceil(last / (MOST_BARS - 1)))
  return range(0, last + stride, stride).map((round) => [round, bisectRight(at, begunAt + round * length)])
}

const Bars = memoByValue(function Bars(props: { steps: readonly Step[]; of: number; cuts: number[][]; box: Box }) {
  const { steps, of, cuts, box } = props
  const [pitch, tall] = [box.width / Math.max(5, steps.length), box.height - 19]
  const xOf = (round: number) => box.x + pitch * (round / (steps[1]?.[0] ?? 1) + 0.5)
  return (
    <g role="img" aria-label={steps.map(([round, known]) => `${known} after round ${round}`).join(', ')}>
      {cuts.map(([from = 0, until = 0]) => (
        <path
          key={from}
          className="gossip-while-cut"
          d={`M${xOf(from)} ${box.y}H${xOf(until)}v${tall}H${xOf(from)}Z`}
        />
      ))}
      <path className="gossip-everyone" d={`M${box.x} ${box.y}h${box.width}`} />
      {steps.map(([round, known], i) => {
        const [x, height] = [box.x + i * pitch, Math.max(3, (tall * known) / of)]
        return (
          <g key={round}>
            <rect x={x + 2} y={box.y + tall - height} width={pitch - 4} height={height} rx={3} fill="currentColor" />
            <Label
              text={(steps.at(-1)?.[0] ?? 0) > 99 && i % 2 === 1 ? '' : `${round}`}
              x={x + pitch / 2}
              y={box.y + tall + 11}
              size={14}
              className="note"
            />
          </g>
        )
      })}
    </g>
  )
})
