import type { Ladder, Level } from '../../../../check/consistency/levels.ts'
import type { Pair } from '../../../../files/comparison/comparison.ts'
import { Icon } from '../../../../ui/icons.tsx'
import { LEVEL_WORDS, RUNG_SIGNS, RUNG_WORDS } from '../../../inspect/client/level-words.ts'
import type { SideShown } from '../sides-state.ts'
import { useKept } from '../use-kept.ts'

/** The consistency levels from strong to weak, with each side's verdict. */
export function SideLevels({ sides }: { sides: Pair<SideShown> }) {
  const at = sides[0].frame?.moment.at ?? 0
  const a = useKept(sides[0], at).ladder
  const b = useKept(sides[1], at).ladder
  const levels = (a ?? b)?.rungs.map(({ level }) => level).toReversed() ?? []
  if (levels.length === 0) return null
  return (
    <table className="sides-levels">
      <thead className="dim">
        <tr>
          <th scope="col">{sides[0].name}</th>
          <th scope="col">consistency so far</th>
          <th scope="col">{sides[1].name}</th>
        </tr>
      </thead>
      <tbody>
        {levels.map((level) => (
          <tr key={level}>
            <Rung ladder={a} level={level} />
            <th scope="row" title={LEVEL_WORDS[level].says}>
              {LEVEL_WORDS[level].name}
            </th>
            <Rung ladder={b} level={level} />
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Rung({ ladder, level }: { ladder: Ladder | null; level: Level }) {
  const { verdict = 'open', why } = ladder?.rungs.find((rung) => rung.level === level) ?? {}
  return (
    <td data-rung={verdict} title={why?.text}>
      <Icon name={RUNG_SIGNS[verdict]} size={12} /> {RUNG_WORDS[verdict]}
    </td>
  )
}
