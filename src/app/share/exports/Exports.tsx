import { type ReactNode, useId, useState } from 'react'
import { noSlidesReason, type SlideOptions } from '../../../features/run/slides.ts'
import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { recall } from '../../core/preferences.ts'
import { fileName } from '../../frame/controls/save.ts'
import { Checkbox } from '../../frame/fields/Checkbox.tsx'
import { hostedAddress } from '../slides/hosted-address.ts'
import { isPlayed, isPlayedAtSites, type SlideSubject } from '../slides/subject.ts'
import { LinksAndNotes, Progress } from './DeckFields.tsx'
import { makeScript, SlideCode } from './SlideCode.tsx'
import { htmlMaker, type HtmlSubject, slidesMaker, type TestFile, testMaker, videoMaker } from './makers.ts'
import { type MakeFile, useExport } from './use-export.ts'

interface ExportsProps {
  heading?: string
  html: HtmlSubject
  slides: SlideSubject | null
  /** A run that was played by hand, in steps, and its test. All its files are named like the HTML file. */
  played?: { file: ScenarioFile; test(): Promise<TestFile> } | undefined
  /** Why nothing can be exported just now. */
  disabled?: string | null
  /** A button before those of the files. */
  first?: ReactNode
  /** Shows what is exported. */
  children?: ReactNode
}

const MAKING_HTML =
  import.meta.env.DEV || import.meta.env.MODE === 'start'
    ? 'The server is building the template. The first time, this can take a minute.'
    : 'Making the file…'
const MAKING_SLIDES = 'Making the slides. Keep this tab visible.'
const FILMING = 'Filming frame by frame, which can take a few minutes. Keep this tab visible.'
const REHEARSING = 'Replaying the test…'
const ABOUT_FILM = 'The question, each caption at reading pace, and the answer'
const ABOUT_TEST = 'Repeats your actions, and checks their effects'

const firstChoices = () => ({ url: hostedAddress(location, recall('hosted')), notes: true, table: true, cause: true })

/** Saves a story, a lesson or the user's actions in one click, in each format that can hold them. */
export function Exports(props: ExportsProps) {
  const { heading = 'For a talk', html, slides, played, disabled = null, first, children } = props
  const id = useId()
  const [choices, setChoices] = useState(firstChoices)
  const { table, cause, ...options } = choices
  const { progress, said, saved, start, cancel } = useExport()
  const deck = slides && noSlidesReason(slides) === null && (slides.id !== '' || slides.source) ? slides : null
  const button = (label: string, title: string, make: MakeFile, meanwhile: string) => (
    <Tool
      title={title}
      disabled={progress ? 'A file is being made' : disabled}
      onClick={() => void start(make, meanwhile)}
    >
      {label}
    </Tool>
  )
  const deckButton = (label: string, title: string, format: SlideOptions['format']) =>
    deck &&
    button(
      label,
      title,
      slidesMaker(
        { ...deck, omitsTable: !table, omitsCause: !cause },
        { ...options, url: options.url.trim(), format },
        played && html.name,
      ),
      MAKING_SLIDES,
    )
  return (
    <section className="exports" aria-labelledby={id}>
      <h3 id={id}>{heading}</h3>
      {children}
      <div className="row">
        {first}
        {button('HTML file', 'The live lab, which follows your clicker', htmlMaker(html), MAKING_HTML)}
        {button('Script for decks', 'Shows the HTML file in a deck of reveal.js, Quarto or Marp', makeScript, '')}
        {deckButton('PowerPoint', 'A slide for each step. Keynote and Google Slides import it', 'pptx')}
        {deckButton('PDF', 'A page for each step', 'pdf')}
        {played &&
          button('Video', 'At the speed Auto, without your pauses', videoMaker(played.file, html.name), FILMING)}
        {slides?.source?.conclusion !== undefined &&
          button('Video', ABOUT_FILM, videoMaker(slides.source, html.name), FILMING)}
        {played && button('Playwright test', ABOUT_TEST, testMaker(played.test, html.name), REHEARSING)}
      </div>
      <p className="share-says" aria-live="polite">
        {said || <span className="dim">{html.says} The HTML file works offline, alone or in a deck.</span>}
      </p>
      <Progress {...{ progress, cancel }} />
      {saved.some((name) => /\.(html|js)$/.test(name)) && <SlideCode name={fileName(html.name, 'html')} />}
      {deck && <SlideChoices {...choices} deck={deck} onChange={(change) => setChoices({ ...choices, ...change })} />}
    </section>
  )
}

type Choices = ReturnType<typeof firstChoices>

interface SlideChoicesProps extends Choices {
  deck: SlideSubject
  onChange(change: Partial<Choices>): void
}

function SlideChoices({ url, notes, table, cause, deck, onChange }: SlideChoicesProps) {
  return (
    <LinksAndNotes {...{ url, notes, onChange }}>
      {deck.source && isPlayedAtSites(deck.source) && (
        <Checkbox checked={table} onChange={(next) => onChange({ table: next })}>
          With the slide “If a site fails”
        </Checkbox>
      )}
      {deck.source && isPlayed(deck.source) && (
        <Checkbox checked={cause} onChange={(next) => onChange({ cause: next })}>
          End on “Why?”
        </Checkbox>
      )}
    </LinksAndNotes>
  )
}
