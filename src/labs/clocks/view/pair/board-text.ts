import { capitalize } from '../../../../kit/index.ts'
import { idOf, orderBy } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { nounOf } from '../caption.ts'

export type Pair = readonly [low: EventView, high: EventView]

/** What the clock says about two events, and whether it is true. */
export function conclusionOf([low, high]: Pair, { clock, lost }: Pick<Subject, 'clock' | 'lost'>) {
  const order = orderBy('vector', low, high)
  const [a = '', b = ''] = [low, high].map((event) => nounOf(event).slice(0, 10))
  const areDays = low.kind === 'decided' && high.kind === 'decided' && low.key === high.key && a !== b
  const right = (text: string) => ({ text, tone: 'var(--ink)' })
  const wrong = (text: string) => ({ text, tone: 'var(--warn)' })
  const isLost = lost.has(idOf(low))
  const verb = areDays ? 'replaces' : 'follows'
  // Only a vector proves the order. A single number may be higher for a concurrent event too.
  const lead = clock === 'vector' ? 'never behind,\nso it' : 'higher,\nand it'
  if (order === 'before') return right(`${capitalize(b)} is ${lead} ${verb} ${a}.`)
  if (order === 'after' && areDays && !isLost) return wrong(`${capitalize(b)} looks later,\nbut ${a} is newer.`)
  if (order === 'after') return wrong(`${capitalize(a)} came later,\nbut ${isLost ? 'is lost' : `${b} is higher`}.`)
  if (clock !== 'vector') return wrong(`${capitalize(b)} counts higher,\nyet they are concurrent.`)
  return right(`Each is ahead once:\n${areDays ? 'a clash, so keep both' : 'they are concurrent'}.`)
}
