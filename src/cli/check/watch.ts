import { stat } from 'node:fs/promises'
import { setTimeout } from 'node:timers/promises'
import { badInputText } from '../bad-input.ts'
import { INTERRUPTED } from '../io.ts'
import { complain } from '../print.ts'

/** Editors often replace a file instead of changing it, so the paths are polled. */
const LOOKS_EVERY_MS = 250

/** Checks at once and after each change of the files, until Ctrl-C. A file with errors does not end it. */
export async function watch(
  files: () => Promise<readonly string[]>,
  check: () => Promise<number>,
  signal: AbortSignal,
): Promise<number> {
  let checked: string | null = null
  while (!signal.aborted) {
    const now = await stateOf(await files())
    if (now !== checked) {
      checked = now
      await check().catch((error: unknown) => complain(badInputText(error)))
      if (!signal.aborted) complain('\nWaiting for changes. Ctrl-C ends it.\n')
    }
    await setTimeout(LOOKS_EVERY_MS)
  }
  return INTERRUPTED
}

async function stateOf(files: readonly string[]): Promise<string> {
  const found = await Promise.all(files.map((file) => stat(file).catch(() => null)))
  return JSON.stringify(files.map((file, i) => [file, found[i]?.mtimeMs, found[i]?.size]))
}
