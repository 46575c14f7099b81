import { useCallback, useDeferredValue, useMemo, useState } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import {
  DecodeError,
  type Format,
  FORMAT_NAMES,
  FORMATS,
  MAX_DEPTH,
  type Plain,
  type Schema,
} from '../../../wire/codec/schema.ts'
import { decodePasted, hexOf, type Pasted } from '../../../wire/inspect/decode-pasted.ts'
import { readPasted, type Spelling } from '../../../wire/inspect/pasted-text.ts'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { useLate } from '../../../ui/later.ts'
import { useStore } from '../../core/store.ts'
import { bytesText, encodedOf, encodeOwn } from './layout.ts'
import { MessageView } from './MessageView.tsx'

const SPELLINGS = [
  { value: 'detect', label: 'Any spelling' },
  { value: 'hex', label: 'Hex' },
  { value: 'base64', label: 'Base64' },
] as const
const FORMAT_OPTIONS = [
  { value: 'detect' as const, label: 'Any format' },
  ...FORMATS.map((value) => ({ value, label: FORMAT_NAMES[value] })),
]
const EXAMPLES = {
  'A JSON record': '{"id": 7, "tags": ["new", "sale"], "price": 9.5}',
  'Protocol Buffers in hex': '0a 03 41 64 61 10 24',
  'A gRPC body in base64': 'AAAAAAMIlgE=',
}
const MOST_ROWS = 300

/** Decodes what the user pastes. Nothing leaves the page. */
export function PasteView({ text, onText }: { text: string; onText(text: string): void }) {
  const lab = useStore((s) => s.lab?.engine)
  const load = useCallback(async () => (await lab?.wire?.())?.schema ?? null, [lab])
  const schema = useLate(load, true)
  const [spelling, setSpelling] = useState<Spelling | 'detect'>('detect')
  const [format, setFormat] = useState<Format | 'detect'>('detect')
  const settled = useDeferredValue(text)
  const result = useMemo(() => decode(schema, settled, spelling, format), [schema, settled, spelling, format])
  return (
    <div className="tool-card">
      <div className="row bytes-paste">
        <textarea
          className="input"
          aria-label="JSON, or bytes in hex or base64"
          placeholder="Paste JSON, hex, base64, a hex dump or a list of bytes, such as 08 96 01, CJYB or [8 150 1]"
          spellCheck={false}
          rows={2}
          value={text}
          onChange={(event) => onText(event.target.value)}
        />
        <Segments label="Spelling" options={SPELLINGS} value={spelling} onChange={(to) => setSpelling(to)} />
        <Segments label="Format" options={FORMAT_OPTIONS} value={format} onChange={(to) => setFormat(to)} />
        <span className="dim">Up to 4 MiB, nested {MAX_DEPTH} deep. Nothing leaves this page.</span>
      </div>
      {text === '' && (
        <div className="bytes-examples" role="group" aria-label="Examples">
          <p>Paste a message above to see its fields, or try one of these.</p>
          {Object.entries(EXAMPLES).map(([name, example]) => (
            <Button key={name} onClick={() => onText(example)}>
              {name}
              <code>{example}</code>
            </Button>
          ))}
        </div>
      )}
      <p className="bytes-status" role="status" data-bad={result?.pasted === null || undefined}>
        {result?.status}
      </p>
      {result?.pasted && <Decoded schema={schema} lab={lab?.about.title ?? ''} pasted={result.pasted} />}
    </div>
  )
}

function decode(schema: Schema | null, text: string, spelling: Spelling | 'detect', format: Format | 'detect') {
  if (text.trim() === '') return null
  const detected = format === 'json' && text.trim().startsWith('[') ? 'text' : undefined
  const read = readPasted(text, spelling === 'detect' ? detected : spelling)
  if (!read.ok) return { pasted: null, status: `Cannot read this: ${read.error}.` }
  const { bytes } = read.value
  try {
    const pasted = decodePasted(schema, bytes, format)
    const size = `${bytes.length} ${bytesText(bytes.length)}`
    const status = `${size} of ${FORMAT_NAMES[pasted.format]}, written as ${read.value.spelling}.${grpcText(pasted)}`
    return { pasted, status }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    const there = hexOf(bytes.subarray(error.offset, error.offset + 8))
    return {
      pasted: null,
      status: `Cannot decode this, read as ${read.value.spelling}: ${error.message}.${there && ` The bytes there: ${there}`}`,
    }
  }
}

function grpcText({ grpc, fields }: Pasted): string {
  if (grpc === undefined) return ''
  const shown = fields === null ? 'Only the first is shown.' : 'The schema is tried on the first.'
  const messages = grpc.messages === 1 ? '1 message.' : `${grpc.messages} messages. ${grpc.messages > 1 ? shown : ''}`
  return ` It is a gRPC body with ${messages}${grpc.trailers === null ? '' : ` Trailers: ${grpc.trailers.slice(0, 200)}`}`
}

function Decoded({ schema, lab, pasted }: { schema: Schema | null; lab: string; pasted: Pasted }) {
  const { message, fields, json } = pasted
  const isLabs = typeof message === 'object' && message !== null
  const encoded = useMemo(() => {
    // JSON is shown whole, also if the lab's schema would skip some of its fields.
    const own = isLabs ? encodedOf({ schema, message: fields === null ? (json as Plain) : message }) : null
    return fields === null && own?.note !== null ? encodeOwn(json) : own
  }, [schema, message, isLabs, fields, json])
  return (
    <>
      {encoded !== null && (
        <>
          <h3 className="bytes-heading">
            {isLabs && encoded.schema === schema
              ? `With the schema of ${lab}: ${String(message['type'])}`
              : 'Your JSON without its spaces, with the fields numbered in their order'}
          </h3>
          <MessageView encoded={encoded} />
        </>
      )}
      {fields !== null && (
        <>
          <h3 className="bytes-heading">Without a schema</h3>
          <RawFields {...pasted} fields={fields} />
          {typeof message === 'string' && (
            <p className="bytes-note">
              This is not a message of {lab} ({message}).
            </p>
          )}
        </>
      )}
    </>
  )
}

function RawFields({ fields, format, unknown }: Pasted & { fields: object }) {
  return (
    <>
      <table className="bytes-raw">
        <thead>
          <tr>
            <th>Offset</th>
            <th>{format === 'tlv' ? 'Type' : 'Field'}</th>
            <th>Encoding</th>
            <th>Value</th>
          </tr>
        </thead>
        <tbody>
          {fields.slice(0, MOST_ROWS).map(({ offset, depth, number, kind, value }) => (
            <tr key={offset}>
              <td>{offset}</td>
              <td style={{ paddingLeft: Math.min(depth, 8) * 16 }}>{number}</td>
              <td>{kind}</td>
              <td>
                {value || 'a nested message'}
                {unknown.includes(offset) && <em> unknown to the schema</em>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="bytes-note">
        {fields.length > MOST_ROWS && `These are the first ${MOST_ROWS} of ${fields.length} fields. `}
        The bytes hold no names, and only the schema knows which reading of a value is right.
      </p>
    </>
  )
}
