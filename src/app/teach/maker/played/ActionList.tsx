import { MOST_CAPTION } from '../../../../features/run/clip.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import { type Draft, type DraftStep, titleOf } from '../draft.ts'
import { editList, toggleAction, useActionList } from './action-list.ts'
import { actionId } from './played-draft.ts'
import './action-list.css'

export const REPLAYING = 'The run is being replayed'

/** The user's actions, each with its headline. */
export function ActionList({ draft }: { draft: Draft }) {
  const { isReplaying, problem } = useActionList()
  const removed = draft.played?.removed ?? []
  const rows = [...draft.steps, ...removed].toSorted((a, b) => (actionId(a) ?? -1) - (actionId(b) ?? -1))
  const changed = draft.steps.filter((step) => changeOf(step) !== null).length
  const summary = `Replayed without ${removed.length === 1 ? '1 action' : `${removed.length} actions`}: ${
    changed === 0 ? 'no other outcome changed' : `check the ${changed === 1 ? 'marked one' : `${changed} marked ones`}`
  }. The page and the link keep all actions.`
  return (
    <>
      <input
        className="input action-title"
        aria-label="Title of the exports"
        placeholder={titleOf(draft)}
        maxLength={MOST_CAPTION}
        readOnly={isReplaying}
        value={draft.title}
        onChange={({ target }) => editList({ ...draft, title: target.value })}
      />
      <ol className="action-list" aria-busy={isReplaying}>
        {rows.map((step, number) => (
          <Row key={actionId(step) ?? -1} {...{ draft, step, number, isReplaying }} />
        ))}
      </ol>
      <p className="action-summary" aria-live="polite">
        {problem ?? (removed.length > 0 && summary)}
      </p>
    </>
  )
}

function Row(props: { draft: Draft; step: DraftStep; number: number; isReplaying: boolean }) {
  const { draft, step, number, isReplaying } = props
  const { action, headline } = step.outcome ?? {}
  const index = draft.steps.indexOf(step)
  const isRemoved = index < 0
  const [label, change] = isRemoved ? ['Put back', null] : ['Remove', changeOf(step)]
  const isLast = !isRemoved && draft.steps.length <= 2
  const did = action ? `${number}. You ${action.text}` : 'Start'
  const retitle = (title: string) => editList({ ...draft, steps: draft.steps.with(index, { ...step, title }) })
  return (
    <li>
      <span className="action-did" title={did}>
        {isRemoved ? <s>{did}</s> : did}
      </span>
      {!isRemoved && (
        <textarea
          className="input"
          rows={2}
          aria-label={action ? `Headline ${number}` : 'Headline of the start'}
          placeholder={headline}
          maxLength={MOST_CAPTION}
          readOnly={isReplaying}
          value={step.title}
          onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          onChange={({ target }) => retitle(target.value.replaceAll('\n', ' '))}
        />
      )}
      {action && (
        <Tool
          className="button small quiet"
          disabled={isReplaying ? REPLAYING : isLast ? 'One action must stay' : null}
          onClick={() => void toggleAction(draft, step)}
        >
          {label}
          <span className="visually-hidden"> action {number}</span>
        </Tool>
      )}
      {change !== null && <p className="share-caution">{change}</p>}
    </li>
  )
}

/** How a step differs from what the user saw, or null. */
function changeOf({ title, outcome }: DraftStep): string | null {
  if (outcome?.action === undefined) return null
  const { action, headline, first } = outcome
  if (action.refusal !== undefined) return `Not possible: ${action.refusal}.`
  if (headline === first) return null
  return title === headline ? `The outcome changed. It was: ${first}` : `The outcome changed to: ${headline}`
}
