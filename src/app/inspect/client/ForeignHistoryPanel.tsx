import { memo, useMemo, useState } from 'react'
import { assumedOf, readInitial, valuesIn } from '../../../check/linearizability/first-value.ts'
import type { Initial } from '../../../check/models.ts'
import { valueText } from '../../../check/words.ts'
import type { PageState } from '../../core/state.ts'
import { FirstValue } from './FirstValue.tsx'
import { HistoryView } from './HistoryView.tsx'
import { toldByFile } from './diagram/track.ts'
import { FileTitle } from './verdict-parts.tsx'

type Foreign = Extract<PageState['foreign'], { history: unknown }>

/** A history from a file. Depends only on the file and the initial value, not on the run. */
export const ForeignHistoryPanel = memo(function ForeignHistoryPanel({ foreign }: { foreign: Foreign }) {
  const { name, history } = foreign
  const assumed = assumedOf(history.first)
  const [initial, setInitial] = useState<Initial | null>(assumed)
  const give = (text: string): void =>
    setInitial(text === '' ? null : { value: readInitial(text, valuesIn(history.operations)) })
  const told = useMemo(() => toldByFile(history, initial), [history, initial])
  const timed = history.times !== null
  return (
    <section className="client-history" aria-label={`The history in ${name}`}>
      <FileTitle name={name}>
        <p className="dim">
          Judged as a {told.model}.{!timed && ' The file has no times of day, so events are drawn in their order.'}
        </p>
        {told.model !== 'mutex' && (
          <FirstValue
            initial={assumed === null ? '' : valueText(assumed.value)}
            hint={hintOf(foreign, initial)}
            onChange={give}
          />
        )}
      </FileTitle>
      <HistoryView told={told} timed={timed} />
    </section>
  )
})

function hintOf({ history: { first } }: Foreign, initial: Initial | null): string {
  if (first !== null && initial === first) return 'A client sees it before anybody writes.'
  if (first === null || initial !== null) return 'What each key holds before anybody writes.'
  return `A client sees ${valueText(first.value)} before anybody writes it. If the store began with that, enter it here.`
}
