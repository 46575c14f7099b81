import { who } from '../../../base/names.ts'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import { type Decision, decidingTest } from '../../../features/rules/decision.ts'
import type { OpenedServer } from '../../../features/rules/opened-server.ts'
import { Tabs } from '../../../ui/controls/Tabs.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import { useSize } from '../../../ui/use-size.ts'
import { actions } from '../../core/actions.ts'
import { isAt } from '../../core/time/next-stop.ts'
import { useStore } from '../../core/store.ts'
import { AlgorithmSheet } from './AlgorithmSheet.tsx'
import { AlgorithmView } from './AlgorithmView.tsx'
import { DecisionView } from './DecisionView.tsx'
import { goToDecision, goToRule, stepServer } from '../../frame/stage/go-to-decision.ts'
import { useReopening } from './use-reopening.ts'
import { Variables } from './Variables.tsx'
import { Button, IconButton } from '../../../ui/controls/buttons.tsx'

/** A server that the reader has opened, with the controls to step through its decisions. */
export function Explorer({ opened }: { opened: OpenedServer }) {
  const { choice, latest, notable, variables, procedures } = opened
  const { tab, setTab, algorithm, setAlgorithm } = useTab()
  // Between decisions, a routine heartbeat must not hide what last mattered.
  const isFresh = useStore((s) => !s.playing && isAt(s.frame?.moment, latest ?? undefined))
  const decision = isFresh ? latest : (notable[0] ?? latest)
  const body = useLitInView(decision, tab)
  const show = (going: Promise<unknown>) => void going.then((found) => found !== false && setTab('decision'))
  const onChoose = (rule: string) => show(goToRule(choice.server, rule))
  const isTraced = procedures.length > 0
  const isReading = tab === 'algorithm'
  useReopening({ server: choice.server, algorithm: isReading ? algorithm : undefined })
  const values = <Variables variables={variables} isSaving={opened.isSaving} changes={decision?.changes ?? []} />
  return (
    <div ref={body} className="open-server-body">
      <Header
        server={choice.server}
        isReading={isReading}
        onStep={isTraced && !isReading ? (by) => show(stepServer(choice.server, by)) : undefined}
      />
      {/* The panel scrolls to the deciding line, which must not take the variables out of sight. */}
      {isTraced && !isReading && values}
      <Tabs label="Rules and decisions" tabs={tabsFor(isTraced, notable)} open={tab} onOpen={setTab}>
        {isReading && <AlgorithmView chosen={algorithm} onAlgorithm={setAlgorithm} onRule={onChoose} />}
        {!isTraced && !isReading && <div className="open-server-values">{values}</div>}
        {tab === 'decision' && <DecisionView opened={opened} decision={decision} onChoose={onChoose} />}
        {tab === 'decision' && isTraced && decision === null && (
          <p className="dim">{who(choice.server)} has decided nothing lately. Its next decision will appear here.</p>
        )}
        {tab === 'earlier' && <Earlier decisions={notable} onChoose={(one) => show(goToDecision(one))} />}
      </Tabs>
      <AlgorithmSheet chosen={algorithm} panel={body} />
      <p className="visually-hidden" aria-live="polite">
        {isFresh && decision !== null && `${decision.occasion}: ${decidingTest(decision)?.text}`}
      </p>
    </div>
  )
}

/** The control *Rules* opens the algorithm, and a server's menu opens that server's decision. */
function useTab() {
  const own = useStore((s) => s.opened)
  const [tab, setTab] = useState(own?.algorithm === undefined ? 'decision' : 'algorithm')
  const [algorithm, setAlgorithm] = useState(own?.algorithm ?? '')
  const [followed, setFollowed] = useState(own)
  // A link may ask for an algorithm while the panel is open.
  if (own !== followed && own?.algorithm !== undefined) {
    setFollowed(own)
    setTab('algorithm')
    setAlgorithm(own.algorithm)
  }
  return { tab, setTab, algorithm, setAlgorithm }
}

