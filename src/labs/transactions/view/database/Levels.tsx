import { useEffect, useState } from 'react'
import { type LabProps, Section, Tool } from '../../../../ui/index.ts'
import type { LevelView, TransactionsView } from '../../view-model/view-types.ts'

/** The same statements in the same order, at every level. */
export function Levels(props: LabProps<TransactionsView>) {
  const { view, setWindow } = props
  const { database } = view
  // The engine replays the levels only while the panel is open.
  useEffect(() => {
    setWindow({ levels: 1 })
    return () => setWindow({ levels: 0 })
  }, [setWindow])
  if (database === null) return null
  const { levels, lines } = database
  return (
    <Section title="The same statements at each level" className="tx-levels">
      {lines.length === 0 || levels === null ? (
        <p>Run some statements first. Then this table shows their result at each level.</p>
      ) : levels.length === 0 ? (
        <p>
          Levels can be compared for up to 40 statements per session, without crashes or lost connections. Start over to
          compare them.
        </p>
      ) : (
        <>
          <p>Your statements, replayed at each level. Open transactions commit at the end. Click one for details.</p>
          <LevelTable {...props} of="versions" title="With row versions, as in PostgreSQL" levels={levels} />
          <LevelTable {...props} of="locks" title="With locks, as in SQL Server" levels={levels} />
        </>
      )}
    </Section>
  )
}

type TableProps = LabProps<TransactionsView> & { of: LevelView['method']; title: string; levels: readonly LevelView[] }

function LevelTable({ of, title, levels, ...props }: TableProps) {
  return (
    <table>
      <caption>{title}</caption>
      <thead>
        <tr>
          <th>Level</th>
          <th>Anomaly</th>
          <th>Result</th>
        </tr>
      </thead>
      <tbody>
        {levels
          .filter(({ method }) => method === of)
          .map((one) => (
            <LevelRow key={one.level} {...props} replay={one} />
          ))}
      </tbody>
    </table>
  )
}

function LevelRow({ replay, view, begin }: LabProps<TransactionsView> & { replay: LevelView }) {
  const { level, method, anomaly, rows, steps } = replay
  const [isOpen, setOpen] = useState(false)
  const config = { level, method, overrideLevel: view.database?.planNamesLevels === true }
  const isNow = level === view.database?.level && method === view.database.method
  return (
    <>
      <tr data-now={isNow || undefined} data-bad={anomaly !== null || undefined}>
        <th>
          <Tool className="link-button" expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {level}
          </Tool>
          {isNow && ' (now)'}
        </th>
        <td>{anomalyText(replay)}</td>
        <td>{rows}</td>
      </tr>
      {isOpen && (
        <tr>
          <td colSpan={3}>
            <p className="tx-replay">{steps.join('\n')}</p>
            {begin !== undefined && <Tool onClick={() => begin({ config })}>Start over at this level</Tool>}
          </td>
        </tr>
      )}
    </>
  )
}

function anomalyText({ anomaly, aborted }: LevelView): string {
  const found = anomaly === null ? '✓ none' : `✕ ${anomaly}`
  return aborted.length === 0 ? found : `${found}; ${aborted.join(', ')} aborted`
}
