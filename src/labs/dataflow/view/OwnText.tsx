import { useState } from 'react'
import { decodeText, seconds } from '../../../kit/index.ts'
import { type LabProps, Tool } from '../../../ui/index.ts'
import type { Config } from '../protocol/config.ts'
import { MAX_TEXT_BYTES, textProblem } from '../protocol/text/corpus.ts'

/** A form for the user's own text: pasted, chosen or dropped. An empty text stands for the poem. */
export function OwnText({ begin, close, world }: Pick<LabProps<unknown>, 'begin' | 'world'> & { close(): void }) {
  const onText = (given: string) => {
    // A story may hold back its job and its lines for the reader.
    const { submitAt, lineEvery } = world.config as Config
    const pace = { submitAt: Math.min(submitAt, seconds(1)), lineEvery: Math.min(lineEvery, seconds(4)) }
    begin?.({ config: { text: given, countedLines: 0, ...pace } })
    close()
  }
  const [text, setText] = useState('')
  const [error, setError] = useState<string | null>(null)
  const submit = (given: string) => {
    const problem = textProblem(given)
    if (problem === null) onText(given)
    else setError(`Text: ${problem}`)
  }
  const open = async (file: File | undefined) => {
    if (file === undefined) return
    // UTF-16 takes up to twice the bytes of UTF-8.
    if (file.size > 2 * MAX_TEXT_BYTES + 2)
      return setError(`${file.name}: expected at most 250 kB of text; use a part of it`)
    const read = decodeText(new Uint8Array(await file.arrayBuffer()), file.name)
    if (read.ok) submit(read.value)
    else setError(read.error)
  }
  return (
    <div className="df-text">
      <textarea
        aria-label="Your text"
        placeholder="Paste a text, or drop a .txt file here (up to 250 kB)"
        rows={5}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onDrop={(event) => {
          if (event.dataTransfer.files.length === 0) return
          event.preventDefault()
          event.stopPropagation()
          void open(event.dataTransfer.files[0])
        }}
      />
      <input
        type="file"
        aria-label="Text file"
        accept=".txt,text/plain"
        onChange={(event) => void open(event.target.files?.[0])}
      />
      <p>Words are made of letters, so numbers are not counted.</p>
      {error !== null && <p role="alert">{error}</p>}
      <Tool uses="setting" className="button primary" onClick={() => submit(text)}>
        Count this text
      </Tool>
      <Tool uses="setting" onClick={() => onText('')}>
        Count the poem
      </Tool>
    </div>
  )
}
