import { cableLinks, crashSite, restartSite, siteOf, type WorldView } from '../../../../kit/index.ts'
import { type LabProps, SiteClients, type SiteLayout, SiteMap, StageControls, useShows } from '../../../../ui/index.ts'
import type { ClientView, RingLabView } from '../../view-model/view-types.ts'
import { type Subject, useSubject } from '../picture/subject.ts'
import { useWords } from '../stage/client-words.ts'
import { errandLookOf } from '../stage/messages.ts'
import { SpokenTable } from '../table/SpokenTable.tsx'
import { inSite } from '../../narration/level-words.ts'
import { reachOfSites } from '../../view-model/sides.ts'
import { Counts } from './Counts.tsx'
import { Holders } from './Holders.tsx'
import { SiteStores } from './SiteStores.tsx'
import '../picture/picture.css'
import '../table/table.css'

const TABS = [{ value: 'table', label: 'Who stores what' }]
const SETTINGS = { controls: <StageControls ids={['n', 'w', 'r']} />, width: 320 }
/** Free play leaves the number of copies to *Settings*. */
const QUORUMS = {
  controls: (
    <>
      <StageControls ids={['w', 'r']} />
      <StageControls ids={['n']} style={{ display: 'none' }} />
    </>
  ),
  width: 320,
}

/** The servers at their sites with their copies of one key, beside the table of who stores what. */
export function SitesPicture(props: LabProps<RingLabView>) {
  const { view, world } = props
  const seats = view.servers.map(({ id }) => ({ id, place: siteOf(world, id) ?? 0 }))
  const subject = { ...useSubject(props, null), seats }
  return (
    <div className="ring-surface">
      <SiteMap
        {...props}
        className="ring-sites"
        commands={{ cableLinks, crashSite, restartSite }}
        shows={{ clients: useShows('clients'), distances: useShows('distances'), record: useShows('record', false) }}
        stuck={useShows('needs') ? (view.sites ? levelShortfallOf(subject, world) : shortfallOf(subject)) : null}
        tabs={TABS}
        record={(card) => <SiteStores {...{ card, subject, world }} />}
        settings={view.sites ? { ...SETTINGS, width: 350 } : props.guide === undefined ? QUORUMS : SETTINGS}
        message={errandLookOf}
      >
        {(layout) => (
          <>
            <Holders subject={subject} detail={layout.detail} />
            <Counts {...{ subject, layout, world }} />
            <Clients {...{ subject, layout, world }} />
          </>
        )}
      </SiteMap>
      <SpokenTable subject={subject} />
    </div>
  )
}

/** An answer does not name its key, so it would seem to contradict the copies on stage. */
const isAboutAnotherKey = ({ asking, receipt }: ClientView, { chosen }: Subject): boolean =>
  asking === null && receipt !== null && chosen !== null && 'key' in receipt.what && receipt.what.key !== chosen.key

/** Why the key on stage cannot be written or read from anywhere. */
function shortfallOf({ view: { servers, needs, sloppy }, chosen, sides }: Subject): string[] | null {
  if (chosen === null || sloppy) return null
  const up = chosen.owners.filter((id) => servers.some((one) => one.id === id && one.status === 'up'))
  const count = Math.max(...sides.map((side) => up.filter((id) => side.includes(id)).length))
  if (count >= Math.max(needs.w, needs.r)) return null
  const need = count < needs.w ? `a write needs ${needs.w}` : `a read needs ${needs.r}`
  const share = `${count} of ${chosen.owners.length} copies`
  return [
    `${share} ${count === 1 ? 'is' : 'are'} ${count < up.length ? 'in reach' : 'up'}, ${need}`,
    `${share}, ${need}`,
  ]
}

/** The same for a level, which one site may lack and another not. */
function levelShortfallOf({ view, chosen }: Subject, world: WorldView): string[] | null {
  for (const use of ['w', 'r'] as const) {
    const lacks = chosen && reachOfSites(chosen, use, view, world).find((one) => one.lacks)?.lacks
    if (!lacks) continue
    const needs = `needs ${lacks.need}${inSite(world, lacks)}`
    const request = `A ${use === 'w' ? 'write' : 'read'}`
    return [
      `${(use === 'w' && view.levels.w) || request} ${needs}, ${lacks.alive} in reach`,
      `${request} ${needs}, gets ${lacks.alive}`,
      `${request} ${needs}`,
    ]
  }
  return null
}

/** Distance is the subject, so an answer has its time in a story too. */
function Clients({ subject, layout, world }: { subject: Subject; layout: SiteLayout; world: WorldView }) {
  const { view, isBusy } = subject
  const speeches = useWords(view, { namesSource: true, timesStories: true })
  const speechOf = (client: ClientView) => {
    const words = isBusy || isAboutAnotherKey(client, subject) ? null : speeches.speechOf(client)
    return words?.unseen ? { ...words, ...words.unseen, took: words.unseen.text.at(-1) } : words
  }
  return <SiteClients {...{ world, layout, speechOf }} clients={view.clients} speakerOf={speeches.speakerOf} />
}
