import { who, whoAll, nameIds } from '../../../base/names.ts'
import { type ReactNode, useId } from 'react'
import { formatInstant, type Micros } from '../../../base/units.ts'
import type { Monitor, Violation } from '../../../check/monitor.ts'
import { monitorsOf } from '../../../features/definition/monitors-of.ts'
import type { ExpectationResult, Frame } from '../../../engine/messages.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import { actions } from '../../core/actions.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { Icon } from '../../../ui/icons.tsx'
import { Switch } from '../../../ui/controls/Switch.tsx'
import { HuntSection } from '../hunt/HuntSection.tsx'
import { SearchSection } from '../search/SearchSection.tsx'
import { OutcomeSection } from './OutcomeSection.tsx'
import { useThrottled } from '../../frame/controls/use-throttled.ts'
import { counted } from '../words.ts'
import '../../frame/settings/settings.css'
import '../../frame/settings/settings-checks.css'

/** The event counts change quickly, so update them only twice a second. */
const COUNT_MS = 500
const NOBODY: Frame['watched'] = []

/** The run's outcome, then the monitored properties, violated ones first, and the scenario's expectations. */
export function ChecksPanel() {
  const monitors = useStore(watching)
  const violations = useStore((s) => s.violations)
  const watched = useThrottled(
    useStore((s) => s.frame?.watched ?? NOBODY),
    COUNT_MS,
  )
  const expectations = useStore((s) => s.expectations)
  const isBroken = ({ name }: Monitor<LabTypes>) =>
    violations.some(({ monitor }) => monitor === name) ||
    watched.some(({ monitor, upshot }) => monitor === name && upshot?.held === false)
  const list = (shown: readonly Monitor<LabTypes>[]) => (
    <ul className="plain-list">
      {shown.map((monitor) => (
        <Watched
          key={monitor.name}
          monitor={monitor}
          watched={watched.find((w) => w.monitor === monitor.name)}
          violations={violations.filter((violation) => violation.monitor === monitor.name)}
        />
      ))}
    </ul>
  )
  return (
    <>
      <OutcomeSection />
      {monitors.some(isBroken) && (
        <section className="checks section" aria-labelledby="broken-title">
          <h3 id="broken-title">Broken</h3>
          {list(monitors.filter(isBroken))}
        </section>
      )}
      {expectations.length > 0 && (
        <section className="checks section" aria-labelledby="expectations-title">
          <h3 id="expectations-title">This scenario expects</h3>
          <ul className="plain-list">
            {expectations.map((expectation) => (
              <Expected key={expectation.text} expectation={expectation} />
            ))}
          </ul>
        </section>
      )}
      <StopSwitch />
      <section className="checks section" aria-labelledby="monitors-title">
        <h3 id="monitors-title">Watched at every event</h3>
        {list(monitors.filter((monitor) => !isBroken(monitor)))}
        {monitors.length === 0 && <p className="dim">This lab watches no property.</p>}
      </section>
      <HuntSection />
      <SearchSection />
    </>
  )
}

interface WatchedProps {
  monitor: Monitor<LabTypes>
  watched: Frame['watched'][number] | undefined
  violations: readonly Violation[]
}

function Watched({ monitor, watched, violations }: WatchedProps) {
  const { ok, state, detail, isAllowed } = violations.length > 0 ? BROKEN : statusOf(watched)
  return (
    <Check ok={ok} name={monitor.name} state={state} isAllowed={isAllowed}>
      <p>{monitor.says}</p>
      {detail && (
        <p>
          <strong>{nameIds(detail)}</strong>
        </p>
      )}
      <p className="small-print">{monitor.source}</p>
      {violations.slice(0, 5).map((violation) => (
        <Moment key={violation.seq} at={violation.at} text={violation.text} about={violation.nodes} />
      ))}
      {violations.length > 5 && <p className="small-print">and {violations.length - 5} more</p>}
    </Check>
  )
}

interface Status {
  ok: boolean | null
  state: string
  detail?: string
  /** It is broken, but these settings do not promise it. */
  isAllowed?: boolean
}

const BROKEN: Status = { ok: false, state: 'broken' }

/** The status of a property without a violation. One that is not promised can be broken all the same. */
function statusOf(watched: WatchedProps['watched']): Status {
  const { undecided, unpromised, upshot, events = 0 } = watched ?? {}
  if (upshot?.held === false)
    return { ...BROKEN, state: 'broken, not promised', isAllowed: true, detail: `${upshot.text}. ${unpromised ?? ''}` }
  if (undecided) return { ok: null, state: `undecided · ${undecided}` }
  if (unpromised) return { ok: null, state: `not promised · ${unpromised}` }
  return upshot
    ? { ok: true, state: 'holds', detail: `${upshot.text}.` }
    : { ok: true, state: `holds · ${counted(events, 'event')} watched` }
}

function Expected({ expectation: { text, ok, at, missedAt } }: { expectation: ExpectationResult }) {
  const state = ok === null ? 'still open' : ok ? 'true' : 'not so'
  return (
    <Check ok={ok} name={nameIds(text)} state={state}>
      {at !== null && <Moment at={at} text={ok === true ? 'it came true' : 'it broke here'} />}
      {missedAt !== undefined && <Moment at={missedAt} text="its time ran out" />}
    </Check>
  )
}

interface CheckProps {
  ok: boolean | null
  name: string
  state: string
  isAllowed?: boolean | undefined
  children: ReactNode
}

function Check({ ok, name, state, isAllowed, children }: CheckProps) {
  return (
    <li className="check" data-state={ok === null ? 'open' : ok ? 'ok' : isAllowed ? 'allowed' : 'bad'}>
      <span className="check-sign round-sign" aria-hidden="true">
        {isAllowed ? '⚠' : ok !== null && <Icon name={ok ? 'check' : 'close'} />}
      </span>
      <div>
        <h4>{name}</h4>
        <span className="check-state">{state}</span>
        {children}
      </div>
    </li>
  )
}

function Moment({ at, text, about }: { at: Micros; text: string; about?: readonly ProcessId[] }) {
  const unnamed = whoAll(about?.filter((id) => !text.includes(id) && !text.includes(who(id))) ?? [])
  return (
    <button
      type="button"
      className="check-moment row-button"
      onClick={() => actions.seek(at)}
      title="Go to this moment"
    >
      <span className="mono">{formatInstant(at)}</span>
      <span>
        {text}
        {unnamed.length > 0 && <small className="check-who">{unnamed.join(', ')}</small>}
      </span>
    </button>
  )
}

/** Toggles pausing at violations. Stepping and seeking are unaffected. */
function StopSwitch() {
  const stop = useStore((s) => s.stopAtViolation)
  const id = useId()
  return (
    <p className="checks-stop">
      <label htmlFor={id}>Stop at the first violation</label>
      <Switch id={id} on={stop} onSwitch={(on) => actions.setStopAtViolation(on)} />
    </p>
  )
}

const NONE: readonly Monitor<LabTypes>[] = []

/** The monitors active in the current run. */
function watching({ lab, frame }: Pick<PageState, 'lab' | 'frame'>): readonly Monitor<LabTypes>[] {
  if (lab === null) return NONE
  return frame === null ? lab.engine.monitors : monitorsOf(lab.engine, frame.world.config)
}
