import { amountOf, resultsOf, type RunResult, subjects, who } from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { busiestOf } from '../../view-model/shards/load.ts'
import { balancesOf } from '../../view-model/table/balance.ts'
import type { RingLabView } from '../../view-model/view-types.ts'

/** A few requests say nothing about the load. */
const FEWEST_REQUESTS = 20

const load = (id: string, weight: number) => resultsOf({ id, topic: 'how evenly the load is spread', weight })

/** How the latest requests are shared, where one server answers each. */
export function work(view: RingLabView): RunResult | null {
  const { server, most, total, isHot } = busiestOf(view)
  if ((view.layout === 'ring' && view.n > 1) || total < FEWEST_REQUESTS || !server) return null
  const share = { title: 'Share of the busiest server', value: (100 * most) / total, unit: '%', margin: 15 }
  const busiest = isHot ? `${who(server.id)} is a hot shard that` : 'the busiest server'

  const says = `${busiest} gets ${Math.round(share.value)} % of the requests`
  return load('work', 25).measured({ says, amount: share }, isHot ? { generally: 'one shard is hot' } : {})
}

export function moves({ change }: RingLabView, { n, mistakes }: RingConfig): RunResult | null {
  if (!change) return null
  const value = change.transfers.length
  const unit = n === 1 ? 'keys' : value === 1 ? 'copy' : 'copies'
  const amount = { title: 'Copies that move', value, unit, margin: 2 }
  // The number of moved keys tells the reader more than the name of the property that modulo breaks.
  const weight = mistakes.moduloPlacement ? 95 : 26
  const start = `the servers must ${change.isRemoval ? 'restore' : 'move'}`
  const subject = change.isRemoval || change.parts[1] ? null : subjects.headline('change', { about: [change.server] })
  return { id: 'moves', topic: 'how many keys move', weight, subject, ...amountOf(start, amount) }
}

/** The load, and what the last join moved. */
export function balance(view: RingLabView, config: RingConfig): RunResult[] {
  const { circle, change, servers } = view
  const most = Math.max(...servers.map(({ keys }) => keys))
  const stored = { title: 'Keys on the fullest server', value: most, unit: 'keys', margin: 2 }
  const fullest = load('fullest', 12).measured(amountOf('the fullest server stores', stored))
  const loads = circle && balancesOf([change?.circle ?? circle, circle], view, config)[0]?.loads
  if (!loads) return [fullest]
  const inputs = { record: 'load' }
  const value = 100 * Math.max(...loads.map((one) => one.share))
  const amount = { title: 'Largest share of the ring', value, unit: '%', margin: 3 }
  const owns = `the server with the largest share owns ${Math.round(value)} % of the ring`
  const busiest = load('busiest', 14).measured({ says: owns, amount }, { inputs })
  const newcomer = change?.type === 'join' ? loads.find(({ id }) => id === change.server) : undefined
  if (!newcomer?.took.length) return [fullest, { ...busiest, weight: change ? 36 : 14 }]
  const { length } = newcomer.took
  const result = resultsOf({ id: 'moved', topic: 'how many keys move', weight: 45, inputs })
  const takes = (from: string) => `takes its share of the ring from ${length === 1 ? 'a single server' : from}`
  const says = `the new server ${who(newcomer.id)} ${takes(`${length} servers`)}`
  const more = { generally: `the new server ${takes('several servers')}` }
  const moved = length === 1 ? result.setback('from one', says, more) : result.fine('from several', says, more)
  return [fullest, busiest, moved]
}
