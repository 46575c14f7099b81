import { type MouseEvent, useEffect, useMemo, useState } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { useManual } from '../../core/pages/open-manual.ts'
import { Sheet } from '../../frame/catalogue/Sheet.tsx'
import { sheetElement } from '../../frame/catalogue/sheet-parts.tsx'
import { SearchField } from '../../frame/fields/SearchField.tsx'
import { CONTENTS, locate, type Page } from './pages.ts'
import { addressOf, htmlOf } from './render.ts'
import { searchManual } from './search.ts'
import { useAddress } from '../../frame/tools/use-address.ts'
import './manual.css'

/** Moves the focus and the view to a heading, or else to the top. */
function goToHeading(anchor: string): void {
  const dialog = sheetElement()
  const headings = [...(dialog?.querySelectorAll<HTMLElement>('[data-anchor]') ?? [])]
  const heading = headings.find(({ dataset }) => dataset['anchor'] === anchor) ?? headings[0]
  heading?.focus({ preventScroll: true })
  if (heading === headings[0]) dialog?.scrollTo(0, 0)
  else heading?.scrollIntoView()
}

/** The manual, rendered from the files in `docs` and the labs' READMEs. It fills the window. */
export function ManualPage() {
  const place = useManual()
  useAddress(`manual=${encodeURIComponent(place.page)}#${place.anchor}`, place.page)
  const [query, setQuery] = useState('')
  const found = useMemo(() => locate(place.page, place.anchor), [place])
  const { page } = found
  useEffect(() => goToHeading(found.anchor), [found])
  const followLink = (event: MouseEvent) => {
    const href = (event.target as Element).closest('a')?.getAttribute('href') ?? ''
    const [, id, anchor = ''] = /^\?manual=([^#]+)(?:#(.*))?$/.exec(href) ?? []
    if (id === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    setQuery('')
    useManual.setState({ page: id, anchor })
  }
  const search = (
    <SearchField label="Search the manual" examples="embed, grade, seed" value={query} onChange={setQuery} />
  )
  return (
    <Sheet
      className="manual"
      title="Manual"
      pageTitle={page && `${page.title} · Manual`}
      tools={search}
      onClick={followLink}
    >
      <div className="manual-columns">
        {query.trim() !== '' && <Results query={query} />}
        {query.trim() === '' && page !== undefined && (
          <div>
            {page.id === 'TEACHING' && <TeacherTools />}
            <Article page={page} />
          </div>
        )}
        {query.trim() === '' && page === undefined && (
          <p className="manual-text">The manual has no page called “{place.page}”. Choose one from the contents.</p>
        )}
        <Contents current={page} />
      </div>
    </Sheet>
  )
}

const TEACHER_TOOLS = [
  { tab: 'course', title: 'Build a course', about: 'Arrange weeks of lessons and assignments' },
  { tab: 'set', title: 'Set an assignment', about: 'Pick tasks and get a link for your students' },
  { tab: 'mark', title: 'Mark hand-ins', about: 'Drop a folder or a zip and get a table of marks' },
] as const

const TeacherTools = () => (
  <div className="manual-tools">
    {TEACHER_TOOLS.map(({ tab, title, about }) => (
      <button key={tab} type="button" onClick={() => openAssignments(tab)}>
        <b>{title}</b> {about}
        <Icon name="arrow" />
      </button>
    ))}
  </div>
)

function Article({ page }: { page: Page }) {
  const html = useMemo(() => ({ __html: htmlOf(page) }), [page])
  // oxlint-disable-next-line react/no-danger -- the project's own files, with their HTML escaped
  return <article className="manual-text" dangerouslySetInnerHTML={html} />
}

function Results({ query }: { query: string }) {
  const hits = useMemo(() => searchManual(query), [query])
  return (
    <div className="manual-text manual-results">
      <p role="status">{hits.length === 0 ? 'No section has all these words.' : `${hits.length} found`}</p>
      {hits.map(({ page, heading, anchor, excerpt }) => (
        <p key={`${page.id} ${anchor} ${excerpt}`}>
          <a href={addressOf(page.id, anchor)}>{anchor === '' ? page.title : `${page.title}: ${heading}`}</a>
          {excerpt}
        </p>
      ))}
    </div>
  )
}

function Contents({ current }: { current: Page | undefined }) {
  return (
    <nav aria-label="Contents of the manual">
      {CONTENTS.map(({ title, pages }) => (
        <section key={title}>
          <h2>{title}</h2>
          {pages.map((page) => (
            <a key={page.id} href={addressOf(page.id)} aria-current={page === current ? 'page' : undefined}>
              {page.title}
            </a>
          ))}
        </section>
      ))}
    </nav>
  )
}
