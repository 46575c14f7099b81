import type { ProcessId } from '../../../../kit/index.ts'
import { Arrow, type Box, Label, type LabProps, Mark, middleOf, Table, Tag, tagWidth } from '../../../../ui/index.ts'
import { updatesIn } from '../../narration/payload.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { rowText } from '../../view-model/words.ts'
import { NEWS_COLOURS } from '../colours.ts'
import { rowIn } from './comparison-words.ts'

const MOST = 3
const SIZE = 20

/** News in flight to the server, the next to arrive first. A click delivers it. With `ys`, each points at its row. */
export function Arriving(props: LabProps<GossipView> & { holder: ProcessId; box: Box; ys: number[] | null }) {
  const { view, world, dispatch, holder, box, ys } = props
  const all = world.flights
    .filter(({ to }) => to === holder)
    .toSorted((a, b) => a.arrivesAt - b.arrivesAt)
    .flatMap((flight) => updatesIn(flight).flatMap((news) => (news.type === 'rumour' ? [] : { ...flight, news })))
  const title = `${all.length === 0 ? 'No news' : 'News'} on the way to ${holder}${all.length > MOST ? ` (${MOST} of ${all.length})` : ''}`
  const shown = all.slice(0, MOST).map(({ id, from, news }) => {
    const text = `from ${from}: “${news.node} ${rowText(rowIn(news))}”`
    const press = { label: `Deliver the news ${text}`, onPress: () => dispatch({ type: 'message', id, do: 'deliver' }) }
    const y = ys?.[view.servers.findIndex((one) => one.id === news.node)] ?? 0
    return { text, press, y, color: `var(${NEWS_COLOURS[rowIn(news).standing]})` }
  })
  if (ys === null || new Set(shown.map(({ y }) => y)).size < shown.length) {
    const rows = shown.map(({ text, color, press }) => ({
      press,
      cells: [{ text, color, plate: { color, look: 'dashed' } } as const],
    }))
    return <Table {...{ box, title, rows }} size={SIZE} />
  }
  const { x } = middleOf(box)
  const row = { x: -box.width / 2 - 16, y: 0 }
  return (
    <>
      <Label text={title} className="note" x={x} y={(ys[0] ?? 0) - 32} />
      {shown.map(({ text, color, press, y }) => (
        <Mark key={text} id={text} at={{ x, y }} {...press}>
          <rect x={-150} y={-16} width={300} height={32} fill="transparent" />
          <Arrow from={{ x: -tagWidth(text, SIZE) / 2 - 6, y: 0 }} to={row} color={color} width={3} />
          <Tag {...{ text, color }} size={SIZE} dashed />
        </Mark>
      ))}
    </>
  )
}
