import { use } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { chapterAddress } from '../../frame/catalogue/chapters.ts'
import type { Block } from '../blocks.ts'
import { type Chapter, exercisesOf, type Handout, summaryOf } from '../chapter.ts'
import { Scaled } from '../slides/Scaled.tsx'
import { printedOf } from '../slides/slide.ts'
import { Picture, SlideView } from '../slides/SlideView.tsx'
import { Part } from '../text/Blocks.tsx'
import { Html } from '../text/Html.tsx'
import { LiveContext } from '../text/live.ts'
import './handout.css'

/** The sheets of a handout, as they will be printed. */
export function HandoutPage({ chapter, handout }: { chapter: Chapter; handout: Handout }) {
  const live = use(LiveContext)
  return (
    <div className="handout" data-kind={handout}>
      <header className="chapter-bar">
        <nav aria-label="Breadcrumb">
          <a href={chapterAddress(chapter.name)}>{chapter.title}</a> / {handout === 'summary' ? 'Summary' : 'Slides'}
        </nav>
        <Button onClick={live?.print}>Print</Button>
      </header>
      <main aria-busy={live?.isComplete !== true} data-theme="paper">
        {handout === 'summary' ? <Summary chapter={chapter} /> : <Slides chapter={chapter} />}
      </main>
    </div>
  )
}

const Summary = ({ chapter }: { chapter: Chapter }) => (
  <>
    <section className="handout-sheet chapter">
      <h1>
        {chapter.title} <small>Summary of chapter {chapter.number}</small>
      </h1>
      <div className="handout-columns">
        {summaryOf(chapter)?.map((block, i) => (
          // oxlint-disable-next-line react/no-array-index-key -- a chapter's blocks never change
          <SummaryPart key={i} block={block} />
        ))}
      </div>
    </section>
    <Worksheet chapter={chapter} />
  </>
)

const FIGURE_HEIGHT = 460

function SummaryPart({ block }: { block: Block }) {
  if (block.type !== 'figure') return <Part block={block} />
  return (
    <figure>
      <div inert>
        <Scaled height={FIGURE_HEIGHT}>
          <Picture figure={block.figure} />
        </Scaled>
      </div>
      <figcaption dangerouslySetInnerHTML={{ __html: block.figure.caption }} />
    </figure>
  )
}

/** Each question names its exercise, by which a student finds the solution in the chapter. */
function Worksheet({ chapter }: { chapter: Chapter }) {
  const all = exercisesOf(chapter)
  const marked = all.filter(({ isOnWorksheet }) => isOnWorksheet)
  return (
    <section className="handout-sheet chapter handout-worksheet">
      <h1>
        {chapter.title} <small>Worksheet</small> <span>Name:</span>
      </h1>
      <ol>
        {(marked.length > 0 ? marked : all.slice(0, 3)).map((exercise) => (
          <li key={exercise.question}>
            <small>Exercise {all.indexOf(exercise) + 1}</small>
            <Html className="chapter-prose" html={exercise.question} />
          </li>
        ))}
      </ol>
    </section>
  )
}

const PER_SHEET = 4

function Slides({ chapter }: { chapter: Chapter }) {
  const printed = chapter.slides.flatMap((whole, index) => printedOf(whole).map((slide) => ({ index, slide })))
  const sheets = [...printed.keys()].filter((place) => place % PER_SHEET === 0)
  return (
    <>
      <h1 className="visually-hidden">{chapter.title}: the slides</h1>
      {sheets.map((first) => (
        <section key={first} className="handout-sheet">
          {printed.slice(first, first + PER_SHEET).map(({ index, slide }) => (
            <SlideView key={`${index} ${slide.heading.markdown}`} {...{ chapter, index, slide }} />
          ))}
        </section>
      ))}
    </>
  )
}
