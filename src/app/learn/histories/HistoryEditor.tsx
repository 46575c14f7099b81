import { useMemo, useState } from 'react'
import { CONSISTENCY_MODELS, type ConsistencyModel, judgeModel } from '../../../check/textbook/judge.ts'
import { readTextbookHistory } from '../../../check/textbook/read.ts'
import {
  hasTimes,
  historyText,
  MAX_OPERATIONS,
  MAX_PROCESSES,
  processesOf,
  type TextbookHistory,
} from '../../../check/textbook/textbook-history.ts'
import { firstValuesText, MODEL_WORDS, verdictLines } from '../../../check/textbook/verdict-words.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { useScale } from '../../frame/controls/use-shown.ts'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { Drawing } from '../../frame/tools/Drawing.tsx'
import { CloseButton } from '../../frame/controls/closing.tsx'
import { ToolDialog } from '../../frame/tools/ToolPage.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'
import { firstUnused, withTimes } from './edits.ts'
import { HistoryPicture, type Pen } from './HistoryPicture.tsx'
import { leastRoom } from './layout.ts'
import { useHistoryText } from '../../core/pages/open-history.ts'
import { VerdictName } from './VerdictName.tsx'

const EXAMPLES = {
  'A stale read': 'P1: W(x)1 @5-80\nP2: R(x)1 @15-35\nP3: R(x)0 @50-70',
  'Two orders': 'P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1',
  'Effect before cause': 'P1: W(x)1\nP2: R(x)1 W(y)2\nP3: R(y)2 R(x)0',
  Clear: '',
}
const PENS = [
  { value: 'write', label: 'Write' },
  { value: 'read', label: 'Read' },
  { value: 'erase', label: 'Erase' },
] as const
const HINT = `One row for each process. W(x)1 writes 1, and R(x)1 reads it. Optional: times (@10-20, or @10-? for a write without an answer), CAS(x)1->2 ok or fail, and a row “initial: x=5”. At most ${MAX_PROCESSES} processes and ${MAX_OPERATIONS} operations.`

/** Clients' reads and writes, typed or drawn, and judged by each consistency model. The text is the only state. */
export function HistoryEditor() {
  const { text: kept, earlier } = useHistoryText()
  const text = kept ?? EXAMPLES['A stale read']
  const { read, notes } = useMemo(() => {
    const assumed: string[] = []
    return { read: readTextbookHistory(text, assumed), notes: assumed }
  }, [text])
  const query = `history=${read.ok ? encodeURIComponent(historyText(read.value)) : ''}`
  useAddress(read.ok || text.length > 2000 ? query : new URLSearchParams({ history: text }).toString())
  const replace = (next: string) =>
    next !== text && useHistoryText.setState({ text: next, earlier: [...earlier, text] })
  const undo = () => useHistoryText.setState({ text: earlier.at(-1) ?? text, earlier: earlier.slice(0, -1) })
  return (
    <ToolDialog name="Judge a history">
      <div className="top-bar">
        <h1 className="textbook-title">Judge a history</h1>
        <CloseButton />
      </div>
      <div className="textbook-editor">
        <div>
          <TextField
            label="History"
            value={text}
            rows={6}
            mono
            placeholder="P1: W(x)1 R(x)2"
            hint={HINT}
            problem={read.ok ? null : `In ${read.error}.`}
            onChange={(typed) => useHistoryText.setState({ text: typed })}
          />
          {read.ok && notes.length > 0 && <p role="note">Note: {notes.join('; ')}.</p>}
          <div className="row textbook-tools" role="group" aria-label="Examples">
            {Object.entries(EXAMPLES).map(([label, example]) => (
              <Button key={label} onClick={() => replace(example)}>
                {label}
              </Button>
            ))}
            <Tool disabled={earlier.length === 0 ? 'nothing was replaced' : null} onClick={undo}>
              Undo
            </Tool>
          </div>
        </div>
        <Judged history={read.ok ? read.value : null} onChange={(history) => replace(historyText(history))} />
        <div>
          {read.ok && (
            <LinkField
              key={query}
              address={new URL(`?${query}`, location.href).href}
              says="A link to this history"
              fingerprint={null}
            />
          )}
        </div>
      </div>
    </ToolDialog>
  )
}

/** While the text is unreadable, the last history stays in its place, faded. */
function Judged(props: { history: TextbookHistory | null; onChange(history: TextbookHistory): void }) {
  const { history: read, onChange } = props
  const [history, keep] = useState<TextbookHistory>(read ?? { operations: [], initial: {} })
  if (read !== null && read !== history) keep(read)
  const [chosen, choose] = useState<ConsistencyModel | null>(null)
  const judged = useMemo(
    () => CONSISTENCY_MODELS.map((model) => ({ model, found: judgeModel(history, model) })),
    [history],
  )
  const model = chosen ?? (hasTimes(history) ? 'linearizable' : 'sequential')
  const found = judged.find((one) => one.model === model)?.found
  return (
    <div className="textbook-judged" inert={read === null}>
      <Canvas {...{ history, model, onChange }} />
      {history.operations.length > 0 && found && (
        <>
          <div className="row textbook-models" role="group" aria-label="Verdicts" aria-live="polite">
            {judged.map((one) => (
              <Button key={one.model} aria-pressed={one.model === model} onClick={() => choose(one.model)}>
                <VerdictName {...one} />
              </Button>
            ))}
          </div>
          <section aria-label="Reason">
            <p className="dim">
              {MODEL_WORDS[model].rule} {firstValuesText(history)}
            </p>
            {verdictLines(history, model, found).map((line) => (
              <p key={line}>{line}</p>
            ))}
          </section>
        </>
      )}
    </div>
  )
}

function Canvas(props: {
  history: TextbookHistory
  model: ConsistencyModel
  onChange(history: TextbookHistory): void
}) {
  const { history, onChange } = props
  const [pen, setPen] = useState<Pen>('write')
  const processes = processesOf(history)
  const lanes = [...processes, firstUnused('P', processes)].slice(0, MAX_PROCESSES)
  const { width, height } = leastRoom(history, lanes)
  const scale = useScale()
  const isTimed = hasTimes(history)
  return (
    <div className="tool-card">
      <div className="row textbook-tools">
        <Segments<Pen> label="Draw" options={PENS} value={pen} onChange={setPen} />
        <Button onClick={() => onChange(withTimes(history, !isTimed))}>{isTimed ? 'Remove times' : 'Add times'}</Button>
        <p className="dim">
          {isTimed ? 'Drag on a line to draw a bar. Drag a bar or its ends.' : 'Press a line to add an operation.'}{' '}
          Press a read to change its answer.
        </p>
      </div>
      <div className="textbook-scroll">
        <div style={{ minWidth: width * scale, height: Math.max(250, height) * scale }}>
          <Drawing label="The history as bars">
            {(room) => <HistoryPicture {...props} {...{ room, lanes, pen }} />}
          </Drawing>
        </div>
      </div>
    </div>
  )
}
