import { useEffect, useLayoutEffect, useState } from 'react'
import type { JudgedAnswer } from '../../../check/answers/judged-answer.ts'
import type { CureResult, FoundCure } from '../../../engine/messages.ts'
import { useStore } from '../../core/store.ts'
import { useSuggestion } from '../../frame/dock/suggestion.ts'
import { searchCure, showCure } from './show-cure.ts'

/** Under a wrong answer: a change of settings that prevents it, or that there is none. In free play, its button is the suggestion. */
export function CureLine({ answer, isSuggested }: { answer: JudgedAnswer; isSuggested: boolean }) {
  const result = useCure(answer)
  useLayoutEffect(() => {
    if (!isSuggested || result === null || result.type === 'none') return
    useSuggestion.setState({ cure: buttonOf(result) })
    return () => useSuggestion.setState({ cure: undefined })
  }, [isSuggested, result])
  if (result === null) return null
  if (result.type === 'none') {
    const { tried } = result
    if (tried.length === 0) return result.isTooLong ? null : ' No setting here is meant to prevent it.'
    return <span title={`Replayed with: ${tried.join('; ')}`}> No setting prevented it in a replay.</span>
  }
  const { label, title, show } = buttonOf(result)
  return (
    <>
      {result.type === 'refusal' &&
        ` With ${result.label}, ${result.waits ? 'the request waits' : 'a request is refused'} instead.`}
      {!isSuggested && (
        <button type="button" className="button small primary caption-cure" title={title} onClick={show}>
          {label}
        </button>
      )}
    </>
  )
}

const buttonOf = (cure: FoundCure) => ({
  label: `Replay with ${cure.label}`,
  title: `Then ${cure.instead}.`,
  show: () => showCure(cure),
})

/** Null while the search runs. The workload's answers change too fast, so they are searched only in a pause. */
function useCure(answer: JudgedAnswer): CureResult | null {
  const [result, setResult] = useState<CureResult | null>(null)
  const isWanted = useStore(
    ({ playing, operations }) =>
      !playing || operations.findLast(({ id }) => id === answer.operation)?.byCommand === true,
  )
  const [first] = useState(answer)
  const searches = isWanted && result === null
  // The search is an engine outside React. The caller's key changes with the answer.
  useEffect(() => {
    const { run, lab } = useStore.getState()
    const hasCandidates = lab !== null && (lab.engine.cures !== undefined || lab.engine.mistakes.length > 0)
    return searches && hasCandidates && run !== null ? searchCure({ run, answer: first }, setResult) : undefined
  }, [searches, first])
  return result
}
