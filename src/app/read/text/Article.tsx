// The build renders this to HTML too, so it imports no styles and nothing that needs a browser.
import { use } from 'react'
import { BOOK } from '../../../files/scenario/contents.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { chapterAddress, lectureAddress } from '../../frame/catalogue/chapters.ts'
import { type Chapter, handoutAddress, handoutsOf } from '../chapter.ts'
import { Appendices } from './Aside.tsx'
import { Blocks } from './Blocks.tsx'
import { LiveContext } from './live.ts'

/** A chapter's page. */
export function Article({ chapter, onAsk }: { chapter: Chapter; onAsk?: () => void }) {
  const { name, title, question, number, lab, sections, blocks, neighbours, hasLecture } = chapter
  const live = use(LiveContext)
  return (
    <div className="chapter-page">
      <header className="chapter-bar">
        <nav aria-label="Breadcrumb">
          <span>
            <a href="?">Netsplit</a> /{' '}
          </span>
          <BookMenu current={name} />
          <span> / {title}</span>
        </nav>
        <LinkButton onClick={onAsk}>Ask</LinkButton>
        {hasLecture && <a href={lectureAddress(name)}>Lecture</a>}
        <PrintMenu chapter={chapter} />
        <a href={`?lab=${lab}&sandbox`}>Open the lab</a>
      </header>
      <nav className="chapter-contents" aria-label="Contents">
        {sections.map(({ anchor, title: words }) => (
          <a key={anchor} href={`#${anchor}`} aria-current={anchor === live?.section ? 'location' : undefined}>
            {words}
          </a>
        ))}
      </nav>
      <main>
        <article className="chapter" aria-busy={live?.isComplete !== true}>
          <header>
            <p>Chapter {number}</p>
            <h1>{title}</h1>
            <p>{question}</p>
          </header>
          <Blocks blocks={blocks} />
          <Appendices asides={blocks.filter((block) => block.type === 'aside')} />
        </article>
        <nav className="chapter-neighbours" aria-label="Other chapters">
          {neighbours.map(
            (other, i) =>
              other && (
                <a key={other.name} href={chapterAddress(other.name)} rel={i === 0 ? 'prev' : 'next'}>
                  <small>{i === 0 ? 'Previous chapter' : 'Next chapter'}</small> {other.number}. {other.title}
                </a>
              ),
          )}
        </nav>
      </main>
    </div>
  )
}

const HANDOUT_NAMES = { summary: 'The summary, with a worksheet on the back', slides: 'The slides, four to a sheet' }

function PrintMenu({ chapter }: { chapter: Chapter }) {
  const live = use(LiveContext)
  return (
    <>
      <LinkButton popoverTarget="chapter-print">Print{chapter.hasLecture && <span> or save</span>}</LinkButton>
      <div id="chapter-print" className="chapter-menu" popover="auto">
        <button type="button" popoverTarget="chapter-print" popoverTargetAction="hide" onClick={live?.print}>
          The chapter
        </button>
        {handoutsOf(chapter).map((handout) => (
          <a key={handout} href={handoutAddress(chapter.name, handout)}>
            {HANDOUT_NAMES[handout]}
          </a>
        ))}
        {chapter.hasLecture && (
          <button
            type="button"
            popoverTarget="chapter-print"
            popoverTargetAction="hide"
            onClick={() => live?.share({ lecture: true })}
          >
            Save the lecture as PDF, PowerPoint or Markdown
          </button>
        )}
      </div>
    </>
  )
}

/** The chapters, and the way to everything else. */
const BookMenu = ({ current }: { current: string }) => (
  <>
    <LinkButton popoverTarget="chapter-book">Contents</LinkButton>
    <div id="chapter-book" className="chapter-menu" popover="auto">
      {BOOK.map(({ name, number, title }) => (
        <a key={name} href={chapterAddress(name)} aria-current={name === current ? 'page' : undefined}>
          {number}. {title}
        </a>
      ))}
      <a href="?course">Lessons and exercises</a>
    </div>
  </>
)
