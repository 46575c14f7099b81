import { who } from '../../../../kit/index.ts'
import { plainText, READ_NAMES } from '../../narration/labels.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'

/** Each client's last answer, if it came from this server, with its read mode and log index. */
export function Answers({ view, server }: { view: RaftView; server: ServerView }) {
  const answers = view.clients.flatMap(({ id, last }) => (last?.from === server.id ? [{ id, last }] : []))
  if (answers.length === 0) return null
  return (
    <section className="section">
      <h3 className="section-title">Answers that it gave</h3>
      <ul className="raft-answers">
        {answers.map(({ id, last: { text, result, mode, index, term } }) => (
          <li key={id} data-answer={id} data-mode={mode}>
            <span>
              {who(id)}, {plainText(text)}: <strong>{result}</strong>
            </span>
            <small>
              {READ_NAMES[mode]}, as of entry {index}, in term {term}
            </small>
          </li>
        ))}
      </ul>
    </section>
  )
}
