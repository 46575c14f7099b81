import { fail, ok, type Result } from '../../../base/result.ts'
import type { TransactionVerdict } from '../../../check/transactions/judge.ts'
import { HistoryBuilder, type HistorySlice } from './history-slices.ts'
import type { FromFile } from '../../core/open/read-file.ts'

type FromReader = HistorySlice | { type: 'failed'; error: string } | { type: 'judged'; verdict: TransactionVerdict }

/** Parses a history file in a worker, or on the main thread if no worker can start. */
export async function readHistory(text: string, name: string, initial = ''): Promise<Result<FromFile>> {
  try {
    return await inWorker(text, name, initial)
  } catch {
    return (await import('../../core/open/read-file.ts')).readFile(text, name, initial)
  }
}

/** Rejects if no worker is available. */
function inWorker(text: string, name: string, initial: string): Promise<Result<FromFile>> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(new URL('./read-history-worker.ts', import.meta.url), { type: 'module' })
    const builder = new HistoryBuilder()
    const finish = (result: Result<FromFile>): void => {
      worker.terminate()
      resolve(result)
    }
    worker.addEventListener('message', ({ data }: MessageEvent<FromReader>) => {
      if (data.type === 'failed') return finish(fail(data.error))
      if (data.type === 'judged') return finish(ok({ verdict: data.verdict, text }))
      const history = builder.add(data)
      if (history !== null) finish(ok({ history }))
    })
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      // The error has no message if the worker's script failed to load.
      if (event.message)
        return finish(
          fail(`${name}: this browser could not read the file; “netsplit history FILE” may (${event.message})`),
        )
      worker.terminate()
      reject(new Error('the worker did not start'))
    })
    worker.postMessage([text, name, initial])
  })
}
