import { who } from '../../../base/names.ts'
import { formatInstant } from '../../../base/units.ts'
import type { Focus, ListedQuestion } from '../../../features/cause/question.ts'
import { scrollable } from '../../../ui/controls/scrollable.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { spelled } from '../../core/names.ts'
import { useStore } from '../../core/store.ts'
import type { Offered } from './use-questions.ts'
import { Select } from '../../frame/fields/Select.tsx'
import './questions.css'

interface QuestionsProps extends Offered {
  /** The question that is being answered. */
  current: string | null
  /** A menu takes one line. */
  isMenu: boolean
}

export const choose = ({ subject, text }: ListedQuestion): void => askWhy(subject, { text, isListed: true })

/** The questions that the reader can ask about the run, newest first. */
export function Questions({ current, isMenu, ...offered }: QuestionsProps) {
  const { list, isBusy, focus } = offered
  const questions = list?.questions ?? []
  const none = list === null ? 'Looking for questions …' : `No questions${focus ? ` about ${nameOf(focus)}` : ''} yet`
  return (
    <nav
      className="why-questions"
      aria-label="Why: other questions"
      aria-busy={isBusy}
      data-menu={isMenu || undefined}
      data-picture="none"
    >
      <FocusMenu {...offered} />
      {isMenu && (
        <Select
          label="Question"
          prompt={questions.length === 0 ? none : 'Choose a question …'}
          options={questions.map(({ text, at }) => ({ value: text, label: `${spelled(text)} (${timeText(at)})` }))}
          value={questions.some(({ text }) => text === current) ? (current ?? '') : ''}
          onChange={(chosen) => questions.filter(({ text }) => text === chosen).forEach(choose)}
        />
      )}
      {!isMenu && questions.length === 0 && <p className="dim">{none}</p>}
      {!isMenu && questions.length > 0 && (
        <ul ref={scrollable} className="plain-list">
          {questions.map((one) => (
            <li key={one.text}>
              <button
                type="button"
                className="row-button"
                aria-current={one.text === current || undefined}
                onClick={() => choose(one)}
              >
                {spelled(one.text)} <small>{timeText(one.at)}</small>
              </button>
            </li>
          ))}
        </ul>
      )}
    </nav>
  )
}

const timeText = (at: ListedQuestion['at']): string => (at === null ? 'now' : formatInstant(at))

const nameOf = ({ type, name }: Focus): string => (type === 'key' ? `the key ${name}` : spelled(who(name)))

const idOf = (focus: Focus | null): string => (focus === null ? '' : `${focus.type} ${focus.name}`)

/** Narrows the list to a server, a client or a key. */
function FocusMenu({ list, focus, setFocus }: Offered) {
  const processes = useStore((s) => s.frame?.world.processes)
  const known = [
    ...(processes ?? []).map(({ id }): Focus => ({ type: 'process', name: id })),
    ...(list?.keys ?? []).map((name): Focus => ({ type: 'key', name })),
  ]
  const all = focus === null || known.some((one) => idOf(one) === idOf(focus)) ? known : [...known, focus]
  return (
    <label>
      <span>Ask about</span>
      <Select
        options={[{ value: '', label: 'everything' }, ...all.map((one) => ({ value: idOf(one), label: nameOf(one) }))]}
        value={idOf(focus)}
        onChange={(id) => setFocus(all.find((one) => idOf(one) === id) ?? null)}
      />
    </label>
  )
}
