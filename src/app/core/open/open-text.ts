import { decodeText } from '../../../base/decode-text.ts'
import { readOpenedFile } from '../../../files/scenario/opened-file.ts'
import { actions } from '../actions.ts'
import { useStore } from '../store.ts'
import { hush } from '../notices.ts'

/** Larger files are refused by their size alone. UTF-16 takes up to twice the bytes of UTF-8. */
const BYTES_PER_CHARACTER = 2

/** In a lab that counts a text, starts a run with the text of a `.txt` file. Returns false for any other file. */
export async function openText(file: File): Promise<boolean> {
  const { lab, notices } = useStore.getState()
  const setting = lab?.engine.settings.find(({ key }) => key === 'text')
  if (setting?.kind.type !== 'text' || !/\.txt$/i.test(file.name)) return false
  const refuse = (text: string) => actions.say({ text: `${text}.`, tone: 'bad' })
  if (file.size > BYTES_PER_CHARACTER * (setting.kind.max + 1)) {
    refuse(`${file.name}: expected at most ${setting.kind.max / 1000} kB of text; use a part of it`)
    return true
  }
  const bytes = await file.arrayBuffer().then(
    (buffer) => new Uint8Array(buffer),
    () => null,
  )
  if (bytes === null) return false
  // Notepad adds `.txt` to the names of scenarios too.
  const opened = readOpenedFile(bytes, file.name)
  if (opened.ok && (opened.value.type === 'scenario' || opened.value.type === 'run')) return false
  const read = decodeText(bytes, file.name)
  const problem = !read.ok
    ? null
    : read.value === ''
      ? 'expected a text, found an empty file'
      : setting.refusal?.({ text: read.value })
  if (!read.ok) refuse(read.error)
  else if (problem) refuse(`${file.name}: ${problem}`)
  else {
    hush('bad', notices.bad)
    actions.beginWith({ config: { text: read.value, countedLines: 0 } })
  }
  return true
}
