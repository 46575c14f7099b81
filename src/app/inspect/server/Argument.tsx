import type { Algorithm, Breach } from '../../../features/rules/algorithm.ts'
import { type ProofStep, tagsOf } from '../../../features/rules/proof.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { Switch } from '../../../ui/controls/Switch.tsx'
import { openBuiltIn } from '../../core/open/open-actions.ts'
import { useStore } from '../../core/store.ts'
import { SlidePart } from './SlidePart.tsx'
import { Tags } from './Tags.tsx'
import { useMistake } from './use-mistake.ts'

/** What an algorithm assumes, what it guarantees, and why that holds, unless that takes a proof. */
export function Argument({ assumes, guarantees, checks, why, source }: Algorithm<LabTypes>) {
  const sourceLine = <p className="dim">Source: {source}.</p>
  return (
    <div className="algorithm-argument">
      <section className="algorithm-part">
        <h3>What it assumes</h3>
        <p>
          <b>Faults.</b> {assumes.faults}
        </p>
        <p>
          <b>Network.</b> {assumes.network}
        </p>
        <p>
          <b>Clocks.</b> {assumes.clocks}
        </p>
      </section>
      <section className="algorithm-part">
        <h3>What it guarantees</h3>
        <p>{guarantees}</p>
        <p className="dim">
          {checks.length > 0 ? `Checks that watch it: ${checks.join('; ')}.` : 'No check of this lab watches it.'}
        </p>
        {typeof why !== 'string' && sourceLine}
      </section>
      {typeof why === 'string' && (
        <section className="algorithm-part">
          <h3>Why that holds</h3>
          <p>{why}</p>
          {sourceLine}
        </section>
      )}
    </div>
  )
}

/** The scenarios and planted mistakes that break an assumption or a rule. */
export function Breaches({ breaches, steps }: { breaches: readonly Breach[]; steps: readonly ProofStep[] }) {
  const needs = steps.flatMap((step) => step.needs)
  const tagsFor = ({ scenario }: Breach) =>
    [...tagsOf(steps)]
      .filter(([name]) => needs.some((need) => need.name === name && need.scenario === scenario))
      .map(([, tag]) => tag)
  return (
    <SlidePart title="What breaks it" className="algorithm-breaks">
      <ol className="breaches plain-list">
        {breaches.map((breach) => (
          <BreachLine key={breach.scenario ?? breach.text} {...breach} tags={tagsFor(breach)} />
        ))}
      </ol>
    </SlidePart>
  )
}

function BreachLine({ text, scenario, mistake: name, tags }: Breach & { tags: readonly string[] }) {
  const id = `${useStore((s) => s.lab?.engine.id)}/${scenario}`
  const mistake = useMistake(name)
  return (
    <li data-piece>
      <Tags tags={tags} />
      {scenario === undefined ? (
        <span>{text}</span>
      ) : (
        <button type="button" className="text-link" title="Watch this scenario" onClick={() => openBuiltIn(id)}>
          {text}
        </button>
      )}
      {mistake !== null && (
        <label className="rule-switch" title={`Make this mistake in this run. ${mistake.breaks}`}>
          Try <span className="visually-hidden">the mistake: {text}</span>
          <Switch on={mistake.isOn} onSwitch={mistake.set} />
        </label>
      )}
    </li>
  )
}
