import { slicesOf } from './history-slices.ts'
import { readFile } from '../../core/open/read-file.ts'

/** Parses history files off the main thread, so that the page stays responsive. */
self.addEventListener('message', ({ data }: MessageEvent<Parameters<typeof readFile>>) => {
  const read = readFile(...data)
  if (!read.ok) self.postMessage({ type: 'failed', error: read.error })
  else if ('verdict' in read.value) self.postMessage({ type: 'judged', verdict: read.value.verdict })
  else for (const slice of slicesOf(read.value.history)) self.postMessage(slice)
})
