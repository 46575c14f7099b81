import { siteOf, type WorldView } from '../../../../kit/index.ts'
import { type Box, Plate } from '../../../../ui/index.ts'
import { storingServers } from '../../view-model/table/excerpt.ts'
import type { Subject } from '../picture/subject.ts'
import { columnsOf } from '../table/grid.ts'
import { StoreTable } from '../table/StoreTable.tsx'
import { tableColumns } from '../table/table-model.ts'

const HEAD = 30

/** Who stores what, with each site's name over its servers' columns. */
export function SiteStores({ card, subject, world }: { card: Box; subject: Subject; world: WorldView }) {
  const box = { x: card.x + 12, y: card.y + HEAD, width: card.width - 20, height: card.height - HEAD - 8 }
  const { start, pitch, count } = columnsOf(box, storingServers(subject.view).length)
  const sites = tableColumns(subject, count).map(({ id }) => siteOf(world, id))
  return (
    <>
      {world.sites?.map(({ name }, site) => {
        const x = start + sites.indexOf(site) * pitch
        const width = sites.filter((one) => one === site).length * pitch
        const head = { x: x + 1, y: card.y + 6, width: width - 2, height: 21 }
        if (width === 0) return null
        return (
          <g key={name} aria-hidden="true" data-columns={name}>
            <Plate box={head} rx={7} fill="var(--site-grass)" text={name} size={14} weight={700} />
          </g>
        )
      })}
      <StoreTable {...{ box, subject }} />
    </>
  )
}
