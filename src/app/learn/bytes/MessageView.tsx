import { useState } from 'react'
import { FORMAT_NAMES, FORMATS, type Path } from '../../../wire/codec/schema.ts'
import type { MessageBytes } from '../../../wire/inspect/message-bytes.ts'
import type { Transit } from '../../../wire/wire.ts'
import { CloseUp } from './CloseUp.tsx'
import { type Encoded, hueOf, shortText, valueAt } from './layout.ts'
import { Strips } from './Strips.tsx'

/** A message's fields, its bytes in each format, and the chosen field up close. */
export function MessageView({ encoded, flight }: { encoded: Encoded; flight?: MessageBytes }) {
  const { message, fields, note } = encoded
  const names = fields.length === 0 && valueAt(message, ['type']) !== undefined ? ['type'] : fields
  const first = Array.isArray(message) && message.length > 0 ? [0] : names.slice(0, 1)
  const [wanted, choose] = useState<Path | null>(null)
  const chosen = wanted !== null && valueAt(message, wanted) !== undefined ? wanted : first
  if (encoded.strips.length === 0) return <p className="bytes-note">{note}</p>
  return (
    <>
      <div className="row bytes-fields" role="group" aria-label="Fields">
        {names.map((name) => (
          <button
            key={name}
            type="button"
            className="bytes-chip"
            style={hueOf(fields, [name])}
            aria-pressed={name === chosen[0]}
            onClick={() => choose([name])}
            onPointerEnter={() => choose([name])}
          >
            {name} <strong>{shortText(valueAt(message, [name]))}</strong>
          </button>
        ))}
      </div>
      <Strips encoded={encoded} chosen={chosen} isDense={flight !== undefined} onChoose={choose} />
      {note !== null && <p className="bytes-note">{note}</p>}
      {flight?.transit && <Reading to={flight.to} {...flight.transit} />}
      <CloseUp encoded={encoded} chosen={chosen} onChoose={choose} />
      {flight?.traffic && (
        <p className="bytes-note">
          All messages of the last second:{' '}
          {FORMATS.map(
            (format) => `${flight.traffic?.[format].toLocaleString('en')} bytes in ${FORMAT_NAMES[format]}`,
          ).join(', ')}
          .
        </p>
      )}
    </>
  )
}

/** What a receiver in another version makes of the message. */
function Reading({ to, versions, format, reading }: Transit & { to: string }) {
  if (reading === null) return null
  const who = `${to} runs version ${versions.to}, the sender version ${versions.from}. In ${FORMAT_NAMES[format]}`
  if (typeof reading === 'string')
    return (
      <p className="row bytes-reading">
        {who} <span data-fate="misread">it cannot read the message: {reading}</span>
      </p>
    )
  return (
    <p className="row bytes-reading">
      {who} it reads:
      {reading.map(({ name, meant, read, fate }) => (
        <span key={name} data-fate={fate}>
          {name} <strong>{shortText(read)}</strong>
          {fate !== 'kept' && ` (${fate === 'lost' ? 'lost' : 'wrong'}: it was ${shortText(meant)})`}
        </span>
      ))}
    </p>
  )
}
