import { type ReactNode, useId, useMemo, useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import { fail, type Result } from '../../../base/result.ts'
import type { Variation } from '../../../features/what-if/model.ts'
import { misfitOf, setupAt, variationTo } from '../../../features/what-if/variation.ts'
import { formatNumber, numberIn, readNumber } from '../../../ui/controls/number-text.ts'
import { Tool } from '../../../ui/Tool.tsx'
import type { RunSoFar } from './ask-twins.ts'
import { type Changeable, changeables, changedSetup } from './changeables.ts'
import { compareWith, otherRuns } from './open-twins.ts'
import { Select } from '../../frame/fields/Select.tsx'
import { onSubmit } from '../../frame/controls/on-submit.ts'

interface ChoicesProps {
  own: RunSoFar
  onChoose(variation: Variation): void
}

/** Picks the second run: another branch, or another seed. */
export function RunChoices({ own, onChoose, onClose }: ChoicesProps & { onClose(): void }) {
  const [others] = useState(otherRuns)
  const [index, setIndex] = useState(others.length - 1)
  const [text, setText] = useState(String((own.run.setup.seed + 1) % 2 ** 32))
  const seed = /^\d{1,10}$/.test(text.trim()) ? Number(text) : Number.NaN
  const fits = seed < 2 ** 32
  const branches = others.map(({ name, reached }, value) => ({
    value,
    label: `${name}, seen up to ${formatInstant(reached)}`,
  }))
  const compare = () => {
    compareWith(others[index])
    onClose()
  }
  return (
    <>
      <Choice
        title="Another seed"
        says="The same settings and actions, with other luck."
        problem={fits ? null : 'It must be a whole number from 0 to 4294967295.'}
        disabled={!fits}
        onBegin={() => onChoose({ label: `seed ${seed}`, was: `seed ${own.run.setup.seed}`, setup: { seed } })}
      >
        <input
          className="input tabular"
          inputMode="numeric"
          aria-label="Seed"
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
      </Choice>
      <Choice
        title="Another branch"
        says={others.length === 0 ? 'There is none yet. Go back in time and do something else.' : null}
        disabled={others.length === 0}
        onBegin={compare}
      >
        {others.length > 0 && <Select label="Branch" options={branches} value={index} onChange={setIndex} />}
      </Choice>
    </>
  )
}

export function SettingChoice({ own: { lab, run }, onChoose }: ChoicesProps) {
  const setup = useMemo(() => setupAt(lab, run), [lab, run])
  const groups = useMemo(() => changeables(lab, run), [lab, run])
  const all = groups.flatMap(({ fields }) => fields)
  const [id, setId] = useState(all[0]?.id ?? '')
  const field = all.find((each) => each.id === id)
  const [typed, setTyped] = useState<string | null>(null)
  const text = typed ?? (field === undefined ? '' : otherValue(field))
  const change = useMemo(() => (field === undefined ? fail('Choose a setting.') : changeTo(field, text)), [field, text])
  if (field === undefined) return null
  const variation = change.ok
    ? variationTo(lab, setup, changedSetup(lab, setup, change.value), nameOf(field, text))
    : variationTo(lab, setup, setup, '')
  const choose = (next: string) => {
    setId(next)
    setTyped(null)
  }
  const problem = change.ok ? misfitOf(lab, run, variation) : change.error
  return (
    <Choice
      title="One setting"
      says={field.says}
      problem={problem}
      disabled={problem !== null}
      onBegin={() => onChoose({ ...variation, was: nameOf(field, String(field.value)) })}
    >
      <Select label="Setting" value={id} onChange={choose}>
        {groups.map(({ title, fields }) => (
          <optgroup key={title} label={title}>
            {fields.map((each) => (
              <option key={each.id} value={each.id}>
                {each.label}
              </option>
            ))}
          </optgroup>
        ))}
      </Select>
      <ValueInput field={field} text={text} onType={setTyped} />
    </Choice>
  )
}

function ValueInput({ field, text, onType }: { field: Changeable; text: string; onType(text: string): void }) {
  const now = `It is ${valueName(field, String(field.value))} in your run`
  if (field.kind === 'number') {
    return (
      <span className="row">
        <input
          className="input tabular"
          inputMode="decimal"
          aria-label={`${field.label}, other value`}
          title={now}
          value={text}
          onChange={({ target }) => onType(target.value)}
        />
        {field.unit !== '' && <span className="dim">{field.unit}</span>}
      </span>
    )
  }
  const among = field.kind === 'switch' ? [String(!field.value)] : field.among.map(({ value }) => value)
  const options = among.map((value) => ({ value, label: valueName(field, value) }))
  return <Select label={`${field.label}, other value`} title={now} options={options} value={text} onChange={onType} />
}

/** Suggests a valid alternative to the current value. */
function otherValue(field: Changeable): string {
  switch (field.kind) {
    case 'switch':
      return String(!field.value)
    case 'choice':
      return field.among.find(({ value }) => changeTo(field, value).ok)?.value ?? field.value
    case 'number': {
      const { value, min, max, whole } = field
      const others = [value * 2 || 10, value / 2, value + 1, value - 1, max, min].map((one) =>
        String(whole ? Math.ceil(one) : one),
      )
      return others.find((text) => changeTo(field, text).ok) ?? String(value)
    }
  }
}

function changeTo(field: Changeable, text: string): ReturnType<Changeable['change']> {
  const same: Result<never> = fail('Choose another value than the one that there is.')
  if (text === String(field.value)) return same
  if (field.kind === 'switch') return field.change(text === 'true')
  if (field.kind === 'choice') return field.change(text)
  const read = readNumber(field, text)
  if (!read.ok) return read
  return read.value === field.value ? same : field.change(read.value)
}

const nameOf = (field: Changeable, text: string): string =>
  `“${field.label}” ${field.kind === 'switch' ? '' : 'at '}${valueName(field, text)}`

function valueName(field: Changeable, text: string): string {
  if (field.kind === 'switch') return text === 'true' ? 'on' : 'off'
  if (field.kind === 'choice') return field.among.find(({ value }) => value === text)?.label ?? text
  return `${formatNumber(numberIn(field, text))} ${field.unit}`.trim()
}

interface ChoiceProps {
  title: string
  says: string | null
  problem?: string | null
  disabled: boolean
  onBegin(): void
  children: ReactNode
}

function Choice({ title, says, problem = null, disabled, onBegin, children }: ChoiceProps) {
  const id = useId()
  const submit = () => {
    if (!disabled) onBegin()
  }
  return (
    <form className="what-if-choice" aria-labelledby={id} onSubmit={onSubmit(submit)}>
      <h3 id={id}>{title}</h3>
      <span className="row">
        {children}
        <Tool
          submits
          className="button primary"
          label={`Compare with ${title.toLowerCase()}`}
          disabled={disabled ? (problem ?? says ?? 'the lab is loading') : null}
        >
          Compare
        </Tool>
      </span>
      {problem !== null && (
        <p className="problem" role="alert">
          {problem}
        </p>
      )}
      {problem === null && says !== null && <p className="dim">{says}</p>}
    </form>
  )
}
