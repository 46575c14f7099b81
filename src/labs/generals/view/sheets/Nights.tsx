import { Arrow, between, type Box, hueColor, Label, Pill, type Point, useShows } from '../../../../ui/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import type { Night } from '../../view-model/view-types.ts'
import { hueOfOrder } from '../figures/paint.ts'
import { Warrior } from '../figures/Warrior.tsx'
import { Pane, placeOf, Played, type SheetProps } from './Sheet.tsx'

/** Two nights with different traitors, in which one lieutenant gets the same letters. */
export function Nights(props: SheetProps) {
  const first = Number(useShows('third', false))
  const hasTeams = useShows('teams', false)
  const blind = `L${first + 1}`
  const title = hasTeams
    ? 'Six generals in three teams, with two traitors'
    : `${blind} gets the same two letters in both nights`
  return (
    <Played of={props} name="nights" request={(props.world.config as GeneralsConfig).mistakes} title={title}>
      {(nights, room) =>
        nights
          .slice(first, first + 2)
          .map((night, i) => (
            <Triangle
              key={night.liar}
              {...night}
              {...{ blind, hasTeams }}
              number={first + i + 1}
              box={placeOf(room, i, 2)}
            />
          ))
      }
    </Played>
  )
}

/** The letters to `blind` are bold, and its own copy is left out. */
function Triangle(props: Night & { box: Box; number: number; blind: string; hasTeams: boolean }) {
  const { box, number, liar, council, blind, hasTeams } = props
  const title = `Night ${number}: ${hasTeams ? 'team ' : ''}${liar} lies`
  const { width, height } = box
  const size = Math.min(96, height * 0.24)
  const low = height - 30 - size / 2
  const edge = Math.max(48, size * 0.95)
  const spotOf = (id: string): Point =>
    id === 'C' ? { x: width / 2, y: 34 + size * 0.7 } : { x: id === 'L1' ? edge : width - edge, y: low }
  return (
    <Pane box={box}>
      <Label text={title} x={width / 2} y={17} size={18} weight={700} />
      <circle cx={spotOf(blind).x} cy={low - size * 0.1} r={size * 0.7} fill="var(--gold-soft)" stroke="var(--gold)" />
      {council.told
        .filter(({ from }) => from !== blind)
        .map(({ from, to, value }) => {
          const at = (share: number) => between(spotOf(from), spotOf(to), share)
          const color = hueColor(hueOfOrder(value))
          return (
            <g key={from + to}>
              <Arrow from={at(0.22)} to={at(1)} gap={size * 0.82} color={color} width={to === blind ? 5 : 1.5} />
              <Pill {...at(0.44)} text={value} color={color} hollow />
            </g>
          )
        })}
      {[{ id: 'C', decided: null }, ...council.lieutenants].map(({ id, decided }, hair) => {
        const { x, y } = spotOf(id)
        const isMasked = id === liar
        const does = isMasked ? null : decided
        const hue = isMasked ? 0 : (hueOfOrder(does) ?? 7)
        const name = id === 'C' ? { x: size * 0.6 + 8, y: -size } : { y: 19 }
        return (
          <g key={id} transform={`translate(${x} ${y + size / 2})`}>
            {(hasTeams ? [-0.3, 0.3] : [0]).map((shift) => (
              <Warrior
                key={shift}
                rank="general"
                x={shift * size}
                facing="front"
                {...{ size, hue, hair, isMasked, does }}
              />
            ))}
            <Label text={does ? `${id} ${does}s` : id} {...name} size={15} weight={700} />
          </g>
        )
      })}
      <Label {...verdictOf({ liar, council })} x={width / 2} y={height - 16} size={16} weight={700} />
    </Pane>
  )
}

const verdictOf = ({ liar, council }: Night) =>
  council.outcome?.good
    ? { text: liar === 'C' ? '✓ they agree' : '✓ C is obeyed', color: 'var(--ok)' }
    : { text: liar === 'C' ? '✕ they split up' : '✕ C is not obeyed', color: 'var(--bad)' }
