import { type ReactNode, useId, useState } from 'react'
import { noSlidesReason, type SlideOptions } from '../../../features/run/slides.ts'
import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { recall, remember } from '../../core/preferences.ts'
import { fileName } from '../../frame/controls/save.ts'
import { hostedAddress, readHostedAddress } from '../slides/hosted-address.ts'
import { isPlayed, isPlayedAtSites, type SlideSubject } from '../slides/subject.ts'
import { makeScript, SlideCode } from './SlideCode.tsx'
import { htmlMaker, type HtmlSubject, slidesMaker, type TestFile, testMaker, videoMaker } from './makers.ts'
import { type MakeFile, useExport } from './use-export.ts'
import '../sharing/share-dialog.css'
import '../video/video-part.css'
import './exports.css'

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
      <div className="exports-buttons">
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
      <div className="share-filming" hidden={progress === null}>
        <progress aria-label="Making the file" {...progress} />
        <Tool onClick={cancel}>Cancel</Tool>
      </div>
      {saved.some((name) => /\.(html|js)$/.test(name)) && <SlideCode name={fileName(html.name, 'html')} />}
      {deck && <SlideChoices {...choices} deck={deck} onChange={(change) => setChoices({ ...choices, ...change })} />}
    </section>
  )
}

/** Keeps a valid address for later slides and the QR code. */
function rememberAddress(typed: string): void {
  const read = readHostedAddress(typed)
  if (read.ok) remember('hosted', read.value)
}

type Choices = ReturnType<typeof firstChoices>

interface SlideChoicesProps extends Choices {
  deck: SlideSubject
  onChange(change: Partial<Choices>): void
}

function SlideChoices({ url, notes, table, cause, deck, onChange }: SlideChoicesProps) {
  return (
    <div className="share-video exports-choices">
      <label className="share-address">
        Slides open live at
        <input
          inputMode="url"
          placeholder="https://… (empty for no links)"
          value={url}
          onChange={({ target }) => onChange({ url: target.value })}
          onBlur={() => rememberAddress(url)}
        />
      </label>
      <label className="share-notes">
        <input type="checkbox" checked={notes} onChange={({ target }) => onChange({ notes: target.checked })} />
        With the speaker’s notes
      </label>
      {deck.source && isPlayedAtSites(deck.source) && (
        <label className="share-notes">
          <input type="checkbox" checked={table} onChange={({ target }) => onChange({ table: target.checked })} />
          With the slide “If a site fails”
        </label>
      )}
      {deck.source && isPlayed(deck.source) && (
        <label className="share-notes">
          <input type="checkbox" checked={cause} onChange={({ target }) => onChange({ cause: target.checked })} />
          End on “Why?”
        </label>
      )}
    </div>
  )
}
