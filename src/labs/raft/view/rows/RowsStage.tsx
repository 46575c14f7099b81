import { range } from 'd3'
import { useState } from 'react'
import { serialOf, who, whoAll } from '../../../../kit/index.ts'
import {
  type Box,
  hueColor,
  hueSoft,
  Label,
  type LabProps,
  Marks,
  middleOf,
  Portrait,
  Scene,
  StagePart,
  Stroke,
  Tag,
  useLayout,
  useMarkedFaults,
  useShows,
  useSpeeches,
  Wall,
} from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { plainWording } from '../stage/client-words.ts'
import { PictureSwitch } from '../stage/PictureSwitch.tsx'
import { rulesOf } from '../stage/rules.ts'
import { partsOf } from '../stage/Shelf.tsx'
import { type Columns, columnsOf, entriesInView, xOf } from './columns.ts'
import { cellWidth, SPELLED } from './Entries.tsx'
import { Key } from './Markers.tsx'
import { Matching } from './Matching.tsx'
import { lookOf } from './messages.ts'
import { layOutRows, type RowsLayout } from './layout.ts'
import { Robot, Row } from './Row.tsx'
import { Ruler } from './Ruler.tsx'
import type { Moment, PartProps } from '../part-props.ts'
import './rows.css'

type Parts = PartProps<RowsLayout>

/** The logs as aligned rows, as in Figure 7 of the paper. */
export function RowsStage(props: LabProps<RaftView> & { isFast: boolean; isFree: boolean }) {
  const { view, world, playing, isFast, isFree } = props
  const [chosen, choose] = useState<number | null>(null)
  const showsMessages = useShows('messages') || playing
  const hasMarkers = [useShows('commit-index'), useShows('match-index'), useShows('next-index')].includes(true)
  const parts = { hasMarkers, hasNotes: useShows('notes'), hasSwitches: isFree }
  const columnsIn = ({ ruler }: RowsLayout) => columnsOf(view, ruler, chosen)
  const arrange = useLayout(layOutRows, parts)
  return (
    <Scene
      {...props}
      label="The servers and their logs"
      className={`raft-stage raft-rows${showsMessages ? '' : ' raft-still'}`}
      layout={arrange}
      cuts="own"
      over={({ isWide }) => isFree && <Switches isNamed={isWide} />}
      least={() => ({ width: 320, height: 66 + 28 * view.servers.length, isRigid: true })}
      message={(flight, layout) => lookOf(flight, view, world, layout, columnsIn(layout))}
      under={(layout, { width, height }) => (
        <>
          <rect className="raft-desk" {...{ width, height }} />
          <Bands {...{ view, world, layout }} columns={columnsIn(layout)} />
        </>
      )}
    >
      {(layout) => {
        const columns = columnsIn(layout)
        return (
          <>
            <Ruler box={layout.ruler} font={layout.font} {...{ columns, choose }} />
            {view.servers.map((server) => (
              <Robot key={server.id} {...{ server, view, world, layout }} />
            ))}
            <Marks label="Log entries" ids={entriesInView(view, columns)}>
              {view.servers.map((server) => (
                <Row key={server.id} {...{ server, view, world, layout, columns, isFast }} />
              ))}
            </Marks>
            <Cuts {...{ view, world, layout, isFree }} />
            <StagePart name="matching" usually={false}>
              <Matching {...{ view, layout, columns }} />
            </StagePart>
            <Foot {...{ view, world, layout, isFast }} isBare={cellWidth(columns) < SPELLED} />
          </>
        )
      }}
    </Scene>
  )
}

const Switches = ({ isNamed }: { isNamed: boolean }) => (
  <div className="raft-tools" data-named={isNamed || undefined}>
    <PictureSwitch to="circle" />
    <PictureSwitch to="logs" />
  </div>
)

