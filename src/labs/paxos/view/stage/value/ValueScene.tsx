import { memoByValue, Move, onDemand, StagePart, usePicture, useShows } from '../../../../../ui/index.ts'
import type { PaxosConfig } from '../../../protocol/config.ts'
import { winnersOf } from '../../../view-model/ballots.ts'
import type { ValueView } from '../../../view-model/view-types.ts'
import { Assembly, type SceneProps } from '../Assembly.tsx'
import { Petitioner, useIsSwapped } from '../Petitioner.tsx'
import { Cloth, Pole } from '../Flag.tsx'
import type { Frame } from '../frame.ts'
import { roundsOf, withoutPromises } from './rounds.ts'
import { poseOf, speechOf } from './speech.ts'
import { Stairs } from './Stairs.tsx'

const Properties = onDemand(async () => (await import('./Properties.tsx')).Properties)

/** Single-decree Paxos: the servers choose the colour of a flag, and each round gets a step of the stairs. */
export function ValueScene({ view, world, frame, isFast, picked, onPick }: SceneProps) {
  const { servers, ballots, chosen } = view
  const isSwapped = useIsSwapped(view, world, frame)
  const showsProperties = usePicture() === 'properties'
  const pick = ballots.find(({ ballot }) => ballot === picked)
  const most = Math.max(2, Math.min(4, Math.floor((frame.height - frame.groundY) / frame.leastPitch)))
  const hidesVotes = (world.config as PaxosConfig).mistakes.promiseWithoutVote
  const showsPromises = useShows('promises')
  const rival = winnersOf(view).find(({ text }) => text !== chosen?.text) ?? null
  const isKnown = rival !== null || servers.some(({ learned }) => learned !== null)
  const rounds = roundsOf(view, world.flights, pick ?? ballots[0], most, hidesVotes)
  return (
    <>
      {frame.style.hasFlag && !showsProperties && (
        <StagePart name="flag">
          <Flagpole {...{ frame, chosen, rival, isKnown }} isLeft={isSwapped} />
        </StagePart>
      )}
      <Petitioner view={view} world={world} frame={frame} />
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map((server) => poseOf(view, server, pick))}
        speeches={!isFast && servers.map((server, i) => speechOf(view, server, i, pick, hidesVotes))}
      />
      {showsProperties ? (
        <Properties {...{ view, frame }} />
      ) : (
        <Stairs frame={frame} rounds={showsPromises ? rounds : rounds.map(withoutPromises)} onPick={onPick} />
      )}
    </>
  )
}

/** The flag goes up when a server knows the chosen value. A second winner hangs below it. */
const Flagpole = memoByValue(function Flagpole(props: {
  frame: Frame
  chosen: ValueView | null
  rival: ValueView | null
  isKnown: boolean
  isLeft: boolean
}) {
  const { frame, chosen, rival, isKnown, isLeft } = props
  const { side, footY, font, margin, size } = frame
  const width = Math.min(size * 1.3, side - margin - 70)
  const height = rival === null ? width * 0.62 : Math.min(width * 0.62, (footY - margin - 50) / 2)
  const fontSize = Math.max(14, isKnown ? Math.min(font.large + 6, width / 4.4) : font.normal)
  const base = size * 0.13
  const winners = rival ? `${chosen?.text} and ${rival.text} are both` : `${chosen?.text ?? 'No value'} is`
  const x = isLeft ? side - width - 14 : frame.width - margin - width - 14
  const share = isKnown ? 1 : 0.42
  return (
    <g role="img" aria-label={`${winners} chosen`} transform={`translate(${x} 0)`}>
      <Pole top={margin + 6} foot={footY - base} thickness={size * 0.055} />
      <g transform={`translate(0 ${footY}) scale(${base / 10})`}>
        <ellipse rx={24} ry={2.6} fill="var(--scene-shade)" />
        <path d="M-18 0v-8h6v-7h24v7h6v8z" fill="var(--stone)" />
        <path d="M8 0v-8h-2v-7h6v7h6v8z" fill="var(--stone-shade)" />
      </g>
      <Move x={3} y={!isKnown ? footY - base * 2 - width * 0.26 : margin + 20}>
        <Cloth value={isKnown ? chosen : null} width={width * share} height={height * share} fontSize={fontSize} />
        {rival !== null && (
          <g transform={`translate(0 ${height + 8})`}>
            <Cloth value={rival} {...{ width, height, fontSize }} />
          </g>
        )}
      </Move>
    </g>
  )
})
