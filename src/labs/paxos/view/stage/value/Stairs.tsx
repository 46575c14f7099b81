import { sum } from 'd3'
import { hueColor, hueInk } from '../../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../../ui/motion/Appear.tsx'
import { wordsWidth } from '../../../../../ui/stage/figures/Bubble.tsx'
import { Mark, Marks } from '../../../../../ui/stage/Mark.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import type { ValueView } from '../../../view-model/view-types.ts'
import { columnX, fit, fits, type Frame } from '../frame.ts'
import { Ribbon } from '../Ribbon.tsx'
import { RowHeadings } from '../RowHeadings.tsx'
import { Slab } from '../Slab.tsx'
import type { Round, Token } from './rounds.ts'

interface StairsProps {
  frame: Frame
  rounds: readonly Round[]
  /** Must be stable. */
  onPick(id: string): void
}

/** A marble step for each round. What a server has put on its disk lies on the step below it. */
export const Stairs = memoByValue(function Stairs({ frame, rounds, onPick }: StairsProps) {
  const { groundY, bottomY, width, margin, isTight } = frame
  const pitches = pitchesOf(frame, rounds)
  const top = groundY + (bottomY - groundY - sum(pitches)) * 0.35
  const edge = isTight ? 4 : 7
  return (
    <Marks label="Ballots" ids={rounds.map(({ id }) => id)}>
      <Presence>
        {rounds.map((round, i) => {
          const pitch = pitches[i] ?? 0
          const face = pitch - 2 * edge
          return (
            <Appear key={round.id} x={width / 2} y={top + sum(pitches.slice(0, i)) + face / 2}>
              <g transform={`translate(${-width / 2} 0)`} data-row={round.id} data-state={round.state}>
                <Mark id={round.id} label={round.label} onPress={() => onPick(round.id)}>
                  <Slab x={margin} y={-face / 2} width={width - 2 * margin} height={face} edge={edge} />
                  <RowHeadings
                    frame={frame}
                    pitch={pitch}
                    title={round.title}
                    note={round.note}
                    verdict={round.verdict}
                    count={round.count}
                  />
                  <Tokens frame={frame} round={round} pitch={pitch} />
                </Mark>
              </g>
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
})

const LOW = 50

/** Where an arrow joins two rounds, the others make room for it. */
function pitchesOf({ groundY, bottomY, isTight }: Frame, rounds: readonly Round[]): number[] {
  const height = bottomY - groundY
  const joined = isTight ? -1 : rounds.findIndex(({ witness }) => witness !== null)
  if (joined < 0) return rounds.map(() => Math.min(184, height / rounds.length))
  const tall = Math.min(184, (height - (rounds.length - 2) * LOW) / 2)
  return rounds.map((_, i) => (i === joined || i === joined - 1 ? tall : LOW))
}

interface RowProps {
  frame: Frame
  round: Round
  pitch: number
}

function Tokens({ frame, round, pitch }: RowProps) {
  const { tokens, value, quorum, witness } = round
  const { isNarrow, isTight, step, font } = frame
  const height = Math.min(88, isNarrow ? pitch - 42 : isTight ? pitch - 18 : pitch * 0.5)
  const width = Math.min(180, step - (step >= 200 ? 84 : step > 100 ? 22 : 5))
  const hue = quorum?.of === 'votes' ? (value?.hue ?? null) : null
  return (
    <g transform={`translate(0 ${isNarrow ? 11 : 0})`}>
      {quorum !== null && <Ribbon {...{ frame, hue, width, height }} columns={quorum.columns} name={quorum.name} />}
      <Presence>
        {tokens.map((token, i) => (
          // A token is identified by its column.
          // oxlint-disable-next-line react/no-array-index-key
          <Appear key={`${i} ${token.kind}`} x={columnX(frame, i)} y={0}>
            <TokenMark {...{ token, value, width, height }} fontSize={width < 176 ? font.small : font.normal} />
          </Appear>
        ))}
      </Presence>
      {witness !== null && !isNarrow && pitch - height >= 36 && (
        <Witness
          x={columnX(frame, witness.column)}
          from={height / 2 - pitch}
          to={-height / 2}
          hue={value?.hue ?? null}
          text={witness.text}
        />
      )}
    </g>
  )
}

/** An arrow from a reported vote down to the round that had to adopt its value. */
function Witness({
  x,
  from,
  to,
  hue,
  text,
}: {
  x: number
  from: number
  to: number
  hue: number | null
  text: string
}) {
  const width = wordsWidth(text, 16, true) + 24
  const y = (from + to) / 2
  return (
    <g className="paxos-witness" transform={`translate(${x} 0)`} stroke={hueColor(hue)}>
      <path d={`M0 ${from}V${to - 4}m-8 -9l8 9 8 -9`} />
      <rect x={16} y={y - 14} width={width} height={28} rx={14} />
      <text className="title mid" x={16 + width / 2} y={y + 5.5} style={{ fontSize: 16 }}>
        {text}
      </text>
    </g>
  )
}

interface TokenProps {
  token: Token
  value: ValueView | null
  width: number
  height: number
  fontSize: number
}

/** A promise is a sealed note, and a vote a ballot card in the colour of its value. */
export function TokenMark({ token: { kind, tooltip }, value, width, height, fontSize }: TokenProps) {
  if (kind === 'open') return null
  const { text = '', hue = null } = value ?? {}
  const isVote = kind === 'voted'
  const hasIcon = kind !== 'shut' && (width >= 160 || (!isVote && !fits('promised', width - 6, fontSize)))
  const x = hasIcon && width >= 160 ? 18 : 0
  const texts = isVote ? [`voted ${text}`, text] : kind === 'shut' ? ['no vote', '–'] : ['promised', '']
  const fold = Math.min(14, height / 4)
  return (
    <g className="paxos-token" data-kind={kind}>
      <title>{tooltip}</title>
      {kind !== 'shut' && (
        <path
          className="paxos-paper"
          d={`M${-width / 2} ${-height / 2}h${width - fold}l${fold} ${fold}V${height / 2}H${-width / 2}z`}
          style={isVote ? { fill: hueColor(hue), stroke: hueColor(hue) } : undefined}
        />
      )}
      {hasIcon && (
        <g transform={`translate(${x === 0 ? 0 : 26 - width / 2} 0) scale(${Math.min(1, height / 40)})`}>
          {isVote ? (
            <path className="paxos-tick" d="M-11 -11h22v22h-22zM-6 0l5 5 8 -10" stroke={hueInk(hue)} />
          ) : (
            <path
              className="paxos-seal"
              d="M-7 4l-3 13 6 -3 4 4 4 -4 6 3 -3 -13a11 11 0 1 0 -14 0zM0 -9a5 5 0 1 1 -.1 0"
            />
          )}
        </g>
      )}
      <text
        className={kind === 'shut' ? 'note mid' : 'title mid'}
        x={x}
        y={fontSize * 0.34}
        style={{ fontSize, fill: isVote ? hueInk(hue) : undefined }}
      >
        {fit(texts, width - 2 * x - 6, fontSize)}
      </text>
    </g>
  )
}
