import { useId, useState } from 'react'
import { serverCount } from '../../../features/definition/setup.ts'
import type { Bounds } from '../../../features/run/search-model.ts'
import { MAX_BOUND, MAX_SERVERS } from '../../../search/start.ts'
import { Stepper } from '../../../ui/controls/Stepper.tsx'
import { chooseStart, resize, searchAgain, type Start, useSearch } from './search-controller.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { Select } from '../../frame/fields/Select.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { onSubmit } from '../../frame/controls/on-submit.ts'

const BOUNDS: Readonly<Record<keyof Bounds, string>> = {
  crashes: 'Crashes',
  drops: 'Lost messages',
  duplicates: 'Duplicates',
  timeouts: 'Timeouts',
  requests: 'Requests',
}

/** The start, the bounds and the goal. Each change searches again. */
export function SearchForm() {
  const request = useSearch((s) => s.job?.request)
  const start = useSearch((s) => s.start)
  return (
    <div className="search-form">
      <StartChoice />
      {start === 'stages' && <StagesNote />}
      {request && start !== 'stages' && (
        <>
          {start === 'small' && <ServerCount />}
          <fieldset>
            <legend>On any one path, at most</legend>
            {(Object.keys(BOUNDS) as (keyof Bounds)[]).map((name) => (
              <Stepper
                key={name}
                label={BOUNDS[name]}
                value={request.bounds[name]}
                min={0}
                max={MAX_BOUND}
                onChange={(value) => searchAgain({ bounds: { ...request.bounds, [name]: value } })}
              />
            ))}
          </fieldset>
          <label className="search-stuck">
            <input
              type="checkbox"
              checked={request.stuck === true}
              onChange={({ target }) => searchAgain({ stuck: target.checked, goal: null })}
            />
            Report a request that is stuck
          </label>
          <GoalField key={`${start} ${request.stuck === true}`} goal={request.goal ?? ''} />
        </>
      )}
    </div>
  )
}

function StagesNote() {
  return (
    <div className="search-note stack">
      <p>Each stage sets up one situation and tries its faults in every place. Open a stage to see what it covers.</p>
      <Button onClick={() => void chooseStart('small')}>Choose your own bounds</Button>
      <p>To check a property of your own, add it to your program and run the tests:</p>
      <pre>{'invariant((states) =>\n  Object.values(states)\n    .every((s) => …))'}</pre>
    </div>
  )
}

function ServerCount() {
  const value = useSearch((s) => serverCount(s.job?.run.setup.processes ?? []))
  return (
    <fieldset>
      <Stepper label="Servers" value={value} min={1} max={MAX_SERVERS} onChange={(servers) => void resize(servers)} />
    </fieldset>
  )
}

function StartChoice() {
  const { start, starts, origin } = useSearch()
  const id = useId()
  const options = (isMistake: boolean) =>
    starts
      .filter(({ value }) => value.startsWith('mistake ') === isMistake)
      .map(({ value, label }) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))
  if (origin?.lab.search === undefined) return null
  return (
    <div>
      <label htmlFor={id}>Start from</label>
      <Select<Start> id={id} value={start} onChange={(next) => void chooseStart(next)}>
        <option value="here">The moment on the stage</option>
        {options(false)}
        {start === 'goal' && <option value="goal">The goal that was reached</option>}
        {options(true).length > 0 && <optgroup label="A small cluster with a mistake">{options(true)}</optgroup>}
      </Select>
    </div>
  )
}

function GoalField({ goal }: { goal: string }) {
  const goals = useSearch((s) => s.goals)
  const [text, setText] = useState(goal)
  const seek = (wanted: string) => {
    setText(wanted)
    searchAgain({ goal: wanted.trim() || null, stuck: false })
  }
  return (
    <form onSubmit={onSubmit(() => seek(text))}>
      <div className="search-goal">
        <TextField
          label="Look for a goal instead"
          placeholder="a condition"
          maxLength={1000}
          value={text}
          onChange={setText}
        />
        <Button type="submit">Search</Button>
      </div>
      <div className="search-goals row">
        {goals.slice(0, 3).map((example) => (
          <Button
            key={example}
            className="small"
            aria-pressed={example === goal}
            onClick={() => seek(example === goal ? '' : example)}
          >
            {example}
          </Button>
        ))}
      </div>
    </form>
  )
}
