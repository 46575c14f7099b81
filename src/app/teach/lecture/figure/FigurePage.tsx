import { use, useState } from 'react'
import { Button, LinkButton } from '../../../../ui/controls/buttons.tsx'
import { useStopPlayer } from '../../../frame/caption/use-stop-player.ts'
import { chapterAddress } from '../../../frame/catalogue/chapters.ts'
import type { Chapter } from '../../../read/chapter.ts'
import { choicesOf } from '../../../read/figures/clicks.ts'
import { LiveContext } from '../../../read/text/live.ts'
import type { AskedFigure } from './figure-address.ts'
import { FittedFigure } from './FittedFigure.tsx'

export { readFigure } from './figure-address.ts'

/** One figure in the whole window. The stills of a saved lecture link here. */
export function FigurePage({ chapter, figure, choices, stops, first }: AskedFigure & { chapter: Chapter }) {
  const live = use(LiveContext)
  const [index, show] = useState(first)
  const { stop, back, next } = useStopPlayer({ stops, index, show })
  const isInText = figure.number > 0
  const label = stop?.choice === undefined ? '' : choicesOf(figure)[stop.choice]?.label
  return (
    <div className="figure-page">
      <header className="chapter-bar">
        <nav aria-label="Breadcrumb">
          <a href={chapterAddress(chapter.name, isInText ? `figure-${figure.id}` : '')}>{chapter.title}</a> /{' '}
          <h1>{isInText ? `Figure ${figure.number}` : 'A figure of the lecture'}</h1>
        </nav>
        <LinkButton onClick={() => live?.share({ picture: { figure, choices } })}>Embed</LinkButton>
      </header>
      <main aria-busy={live?.isComplete !== true}>
        <FittedFigure {...{ figure, stop }} />
      </main>
      {stops.length > 1 && (
        <nav aria-label="Steps">
          <Button aria-disabled={!back} onClick={back}>
            Back
          </Button>
          <span role="status">
            Step {index + 1} of {stops.length}
            {label && `: ${label}`}
          </span>
          <Button aria-disabled={!next} onClick={next}>
            Next
          </Button>
        </nav>
      )}
    </div>
  )
}
