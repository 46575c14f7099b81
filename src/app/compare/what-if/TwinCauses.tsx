import { useEffect, useState } from 'react'
import { create } from 'zustand'
import type { Pair } from '../../../files/comparison/comparison.ts'
import { CauseFigure } from '../../../ui/cause/CauseFigure.tsx'
import { tracked } from '../../../ui/unsettled.ts'
import { explainSide } from '../compare-controller.ts'
import { useCompare } from '../compare-state.ts'
import { resultsOf } from './words.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import './twin-causes.css'

type Cause = Awaited<ReturnType<typeof explainSide>>

/** The answers to *Why?* for both runs, while they stand in place of the stages. */
export const useTwinCauses = create<Pair<Cause> | null>()(() => null)

const show = (causes: Pair<Cause> | null): void => useTwinCauses.setState(causes, true)

useCompare.subscribe((now, before) => {
  if (now.verdict !== before.verdict || (now.playing && !before.playing)) show(null)
})

function subjectOf(side: 0 | 1) {
  const { verdict } = useCompare.getState()
  return verdict ? resultsOf(verdict, side).find((one) => one.subject)?.subject : undefined
}

/** Shows both runs' diagrams if this one has any. Otherwise it returns this one's words. */
async function explainBoth(side: 0 | 1): Promise<readonly string[]> {
  const otherSide = side === 0 ? 1 : 0
  const own = await explainSide(side, subjectOf(side) ?? requestOf(otherSide))
  if (own.diagram === null) return own.sentences
  const lanes = own.diagram.lanes.flatMap(({ ids }) => ids)
  const other = await explainSide(otherSide, subjectOf(otherSide) ?? requestOf(side), lanes)
  show(side === 0 ? [own, other] : [other, own])
  return own.sentences
}

/** A request has the same id in both runs, so the run in which it went well can explain it too. */
function requestOf(side: 0 | 1) {
  const subject = subjectOf(side)
  return subject?.type === 'operation' ? subject : undefined
}

export function Why({ side }: { side: 0 | 1 }) {
  const [sentences, setSentences] = useState<readonly string[]>(['Looking for it in the run …'])
  useEffect(() => void tracked(explainBoth(side).then(setSentences)), [side])
  return <p aria-live="polite">{sentences.join(' ')}</p>
}

const focus = (button: HTMLElement | null): void => button?.focus()

function closeOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return
  event.preventDefault()
  event.stopImmediatePropagation()
  show(null)
}

export function TwinCauses({ causes, names }: { causes: Pair<Cause>; names: Pair<string> }) {
  // The page's own listener would close the whole comparison, so this one comes first.
  useWindowEvent('keydown', closeOnEscape, { capture: true })
  return (
    <div className="twin-causes">
      {causes.map(({ diagram, sentences }, side) => (
        <section key={names[side]} aria-label={names[side]}>
          <h3>{names[side]}</h3>
          {diagram === null ? <p>{sentences.join(' ')}</p> : <CauseFigure diagram={diagram} />}
        </section>
      ))}
      <Button ref={focus} className="small" data-picture="none" onClick={() => show(null)}>
        Show the stages
      </Button>
    </div>
  )
}
