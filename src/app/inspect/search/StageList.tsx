import type { StageReport } from '../../../search/types.ts'
import { OUTCOMES, stageText } from '../../../search/words.ts'
import { Icon } from '../../../ui/icons.tsx'
import { counted } from '../words.ts'

const SIGNS = { waiting: null, running: 'orders', safe: 'check', broken: 'close', unfinished: 'question' } as const

/** The stages of a search, each with a bar for its states. A stage opens to say what it covers. */
export function StageList({ stages }: { stages: readonly StageReport[] }) {
  const most = Math.max(1, ...stages.map(({ states }) => states))
  return (
    <ol className="search-stages plain-list" aria-label="Stages">
      {stages.map((stage) => {
        const { name, outcome, states, why } = stage
        const sign = SIGNS[outcome]
        return (
          <li key={name} data-outcome={outcome}>
            <details open={outcome === 'broken'}>
              <summary>
                <span role="img" aria-label={OUTCOMES[outcome]}>
                  {sign && <Icon name={sign} size={16} />}
                </span>
                <span>{name}</span>
                <span className="tabular">{outcome === 'waiting' ? '' : counted(states, 'state')}</span>
                <i style={{ width: `${(100 * states) / most}%` }} />
              </summary>
              <p>
                {stageText(stage)} {why}
              </p>
            </details>
          </li>
        )
      })}
    </ol>
  )
}
