import type { ReactNode } from 'react'
import type { Exercise } from '../../../../kit/programs.ts'
import { Icon, type ProgramTools, Tool, useAssigned } from '../../../../ui/index.ts'
import { BEYOND } from '../../orders/beyond.ts'
import { useBench } from '../bench-store.ts'
import { exercises } from '../exercise-files.ts'
import { usePrograms } from '../program-store.ts'
import { namesIn } from './first-steps.ts'
import { openExercise } from './use-workspace.ts'

/** In a task, a blank line starts a paragraph and a leading dash a list item. `request → reply` is a row of a table. */
export function Task({ exercise, tools }: { exercise: Exercise; tools: ProgramTools }) {
  const parts = exercise.task
    .trim()
    .split(/\n\s*\n|\n(?=- )/)
    .map((part) => part.replaceAll('\n', ' '))
  const names = namesIn(exercise)
  const showsCrash = useBench((bench) => bench.showsCrash)
  const beyond = BEYOND[exercise.exercise as keyof typeof BEYOND]
  const isRow = (part: string) => /^- .+ → /.test(part)
  const paragraphs = parts.filter((part) => !isRow(part)).map((part) => part.replace(/^- /, '• '))
  return (
    <div className="bench-task">
      <Picker title={exercise.title} tools={tools} />
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a long task scrolls */}
      <div className="row bench-words" role="group" aria-label="Task" tabIndex={0}>
        <p>{withCode(paragraphs.join('\n'))}</p>
        {names !== undefined && !showsCrash && <p className="bench-names">{withCode(names)}</p>}
        {parts.some(isRow) && names === undefined && (
          <dl>
            {parts.filter(isRow).map((row) => {
              const [request = '', ...reply] = row.slice(2).split(' → ')
              return (
                <div key={row}>
                  <dt>{withCode(request)}</dt>
                  <dd>reply with {withCode(reply.join(' → '))}</dd>
                </div>
              )
            })}
          </dl>
        )}
        {beyond !== undefined && (
          <p className="bench-names">“Try every order” cannot check that {beyond}: that takes time.</p>
        )}
      </div>
    </div>
  )
}

/** The lab’s exercises and those from files. */
function Picker({ title, tools }: { title: string; tools: ProgramTools }) {
  const { own, solved } = usePrograms()
  const all = [...exercises, ...own]
  const place = all.findIndex((one) => one.title === title)
  const pick = (next: Exercise | undefined) => next && openExercise(tools, next)
  return (
    <div className="bench-picker">
      <h2>{title}</h2>
      <Tool
        className="icon-button"
        label="Previous exercise"
        disabled={place > 0 ? null : 'This is the first'}
        onClick={() => pick(all[place - 1])}
      >
        <Icon name="chevronLeft" />
      </Tool>
      <span className="bench-choice">
        <span aria-hidden="true">
          <span className="bench-wide">Exercise </span>
          {place + 1} of {all.length}
          {solved.includes(title) && ' ✓'}
        </span>
        <select
          aria-label="Exercise"
          value={title}
          onChange={({ target }) => pick(all.find((one) => one.title === target.value))}
        >
          {all.map((one, i) => (
            <option
              key={one.title}
              value={one.title}
            >{`${i + 1} · ${one.title}${solved.includes(one.title) ? ' ✓' : ''}`}</option>
          ))}
        </select>
      </span>
      <Tool
        className="icon-button"
        label="Next exercise"
        disabled={place + 1 < all.length ? null : 'This is the last'}
        onClick={() => pick(all[place + 1])}
      >
        <Icon name="chevronRight" />
      </Tool>
    </div>
  )
}

/** The one hint that the user has asked for. */
export function Hint({ exercise: { title, hints } }: { exercise: Exercise }) {
  const index = useBench(({ hint }) => (hint?.title === title ? hint.index : -1))
  const hint = useAssigned((assigned) => (assigned.hints ? hints[index] : undefined))
  return (
    <div role="status">
      {hint !== undefined && (
        <p className="bench-note">
          <b>Hint {index + 1}.</b> {withCode(hint)}
        </p>
      )}
    </div>
  )
}

/** Text between backticks is code. */
export const withCode = (text: string): ReactNode =>
  // oxlint-disable-next-line react/no-array-index-key -- the parts of a text never move
  text.split('`').map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part))
