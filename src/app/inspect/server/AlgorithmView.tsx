import chapters from 'virtual:chapters'
import { type Algorithm, proofOf } from '../../../features/rules/algorithm.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { Icon } from '../../../ui/icons.tsx'
import { useStore } from '../../core/store.ts'
import { ChapterLink } from '../../frame/catalogue/ChapterLink.tsx'
import { AlgorithmText } from './AlgorithmText.tsx'
import { useAlgorithm } from './use-algorithm.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { Select } from '../../frame/fields/Select.tsx'
import './algorithm-slides.css'

interface AlgorithmProps {
  /** The id of the algorithm to show. If the run does not use it, its first one is shown. */
  chosen: string
  onAlgorithm: (id: string) => void
  onRule: (rule: string) => void
}

/** The tab *Algorithm*: one algorithm of the run, and the choice among them. */
export function AlgorithmView({ chosen, onAlgorithm, onRule }: AlgorithmProps) {
  const shown = useAlgorithm(chosen)
  const isOnSlides = useStore((s) => s.presenting !== null)
  if (shown === null) return <div aria-busy />
  const { algorithm, inUse, procedures } = shown
  if (algorithm === undefined && procedures.length === 0)
    return <p className="dim">No rules are written down for this run. The next tab has the server’s variables.</p>
  return (
    <>
      {algorithm && <Title {...{ algorithm, inUse, onAlgorithm, isOnSlides }} />}
      {algorithm && !isOnSlides && <InChapter id={algorithm.id} isOnSlides={false} />}
      <AlgorithmText algorithm={algorithm} procedures={procedures} onRule={onRule} isOnSlides={isOnSlides} />
    </>
  )
}

/** Links to the chapter that prints this algorithm, if one does, or to its lecture. */
function InChapter({ id, isOnSlides }: { id: string; isOnSlides: boolean }) {
  const lab = useStore((s) => s.lab?.engine.id)
  const chapter = chapters.find(({ algorithms }) => algorithms.includes(`${lab}/${id}`))
  if (isOnSlides && chapter?.hasLecture)
    return (
      <ChapterLink name={chapter.name} toLecture>
        Present the lecture: {chapter.title}
      </ChapterLink>
    )
  return chapter && <ChapterLink name={chapter.name}>Read the chapter: {chapter.title}</ChapterLink>
}

interface TitleProps extends Pick<AlgorithmProps, 'onAlgorithm'> {
  algorithm: Algorithm<LabTypes>
  inUse: readonly Algorithm<LabTypes>[]
  isOnSlides: boolean
}

function Title({ algorithm, inUse, onAlgorithm, isOnSlides }: TitleProps) {
  const options = inUse.map(({ id, title }) => ({ value: id, label: title }))
  return (
    <div className="row algorithm-head">
      {inUse.length > 1 ? (
        <Select
          className="algorithm-title"
          label="Algorithm"
          options={options}
          value={algorithm.id}
          onChange={onAlgorithm}
        />
      ) : (
        <p className="algorithm-title">{algorithm.title}</p>
      )}
      {isOnSlides && <InChapter id={algorithm.id} isOnSlides />}
      <div className="algorithm-jumps">
        <Jump label="Pseudocode" to=".algorithm-code" />
        {proofOf(algorithm).length > 0 && !isOnSlides && <Jump label="Proof" to=".algorithm-proof" />}
      </div>
    </div>
  )
}

function Jump({ label, to }: { label: string; to: string }) {
  // `scrollIntoView` would also scroll the page.
  const scroll = (panel: Element | null) => panel?.scrollTo(0, panel.querySelector<HTMLElement>(to)?.offsetTop ?? 0)
  return (
    <QuietButton onClick={(event) => scroll(event.currentTarget.closest('.tab-panel'))}>
      {label} <Icon name="chevronDown" />
    </QuietButton>
  )
}
