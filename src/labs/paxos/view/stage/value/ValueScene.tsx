import { hueColor, hueInk } from '../../../../../ui/hue.ts'
import { Move } from '../../../../../ui/motion/Move.tsx'
import { memoByValue } from '../../../../../ui/stage/memo-by-value.ts'
import type { ValueView } from '../../../view-model/view-types.ts'
import { Assembly, Petitioner, type SceneProps } from '../Assembly.tsx'
import { fit, type Frame } from '../frame.ts'
import { clothPath } from '../Legislator.tsx'
import { roundsOf } from './rounds.ts'
import { poseOf, speechOf } from './speech.ts'
import { Stairs } from './Stairs.tsx'

/** Single-decree Paxos: the servers choose the colour of a flag, and each round gets a step of the stairs. */
export function ValueScene({ view, world, frame, isFast, picked, onPick }: SceneProps) {
  const { servers, ballots, chosen } = view
  const pick = ballots.find(({ ballot }) => ballot === picked)
  const pitch = frame.isNarrow ? 66 : frame.isTight ? 44 : 70
  const most = Math.max(2, Math.min(4, Math.floor((frame.bottomY - frame.groundY) / pitch)))
  const isKnown = servers.some(({ learned }) => learned !== null)
  return (
    <>
      {!frame.isNarrow && <Flagpole frame={frame} chosen={chosen} isKnown={isKnown} />}
      <Petitioner view={view} frame={frame} />
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map((server, i) => poseOf(view, server, i, pick))}
        speeches={!isFast && servers.map((server, i) => speechOf(view, server, i, pick))}
      />
      <Stairs frame={frame} rounds={roundsOf(view, pick ?? ballots[0], most)} onPick={onPick} />
    </>
  )
}

/** The flag goes up when a value is chosen, whether any server knows it or not. */
const Flagpole = memoByValue(function Flagpole(props: { frame: Frame; chosen: ValueView | null; isKnown: boolean }) {
  const { frame, chosen, isKnown } = props
  const { side, footY, font, margin, isTight } = frame
  const width = Math.min(160, side - margin - 48)
  const height = width * 0.6
  const top = isTight ? 14 : 30
  const x = frame.width - margin - width - 6
  const note = chosen === null ? 'not chosen yet' : isKnown ? 'the servers know it' : 'no server knows yet'
  return (
    <g
      role="img"
      aria-label={chosen === null ? 'No value is chosen' : `${chosen.text} is chosen`}
      transform={`translate(${x} 0)`}
    >
      <path className="paxos-pole" d={`M0 ${footY}V${top - 6}m-14 ${footY - top + 6}h28`} />
      <circle cy={top - 8} r={6} fill="var(--term-5)" />
      <Move x={3} y={chosen === null ? top + 26 : top + 4}>
        <path
          className="paxos-flag"
          d={clothPath(width, height)}
          style={chosen ? { fill: hueColor(chosen.hue), stroke: 'none' } : undefined}
        />
        <text
          className="name mid"
          x={width / 2}
          y={height / 2 + font.large * 0.4}
          style={{ fontSize: font.large + 4, fill: chosen ? hueInk(chosen.hue) : 'var(--dim)' }}
        >
          {fit(chosen?.text ?? '?', width - 8, font.large + 4)}
        </text>
      </Move>
      <text
        className="title mid"
        x={Math.min(width / 2 - 8, width - 64)}
        y={footY + 28}
        style={{ fontSize: font.normal }}
      >
        The result
      </text>
      <text
        className="note mid"
        x={Math.min(width / 2 - 8, width - 64)}
        y={footY + 31 + font.small}
        style={{ fontSize: font.small }}
      >
        {!isTight && note}
      </text>
    </g>
  )
})
