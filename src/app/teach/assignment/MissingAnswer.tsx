import { type ReactNode, useState } from 'react'
import type { WrittenQuestion } from '../../../assignments/written-task.ts'
import { FileButton, Problem } from '../../frame/catalogue/sheet-parts.tsx'
import { modelAnswerOf } from './saved-answers.ts'
import { readCopies } from './saved-copies.ts'

const NOT_FOUND = 'That file does not have this model answer. Choose the copy that you saved after writing it'

/** Stands in for a model answer that only the teacher's file has, and asks for that file. */
export function MissingAnswer({ written, children }: { written: WrittenQuestion; children?: ReactNode }) {
  const [problem, setProblem] = useState<string | null>(null)
  async function take(files: File[]): Promise<void> {
    await readCopies(files)
    setProblem(modelAnswerOf(written) === null ? NOT_FOUND : null)
  }
  return (
    <div className="row set-caution set-missing">
      <p>The model answer is only in your copy. This browser does not store it.</p>
      <FileButton accept=".json,.yaml,.yml" onFiles={(files) => void take(files)}>
        Show it from my copy
      </FileButton>
      {children}
      <Problem text={problem} />
    </div>
  )
}
