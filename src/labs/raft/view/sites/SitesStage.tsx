import { cableLinks, crashSite, restartSite } from '../../../../kit/index.ts'
import {
  type LabProps,
  NextPaint,
  SiteClients,
  type SiteLayout,
  SiteMap,
  useShows,
  useSpeeches,
} from '../../../../ui/index.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { Record, TABS } from '../circle/Record.tsx'
import { fullWording } from '../sandbox/bubble.ts'
import { cornerStand } from '../sandbox/layout.ts'
import { Servers } from '../sandbox/Servers.tsx'
import type { RaftLayout } from '../stage/layout.ts'
import { lookOf } from '../stage/links.tsx'
import { Options, settingsOf } from '../stage/Options.tsx'
import { lagOf, shortfallOf } from './words.ts'
import '../circle/circle.css'
import '../stage/tools.css'

type Props = LabProps<RaftView> & { isFast: boolean }

const silent = () => null

/** The servers at their sites, beside their logs. */
export function SitesStage(props: Props) {
  const { view, world, isFast, guide } = props
  // Distance is the subject, so an answer has its time in a story too.
  const { speakerOf, speechOf } = useSpeeches(fullWording(view, world, true))
  const tagOf = (server: ServerView) => (guide === undefined ? lagOf(server, view, world) : null)
  return (
    <SiteMap
      {...props}
      className="raft-stage raft-sites"
      commands={{ cableLinks, crashSite, restartSite }}
      shows={{ clients: useShows('clients'), distances: useShows('distances'), record: useShows('record', false) }}
      stuck={useShows('needs') ? shortfallOf(view, world) : null}
      tabs={TABS}
      record={(box, { narrow }) => (
        <NextPaint defers={isFast}>
          <Record {...{ view, box, isFast }} world={null} font={narrow ? 13 : 14} hasTabs={false} />
        </NextPaint>
      )}
      settings={{ controls: <Options ids={settingsOf(view)} />, width: 82 }}
      message={(flight, layout) => lookOf(flight, view, world, forRaft(layout))}
    >
      {(layout) => (
        <>
          <Servers {...props} layout={forRaft(layout)} picture="sites" tagOf={tagOf} isFree />
          <SiteClients {...{ world, layout, speakerOf }} clients={view.clients} speechOf={isFast ? silent : speechOf} />
        </>
      )}
    </SiteMap>
  )
}

/** The map in the measures of Raft's marks. The map itself routes the clients' messages. */
function forRaft(layout: SiteLayout): RaftLayout {
  const { size, words } = layout.detail
  const { width } = layout.area
  const step = Math.min(...layout.islands.map((island) => island.step))
  const font = size > 100 ? 15 : size > 40 ? 14 : 13
  const stands = [cornerStand(1, width), cornerStand(-1, width)] as const
  // Keeps the words of two neighbours apart.
  const apart = step > 80 ? step - 6 : step
  const bridge = { first: 0, floor: 0, shelf: words, below: words, piers: [] }
  const sizes = { width, size, step: apart, font, person: 0, stands, ...bridge }
  return { ...layout, sizes, isRow: false, clientRoute: () => undefined }
}
