import { useRef, useState } from 'react'
import { PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import { useStore } from '../../core/store.ts'
import { Select } from '../../frame/fields/Select.tsx'
import { CloseButton } from '../../frame/controls/closing.tsx'
import { ToolPage } from '../../frame/tools/ToolPage.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'
import { encodedOf } from './layout.ts'
import { MessageView } from './MessageView.tsx'
import { showTab, useWanted } from '../../core/pages/open-bytes.ts'
import { PasteView } from './PasteView.tsx'
import { RenameStory } from './RenameStory.tsx'
import { SizeStory } from './SizeStory.tsx'
import { showNext, showNextOf, useMessage } from './use-message.ts'
import { narratorOf } from '../../core/time/playback-now.ts'
import './bytes.css'

const TABS = [
  { value: 'size', label: 'Size' },
  { value: 'rename', label: 'Renaming' },
  { value: 'run', label: 'From this run' },
  { value: 'paste', label: 'Paste bytes' },
] as const

const ADA = '{"name": "Ada", "age": 36}'

/** Messages as bytes have the whole page. Those that a lesson's step points at take only the stage's place. */
export function Bytes() {
  const tab = useWanted((s) => s.tab)
  const [json, setJson] = useState(ADA)
  const [pasted, setPasted] = useState('')
  const isStep = useStore(
    (s) => narratorOf(s) === 'steps' && s.scenario?.steps[s.step]?.highlight.includes('panel bytes'),
  )
  // A message of the run has no address.
  useAddress(tab === 'run' ? '' : 'bytes')
  if (isStep && tab === 'run') return <StepSheet />
  return (
    <ToolPage name="Bytes" tabs={TABS} tab={tab} onTab={showTab}>
      <section className="bytes" aria-label="Bytes">
        {tab === 'size' && <SizeStory text={json} onText={setJson} />}
        {tab === 'rename' && <RenameStory />}
        {tab === 'run' && (
          <>
            <div className="tool-question">
              <h2>What do this lab’s messages look like as bytes?</h2>
              <p>
                Point at a field to find it in all three formats. Each box is a byte, and the solid ones are values.
              </p>
            </div>
            <div className="tool-card">
              <RunMessage />
            </div>
          </>
        )}
        {tab === 'paste' && (
          <>
            <div className="tool-question">
              <h2>What is in your own bytes?</h2>
            </div>
            <PasteView text={pasted} onText={setPasted} />
          </>
        )}
      </section>
    </ToolPage>
  )
}

function StepSheet() {
  const sheet = useRef<HTMLElement>(null)
  useMark(sheet, 'data-bytes')
  return (
    <section ref={sheet} className="bytes bytes-sheet" aria-label="Bytes">
      <RunMessage isStep />
    </section>
  )
}

function RunMessage({ isStep }: { isStep?: boolean }) {
  const flight = useMessage(useWanted())
  const lab = useStore((s) => s.lab?.engine)
  const types = lab?.messageTypes as readonly string[] | undefined
  return (
    <>
      <div className="row bytes-head">
        <h2>
          {flight === null ? lab?.about.title : String(flight.message['type'])}{' '}
          <span>{flight === null ? 'has no message in flight' : `from ${flight.from} to ${flight.to}`}</span>
        </h2>
        {isStep ? (
          <CloseButton />
        ) : (
          <PrimaryButton onClick={() => void showNext(flight?.id)}>Next message</PrimaryButton>
        )}
        {!isStep && types !== undefined && (
          <Select
            label="Go to the next message of a type"
            prompt="Of type…"
            options={types}
            onChange={(type) => void showNextOf(type)}
          />
        )}
      </div>
      {flight !== null && <MessageView encoded={encodedOf(flight)} flight={flight} />}
    </>
  )
}
