import type { FromEngine, SearchJob, SearchNews } from '../../../engine/messages.ts'
import { startJob } from '../../core/worker/job.ts'

/** A tab gets less memory than a process, most of all on a phone. */
const MAX_BYTES = (matchMedia('(pointer: coarse)').matches ? 200 : 600) * 1e6

export interface RunningSearch {
  /** Ends it with a verdict. */
  cancel(): void
  /** Ends it at once, without further news. */
  close(): void
}

/** Runs a search in an engine of its own. For a user's program, the port puts that engine in the sandbox. */
export function runSearch(job: SearchJob, listener: (news: SearchNews) => void): RunningSearch {
  const hear = (message: FromEngine): void => {
    if (message.type !== 'searched') return
    const { news } = message
    if (news.type !== 'states' || news.result !== null || job.steps !== undefined) engine.close()
    listener(news)
  }
  const failed = (why: string): void => listener({ type: 'refused', why: `the search’s engine stopped: ${why}` })
  const request = { maxBytes: MAX_BYTES, ...job.request }
  const engine = startJob({ type: 'search', run: 0, job: { ...job, request } }, hear, failed)
  return { close: engine.close, cancel: () => engine.post({ type: 'cancel', id: 0 }) }
}
