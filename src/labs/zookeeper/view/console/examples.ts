import type { ClientView } from '../../view-model/view-types.ts'

/**
 * Commands that work in any tree and any order. A sequential name is never taken, and `get` and `set` use the note that
 * this console created last.
 */
export function examplesAfter(transcript: ClientView['transcript']): string[] {
  const afterDelete = transcript.slice(transcript.findLastIndex(({ line }) => line?.startsWith('delete')) + 1)
  const note = afterDelete.flatMap(({ text: output }) => /^Created (\/note-\d+)$/m.exec(output)?.[1] ?? []).at(-1)
  const onNote = note === undefined ? [] : [`get -w ${note}`, `set ${note} world`]
  return ['help', 'ls -R /', 'create -s /note- hello', ...onNote]
}
