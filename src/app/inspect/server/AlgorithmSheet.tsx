import { type RefObject, useState } from 'react'
import { createPortal, flushSync } from 'react-dom'
import { AlgorithmText } from './AlgorithmText.tsx'
import { useAlgorithm } from './use-algorithm.ts'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import './algorithm-sheet.css'

interface SheetProps {
  chosen: string
  panel: RefObject<HTMLElement | null>
}

/** The styles hide the rest of a marked page. */
const markPage = (sheet: Element | null): void =>
  void document.documentElement.toggleAttribute('data-sheet', sheet !== null)

/** While *Rules* is on screen, the browser prints the whole algorithm in place of the page. */
export function AlgorithmSheet({ chosen, panel }: SheetProps) {
  // The browser does not wait for a download before it prints, so the rulebook loads beforehand.
  const shown = useAlgorithm(chosen)
  const isPrinting = usePrinting(panel)
  if (!isPrinting || shown === null || (shown.algorithm === undefined && shown.procedures.length === 0)) return null
  return createPortal(
    <article ref={markPage} className="algorithm-sheet" data-theme="paper">
      <h1>{shown.algorithm?.title ?? 'Rules'}</h1>
      <AlgorithmText algorithm={shown.algorithm} procedures={shown.procedures} />
    </article>,
    document.body,
  )
}

function usePrinting(panel: SheetProps['panel']): boolean {
  const [isPrinting, setPrinting] = useState(false)
  // The browser lays out the sheets as soon as `beforeprint` returns.
  useWindowEvent('beforeprint', () => flushSync(() => setPrinting(isInFront(panel.current))))
  useWindowEvent('afterprint', () => setPrinting(false))
  return isPrinting
}

/** A drawer or a tool's page may cover the panel. An embed prints as a part of the page around it. */
const isInFront = (panel: HTMLElement | null): boolean =>
  panel !== null && panel.offsetHeight > 0 && panel.closest('[data-tool], [data-embedded]') === null
