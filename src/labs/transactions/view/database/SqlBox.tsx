import { useId, useRef } from 'react'
import { Tool } from '../../../../ui/index.ts'
import type { Finding } from '../../studies/sql/sql-plan.ts'

interface SqlBoxProps {
  session: string
  text: string
  findings: readonly Finding[]
  onChange(text: string): void
}

const SIGNS = { problem: '✕', note: '!' }
const SHOWN = 20

const problemsFirst = (a: Finding, b: Finding) => Number(a.kind === 'note') - Number(b.kind === 'note')

/** The SQL of a session, with line numbers. A finding stands beside its line as far as it fits, and in full below the box. */
export function SqlBox({ session, text, findings, onChange }: SqlBoxProps) {
  const id = useId()
  const area = useRef<HTMLTextAreaElement>(null)
  const lines = text.split('\n')
  const select = (line: number): void => {
    const start = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0)
    area.current?.focus()
    area.current?.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0))
    area.current?.previousElementSibling?.children[line - 1]?.scrollIntoView({ block: 'nearest' })
  }
  const findingAt = (line: number) => findings.filter(({ at }) => at?.line === line).toSorted(problemsFirst)[0]
  return (
    <div className="tx-sql-box">
      <label htmlFor={id}>{session}</label>
      <div className="tx-editor">
        <div className="tx-gutter" aria-hidden="true">
          {Array.from(lines.keys(), (i) => ({ ...findingAt(i + 1), line: i + 1 })).map(({ line, kind, text: says }) => (
            <div key={line} data-kind={kind} data-says={says} style={{ '--length': lines[line - 1]?.length } as object}>
              {kind === undefined ? line : `${SIGNS[kind]} ${line}`}
            </div>
          ))}
        </div>
        <textarea
          id={id}
          ref={area}
          aria-label={`SQL of ${session}`}
          aria-invalid={findings.some(({ kind }) => kind === 'problem')}
          spellCheck={false}
          wrap="off"
          rows={Math.max(3, lines.length + 1)}
          value={text}
          onChange={({ target }) => onChange(target.value)}
        />
      </div>
      <Findings findings={findings} onSelect={select} />
    </div>
  )
}

export function Findings({ findings, onSelect }: { findings: readonly Finding[]; onSelect?(line: number): void }) {
  const distinct = [...new Map(findings.map((one) => [`${one.at?.line} ${one.text}`, one]))]
  const sorted = distinct.toSorted(([, a], [, b]) => problemsFirst(a, b))
  return (
    <div role="alert" className="tx-findings">
      {sorted.slice(0, SHOWN).map(([key, { kind, at, text }]) => (
        <p key={key} data-kind={kind}>
          <span aria-hidden="true">{SIGNS[kind]} </span>
          {at !== null && (
            <Tool className="link-button" onClick={() => onSelect?.(at.line)}>
              line {at.line}:
            </Tool>
          )}{' '}
          {text}
        </p>
      ))}
      {sorted.length > SHOWN && <p>and {sorted.length - SHOWN} more</p>}
    </div>
  )
}
