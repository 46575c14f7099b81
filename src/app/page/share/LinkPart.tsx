import { useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import type { SharedRun } from '../../../files/saved-runs/shared-run.ts'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { publicAddress } from '../../share/slides/subject.ts'
import { chosenServer } from '../../core/chosen-server.ts'
import { useStore } from '../../core/store.ts'
import { LessonLink } from '../../teach/maker/LessonLink.tsx'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { embedCode, type Kind, KINDS } from './view-parts.tsx'

export interface Links {
  shared: SharedRun
  /** Opens the displayed moment. */
  address: string
  /** Plays the same run from its beginning. */
  fromStart: string
  /** The number of branches that did not fit in the link. */
  left: number
}

const STARTS = [
  { value: 'lesson', label: 'The lesson' },
  { value: 'now', label: 'This moment' },
  { value: 'start', label: 'From the beginning' },
] as const

type Start = (typeof STARTS)[number]['value']

/** The run as a link to the page or to a presentation, or as HTML for another page. A teacher's lesson comes first. */
export function LinkPart(links: Links) {
  const lesson = useStore(({ scenario }) =>
    scenario?.id === '' && scenario.playback.stops === 'steps' ? scenario.source : undefined,
  )
  const [start, setStart] = useState<Start>(lesson === undefined ? 'now' : 'lesson')
  const [kind, setKind] = useState<Kind>('page')
  const starts = STARTS.filter(({ value }) => value !== (lesson === undefined ? 'lesson' : 'start'))
  return (
    <section aria-labelledby="share-link">
      <h3 id="share-link">Link</h3>
      <div className="share-picture">
        <Segments label="Starts at" options={starts} value={start} onChange={(one) => setStart(one)} />
        <Segments label="Opens as" options={KINDS} value={kind} onChange={(one) => setKind(one)} />
      </div>
      {start === 'lesson' && lesson !== undefined ? (
        <LessonLink file={lesson} kind={kind} />
      ) : (
        <RunLink {...links} {...{ start, kind }} />
      )}
      {start !== 'lesson' && lesson !== undefined && (
        <p className="share-caution">This link holds only the run, without the lesson’s words and questions.</p>
      )}
      {kind !== 'page' && publicAddress(location) === '' && (
        <p className="share-caution">
          This address works only on this computer. The HTML file works anywhere; a QR code needs a hosted copy.
        </p>
      )}
    </section>
  )
}

function RunLink({ shared, address, fromStart, left, start, kind }: Links & { start: Start; kind: Kind }) {
  const title = useStore((s) => s.scenario?.title ?? s.lab?.engine.about.title ?? '')
  const chosen = start === 'now' ? address : fromStart
  const inside = useStore((s) => chosenServer(s)?.server)
  const framed = chosen.replace('#', `?embed${inside === undefined ? '' : `&inside=${inside}`}#`)
  const link = {
    page: chosen,
    present: chosen.replace('#', '?present#'),
    embed: embedCode(framed, title),
  }[kind]
  return (
    <LinkField
      key={link}
      address={link}
      label={kind === 'embed' ? 'Embed code' : 'Link'}
      fingerprint={start === 'now' ? shared.fingerprint : null}
      says={
        <>
          {start === 'now'
            ? `Opens this run at ${formatInstant(shared.moment.at)}, with everything that was done.`
            : 'Plays this run from its beginning, with everything that was done.'}{' '}
          {kind === 'embed' ? 'Paste it into a web page.' : 'Anyone can rewind it and continue.'}
          {shared.futures.branches.length > left && ' Its branches are included.'}
        </>
      }
      caution={
        left > 0 && (
          <p className="share-caution">
            {left === 1 ? 'One branch does' : `${left} branches do`} not fit in the link. The file has them all.
          </p>
        )
      }
    />
  )
}
