import { who } from '../../../base/names.ts'
import { compositeOf, type Format, FORMATS, type Schema } from '../../../wire/codec/schema.ts'
import { exchange } from '../../../wire/inspect/exchange.ts'
import type { MessageBytes } from '../../../wire/inspect/message-bytes.ts'
import { useStore } from '../../core/store.ts'
import { ExchangeView } from './ExchangeView.tsx'
import { FieldParts } from './FieldParts.tsx'
import { encodedOf, hueOf, shortText } from './layout.ts'
import { type Focus, Strips } from './Strips.tsx'
import { useMessage } from './use-message.ts'
import { Varint } from './Varint.tsx'
import './bytes.css'

/** A message in flight as a beat's picture. `words` are those after `bytes`: `RequestVote tlv padding`. */
export function BytesStage({ words: [type = '', how = '', ...rest] }: { words: readonly string[] }) {
  const flight = useMessage({ id: null, type })
  const isMissing = useStore((s) => !s.playing && s.frame?.world.flights.every((one) => one.type !== type))
  if (flight?.message['type'] !== type)
    return isMissing && <p className="late">No {type} is in flight at this moment.</p>
  if (how === 'writer' || how === 'reader')
    return <Versions flight={flight} names={rest} isPending={how === 'writer'} />
  const [field = ''] = rest
  if (how === 'bits') return <Varint flight={flight} name={field} hasSlider={rest[1] === 'slider'} />
  const encoded = encodedOf(flight)
  if (how === 'parts') return <FieldParts encoded={encoded} name={field} />
  return (
    <>
      <div className="row bytes-fields">
        <h2>
          {who(flight.from)}’s {type}
        </h2>
        {encoded.fields.map((name) => (
          <span key={name} className="bytes-chip" style={hueOf(encoded.fields, [name])}>
            {name} <strong>{shortText(flight.message[name])}</strong>
          </span>
        ))}
      </div>
      <Strips encoded={encoded} shown={FORMATS.indexOf(how as Format) + 1} focus={rest[0] as Focus | undefined} />
    </>
  )
}

/** The fields with these names, as the sender writes them and as the receiver reads them. */
function Versions(props: { flight: MessageBytes; names: readonly string[]; isPending: boolean }) {
  const { flight, names, isPending } = props
  const { from, to, message, transit } = flight
  if (transit === null) return <p>All servers of this run have the same schema.</p>
  const { format, versions, reading } = transit
  const named = (schema: Schema) =>
    names.flatMap((name) => compositeOf(schema, String(message['type']))?.fields.find((one) => one.name === name) ?? [])
  const meant = (name: string) =>
    (typeof reading === 'string' ? undefined : reading?.find((one) => one.name === name)?.meant) ?? message[name]
  const written = named(transit.schema).map((field) => ({ ...field, value: message[field.name] }))
  const slots = named(transit.readerSchema).map((field) => ({ ...field, value: meant(field.name) }))
  return (
    <ExchangeView
      exchange={exchange(written, slots, format)}
      writer={[from, `Writer, v${versions.from}`]}
      reader={[to, `Reader, v${versions.to}`]}
      isPending={isPending}
    />
  )
}
