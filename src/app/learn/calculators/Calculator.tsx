import { useEffect, useMemo } from 'react'
import type { Facts } from '../../../calculators/facts.ts'
import { Button, QuietButton } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { copyText } from '../../frame/controls/clipboard.ts'
import { queryFor } from './calculator-address.ts'
import { editField, setTexts, takenTexts, tryIt, useCalculators, useTried } from './calculator-state.ts'
import { FieldRow } from './FieldRow.tsx'
import { Figure } from './Figure.tsx'
import { readFields, type Tool, type Values } from './tool.ts'
import { willOpen } from '../../core/open/pending.ts'

const UNEDITED = {}

/** One calculator: its picture, result and fields. `facts` are those of the run beside it. */
export function Calculator({ tool, facts, isLesson }: { tool: Tool; facts: Facts | null; isLesson: boolean }) {
  const texts: Record<string, string> = useCalculators((s) => s.texts[tool.id] ?? UNEDITED)
  const { values, errors } = useMemo(() => readFields(tool, texts), [tool, texts])
  const taken = useTaken(tool, facts)
  const row = (name: string) => (
    <FieldRow key={name} {...{ tool, name, texts, errors }} isTaken={name in (taken ?? {})} onEdit={editField} />
  )
  return (
    <>
      <div className="tool-card">
        <Figure {...{ tool, values, facts }} onEdit={editField} />
        {row(tool.main)}
      </div>
      <p className="calc-result" role="status" aria-live={taken === null ? 'polite' : 'off'}>
        {values === null ? 'No result until the marked field is corrected.' : tool.sentence(values)}
      </p>
      <Measurement tool={tool} facts={facts} />
      <p className="calc-note">
        {taken !== null && Object.keys(taken).length === 0 ? tool.needs : values && tool.note(values, facts)}
      </p>
      <div className="row calc-fields">
        {Object.keys(tool.fields).map((name) => name !== tool.main && row(name))}
        {!isLesson && <Buttons {...{ tool, values }} query={queryFor(tool.id, texts)} isTaking={taken !== null} />}
      </div>
    </>
  )
}

/** While *Take from this run* is on, copies what the run knows into the fields, and returns those texts. */
function useTaken(tool: Tool, facts: Facts | null): Record<string, string> | null {
  const edited = useCalculators((s) => s.taking)
  const taken = useMemo(() => edited && takenTexts(tool, facts, edited), [tool, facts, edited])
  useEffect(() => {
    if (taken !== null) setTexts(taken)
  }, [taken])
  return taken
}

/** The run that *Try it* opened, beside the formula for the values that it was opened with. */
function Measurement({ tool, facts }: { tool: Tool; facts: Facts | null }) {
  const tried = useTried(tool)
  if (tried === null || facts === null) return null
  return (
    <table className="calc-measured" aria-label="Formula and measurement">
      <tbody>
        {tool.trial?.compare(tried, facts).map(({ what, formula, measured }) => (
          <tr key={what}>
            <th scope="row">{what}</th>
            <td>
              formula <b>{formula}</b>
            </td>
            <td>measured {measured === null ? '…' : <b>{measured}</b>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

async function copyLink(query: string): Promise<void> {
  const link = `${location.origin}${location.pathname}?${query}`
  if (await copyText(link)) actions.say({ text: 'The link to these numbers is copied.', tone: 'plain' })
  else actions.say({ text: `The browser does not allow copying. The link is ${link}`, tone: 'bad' })
}

function Buttons(props: { tool: Tool; values: Values | null; query: string; isTaking: boolean }) {
  const { tool, values, query, isTaking } = props
  return (
    <div className="calc-buttons">
      <QuietButton onClick={() => void copyLink(query)}>Copy link</QuietButton>
      <QuietButton
        title="Fills in the numbers of the lab’s run that is open behind this page"
        aria-pressed={isTaking}
        onClick={() => useCalculators.setState({ taking: isTaking ? null : [] })}
      >
        Take from this run
      </QuietButton>
      {tool.trial !== undefined && (
        <Button
          title="Opens a run with these numbers, and measures it"
          disabled={values === null}
          onClick={() => values !== null && willOpen(tryIt(tool, values))}
        >
          Try it in a run
        </Button>
      )}
    </div>
  )
}
