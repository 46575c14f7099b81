import { MotionConfig } from 'framer-motion'
import { memo } from 'react'
import { MessageReaderContext } from '../../ui/stage/flights/message-reader.ts'
import { onDemand } from '../../ui/later.ts'
import type { PageState } from '../state.ts'
import { isLessonNarrating } from '../time/next-stop.ts'
import { messageReader } from './message-reader.ts'
import { useStore } from '../store.ts'
import { Part } from '../controls/Part.tsx'
import { type Shown, useKept, useLabProps, useShown } from '../controls/use-shown.ts'
import { Loading } from './Loading.tsx'
import { useBare } from './use-bare.ts'
import './stage-area.css'

/** From this multiple of a lab's own speed on, a transition would be overtaken by the next one, so there is none. */
const RACING = 10
const INSTANT = { transition: { duration: 0 } }

/** The lab's stage, under the scenario's question. */
export const StageArea = memo(function StageArea() {
  const loading = useStore((s) => s.frame === null)
  const embedded = useStore((s) => s.embedded)
  const question = useStore((s) => s.question)
  const racing = useStore(({ playing, speed, lab }) => playing && speed >= RACING * (lab?.engine.defaults.speed ?? 1))
  return (
    <main className="stage-area" aria-label="Stage" aria-busy={loading}>
      {embedded ? <Name /> : question && <h2 className="stage-question">{question}</h2>}
      <div className="stage-slot" data-racing={racing || undefined}>
        <Part name="The stage">
          <MotionConfig {...(racing && INSTANT)}>
            <Slot />
          </MotionConfig>
        </Part>
      </div>
    </main>
  )
})

/** On a slide there is no top bar to say what this is. */
function Name() {
  const name = useStore((s) => s.scenario?.title ?? s.lab?.engine.about.title ?? '')
  return <h1 className="visually-hidden">Netsplit: {name}</h1>
}

/** The only part that re-renders on every frame. */
function Slot() {
  const shown = useKept(useShown())
  const example = useStore(exampleOf)
  if (shown === null) return <Loading />
  return example === undefined ? (
    <LabStage shown={shown} />
  ) : (
    <ExampleStage key={example} shown={shown} name={example} />
  )
}

const ExampleStage = onDemand(async () => (await import('./ExampleStage.tsx')).ExampleStage, Loading)

/** The scenario that the lesson's current step shows in place of its own run. */
function exampleOf(state: PageState): string | undefined {
  if (!isLessonNarrating(state)) return undefined
  const things = state.scenario?.steps[state.step]?.highlight
  return things?.find((thing) => thing.startsWith('scenario '))?.slice('scenario '.length)
}

function LabStage({ shown }: { shown: Shown }) {
  const { Stage } = shown.lab.view
  const bare = useBare()
  return (
    <MessageReaderContext value={messageReader}>
      <Stage {...useLabProps(shown)} bare={bare} />
    </MessageReaderContext>
  )
}
