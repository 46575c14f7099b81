import { ms, plural, SECOND } from '../../../../kit/index.ts'
import { type LabProps, type TimeLane, type TimeSpan, TimeStage } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import type { Rush, ShopView } from '../../view-model/shop/view-types.ts'
import { paint } from '../marks.tsx'
import { Brewer, Till, toneOf } from './art.tsx'

/** A cup, as a mark. */
const CUP = { path: 'M-8-12H8l2 4h-20zM-8-6.5H8L6 12H-6z' }

const lengthOf = ({ jobs }: Rush): number => (jobs.at(-1)?.to ?? 0) - (jobs[0]?.from ?? 0)

/** The drinks that are being made. Each began when its order was paid, or when its barista became free. */
const begunIn = ({ jobs }: Rush, machines: ShopView['machines'], now: number): Rush['jobs'] =>
  machines.flatMap(({ id, makes }) => {
    const before = jobs.findLast(({ worker, order }) => worker === id || order === makes)
    return makes === null || !before ? [] : [{ worker: id, order: makes, from: before.to, to: now }]
  })

const isQueued = ({ jobs }: Rush): boolean =>
  jobs.some(({ worker }, i) => worker === 'till' && jobs[i - 1]?.worker === 'till')
const payTimeOf = ({ jobs: [first] }: Rush): number => (first?.to ?? 0) - (first?.from ?? 0)
const secondsOf = (time: number): number => Math.round((time / SECOND) * 10) / 10

/** How the shop worked in a rush, and its result once every paid drink is made. */
function summaryOf(rush: Rush, before: Rush | undefined): { name: string; result: string[] | null } {
  const { jobs, baristas } = rush
  const queued = before && payTimeOf(rush) < payTimeOf(before) ? 'A faster till' : 'With a queue'
  const name = baristas > 1 ? 'Two baristas' : isQueued(rush) ? queued : 'One at a time'
  const drinks = jobs.filter(({ worker }) => worker !== 'till').length
  if (drinks * 2 !== jobs.length) return { name, result: null }
  const seconds = secondsOf(lengthOf(rush))
  const total = `${name}: ${plural(drinks, 'drink')} in ${seconds} s`
  return { name, result: drinks > 1 ? [`${total}, or ${(drinks / seconds).toFixed(1)} a second`, total] : [total] }
}

/** The last two rushes, with a lane for every worker and a block for every order. They share one scale of time. */
export function WorkerLanes(props: LabProps<unknown> & { shop: ShopView }) {
  const { queue, machines } = props.shop
  const rushes = props.shop.rushes.slice(-2)
  const span = Math.max(ms(2100), ...rushes.map(lengthOf))
  const lanes = rushes.flatMap((rush, i) => {
    const isLive = i === rushes.length - 1
    const begun = isLive ? begunIn(rush, machines, props.cursor.now()) : []
    return lanesOf(rush, summaryOf(rush, rushes[i - 1]), begun, isLive ? queue : [], span)
  })
  const label = 'The work of the cashier and the baristas'
  return <TimeStage of={props} {...{ label, lanes }} className="tx-stage" domain={[0, span]} />
}

/** `waiting` has the orders whose cups are queued now. */
function lanesOf(
  rush: Rush,
  { name, result }: ReturnType<typeof summaryOf>,
  begun: Rush['jobs'],
  waiting: readonly string[],
  span: number,
): TimeLane[] {
  const { jobs, baristas } = rush
  const start = jobs[0]?.from ?? 0
  const laneOf = (id: string): TimeLane => ({
    id: `${start} ${id}`,
    name: { till: 'Cashier', queue: 'Queue' }[id] ?? (baristas > 1 ? `Barista ${id.slice(1)}` : 'Barista'),
    figure: (size) => (
      <g transform={`translate(0 ${size * 0.45}) scale(${size / 135})`}>
        {id === 'till' ? <Till hasDisplay /> : id !== 'queue' && <Brewer isBroken={false} makes={null} />}
      </g>
    ),
    spans: [...jobs, ...begun].map((job) => job.worker === id && spanOf(job, start, begun.includes(job))),
  })
  const cups = waiting.map((order, i) => ({
    at: lengthOf(rush) + (span * (i + 0.5)) / 28,
    shape: CUP,
    color: paint(toneOf(order)),
  }))
  return [
    { ...laneOf('till'), heading: result ?? name, label: `${jobs.length} payments and drinks. ${result?.[0] ?? name}` },
    ...(isQueued(rush) ? [{ ...laneOf('queue'), spans: [result && waitOf(rush, start)], marks: cups }] : []),
    ...['b1', 'b2'].slice(0, baristas).map(laneOf),
  ]
}

/** A payment or a drink. It is dashed until it is finished. */
function spanOf({ order, from, to }: Rush['jobs'][number], start: number, isBegun: boolean): TimeSpan {
  const name = nameOf(order)
  const time = `${secondsOf(to - from)} s`
  const text = [...(isBegun ? [] : [`${name}\n${time}`, `${name}, ${time}`]), name, name.charAt(0)]
  return { from: from - start, to: to - start, color: paint(toneOf(order)), look: isBegun ? 'dashed' : 'solid', text }
}

/** The time that the last cup spent in the queue, from its payment until a barista took it. */
function waitOf({ jobs }: Rush, start: number): TimeSpan | null {
  const paid = jobs.findLast(({ worker }) => worker === 'till')
  const made = jobs.findLast(({ order }) => order === paid?.order)
  if (paid === undefined || made === undefined || made.from - paid.to < ms(50)) return null
  const time = `${secondsOf(made.from - paid.to)} s`
  const text = [`${nameOf(paid.order)}’s cup waits ${time}`, `waits ${time}`, time]
  const color = paint(toneOf(paid.order))
  return { from: paid.to - start, to: made.from - start, look: 'dashed', color, text, spills: true }
}
