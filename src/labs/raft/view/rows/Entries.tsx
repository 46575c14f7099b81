import { who } from '../../../../kit/index.ts'
import {
  Appear,
  type Box,
  hueColor,
  hueInk,
  hueSoft,
  Label,
  memoByValue,
  Presence,
  type Size,
  useShows,
  WhyMark,
} from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import type { EntryView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { entryMark, looksCommitted, valuesText } from '../describe.ts'
import { type Columns, isInView, xOf } from './columns.ts'

interface Props {
  server: ServerView
  box: Box
  columns: Columns
}

export const frameOf = (width: number, height: number) => ({
  x: -width / 2,
  y: -height / 2,
  width,
  height,
  rx: Math.min(9, width / 5),
})
export const cellWidth = ({ step }: Columns): number => step - Math.min(8, step * 0.12)

/** From this width on, an entry without a command says “term”. */
export const SPELLED = 70

/** One log: its snapshot and its entries. */
export function Entries({ server, view, box, columns, isFast }: Props & { view: RaftView; isFast: boolean }) {
  const y = box.y + box.height / 2
  const isShaded = useShows('commits')
  const showsSerials = useShows('sessions', false)
  const Place = isFast ? Fixed : Appear
  return (
    <g opacity={server.status === 'down' ? 0.6 : undefined}>
      <Snapshot {...{ server, box, columns }} />
      {/* An entry that appears just as the layout changes could keep its old place. */}
      <Presence key={`${box.x} ${y} ${box.width}`}>
        {server.recent
          .filter(({ index }) => isInView(columns, index))
          .map((entry) => (
            <Place key={`${entry.index} ${entry.term}`} x={xOf(columns, entry.index)} y={y} falls={!entry.committed}>
              <Entry
                {...entry}
                committed={looksCommitted(entry, server, view)}
                isShaded={isShaded}
                hasSerial={showsSerials && entry.client !== ''}
                server={server.id}
                width={cellWidth(columns)}
                height={box.height}
              />
              {view.hasClash && entry.index === view.fork && (
                <rect className="raft-clash" {...frameOf(cellWidth(columns), box.height)} />
              )}
            </Place>
          ))}
      </Presence>
    </g>
  )
}

const Fixed: typeof Appear = ({ x, y, children }) => <g transform={`translate(${x} ${y})`}>{children}</g>

function wordingsOf(text: string, { kind, op }: EntryView): string[] {
  if (op === 'enterJoint') return ['old + new list', 'old + new', 'both']
  if (op === 'leaveJoint') return ['new list', 'new']
  if (kind === 'config') return [text, text.replaceAll(' ', ''), text.replace(/ \(.*/, '')]
  return [text, text.replaceAll(' ', ''), ...(kind === 'noop' ? [''] : [])]
}

type EntryProps = EntryView & Size & { server: string; hasSerial: boolean; isShaded: boolean }

/** Where room is short, the term is a bare number, as in Figure 7 of the paper. */
const Entry = memoByValue(function Entry(props: EntryProps) {
  const { server, term, kind, hue, committed, isShaded, hasSerial, client, serial, width, height } = props
  const text = plainText(props.text)
  const mark = entryMark(server, { ...props, text })
  const isBelow = kind !== 'given' && height >= 34 && width >= (kind === 'noop' ? 48 : 38)
  const isBeside = kind !== 'given' && !isBelow && width >= 54
  const isSpelled = isBelow ? width >= 56 : width >= SPELLED + (isBeside ? 40 : 0)
  const size =
    (isBelow && isSpelled) || isBeside
      ? Math.min(18, height * 0.34, width * 0.24)
      : Math.min(isSpelled ? 22 : 26, width * (isSpelled ? 0.23 : 0.75), height * (isBelow || isSpelled ? 0.44 : 0.62))
  const isSolid = isShaded && committed
  const color = isSolid ? hueInk(hue) : 'var(--ink)'
  const tint = isShaded ? hueSoft(hue) : `color-mix(in srgb, ${hueColor(hue)} 30%, var(--panel))`
  const paint = { fill: isSolid ? hueColor(hue) : tint, stroke: hueColor(hue) }
  const dashes = isShaded && !committed ? '6 4' : undefined
  const indent = isSpelled ? 56 : 18
  const words = {
    text: wordingsOf(text, props),
    color,
    size: Math.min(25, height * 0.36, width * 0.24),
    weight: isSpelled ? 680 : 400,
  }
  return (
    <WhyMark {...mark}>
      <title>{mark.label}</title>
      <rect className="raft-cell" {...frameOf(width, height)} strokeDasharray={dashes} style={paint} />
      <Label
        text={hasSerial && isSpelled ? `${who(client)} #${serial}` : isSpelled ? `term ${term}` : String(term)}
        x={isBeside ? (indent + 2 - width) / 2 : 0}
        y={isBelow ? -height * 0.23 : 0}
        weight={isSpelled && kind !== 'given' ? 480 : 720}
        {...{ size, color }}
      />
      {isBelow && <Label {...words} y={height * 0.2} width={width - 3} />}
      {isBeside && <Label {...words} x={indent / 2 - 1} width={width - indent + 1} />}
    </WhyMark>
  )
})

const SNAPSHOT_WIDTH = 190

/** A card in the state machine’s colour, at the end of an outline of the entries that it replaces. */
function Snapshot({ server: { id, snapshot }, box, columns }: Props) {
  if (snapshot === null || snapshot.compactedTo < columns.first) return null
  const right = xOf(columns, snapshot.compactedTo + 0.5) - 3
  const span = right - columns.x - 3
  const width = Math.min(span, SNAPSHOT_WIDTH)
  const data = valuesText(snapshot.values)
  const end = `${snapshot.index}, term ${snapshot.term}`
  return (
    <g data-snapshot={id} transform={`translate(${right - width / 2} ${box.y + box.height / 2})`}>
      <title>{`${who(id)}’s snapshot: ${data || 'no data'}, to index ${end}`}</title>
      <rect {...frameOf(span, box.height)} x={width / 2 - span} fill="none" stroke="var(--line-strong)" />
      <rect className="raft-snapshot" {...frameOf(width, box.height)} />
      <Label
        text={[
          `snapshot${data && ': '}${data}\nto index ${end}`,
          `${data || 'snapshot'}\nto ${end}`,
          `${data || 'snapshot'}, to ${end}`,
          `to ${end}`,
          `1–${snapshot.index}`,
        ]}
        size={box.height > 56 ? 20 : 14}
        lines={box.height >= 34 ? 2 : 1}
        width={width - 6}
        weight={620}
        color="#fff"
      />
    </g>
  )
}
