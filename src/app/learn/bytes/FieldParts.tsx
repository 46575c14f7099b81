import { Stroke } from '../../../ui/stage/figures/Stroke.tsx'
import { Label } from '../../../ui/stage/text/Label.tsx'
import { type Format, FORMAT_NAMES, type Piece } from '../../../wire/codec/schema.ts'
import { Drawing } from '../../frame/tools/Drawing.tsx'
import { characterOf, type Encoded, hueOf } from './layout.ts'

/** One field in JSON and in TLV, large, with the name of each part. */
export function FieldParts({ encoded: { strips, fields }, name }: { encoded: Encoded; name: string }) {
  if (!fields.includes(name))
    return (
      <p role="alert">
        parts: expected one of {fields.join(', ')}, found “{name}”.
      </p>
    )
  const rows = strips
    .slice(0, 2)
    .map(({ format, pieces }) => ({ format, own: pieces.filter(({ path }) => path[0] === name) }))
  const longest = Math.max(...rows.map(({ own }) => own.reduce((sum, { bytes }) => sum + bytes.length, 0)))
  return (
    <Drawing label={`The parts of the field ${name}`}>
      {({ width, height }) => {
        const cell = Math.min(84, width / longest, height / 2 - 66)
        return rows.map(({ format, own }, row) => (
          <g
            key={format}
            style={hueOf(fields, [name])}
            transform={`translate(${(width - longest * cell) / 2} ${(height * (row + 0.5)) / 2 - cell / 2})`}
          >
            <Label text={FORMAT_NAMES[format]} y={-17} anchor="start" size={20} weight={700} />
            {own.map(({ offset, bytes, role }) => (
              <g key={offset} transform={`translate(${(offset - (own[0]?.offset ?? 0)) * cell} 0)`}>
                <Part {...{ bytes, role, format, cell }} />
              </g>
            ))}
          </g>
        ))
      }}
    </Drawing>
  )
}

function Part({ bytes, role, format, cell }: Pick<Piece, 'bytes' | 'role'> & { format: Format; cell: number }) {
  return (
    <>
      {[...bytes.entries()].map(([i, byte]) => (
        <g key={i}>
          <rect
            x={i * cell + 2}
            width={cell - 4}
            height={cell}
            rx={cell / 7}
            fill={role === 'value' ? 'var(--hue)' : 'var(--hue-soft)'}
          />
          <Label
            text={format === 'json' ? characterOf(byte) : `${role === 'type' ? '#' : ''}${byte}`}
            x={(i + 0.5) * cell}
            y={cell / 2}
            size={cell * 0.45}
            weight={600}
            color={role === 'value' ? 'var(--on-strong)' : undefined}
          />
        </g>
      ))}
      {role !== 'syntax' && (
        <>
          <Stroke d={`M4,${cell + 3}v4H${bytes.length * cell - 4}v-4`} width={1.5} />
          <Label
            text={role}
            x={(bytes.length * cell) / 2}
            y={cell + 21}
            size={Math.min(18, cell * 0.36)}
            weight={620}
          />
        </>
      )}
    </>
  )
}
