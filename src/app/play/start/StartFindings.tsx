import type { StartRead } from '../../../features/start/read-start.ts'
import type { StartFinding, StartModel, StartViolation } from '../../../features/start/start-model.ts'
import type { Command } from '../../../kernel/command.ts'
import type { Run } from '../../../kernel/run.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { DataTable } from '../../../ui/controls/DataTable.tsx'
import { Tool } from '../../../ui/Tool.tsx'

export interface Players {
  onRun?(commands: readonly Command<LabTypes>[]): void
  onTrial?(run: Run<LabTypes>): void
}

/** A remark on the input, after the label of its field. */
export function problemText({ fields }: Pick<StartModel, 'fields'>, { path: [name, ...rest], text }: StartViolation) {
  const label = fields.find((field) => field.name === name)?.label
  return `${[label ?? 'The state', ...rest].join(', ')}: ${text}.`
}

/** What the reader has assumed. */
export const ReaderNotes = ({ model, read }: { model: StartModel; read: StartRead }) => (
  <div className="start-small" role="note" aria-label="How this was read">
    {read.type !== 'unreadable' &&
      read.notes.map((note) => problemText(model, note)).map((text) => <p key={text}>{text}</p>)}
  </div>
)

export const Findings = ({ findings, ...players }: { findings: readonly StartFinding[] | undefined } & Players) =>
  findings?.map((finding) => (
    <section key={finding.title} className="start-finding" aria-live="polite">
      <h3>{finding.title}</h3>
      {finding.text && <p>{finding.text}</p>}
      {finding.folded === undefined ? (
        <Evidence {...finding} {...players} />
      ) : (
        <details>
          <summary>{finding.folded}</summary>
          <Evidence {...finding} {...players} />
        </details>
      )}
    </section>
  ))

function Evidence({ title, table, runs, trials, onRun, onTrial }: StartFinding & Players) {
  return (
    <>
      {table && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
        <div className="start-scroll" role="group" aria-label={title} tabIndex={0}>
          <DataTable
            columns={table.columns.map((name, i) => ({
              title: name || undefined,
              cell: (row: readonly string[]) => row[i],
            }))}
            rows={table.rows}
            rowKey={(_, i) => i}
          />
        </div>
      )}
      {(runs ?? trials) && (
        <div className="start-buttons row">
          {runs?.map(({ label, commands }) => (
            <Tool key={label} onClick={() => onRun?.(commands)}>
              {label}
            </Tool>
          ))}
          {trials?.map(({ label, run }) => (
            <Tool key={label} onClick={() => onTrial?.(run)}>
              {label}
            </Tool>
          ))}
        </div>
      )}
    </>
  )
}
