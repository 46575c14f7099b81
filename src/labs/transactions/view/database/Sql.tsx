import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { plural } from '../../../../kit/index.ts'
import { type LabProps, Section, setInputs, Tool } from '../../../../ui/index.ts'
import type { SqlPlan } from '../../studies/sql/sql-plan.ts'
import type { TransactionsView } from '../../view-model/view-types.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { Ask } from './Ask.tsx'
import { draftOfRun, EXAMPLE, showRun, useSqlDraft } from './sql-draft.ts'
import { Findings, SqlBox } from './SqlBox.tsx'

type Props = LabProps<TransactionsView>

const set = useSqlDraft.setState

const close = (): void => setInputs({ editor: undefined })

/** The editor, large enough to have two sessions side by side. */
export function SqlDialog(props: Props) {
  const dialog = useRef<HTMLDialogElement>(null)
  // Only a script can open a dialog as a modal one.
  const open = useEffectEvent(() => {
    showRun(props.world.config as TransactionsConfig)
    dialog.current?.showModal()
  })
  useLayoutEffect(() => open(), [])
  return (
    <dialog ref={dialog} className="tx-dialog" aria-label="Edit SQL" onClose={close}>
      <Tool className="button tx-close" onClick={() => dialog.current?.close()}>
        Close
      </Tool>
      <Sql {...props} />
    </dialog>
  )
}

/** Sessions as SQL: a box for each, or one script whose comments name them. */
export function Sql(props: Props) {
  const { texts, rows, findings } = useSqlDraft()
  return (
    <Section title="Run your own SQL" className="tx-sql">
      <p>
        Create and fill up to 4 tables, then write the transactions. Give each session its own box, or paste a whole
        script into the first box and name the sessions in comments: <code>COMMIT; -- T1</code>
      </p>
      <div className="tx-sql-boxes">
        {Object.entries(texts).map(([session, text]) => (
          <SqlBox
            key={session}
            session={session}
            text={text}
            findings={findings.filter(({ at }) => at?.box === session)}
            onChange={(changed) => set({ texts: { ...texts, [session]: changed }, isEdited: true })}
          />
        ))}
      </div>
      <label>
        Initial rows (optional)
        <input
          className="input"
          placeholder="1 = 100, 2 = 100"
          value={rows}
          onChange={({ target }) => set({ rows: target.value })}
        />
      </label>
      <Findings findings={findings.filter(({ at }) => at === null)} />
      <Tools {...props} />
      {props.view.database !== null && <Ask {...props} database={props.view.database} onRun={close} />}
    </Section>
  )
}

function Tools({ view, world, begin, study }: Props) {
  const { texts, rows, findings } = useSqlDraft()
  const [isReading, setReading] = useState(false)
  const stop = useRef<() => void>(() => undefined)
  // Stops the reader when the panel closes.
  useEffect(() => () => stop.current(), [])
  const isEmpty = Object.values(texts).join('') === ''
  const ofRun = draftOfRun(world.config as TransactionsConfig)
  const finish = (found: SqlPlan['findings']): void => {
    setReading(false)
    set({ findings: found })
    requestAnimationFrame(() =>
      document.querySelector('.tx-findings [data-kind="problem"]')?.scrollIntoView({ block: 'center' }),
    )
  }
  const read = (): void => {
    stop.current()
    setReading(true)
    const request = { texts, rows, ignoresConstraints: view.database?.ignoresConstraints }
    stop.current = study('sql', request, {
      progress: () => undefined,
      failed: (text) => finish([{ kind: 'problem', at: null, text }]),
      done(result) {
        const plan = result as SqlPlan
        finish(plan.findings)
        if (plan.problems.length === 0) begin?.({ config: plan.config })
        if (plan.findings.length === 0) close()
      },
    })
  }
  const count = (kind: string): string[] => {
    const { length } = findings.filter((one) => one.kind === kind)
    return length === 0 ? [] : [plural(length, kind)]
  }
  const loaded = findings.length > 0 && count('problem').length === 0 ? ['Loaded'] : []
  return (
    <div className="row tx-sql-tools">
      <Tool className="button primary" disabled={begin === undefined ? 'not here' : null} onClick={read}>
        {isReading ? 'Reading…' : 'Load into the sessions'}
      </Tool>
      {isEmpty && <Tool onClick={() => set(EXAMPLE)}>Fill in an example</Tool>}
      {isEmpty && ofRun !== null && <Tool onClick={() => set(ofRun)}>Edit this run’s SQL</Tool>}
      {!isEmpty && <span role="status">{[...loaded, ...count('problem'), ...count('note')].join(', ')}</span>}
    </div>
  )
}
