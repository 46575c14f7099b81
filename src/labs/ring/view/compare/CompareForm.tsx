import { Tool } from '../../../../ui/index.ts'
import type { HashName } from '../../protocol/hash/hash-function.ts'
import type { PartitionerKind } from '../../protocol/partition/partitioner.ts'
import { KINDS } from '../../studies/compare/kinds.ts'
import { FormChoice, FormField } from './Field.tsx'
import type { Form } from './form.ts'
import { KeysField } from './KeysField.tsx'
import { change, useComparison } from './store.ts'

const ALL = Object.keys(KINDS) as PartitionerKind[]
const LEAVERS: Record<Form['leaves'], string> = { last: 'the last server', middle: 'one in the middle' }
const HASHES: Record<HashName, string> = {
  murmur3: 'murmur3',
  murmur3x86: 'murmur3, 32 bits',
  cassandra: 'Cassandra’s murmur3',
  md5: 'MD5',
  xxh64: 'xxHash64',
  crc16: 'CRC-16',
  fnv1a: 'FNV-1a',
  'fnv1a-finished': 'FNV-1a, finished',
}

/** The comparison form. Ticking a partitioner compares at once; other fields wait for Enter or the button. */
export function CompareForm({ onBegin, running }: { onBegin(): void; running: boolean }) {
  const form = useComparison((s) => s.form)
  const rings = form.kinds.includes('ring') || form.kinds.includes('bounded')
  const open = ['modulo', 'ring', 'jump', 'bounded'].some((kind) => form.kinds.includes(kind as PartitionerKind))
  return (
    <form
      className="compare-form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault()
        onBegin()
      }}
    >
      <Rules kinds={form.kinds} onChange={onBegin} />
      <details className="compare-more">
        <summary>{inWords(form)}</summary>
        <div className="compare-fields">
          <FormField field="servers" label="Servers" />
          <FormField field="weights" label="Weights" hint="1, 2, 1" />
          <FormChoice field="leaves" label="Who leaves" options={LEAVERS} />
          {rings && <FormField field="tokens" label="Tokens each" />}
          {open && <FormChoice field="hash" label="Hash" options={HASHES} />}
          {form.kinds.includes('bounded') && <FormField field="bound" label="Bound, %" />}
          {form.kinds.includes('maglev') && <FormField field="slots" label="Slots of Maglev" />}
        </div>
        <KeysField />
        <Tool submits className="button primary" disabled={running ? 'a comparison is running' : null}>
          Compare
        </Tool>
      </details>
    </form>
  )
}

function Rules({ kinds, onChange }: { kinds: readonly PartitionerKind[]; onChange(): void }) {
  return (
    <fieldset className="compare-rules">
      <legend>Rules</legend>
      {ALL.map((kind) => (
        <label key={kind} title={KINDS[kind].source}>
          <input
            type="checkbox"
            checked={kinds.includes(kind)}
            onChange={(event) => {
              change({ kinds: ALL.filter((k) => (k === kind ? event.target.checked : kinds.includes(k))) })
              onChange()
            }}
          />
          {KINDS[kind].label}
        </label>
      ))}
    </fieldset>
  )
}

function inWords({ servers, tokens, source, count, file, kinds }: Form): string {
  const keys = source === 'list' ? (file === null ? 'keys of your own' : `keys from ${file.name}`) : `${count} keys`
  const each = kinds.includes('ring') || kinds.includes('bounded') ? `, ${tokens} tokens each` : ''
  return `${servers} servers${each}, ${source === 'zipf' ? `${count} requests by Zipf` : keys}`
}
