import type { Caption, LabView } from '../../../ui/lab-view.ts'
import { onDemand } from '../../../ui/later.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import { Bar } from './Bar.tsx'
import { describeInstance, describeList } from './marks.tsx'
import { Stage } from './Stage.tsx'
import './discovery.css'

const HINTS = {
  hardcoded: 'Only a new release corrects the code. Press Compare, or try the next topic.',
  configured: 'The files are corrected only when they are next rewritten.',
  balancer: 'The load balancer drops an instance after three failed checks.',
  dns: 'A shorter TTL means fewer failures, and more lookups.',
  watch: 'The callers are told as soon as the catalogue changes.',
}

export const view: LabView<DiscoveryView> = {
  Stage,
  Bar,
  caption,
  page: { without: ['cutButton'] },
  describe({ callers, balancers, instances }, _world, id) {
    const [book, instance] = [
      [...callers, ...balancers].find((one) => one.id === id),
      instances.find((one) => one.id === id),
    ]
    return book ? describeList(book) : instance ? describeInstance(instance) : id
  },
  panels: [
    { id: 'catalog', title: 'Catalogue', Component: onDemand(async () => (await import('./Panels.tsx')).CatalogPanel) },
    {
      id: 'compare',
      title: 'Topics compared',
      Component: onDemand(async () => (await import('./Panels.tsx')).ComparePanel),
    },
  ],
  actions: async () => (await import('./actions.ts')).offers,
  legend: async () => (await import('./legend.tsx')).legend,
}

function caption({ demo, lookup, callers, balancers, servers }: DiscoveryView): Caption | null {
  if (demo !== 'none') return null
  const books = [...callers, ...balancers].filter(({ status }) => status === 'up')
  for (const { id, list } of books) {
    const stale = list.find((one) => one.stale && !one.ejected)?.address
    if (stale === undefined) continue
    const hint = stale.startsWith('lb')
      ? 'The instances are well, but callers reach them only through a load balancer.'
      : HINTS[lookup]
    return { text: `${id} still calls ${stale}, a stale address, and those requests fail.`, hint, tone: 'bad' }
  }
  const empty = books.find(({ list }) => list.length === 0)
  if (empty !== undefined) return { text: `${empty.id} knows no address of foo, so its requests fail.`, tone: 'bad' }
  if (!servers.some(({ leads }) => leads) || books.some(({ silent }) => silent))
    return {
      text: 'The registry does not answer.',
      hint: 'Callers keep their lists, so requests go on without the registry. Now kill an instance.',
    }
  return { hint: 'Try this: kill an instance. How long do the callers keep calling it?' }
}
