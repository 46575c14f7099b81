import type { WorldView } from '../../../../kit/index.ts'
import { type Point, type SiteLayout, Tag, textWidth } from '../../../../ui/index.ts'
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
      <g key={site} pointerEvents="none" role="img" aria-label={`Answers: ${name} ${words[0]}`}>
        {[...got, ...awaited].map((one) => (
          <Answer key={one.id} server={one} size={detail.size} counts={got.includes(one)} />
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

const COUNTED = { fill: 'var(--ok)', stroke: 'var(--panel)' }
const AWAITED = { fill: 'var(--panel)', stroke: 'var(--dim)', strokeDasharray: '3 4' }

function Answer({ server: { x, y }, size, counts }: { server: Point; size: number; counts: boolean }) {
  const place = `translate(${x - size * 0.42} ${y - size * 0.3}) scale(${Math.min(1.1, 0.45 + size / 160)})`
  return (
    <g data-counts={counts} transform={place} strokeWidth={2} strokeLinecap="round" {...(counts ? COUNTED : AWAITED)}>
      <circle r={11} />
      {counts && <path d="M-5 0l4 4 6-8" />}
    </g>
  )
}
