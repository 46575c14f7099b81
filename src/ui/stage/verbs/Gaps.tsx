import { who } from '../../../base/names.ts'
import { useContext } from 'react'
import { linksToCut, linksToMend, pairsAcross, without } from '../../../base/sides.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { useForbidden } from '../../forbidden.ts'
import type { LabProps } from '../../lab-view.ts'
import type { Point } from '../geometry.ts'
import { Mark, Marks } from '../Mark.tsx'
import type { Gap } from '../scene/layout.ts'
import { arm, preview, useArmed, VerbsContext } from './armed.ts'
import { Disc } from './Power.tsx'

/** Whether no side has servers on both sides of the gap. */
export const isGapCut = ({ left, right }: Gap, sides: readonly (readonly ProcessId[])[]): boolean =>
  !sides.some((side) => left.some((id) => side.includes(id)) && right.some((id) => side.includes(id)))

export const sideNames = (ids: readonly ProcessId[]): string =>
  ids.length > 6 ? `${ids.length} servers` : ids.map((id) => who(id)).join(', ')

const pairsOf = ({ left, right }: Gap) => pairsAcross([left, right])

interface GapsProps extends Pick<LabProps<unknown>, 'world' | 'dispatch'> {
  gaps: readonly Gap[]
  sides: readonly (readonly ProcessId[])[]
}

/** Scissors in each gap, and *Heal* in each one that is cut. */
export function Gaps({ gaps, sides, world, dispatch }: GapsProps) {
  const verbs = useContext(VerbsContext)
  const armed = useArmed()
  const mayCut = useForbidden('cut') === null && verbs !== null
  const cut = gaps.filter((gap) => isGapCut(gap, sides))
  const heal = (gap: Gap) => {
    // The other cuts stay.
    const own = without(pairsOf(gap), cut.filter((other) => other !== gap).flatMap(pairsOf))
    dispatch({ type: 'mend', links: linksToMend(world, own.length > 0 ? own : pairsOf(gap)) })
  }
  const snip = (gap: Gap) => {
    arm(null)
    preview(null)
    dispatch({ type: 'cut', links: linksToCut(world, pairsOf(gap)) })
  }
  const offered = gaps.flatMap((gap, i) =>
    (mayCut && (verbs.onlyGap ?? i) === i) || cut.includes(gap) ? { gap, id: `gap ${gap.id ?? i}` } : [],
  )
  return (
    <Marks label="Gaps between the servers" ids={offered.map(({ id }) => id)}>
      {offered.map(({ gap, id }) => {
        const between = `${sideNames(gap.left)} and ${sideNames(gap.right)}`
        const isCut = cut.includes(gap)
        const isShown = verbs?.cut === true || armed === 'cut'
        const healSign = gap.isNarrow ? <HealCross /> : <Plate text={verbs?.cut ? 'Heal' : 'cut'} />
        // One element for both, so that it keeps the focus.
        return (
          <Mark
            key={id}
            id={id}
            at={gap.at}
            label={`${isCut ? 'Heal the cut' : 'Cut'} between ${between}`}
            className={isCut ? 'cut-label' : 'verb scissors'}
            data={isCut ? healData(verbs) : { 'data-shown': isShown || undefined, 'data-picture': 'none' }}
            blurs
            onPress={() => (isCut ? heal(gap) : snip(gap))}
            onPoint={(isPointed) => preview(isPointed && !isCut ? pairsOf(gap) : null)}
          >
            <title>{isCut ? 'Heal this cut' : 'Cut here'}</title>
            {isCut ? healSign : <Disc icon="scissors" />}
          </Mark>
        )
      })}
    </Marks>
  )
}

/** In free play it reads *Heal*, and is a control. Elsewhere it names the cut, and belongs to the picture. */
const healData = (verbs: { cut: boolean } | null) => ({ 'data-picture': verbs?.cut ? 'none' : undefined })

/** The label of a cut, which heals it. */
export function Heal(props: { at: Point; name: string; isOneWay?: boolean; onHeal(): void }) {
  const { at, name, isOneWay, onHeal } = props
  const verbs = useContext(VerbsContext)
  return (
    <Mark id={name} className="cut-label cut-between" label={name} at={at} data={healData(verbs)} onPress={onHeal}>
      <title>{name}</title>
      <Plate text={verbs?.cut ? 'Heal' : isOneWay ? 'one-way cut' : 'network cut'} />
    </Mark>
  )
}

export const HealCross = () => (
  <g className="heal-cross">
    <circle className="verb-hit" r={12} />
    <circle r={12} />
    <path d="M-4 -4 4 4M4 -4 -4 4" />
  </g>
)

function Plate({ text }: { text: string }) {
  const width = text.length > 4 ? 108 : 54
  return (
    <g className="verb-plate">
      <circle className="verb-hit" r={14} />
      <rect x={-width / 2} y={-14} width={width} height={28} rx={14} />
      <text y={5}>{text}</text>
    </g>
  )
}
