import type { RuleTest } from '../../../features/rules/decision.ts'
import type { ListedProcedure, ListedRule } from '../../../features/rules/opened-server.ts'
import { type ProofStep, tagsOn } from '../../../features/rules/proof.ts'
import { Switch } from '../../../ui/controls/Switch.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { CodeLines } from './CodeLines.tsx'
import { Tags } from './Tags.tsx'
import { useMistake } from './use-mistake.ts'

interface Marks {
  tests: readonly RuleTest[]
  /** The id of the rule to light up. */
  lit: string | undefined
  /** The proof whose tags the rules carry. */
  steps?: readonly ProofStep[]
  /** Without it, the rules can only be read. */
  onChoose?: ((rule: string) => void) | undefined
}

/** A procedure's pseudocode, with what a decision found at each line. */
export function Procedure({ title, source, rules, ...marks }: ListedProcedure & Marks) {
  return (
    <div className="procedure" data-piece data-lit={rules.some(({ id }) => id === marks.lit) || undefined}>
      <h3>
        {title} <span className="procedure-source">{source}</span>
      </h3>
      <ol className="plain-list">
        {rules.map((rule) => (
          <Line key={rule.id} {...rule} {...marks} />
        ))}
      </ol>
    </div>
  )
}

const RESULTS = {
  refused: { icon: 'close', label: 'Fired, and refused' },
  fired: { icon: 'check', label: 'Fired' },
  passed: { icon: 'minus', label: 'Did not apply' },
} as const
/** A handler may test a rule for each of many entries or rumours. */
const MOST_REASONS = 3

function Line({ id, code, mistake: name, steps, tests, lit, onChoose }: ListedRule & Marks) {
  const own = tests.filter(({ rule }) => rule === id)
  const fired = own.filter((test) => test.fired)
  const reasons = [...new Set((fired.length > 0 ? fired : own).map(({ text }) => text))]
  const result = own.length === 0 ? null : fired.length === 0 ? 'passed' : fired[0]?.refused ? 'refused' : 'fired'
  const mistake = useMistake(name)
  return (
    <li className="rule" data-rule={id} data-result={result ?? 'untested'} aria-current={id === lit || undefined}>
      {result !== null && (
        <span className="rule-mark" role="img" aria-label={RESULTS[result].label} title={RESULTS[result].label}>
          <Icon name={RESULTS[result].icon} size={14} />
        </span>
      )}
      <Code
        code={code}
        tags={tagsOn(steps ?? [], { id, mistake: name })}
        isOff={mistake?.isOn === true}
        onChoose={onChoose && (() => onChoose(id))}
      />
      {mistake !== null && onChoose !== undefined && (
        <label className="rule-switch" title={`Switch this rule off on all servers. ${mistake.breaks}`}>
          <span className="visually-hidden">Follow the rule: {code}</span>
          <Switch on={!mistake.isOn} onSwitch={(follows) => mistake.set(!follows)} />
        </label>
      )}
      {reasons.slice(0, MOST_REASONS).map((text) => (
        <p key={text} className="rule-reason">
          {text}
        </p>
      ))}
      {reasons.length > MOST_REASONS && <p className="rule-reason">… and {reasons.length - MOST_REASONS} more</p>}
      {mistake?.isOn === true && onChoose !== undefined && <p className="rule-off">Switched off. {mistake.breaks}</p>}
    </li>
  )
}

interface CodeProps {
  code: string
  tags: readonly string[]
  isOff: boolean
  onChoose: (() => void) | undefined
}

function Code({ code, tags, isOff, onChoose }: CodeProps) {
  const text = (
    <CodeLines code={code} isStruck={isOff}>
      <Tags tags={tags} />
      {isOff && <span className="rule-off-mark">(off)</span>}
    </CodeLines>
  )
  if (onChoose === undefined) return <span className="rule-code">{text}</span>
  return (
    <button type="button" className="rule-code" title="Go to the next time that this rule fires" onClick={onChoose}>
      {text}
    </button>
  )
}
