import { useEffect, useState } from 'react'
import { who } from '../../../base/names.ts'
import { formatInstant } from '../../../base/units.ts'
import type { Question } from '../../../features/cause/question.ts'
import { useInputs } from '../../../ui/controls/row/inputs.ts'
import { scrollable } from '../../../ui/controls/scrollable.ts'
import { tracked } from '../../../ui/unsettled.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { keepsIds, spelled } from '../../core/names.ts'
import { useStore } from '../../core/store.ts'
import { client } from '../../core/time/playback.ts'
import { narrowed, type Topic, topicsOf } from './narrow.ts'
import './questions.css'

/** The run's questions, and the server, client or key that they are narrowed to. */
export interface QuestionList {
  all: readonly Question[]
  topic: Topic | undefined
  setTopic(topic: Topic | undefined): void
}

/** Asks the engine once for each opening of *Why?*. The list starts with the selected server or key. */
export function useQuestions(isWanted: boolean): QuestionList {
  const [all, setAll] = useState<readonly Question[]>([])
  const [topic, setTopic] = useState<Topic>()
  useEffect(() => {
    if (!isWanted) return
    let isOpen = true
    const { selected } = useStore.getState()
    const key = useInputs.getState()['key']
    void tracked(client.ask({ type: 'questions', selected, keepsIds: keepsIds() })).then((answer) => {
      if (!isOpen || answer.type !== 'questions') return
      const topics = topicsOf(answer.questions)
      setAll(answer.questions)
      setTopic(topics.find((one) => one.process === selected) ?? topics.find((one) => one.key === (key ?? null)))
    })
    return () => {
      isOpen = false
    }
  }, [isWanted])
  return { all, topic, setTopic }
}

const nameOf = ({ process, key }: Topic): string => (process === undefined ? `the key ${key}` : spelled(who(process)))

const timeOf = ({ at }: Question): string => (at === null ? 'now' : formatInstant(at))

interface QuestionsProps extends QuestionList {
  /** The question that is being answered. */
  current: string | null
  /** A menu takes one line. */
  isMenu: boolean
}

/** The other questions that the reader can ask, newest first. */
export function Questions({ all, topic, setTopic, current, isMenu }: QuestionsProps) {
  const topics = topicsOf(all)
  const shown = narrowed(all, current, topic)
  if (all.length === 0) return null
  return (
    <nav
      className="why-questions"
      aria-label="Why: other questions"
      data-menu={isMenu || undefined}
      data-picture="none"
    >
      <label>
        <span>Ask about</span>
        <select
          value={topic ? nameOf(topic) : ''}
          onChange={({ target }) => setTopic(topics[target.selectedIndex - 1])}
        >
          <option value="">everything</option>
          {topics.map(nameOf).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
      {isMenu ? (
        <select
          aria-label="Another question"
          value=""
          onChange={({ target }) => askWhy(shown[Number(target.value)]?.subject ?? null)}
        >
          <option value="" disabled>
            Another question…
          </option>
          {shown.map((question, i) => (
            <option key={question.series} value={i}>
              {spelled(question.text)} ({timeOf(question)})
            </option>
          ))}
        </select>
      ) : (
        <ul ref={scrollable}>
          {shown.map((question) => (
            <li key={question.series}>
              <button
                type="button"
                aria-current={question.text === current || undefined}
                onClick={() => askWhy(question.subject)}
              >
                {spelled(question.text)} <small>{timeOf(question)}</small>
              </button>
            </li>
          ))}
        </ul>
      )}
    </nav>
  )
}
