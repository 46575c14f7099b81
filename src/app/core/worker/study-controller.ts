import type { FromEngine } from '../../../engine/messages.ts'
import type { StudyListener } from '../../../ui/lab-view.ts'
import { startJob } from './job.ts'

/**
 * Runs a lab's calculation in a separate engine, so that the current run continues. The returned function terminates
 * that engine immediately.
 */
export function startStudy(lab: string, name: string, request: unknown, listener: StudyListener): () => void {
  const hear = (message: FromEngine): void => {
    if (message.type === 'studying') listener.progress(message.progress)
    if (message.type !== 'studied') return
    job.close()
    const { outcome } = message
    if (outcome.ok) listener.done(outcome.value)
    else listener.failed(outcome.error)
  }
  const job = startJob({ type: 'study', run: 0, lab, name, request }, hear, (why) => listener.failed(why))
  return job.close
}
