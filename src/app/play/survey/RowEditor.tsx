import { useState } from 'react'
import { same } from '../../../check/plain.ts'
import { MAX_ROWS } from '../../../features/survey/plan.ts'
import { kindOf, sameSetting, tidied, variableSettings } from '../../../features/survey/settings.ts'
import { capitalize } from '../../../kit/text.ts'
import { willOpen } from '../../core/open/pending.ts'
import { inOrder, NOTHING } from './choice.ts'
import { PopoverButton } from './PopoverButton.tsx'
import { type Chart, choose } from './session.ts'
import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Select } from '../../frame/fields/Select.tsx'
import { onSubmit } from '../../frame/controls/on-submit.ts'

/** A row's name, which opens its values. */
export function RowButton({ chart, index, isOwn }: { chart: Chart; index: number; isOwn: boolean }) {
  const name = capitalize(chart.plan.rows[index]?.name ?? '')
  if (chart.choice.compare === NOTHING) return <p className="survey-label">{name}</p>
  return (
    <PopoverButton
      title="Change this row"
      className="survey-label"
      text={
        <>
          {name} {isOwn && <small>your setting</small>}
        </>
      }
    >
      {(close) => <RowForm {...{ chart, index, close }} />}
    </PopoverButton>
  )
}

export function AddRow({ chart }: { chart: Chart }) {
  const { compare, rows } = chart.choice
  if (compare === NOTHING) return null
  return (
    <PopoverButton title="Add a row" text="Add a row">
      {(close) =>
        rows.length < MAX_ROWS ? (
          <RowForm {...{ chart, close }} index={rows.length} />
        ) : (
          <p>A chart has at most {MAX_ROWS} rows. Choose a row’s name to change or remove it.</p>
        )
      }
    </PopoverButton>
  )
}

/** A setting's name under *Compare*. */
const labelIn = ({ lab, plan }: Chart, key: string) =>
  plan.question.comparisons.find(({ rows }) => same(Object.keys(rows[0] ?? {}), [key]))?.label ??
  variableSettings(lab).find((one) => one.key === key)?.label ??
  key

function RowForm({ chart, index, close }: { chart: Chart; index: number; close(): void }) {
  const { lab, choice } = chart
  const [row, setRow] = useState(choice.rows[index] ?? choice.rows.at(-1) ?? {})
  const [problem, setProblem] = useState<string | null>(null)
  const others = choice.rows.toSpliced(index, 1)
  const labelOf = (key: string) => labelIn(chart, key)
  const apply = (rows: typeof others) => {
    willOpen(
      choose({ ...choice, rows }).then((refusal) =>
        refusal === null ? close() : setProblem(refusal.replace(/^\w+/, labelOf)),
      ),
    )
  }
  const submit = () => {
    if (others.some((other) => Object.keys(row).every((key) => sameSetting(lab, key, other[key], row[key]))))
      setProblem('The chart has this row. Enter another value')
    else apply(inOrder([...others, tidied(lab, row)]))
  }
  return (
    <form onSubmit={onSubmit(submit)}>
      {Object.entries(row).map(([key, value]) => {
        const kind = kindOf(lab, key)
        const options = kind?.type === 'choice' ? kind.among : kind?.type === 'switch' ? ['off', 'on'] : null
        const set = (text: string) => setRow({ ...row, [key]: text })
        return (
          <label key={key}>
            {labelOf(key)}
            {options ? (
              <Select options={options} value={value} onChange={set} />
            ) : (
              <input
                className="input"
                maxLength={40}
                value={value}
                onChange={({ target }) => set(target.value)}
                onFocus={({ target }) => target.select()}
              />
            )}
          </label>
        )
      })}
      {problem !== null && <p role="alert">{problem}.</p>}
      <footer className="row">
        <PrimaryButton type="submit">Run it</PrimaryButton>
        {index < choice.rows.length && others.length > 0 && (
          <Button onClick={() => apply(others)}>Remove the row</Button>
        )}
      </footer>
    </form>
  )
}
