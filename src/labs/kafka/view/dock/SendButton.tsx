import { type FormEvent, useState } from 'react'
import { Option, SplitButton } from '../../../../ui/controls/SplitButton.tsx'
import { useForbidden } from '../../../../ui/forbidden.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import type { Send } from '../../protocol/producer/state.ts'
import type { KafkaView } from '../../view-model/view-types.ts'
import { nextRecord } from './next-record.ts'

/** Sends the next record. Its options send any record, with a key or without one. */
export function SendButton({ view, dispatch }: LabProps<KafkaView>) {
  const forbidden = useForbidden('ask')
  const next = nextRecord(view)
  const [producer] = view.producers
  const send = (operation: Send) => producer && dispatch({ type: 'invoke', client: producer.id, operation })
  if (forbidden !== null) return <Tool disabled={forbidden}>Send</Tool>
  const label = (
    <span>
      Send<span className="kafka-wide"> “{next.value}”</span>
    </span>
  )
  return (
    <SplitButton label={label} optionsLabel="Write your own record" onPress={() => send(next)}>
      {(close) => (
        <RecordForm
          value={next.value}
          onSend={(operation) => {
            send(operation)
            close()
          }}
        />
      )}
    </SplitButton>
  )
}

function RecordForm({ value, onSend }: { value: string; onSend(operation: Send): void }) {
  const [draft, setDraft] = useState({ key: '', value })
  const isEmpty = draft.value.trim() === ''
  const submit = (event: FormEvent) => {
    event.preventDefault()
    onSend({ type: 'send', key: draft.key.trim() || null, value: draft.value.trim() })
  }
  return (
    <form className="kafka-form" onSubmit={submit}>
      <Option label="Record">
        <input
          className="input"
          value={draft.value}
          maxLength={200}
          onChange={({ target }) => setDraft({ ...draft, value: target.value })}
        />
      </Option>
      <Option label="Key">
        <input
          className="input"
          placeholder="none"
          value={draft.key}
          maxLength={40}
          onChange={({ target }) => setDraft({ ...draft, key: target.value })}
        />
      </Option>
      <small className="dim">Records with the same key go to the same partition.</small>
      <Tool submits className="button primary" disabled={isEmpty ? 'Type a record to send, such as m1' : null}>
        Send it
      </Tool>
    </form>
  )
}
