import { range } from 'd3'
import { hueColor, hueInk, hueSoft } from '../../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../../ui/motion/Appear.tsx'
import { Mark, Marks } from '../../../../../ui/stage/Mark.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import type { ValueView } from '../../../view-model/view-types.ts'
import { columnX, fit, fits, type Frame } from '../frame.ts'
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
  const count = Math.max(2, rounds.length)
  const pitch = Math.min(132, (bottomY - groundY) / count)
  const insetOf = (i: number) => margin + (isTight ? 0 : ((count - 1 - i) * 24) / (count - 1))
  // Shallow steps fill the room that no round needs yet.
  const steps = range(count).flatMap((i) => {
    const parts = i < rounds.length ? 1 : 3
    return range(parts).map((k) => ({
      y: (i + k / parts) * pitch,
      height: pitch / parts,
      inset: insetOf(i - (parts - 1 - k) / parts),
    }))
  })
  return (
    <Marks label="Ballots" ids={rounds.map(({ id }) => id)}>
      {steps.map(({ y, height, inset }) => (
        <g key={y} className="paxos-stair" transform={`translate(${inset} ${groundY + y})`}>
          <rect width={width - 2 * inset} height={height - 2} rx={10} />
          <rect width={width - 2 * inset} height={height - (isTight ? 6 : 11)} rx={10} />
        </g>
      ))}
      <Presence>
        {rounds.map((round, i) => (
          <Appear key={round.id} x={width / 2} y={groundY + (i + 0.5) * pitch - (isTight ? 3 : 6)}>
            <g transform={`translate(${-width / 2} 0)`} data-row={round.id} data-state={round.state}>
              <Mark id={round.id} label={round.label} onPress={() => onPick(round.id)}>
                <rect
                  className="paxos-row"
                  x={insetOf(i)}
                  y={6 - pitch / 2}
                  width={width - 2 * insetOf(i)}
                  height={pitch - 12}
                  rx={10}
                />
                <Headings frame={frame} round={round} pitch={pitch} />
                <Tokens frame={frame} round={round} pitch={pitch} />
              </Mark>
            </g>
          </Appear>
        ))}
      </Presence>
    </Marks>
  )
})

interface RowProps {
  frame: Frame
  round: Round
  pitch: number
}

function Headings({ frame: { isNarrow, isTight, margin, width, font, side }, round, pitch }: RowProps) {
  const x = margin + (isTight ? 10 : side >= 240 ? 48 : 34)
  const y = isNarrow ? 23 - pitch / 2 : -3
  const second = y + font.small + (isTight ? 1 : 8)
  const large = side >= 240 ? font.large : 17
  return (
    <>
      <text className="name" x={x} y={y} style={{ fontSize: large }}>
        {round.title}
      </text>
      <text className="paxos-verdict-mark name end" x={width - x} y={y} style={{ fontSize: large }}>
        {round.verdict}
      </text>
      {!isNarrow && (
        <>
          <text className="note" x={x} y={second} style={{ fontSize: font.small }}>
            {round.note}
          </text>
          <text className="note end" x={width - x} y={second} style={{ fontSize: font.small }}>
            {round.count}
          </text>
        </>
      )}
    </>
  )
}

/** A ribbon ties the votes together once they are a quorum. */
function Tokens({ frame, round: { tokens, value, state }, pitch }: RowProps) {
  const { isNarrow, step, font } = frame
  const height = Math.min(68, pitch - (isNarrow ? 38 : frame.isTight ? 14 : 30))
  const width = Math.min(176, step - (step > 100 ? 22 : 5))
  const voters = tokens.flatMap(({ kind }, i) => (kind === 'voted' ? columnX(frame, i) : []))
  return (
    <g transform={`translate(0 ${isNarrow ? 11 : 0})`}>
      {(state === 'chosen' || state === 'conflict') && (
        <path
          className="paxos-ribbon"
          d={`M${voters[0]} 0H${voters.at(-1)}`}
          stroke={hueColor(value?.hue ?? null)}
          strokeWidth={height * 0.3}
        />
      )}
      <Presence>
        {tokens.map((token, i) => (
          // A token is identified by its column.
          // oxlint-disable-next-line react/no-array-index-key
          <Appear key={`${i} ${token.kind}`} x={columnX(frame, i)} y={0}>
            <TokenMark {...{ token, value, width, height }} fontSize={width < 150 ? font.small : font.normal} />
          </Appear>
        ))}
      </Presence>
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
export function TokenMark({ token: { kind, reportedTo, tooltip }, value, width, height, fontSize }: TokenProps) {
  if (kind === 'open') return null
  const { text = '', hue = null } = value ?? {}
  const isVote = kind === 'voted'
  const hasIcon = kind !== 'shut' && (width >= 150 || (!isVote && !fits('promised', width - 6, fontSize)))
  const x = hasIcon && width >= 150 ? 19 : 0
  const texts = isVote ? [`voted ${text}`, text] : kind === 'shut' ? ['no vote', '–'] : ['promised', '']
  const fold = Math.min(14, height / 4)
  const hasNote = reportedTo !== null && height >= 54 && width >= 150
  const ink = isVote ? { fill: hueInk(hue) } : undefined
  return (
    <g className="paxos-token" data-kind={kind}>
      <title>{tooltip}</title>
      {reportedTo !== null && (
        <rect
          x={-width / 2 - 6}
          y={-height / 2 - 6}
          width={width + 12}
          height={height + 12}
          rx={9}
          fill={hueSoft(hue)}
          stroke={hueColor(hue)}
          strokeWidth={2}
        />
      )}
      {kind !== 'shut' && (
        <path
          className="paxos-paper"
          d={`M${-width / 2} ${-height / 2}h${width - fold}l${fold} ${fold}V${height / 2}H${-width / 2}z`}
          style={isVote ? { fill: hueColor(hue), stroke: hueColor(hue) } : undefined}
        />
      )}
      {hasIcon && (
        <g transform={`translate(${x === 0 ? 0 : 28 - width / 2} 0) scale(${Math.min(1, height / 40)})`}>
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
        y={hasNote ? -3 : fontSize * 0.34}
        style={{ fontSize, ...ink }}
      >
        {fit(texts, width - 2 * x - 6, fontSize)}
      </text>
      {hasNote && (
        <text className="mid" x={x} y={18} style={{ fontSize: 16, ...ink }}>
          told to {reportedTo}
        </text>
      )}
    </g>
  )
}
