import { useEffect, useMemo, useRef, useState } from 'react'
import { assumptionsOf, readStart } from '../../../features/start/read-start.ts'
import { verdictOf } from '../../../features/start/verdict.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { useLate } from '../../../ui/later.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { type Draft, fileOf, textsOf } from './draft.ts'
import { draftOf, firstDraft, keepDraft, loadSubject, startRun, startTrial, type Subject } from './start-run.ts'
import { FieldHelp, StartFields } from './StartFields.tsx'
import { StartAnswers } from './StartAnswers.tsx'
import { problemText, ReaderNotes } from './StartFindings.tsx'
import './start-dialog.css'

/** Lets the user type a state, shows what follows from it, and starts a run there. */
export function StartDialog() {
  const subject = useLate(loadSubject, true)
  // The run waits behind the dialog.
  useEffect(() => actions.pause(), [])
  return (
    subject && (
      <Modal title="Start from your own state" className="start-dialog">
        <Form subject={subject} />
      </Modal>
    )
  )
}

function judged({ lab, model, setup, ids }: Subject, draft: Draft) {
  const file = fileOf(model.fields, draft, ids)
  const read = readStart(lab.engine, file, draft.servers, setup.config)
  const isBroken = read.type !== 'unreadable' && read.problems.length > 0
  return { read, verdict: isBroken ? verdictOf(read, assumptionsOf(lab.engine, file, read)) : null }
}

function Form({ subject }: { subject: Subject }) {
  const { lab, model, ids } = subject
  const [draft, setDraft] = useState(() => firstDraft(subject))
  const { read, verdict } = useMemo(() => judged(subject, draft), [subject, draft])
  const change = (next: Draft) => {
    keepDraft(subject, next)
    setDraft(next)
  }
  const start = (commands?: readonly Command<LabTypes>[]) => {
    if (read.type === 'unreadable') return
    keepDraft(subject, draft, read.config)
    startRun(subject, read, commands)
  }
  const results = useRef<HTMLDivElement>(null)
  const { StartPicture } = lab.view
  return (
    <>
      <div className="start-columns">
        <div>
          <Examples {...{ subject, draft }} onChange={change} />
          <StartFields {...{ subject, draft }} problems={read.problems} onChange={change} />
          {StartPicture && read.type !== 'unreadable' && (
            <StartPicture
              state={read.state}
              servers={read.servers}
              onChange={(fields) =>
                change({ ...draft, texts: { ...draft.texts, ...textsOf(model.fields, fields, ids) } })
              }
            />
          )}
          <FieldHelp model={model} />
        </div>
        <div ref={results}>
          <StartAnswers
            {...{ model, read, verdict, draft }}
            onChange={change}
            onRun={start}
            onTrial={(run) => startTrial(subject, run)}
          />
          <ReaderNotes {...{ model, read }} />
        </div>
      </div>
      <Footer
        error={read.type === 'unreadable' ? problemText(model, read.problems[0]) : null}
        isBroken={verdict !== null}
        onStart={() => start()}
        onResults={() => results.current?.scrollIntoView()}
      />
    </>
  )
}

/** On a narrow screen, the results lie below the fields. */
function Footer(props: { error: string | null; isBroken: boolean; onStart(): void; onResults(): void }) {
  const { error, isBroken, onStart, onResults } = props
  const problem = error ?? (isBroken ? 'This state breaks an invariant, so the usual guarantees may fail.' : null)
  return (
    <footer>
      <p role="status" data-problem={problem !== null || undefined}>
        {problem === null ? 'The run opens paused.' : `✕ ${problem}`}
      </p>
      {error === null && (
        <Tool className="button start-results" onClick={onResults}>
          See results
        </Tool>
      )}
      <Tool className="button primary" disabled={error && 'correct the state first'} onClick={onStart}>
        {isBroken ? 'Start anyway' : 'Start here'}
      </Tool>
    </footer>
  )
}

/** An example or *Clear* replaces all fields, so either can be undone. */
function Examples({ subject, draft, onChange }: { subject: Subject; draft: Draft; onChange(draft: Draft): void }) {
  const [replaced, setReplaced] = useState<{ before: Draft; by: Draft } | null>(null)
  const before = replaced?.by === draft ? replaced.before : null
  const replace = (by: Draft) => {
    setReplaced({ before: before ?? draft, by })
    onChange(by)
  }
  return (
    <>
      <div className="start-intro">
        <p>{subject.model.says}</p>
        <Tool className="button quiet" onClick={() => replace({ ...draft, texts: {} })}>
          Clear
        </Tool>
        <Tool
          className="button quiet"
          disabled={before ? null : 'nothing was replaced'}
          onClick={() => before && onChange(before)}
        >
          Undo
        </Tool>
      </div>
      <div className="row" role="group" aria-label="Examples">
        {subject.model.examples.map((example) => (
          <Tool key={example.label} onClick={() => replace(draftOf(subject, example))}>
            {example.label}
          </Tool>
        ))}
      </div>
    </>
  )
}