function tabsFor(isTraced: boolean, notable: readonly Decision[]) {
  const algorithm = { id: 'algorithm', title: 'Algorithm' }
  if (!isTraced) return [algorithm, { id: 'decision', title: 'Variables' }]
  const refusals = notable.filter((one) => decidingTest(one)?.refused).length
  return [
    algorithm,
    { id: 'decision', title: 'Decision' },
    { id: 'earlier', title: 'History', badge: refusals > 0 && <span className="badge">{refusals} refused</span> },
  ]
}

function useLitInView(decision: Decision | null, tab: string) {
  const body = useRef<HTMLDivElement>(null)
  const size = useSize(body)
  const height = tab === 'decision' ? size?.height : 0
  const steps = tab === 'decision' ? decision?.steps : undefined
  const isReading = tab === 'algorithm'
  useMark(body, 'data-reading', isReading)
  // On a phone the panel is below the caption. A decision leaves the stage in sight, and the algorithm fills the window.
  useEffect(() => {
    const top = isReading ? 8 : innerHeight * 0.46
    if (innerWidth <= 640) scrollBy(0, (body.current?.getBoundingClientRect().top ?? 0) - top)
  }, [isReading])
  // In a hall the algorithm covers the button that opened it.
  const isSlide = useStore((s) => isReading && s.presenting !== null)
  useEffect(() => {
    if (isSlide) body.current?.querySelector<HTMLElement>('.tab-panel')?.focus()
  }, [isSlide])
  // `scrollIntoView` would also scroll the page, or the slide around an embed.
  useLayoutEffect(() => {
    if (height === undefined) return
    const panel = body.current?.querySelector('.tab-panel')
    const lit = steps !== undefined && panel?.querySelector<HTMLElement>('[aria-current]')
    panel?.scrollTo(0, lit ? lit.offsetTop + lit.offsetHeight + 8 - panel.clientHeight : 0)
  }, [steps, height])
  return body
}

interface HeaderProps {
  server: string
  /** The algorithm is the same for all servers, so its heading names none. */
  isReading: boolean
  onStep: ((by: 1 | -1) => void) | undefined
}

function Header({ server, isReading, onStep }: HeaderProps) {
  const status = useStore((s) => s.frame?.world.processes.find(({ id }) => id === server)?.status)
  const close = () => {
    actions.openServer(null)
    document.querySelector<SVGElement>(`[data-server="${CSS.escape(server)}"]`)?.focus()
  }
  return (
    <div className="open-server-head">
      <h2>
        Rules{!isReading && ` of ${who(server)} `}
        {!isReading && status !== 'up' && <span className="dim">({status})</span>}
      </h2>
      {onStep && (
        <>
          <IconButton icon="chevronLeft" label="Previous decision" onClick={() => onStep(-1)} />
          <Button aria-label="Next decision" onClick={() => onStep(1)}>
            <span>
              Next<span className="open-server-long"> decision</span>
            </span>
            <Icon name="chevronRight" />
          </Button>
        </>
      )}
      <IconButton icon="close" label="Close the rules" title="Close" onClick={close} />
    </div>
  )
}

function Earlier({ decisions, onChoose }: { decisions: readonly Decision[]; onChoose(decision: Decision): void }) {
  if (decisions.length === 0) return <p className="dim">No recent decision changed a variable or refused anything.</p>
  return (
    <ol className="earlier-decisions plain-list">
      {decisions.map((decision) => (
        <li key={decision.steps}>
          <button
            type="button"
            className="row-button"
            data-refused={decidingTest(decision)?.refused || undefined}
            onClick={() => onChoose(decision)}
          >
            <span className="dim">
              {formatInstant(decision.at)} · {decision.occasion}
              {decidingTest(decision)?.refused && <b> · refused</b>}
            </span>
            {decidingTest(decision)?.text}
          </button>
        </li>
      ))}
    </ol>
  )
}
