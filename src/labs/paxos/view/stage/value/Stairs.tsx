import { Appear, Label, Mark, Marks, memoByValue, Presence, type Size, useShows } from '../../../../../ui/index.ts'

import { columnX, fits, type Frame } from '../frame.ts'
import { RowHeadings } from '../RowHeadings.tsx'
import { Cat } from '../scenery/Cat.tsx'
import { Steps } from '../scenery/Terrace.tsx'
import { Barrier, Scroll, Spotlight, Vase } from '../Tokens.tsx'
import { Garland } from './Garland.tsx'
import type { Round, Token } from './rounds.ts'

interface StairsProps {
  frame: Frame
  rounds: readonly Round[]
  /** Must be stable. */
  onPick(id: string): void
}

/** A marble step for each round. What a server has put on its disk stands on the step below it. */
export const Stairs = memoByValue(function Stairs({ frame, rounds, onPick }: StairsProps) {
  const { groundY, width, height, step, style } = frame
  const namesBallots = useShows('ballots', false)
  const count = Math.max(2, rounds.length)
  const pitch = (height - groundY - frame.margin * 0.5) / count
  const tread = pitch * 0.24
  const size = { width: step * style.tokenShare, height: Math.min(150, pitch * 0.76 - style.headingHeight) }
  const floor = pitch - tread * 0.36
  return (
    <Marks label="Ballots" ids={rounds.map(({ id }) => id)}>
      <Steps {...{ frame, count, pitch, tread }} />
      {rounds.length < 2 && !frame.isTight && <Cat x={width * 0.62} y={groundY + pitch + floor} />}
      {rounds.map(
        (round, i) =>
          round.witness !== null && (
            <g key={round.id} transform={`translate(0 ${groundY + i * pitch + floor})`}>
              <Witness {...{ frame, round, size }} top={-floor - pitch + 9} />
            </g>
          ),
      )}
      <Presence>
        {rounds.map((round, i) => (
          <Appear key={round.id} x={width / 2} y={groundY + i * pitch + floor}>
            <g transform={`translate(${-width / 2} 0)`} data-row={round.id} data-state={round.state}>
              <Mark id={round.id} label={round.label} onPress={() => onPick(round.id)}>
                <rect y={-floor} width={width} height={pitch} fill="transparent" />
                <g transform={`translate(0 ${(style.headingHeight * 0.9 || (pitch - tread) * 0.57) - floor})`}>
                  <RowHeadings
                    {...{ frame, pitch }}
                    title={namesBallots ? `Ballot ${round.id}` : round.title}
                    verdict={round.verdict}
                    count={round.count}
                    joinsCount={round.state !== 'danger'}
                  />
                </g>
                <Tokens {...{ frame, round, size }} />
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
  size: Size
}

function Tokens({ frame, round, size }: RowProps) {
  const { tokens, value, quorum, state } = round
  return (
    <>
      {quorum !== null && (
        <Garland {...{ frame }} {...quorum} width={breadthOf(size)} height={size.height} state={state} />
      )}
      <Presence>
        {[...tokens.entries()].map(([i, token]) => (
          <Appear key={`${i} ${token.kind}`} x={columnX(frame, i)} y={0}>
            <TokenMark {...{ token, value }} {...size} />
          </Appear>
        ))}
      </Presence>
    </>
  )
}

/** The width of the widest token. */
const breadthOf = ({ width, height }: Size): number => Math.min(width, Math.max(height * 1.36, 80))

/** Light from a reported vote down to the round that had to adopt it. */
function Witness({ frame, round: { witness, tokens }, size, top }: RowProps & { top: number }) {
  const { column = 0, text = '' } = witness ?? {}
  const way = [-1, 1].find((one) => ['open', 'shut'].includes(tokens[column + one]?.kind ?? ''))
  const half = Math.min(frame.step / 2, breadthOf(size) / 2 + 12)
  const words = { text, lines: 2, y: -size.height * 0.52, size: frame.font.normal, weight: 700 }
  if (way === undefined) return null
  return (
    <g className="paxos-late" transform={`translate(${columnX(frame, column)} 0)`} pointerEvents="none">
      <Spotlight x={-half} y={top} width={2 * half} height={6 - top} />
      {frame.step - half > 100 && <Label {...words} x={way * (half + 12)} anchor={way < 0 ? 'end' : 'start'} />}
    </g>
  )
}

interface TokenProps extends Size, Pick<Round, 'value'> {
  token: Token
}

function TokenMark({ token: { kind, report, isUnderWay, tooltip }, value, ...size }: TokenProps) {
  const { text = '', hue = null } = value ?? {}
  const vase = { ...size, height: size.height * 0.93 }
  const room = Math.min(size.width - 10, Math.min(size.width, Math.max(size.height * 1.36, 96)) * 0.85)
  const lines = size.height < 50 ? undefined : report.find((both) => both.every((line) => fits(line, room, 14)))
  const words = lines ? { heading: 'Promise', verb: lines[0], text: lines[1] } : { text: 'promise' }
  return (
    <g className="paxos-token" data-kind={kind}>
      <title>{tooltip}</title>
      {kind === 'voted' && <Vase {...vase} {...{ hue, text }} verb="voted" />}
      {kind === 'awaited' && <Vase {...vase} hue={hue} text={`${text}?`} isOutline />}
      {kind === 'promised' && (
        <Scroll {...size} {...words} height={size.height * 0.92} hue={null} isOutline={isUnderWay} />
      )}
      {kind === 'shut' && <Barrier {...size} />}
    </g>
  )
}