/** A card for each server, with the slots of its log. */
function Bands({ view, layout, columns }: Parts & { columns: Columns }) {
  return view.servers.map(({ id, role, hue, lastIndex }) => {
    const { band, cells = layout.ruler } = layout.rows.get(id) ?? {}
    const slots = range(Math.max(columns.first, lastIndex + 1), columns.last + 1)
    const dots = slots.map((index) => `M${xOf(columns, index)} ${middleOf(cells).y}h0`)
    const tint = `color-mix(in srgb, ${hueSoft(hue)} 45%, var(--panel))`
    return (
      <g key={id}>
        <rect {...band} rx={12} style={{ fill: role === 'leader' ? tint : 'var(--panel)' }} />
        <Stroke d={dots.join('')} width={4} color="var(--line-strong)" />
      </g>
    )
  })
}

function Cuts({ view, world, layout, isFree }: Parts & { isFree: boolean }) {
  return partsOf(view, world, isFree)
    .slice(1)
    .map(({ from }) => {
      const { x, y, width } = layout.rows.get(view.servers[from]?.id ?? '')?.band ?? layout.ruler
      const start = { x, y: y - 2 }
      const right = layout.isWide ? layout.ruler.x + layout.ruler.width : x + width
      return (
        <g key={from}>
          <Wall line={[start, { ...start, x: x + width }]} />
          <Tag text="cut" x={right} y={start.y} size={13} anchor="end" color="var(--bad)" hollow />
        </g>
      )
    })
}

/** The latest request or answer, the key, and a warning. */
function Foot({ view, world, layout, isFast, isBare }: Parts & { isFast: boolean; isBare: boolean }) {
  const showsReigns = useShows('reigns', false)
  const { client: box, key, warning, font } = layout
  const { speechOf, speakerOf } = useSpeeches(plainWording(useMarkedFaults() !== null))
  const client = speakerOf(view.clients)
  const serial = useShows('sessions', false) && client?.asking ? `, request ${serialOf(client.asking.id)}` : ''
  const words = useShows('clients', !isFast) && client && speechOf(client)
  const said = client && words && `${who(client.id)}${serial}: ${words.title[0]}`
  const line = { ...box, x: box.x + 40, width: box.width - 44 }
  return (
    <>
      {client && words && said && (
        <g data-stage-part="clients" data-client={client.id} data-verdict={words.verdict}>
          <Portrait who={who(client.id)} x={box.x + 16} y={middleOf(box).y} r={16} />
          <Label
            text={[`${said} · ${words.text[0]}`, said]}
            box={line}
            anchor="start"
            size={font + 4}
            weight={660}
            color={words.color}
          />
        </g>
      )}
      {showsReigns && <Reigns {...{ view, box }} />}
      {!((words || showsReigns) && key === box) && (
        <Key box={key} {...{ font, isBare }} hasLeader={view.leader !== null} />
      )}
      <StagePart name="settings">{warning && <Warning {...{ view, world, font }} box={warning} />}</StagePart>
    </>
  )
}

/** A strip of the latest terms, each with its leader. */
function Reigns({ view: { reigns }, box }: { view: RaftView; box: Box }) {
  const pitch = Math.min(108, box.width / reigns.length)
  return (
    <g data-stage-part="reigns">
      {reigns.map(({ term, hue, leaders }, i) => {
        const text = [`term ${term}`, `t${term}`].map((name) => `${name}: ${whoAll(leaders).join()}`)
        const cell = { ...box, x: box.x + i * pitch + 1.5, width: pitch - 3 }
        return <Tag key={term} text={text} box={cell} size={16} color={hueColor(hue)} />
      })}
    </g>
  )
}

/** A property that is broken, or else a mistake that is switched on. */
function Warning({ view, world, box, font }: Moment & { box: Box; font: number }) {
  const risk = rulesOf(view, world).find(({ isRisky }) => isRisky)
  const [broken] = view.broken
  const color = broken ? 'var(--bad)' : 'var(--warn)'
  const text = broken
    ? `✕ Broken: ${broken}`
    : risk && [`⚠\uFE0E ${risk.name}: ${risk.value}`, '⚠\uFE0E A rule is switched off']
  return text && <Label {...{ text, box, color }} anchor="start" size={font + 3} weight={660} />
}
