import type { Flying } from '../../../../kit/index.ts'
import { clamp, hueInk, type LabProps, type LookOf, Scene, useShows } from '../../../../ui/index.ts'
import type { ArmiesView, GeneralsView } from '../../view-model/view-types.ts'
import { describe, personOf } from '../../view-model/describe.ts'
import { Warrior } from '../figures/Warrior.tsx'
import { Army } from './Army.tsx'
import { Capture, Enemy } from './Enemy.tsx'
import { Landscape } from './Landscape.tsx'
import { Letters } from './Letters.tsx'
import { type ArmiesLayout, layOutArmies, roadBetween, type Terrain } from './terrain.ts'
import { useFollow } from './use-follow.ts'

const look: LookOf = ({ from, to, payload, hue }, layout) => {
  const { terrain } = layout as ArmiesLayout
  const route = roadBetween(terrain, from, to, 134 * terrain.size + 16) ?? undefined
  return { text: payload ?? undefined, ink: hueInk(hue), route }
}
const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 760, height: 350 })

/** Two armies on their hills. The enemy holds the valley that every messenger must cross. */
export function ArmiesStage(props: LabProps<GeneralsView> & { armies: ArmiesView }) {
  const { view, armies, world } = props
  const { words, spare, arrived, lost, captives, rows, dawn } = armies
  const decisions = ['A1', 'A2'].map((id) => personOf(view, id)?.decision)
  const isDawn = !decisions.includes('open')
  const isAlone = decisions.filter((one) => one === 'attack').length === 1 && isDawn
  const enemy = personOf(view, 'B')
  // A user who plays the enemy needs the risks beforehand, but in a challenge they are the solution.
  const hasRisks = useShows('risks', isDawn || (enemy === undefined && props.begin !== undefined))
  return (
    <Scene
      {...props}
      label="Two armies and the valley between them"
      className={`generals generals-armies ${isDawn ? '' : 'generals-night'}`}
      layout={layOutArmies}
      least={least}
      message={look}
      island="none"
      under={({ terrain }) => <Landscape terrain={terrain} dawn={dawn} isDawn={isDawn} />}
    >
      {({ terrain }) => (
        <>
          <Enemy terrain={terrain} status={enemy?.status ?? null} label={describe(view, 'B')} />
          {(['A1', 'A2'] as const).map((id) => {
            const { status = 'up', standing = '', decision } = personOf(view, id) ?? {}
            const label = describe(view, id)
            return (
              <Army key={id} {...{ terrain, id, label, status, standing, decision, words, spare, arrived, isAlone }} />
            )
          })}
          <Capture terrain={terrain} lost={lost} captives={captives} />
          {world.flights.slice(0, 16).map((flight) => (
            <Runner key={flight.id} terrain={terrain} flight={flight} />
          ))}
          <Letters {...{ terrain, rows, arrived, lost, hasRisks }} copies={armies.copies} />
        </>
      )}
    </Scene>
  )
}

/** The figure that carries a message. The pill above it is the message's own mark. */
function Runner({ terrain, flight }: { terrain: Terrain; flight: Flying }) {
  const { from, to, sentAt, arrivesAt, endsAt, hue } = flight
  const road = roadBetween(terrain, from, to, -4 * terrain.size)
  const figure = useFollow((now) => {
    if (road === null || now < sentAt || now >= endsAt) return 'scale(0)'
    const share = clamp((now - sentAt) / Math.max(1, arrivesAt - sentAt), 0, 1)
    const { x, y } = road(share)
    const way = Math.sign(road(1).x - road(0).x)
    const hop = 5 * Math.abs(Math.sin(share * 8 * Math.PI))
    return `translate(${x.toFixed(1)} ${(y - hop).toFixed(1)}) scale(${way} 1) rotate(6)`
  })
  return (
    <g ref={figure} aria-hidden="true">
      <Warrior rank="messenger" size={112 * terrain.size} hue={hue} mood="happy" />
    </g>
  )
}
