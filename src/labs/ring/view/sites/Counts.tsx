import type { WorldView } from '../../../../kit/index.ts'
import { type SiteLayout, Tag, textWidth } from '../../../../ui/index.ts'
import { countedBy } from '../../view-model/sides.ts'
import type { Subject } from '../picture/subject.ts'

/** Which answers count for the request on stage: a tick on each server that gave one, and each site's sum. */
export function Counts({ subject, layout, world }: { subject: Subject; layout: SiteLayout; world: WorldView }) {
  const { view, chosen, route } = subject
  if (!view.sites || !route?.quotas[0] || !chosen || (route.isRefused && !route.tally)) return null
  const quotas = countedBy(route, world)
  const { detail } = layout
  return layout.islands.map(({ site, land, servers }) => {
    const quota = quotas.find((one) => (one.site ?? site) === site)
    const name = world.sites?.[site]?.name ?? ''
    const got = servers.filter(({ id }) => quota?.servers.includes(id))
    const isMet = quota !== undefined && quota.servers.length >= quota.need
    const awaited = quota && !isMet ? servers.filter((one) => chosen.owners.includes(one.id) && !got.includes(one)) : []
    const words =
      !quota || (isMet && got.length === 0)
        ? ['not counted', 'ignored']
        : quota.site === undefined
          ? [`gives ${got.length} of ${quota.need}`, `${got.length} of ${quota.need}`]
          : [`has ${got.length}, needs ${quota.need}`, `${Math.min(got.length, quota.need)} of ${quota.need}`]
    const x = land.x + (land.width + textWidth(name, detail.title, 700)) / 2 + 10
    const room = land.x + land.width - x - 8
    return (
      <g key={site} className="ring-counts" role="img" aria-label={`Answers: ${name} ${words[0]}`}>
        {[...got, ...awaited].map((one) => (
          <g
            key={one.id}
            data-counts={got.includes(one)}
            transform={`translate(${one.x - detail.size * 0.42} ${one.y - detail.size * 0.3}) scale(${Math.min(1.1, 0.45 + detail.size / 160)})`}
          >
            <circle r={11} />
            {got.includes(one) && <path d="M-5 0l4 4 6-8" />}
          </g>
        ))}
        {room >= 68 && (
          <Tag
            text={words}
            x={x}
            y={land.y + land.height - detail.sign / 2 - 1}
            anchor="start"
            size={14}
            width={room}
            color={isMet && got[0] ? 'var(--ok)' : quota && route.isRefused ? 'var(--warn)' : 'var(--dim)'}
            hollow
          />
        )}
      </g>
    )
  })
}
