import { decodeText } from '../../../../kit/index.ts'
import { TextField } from '../../../../ui/index.ts'
import { FormChoice, FormField } from './Field.tsx'
import { type Form, keysOf } from './form.ts'
import { change, useComparison } from './store.ts'
import { grouped } from './words.ts'

const SOURCES: Record<Form['source'], string> = {
  uniform: 'numbered, each asked for once',
  zipf: 'few hot and many cold (Zipf)',
  list: 'my own, one a line',
}

/** Which keys, and how often each is asked for. */
export function KeysField() {
  const source = useComparison((s) => s.form.source)
  return (
    <div className="compare-fields">
      <FormChoice field="source" label="Keys" options={SOURCES} />
      {source === 'list' ? (
        <OwnKeys />
      ) : (
        <>
          <FormField field="count" label={source === 'zipf' ? 'Requests' : 'How many'} />
          {source === 'zipf' && <FormField field="distinct" label="Different keys" />}
          {source === 'zipf' && <FormField field="exponent" label="Exponent" />}
        </>
      )}
    </div>
  )
}

function OwnKeys() {
  const { file, text } = useComparison((s) => s.form)
  return (
    <>
      {file === null ? (
        <TextField
          label="Typed or pasted"
          className="compare-text"
          mono
          rows={4}
          value={text}
          placeholder={'user:1\nuser:2'}
          onChange={(typed) => change({ text: typed })}
        />
      ) : (
        <p className="row ring-line-up compare-text">
          {grouped(file.keys.length)} keys from {file.name}
          <button type="button" className="button small" onClick={() => change({ file: null })}>
            Type them instead
          </button>
        </p>
      )}
      <label className="button small compare-open">
        From a file…
        <input type="file" className="visually-hidden" onChange={(event) => void open(event.currentTarget)} />
      </label>
    </>
  )
}

/** Reads a file as text. The same file may be chosen again. */
async function open(input: HTMLInputElement): Promise<void> {
  const file = input.files?.[0]
  if (file === undefined) return
  try {
    if (file.size > MOST_BYTES) throw new Error(`expected at most ${grouped(MOST_BYTES / 1_000_000)} MB`)
    const text = decodeText(new Uint8Array(await file.arrayBuffer()), file.name)
    if (text.ok) change({ file: { name: file.name, keys: keysOf(text.value) } })
    useComparison.setState({ problem: text.ok ? null : text.error })
  } catch (error) {
    useComparison.setState({ problem: `${file.name}: ${error instanceof Error ? error.message : 'it cannot be read'}` })
  }
  input.value = ''
}

const MOST_BYTES = 100_000_000
