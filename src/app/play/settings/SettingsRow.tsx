import { type ComponentProps, type CSSProperties, type ReactNode, useId, useState } from 'react'
import {
  type Change,
  type ChoiceField,
  type DistributionField,
  type Field,
  fromSlider,
  type NumberField,
  SLIDER,
  type SwitchField,
  toSlider,
} from './settings-field.ts'
import { NumberInput, useNumberDraft } from '../../../ui/controls/NumberInput.tsx'
import { Switch } from '../../../ui/controls/Switch.tsx'
import { formatNumber } from '../../../ui/controls/number-text.ts'
import type { Result } from '../../../base/result.ts'
import { Select } from '../../frame/fields/Select.tsx'

interface RowProps<F extends Field> {
  field: F
  /** The pending value, if the change needs a fresh run. */
  waiting?: unknown
  onChange(id: string, value: unknown, change: Change): void
}

/** One setting with its name, value, description, range and source. */
export function SettingRow({ field, waiting, onChange }: RowProps<Field>) {
  switch (field.kind) {
    case 'number':
      return <NumberRow field={field} waiting={waiting} onChange={onChange} />
    case 'switch':
    case 'choice':
      return <ChoiceRow field={field} waiting={waiting} onChange={onChange} />
    case 'distribution':
      return <DistributionRow field={field} onChange={onChange} />
  }
}

/** Applies a value. Returns why the field refuses it, or null. */
function commit<V>(
  field: { id: string; change(value: V): Result<Change> },
  value: V,
  onChange: RowProps<Field>['onChange'],
): string | null {
  const change = field.change(value)
  if (!change.ok) return change.error
  onChange(field.id, value, change.value)
  return null
}

interface FrameProps extends ComponentProps<'div'> {
  id: string
  field: Field
  range: string
  isWaiting?: boolean
  problem: string | null
}

/** Puts the problem and the description below a row's controls, which name both with `notesOf`. */
function Frame({ id, field, range, isWaiting, problem, children, ...attributes }: FrameProps) {
  const { says, source, live } = field
  const mark = live ? 'live' : isWaiting ? 'waits for a fresh run' : 'needs a fresh run'
  return (
    <div className="setting" data-setting={field.id} {...attributes}>
      {children}
      <p id={`${id}-problem`} className="setting-problem" role="alert">
        {problem}
      </p>
      <p id={`${id}-says`} className="setting-says">
        {says}{' '}
        <span>
          {range !== '' && `${range} · `}
          {source} · <em data-live={live}>{mark}</em>
        </span>
      </p>
    </div>
  )
}

const notesOf = (id: string): string => `${id}-says ${id}-problem`

const Head = ({ id, field, children }: { id: string; field: Field; children: ReactNode }) => (
  <div className="setting-head">
    <label className="setting-label" htmlFor={id}>
      {field.label}
    </label>
    {children}
  </div>
)

function NumberRow({ field, waiting, onChange }: RowProps<NumberField>) {
  const id = useId()
  const value = typeof waiting === 'number' ? waiting : field.value
  const draft = useNumberDraft(field, value, (typed) => commit(field, typed, onChange))
  const { slider } = field
  const shown = Number.isFinite(draft.number) ? draft.number : value
  return (
    <Frame {...{ id, field }} range={field.range} isWaiting={waiting !== undefined} problem={draft.problem}>
      <Head {...{ id, field }}>
        <NumberInput id={id} draft={draft} describedBy={notesOf(id)} />
      </Head>
      {slider !== null && (
        <input
          type="range"
          className="setting-slider"
          style={{ '--fill': `${toSlider(slider, shown) / (SLIDER / 100)}%` } as CSSProperties}
          aria-label={`${field.label}, slider`}
          aria-valuetext={`${formatNumber(shown)} ${field.unit}`.trim()}
          min={0}
          max={SLIDER}
          value={toSlider(slider, shown)}
          onChange={(event) => {
            const next = fromSlider(slider, Number(event.currentTarget.value))
            draft.type(formatNumber(field.whole ? Math.round(next) : next))
          }}
          onPointerUp={draft.commit}
          onKeyUp={draft.commit}
          onBlur={draft.commit}
        />
      )}
    </Frame>
  )
}

function DistributionRow({ field, onChange }: RowProps<DistributionField>) {
  const id = useId()
  const [problem, setProblem] = useState<string | null>(null)
  const { choice, parts } = field
  return (
    <Frame
      {...{ id, field, problem }}
      range={parts[0]?.range ?? ''}
      role="group"
      aria-labelledby={`${id}-label`}
      aria-describedby={`${id}-says`}
    >
      <div className="setting-head">
        <span id={`${id}-label`} className="setting-label">
          {field.label}
        </span>
        <Select
          label={choice.label}
          options={choice.among}
          value={choice.value}
          onChange={(kind) => setProblem(commit(choice, kind, onChange))}
        />
      </div>
      <div className="row setting-parts">
        {parts.map((part) => (
          <Part
            key={part.id}
            part={part}
            of={field.label}
            problemId={`${id}-problem`}
            onChange={onChange}
            onProblem={setProblem}
          />
        ))}
      </div>
    </Frame>
  )
}

function Part(props: {
  part: NumberField
  of: string
  problemId: string
  onChange: RowProps<NumberField>['onChange']
  onProblem(problem: string | null): void
}) {
  const { part, of, problemId, onChange, onProblem } = props
  const draft = useNumberDraft(part, part.value, (typed) => commit(part, typed, onChange), onProblem)
  const id = useId()
  return (
    <span className="setting-part">
      <label htmlFor={id}>{part.label}</label>
      <NumberInput id={id} draft={draft} name={`${of}, ${part.label}`} describedBy={problemId} />
    </span>
  )
}

function ChoiceRow({ field, waiting, onChange }: RowProps<ChoiceField | SwitchField>) {
  const id = useId()
  const [problem, setProblem] = useState<string | null>(null)
  return (
    <Frame
      {...{ id, field, problem }}
      range={field.kind === 'switch' ? 'on or off' : ''}
      isWaiting={waiting !== undefined}
    >
      <Head {...{ id, field }}>
        {field.kind === 'switch' ? (
          <Switch
            id={id}
            on={typeof waiting === 'boolean' ? waiting : field.value}
            describedBy={notesOf(id)}
            onSwitch={(value) => setProblem(commit(field, value, onChange))}
          />
        ) : (
          <Select
            id={id}
            aria-describedby={notesOf(id)}
            options={field.among}
            value={typeof waiting === 'string' ? waiting : field.value}
            onChange={(value) => setProblem(commit(field, value, onChange))}
          />
        )}
      </Head>
    </Frame>
  )
}
