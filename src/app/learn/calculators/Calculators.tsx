import { useEffect, useRef } from 'react'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { CloseButton } from '../../frame/controls/closing.tsx'
import { closeTool, ToolPage } from '../../frame/tools/ToolPage.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'
import { Calculator } from './Calculator.tsx'
import { queryFor } from './calculator-address.ts'
import { chooseTool, useCalculators, useTried } from './calculator-state.ts'
import type { Tool } from './tool.ts'
import { TOOLS, toolById } from './tools.ts'
import { useFacts } from './use-facts.ts'
import { narratorOf } from '../../core/time/playback-now.ts'
import './calculators.css'

const TABS = TOOLS.map(({ id, tab }) => ({ value: id, label: tab }))

function stepShowsCalculator(state: PageState): boolean {
  const { kind, highlight = [] } = state.scenario?.steps[state.step] ?? {}
  return (
    narratorOf(state) === 'steps' && kind === undefined && highlight.some((thing) => thing.startsWith('calculator '))
  )
}

/** The calculators have the whole page. One that measures a run, or that a step points at, stands beside the stage. */
export function Calculators() {
  const tool = toolById(useCalculators((s) => s.open))
  const isLesson = useStore(stepShowsCalculator)
  const isTaking = useCalculators((s) => s.taking !== null)
  const isTried = useTried(tool) !== null
  const run = useStore((s) => `${s.lab?.engine.id} ${s.scenario?.title}`)
  const query = useCalculators((s) => queryFor(tool.id, s.texts[tool.id] ?? {}))
  useAddress(isLesson ? null : query)
  if (isLesson || isTaking || isTried) return <Beside key={`${tool.id} ${run}`} {...{ tool, isLesson }} />
  return (
    <ToolPage name="Calculators" tabs={TABS} tab={tool.id} onTab={chooseTool}>
      <section className="calc" aria-label="Calculators">
        <div className="tool-question">
          <h2>{tool.question}</h2>
          <p>{tool.about}</p>
        </div>
        <Calculator key={tool.id} tool={tool} facts={null} isLesson={false} />
      </section>
    </ToolPage>
  )
}

function Beside({ tool, isLesson }: { tool: Tool; isLesson: boolean }) {
  const sheet = useRef<HTMLElement>(null)
  // The button that led here is gone. A lesson keeps its own focus.
  useEffect(() => {
    if (!isLesson) sheet.current?.focus()
  }, [isLesson])
  useMark(sheet, 'data-calculators')
  return (
    <section
      ref={sheet}
      className="calc calc-beside"
      aria-label="Calculators"
      tabIndex={-1}
      onKeyDown={(event) => event.key === 'Escape' && closeTool()}
    >
      <header>
        <h2>{tool.question}</h2>
        {!isLesson && <QuietButton onClick={() => chooseTool(tool.id)}>All calculators</QuietButton>}
        <CloseButton />
      </header>
      <Calculator tool={tool} facts={useFacts()} isLesson={isLesson} />
    </section>
  )
}
