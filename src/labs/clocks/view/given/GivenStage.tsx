import { type ReactNode, useEffect } from 'react'
import {
  between,
  Card,
  hueColor,
  hueSoft,
  Label,
  type LabProps,
  Mark,
  Marks,
  Person,
  Scene,
  Server,
  StagePart,
  StatusBadge,
  Tag,
  useInputs,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import { type GivenDiagram, laneId } from '../../protocol/diagram.ts'
import { givenClock, receiveSum, type ShownEvent, shownEvents } from '../../view-model/given.ts'
import { eventsOf, idOf, type Order, readingOf, relationsTo } from '../../view-model/order.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import { OWN_MAIL } from '../figures/street.ts'
import { selectEvent, selectEvents, useSelection } from '../selection.ts'
import { EventDot, Lifeline, MessageArrow } from './marks.tsx'
import { Comparison, NoteBoard, ORDERS, Paths, Regions, Sum, TimeArrow, TotalOrder } from './Notes.tsx'
import { type GivenSheet, laneHue, leastRoom, sheetOf } from './sheet.ts'

type Props = LabProps<ClocksView> & { diagram: GivenDiagram }

/** A given diagram. An event is dashed until its process has done it, and then has the stamp that the process counted. */
export function GivenStage(props: Props) {
  const { diagram } = props
  const layout = useLayout(sheetOf, diagram)
  const least = (narrow: boolean) => leastRoom(diagram, narrow)
  return (
    <Scene {...props} {...OWN_MAIL} label="A space-time diagram" cuts="none" {...{ layout, least }}>
      {(sheet, { width, height }) => (
        <>
          <Card x={1} y={1} width={width - 2} height={height - 2} rx={20} />
          <Processes {...props} sheet={sheet} />
          <Events key={props.view.display.picked} {...props} sheet={sheet} />
        </>
      )}
    </Scene>
  )
}

const FRIENDS = new Set(['alice', 'ben', 'cathy'])

function Processes({ diagram, view, sheet }: Props & { sheet: GivenSheet }) {
  return diagram.lanes.map(({ name }, lane) => {
    const id = laneId(lane)
    const status = view.friends[lane]?.status ?? 'up'
    const who = name.toLowerCase()
    const hue = sheet.figure > 0 && FRIENDS.has(who) ? laneHue(lane) : undefined
    const width = sheet.spots.get(id)?.width ?? 0
    return (
      <g key={id}>
        <rect {...sheet.band(lane)} rx={14} fill={hueSoft(laneHue(lane))} opacity={0.75} />
        <Lifeline grid={sheet} lane={lane} color={hueColor(laneHue(lane))} />
        <Server id={id} label={`${name}, ${status}`}>
          {hue !== undefined && (
            <Person x={-33} y={sheet.figure / 2} size={sheet.figure} {...{ hue, who }} facing="right" />
          )}
          <Label text={name} x={hue === undefined ? 0 : 22} size={20} width={width} weight={700} />
          <StatusBadge x={width / 2} y={-14} r={9} />
        </Server>
      </g>
    )
  })
}

function Events({ diagram, view, sheet }: Props & { sheet: GivenSheet }) {
  // A scenario's new choice of events mounts this anew, and replaces the user's, which lives outside React.
  useEffect(() => selectEvents([]), [])
  const all = shownEvents(diagram, view)
  const clock = givenClock(view, useInputs())
  const hasStamps = useShows('stamps')
  const own = useSelection().events
  const ids = [...diagram.lanes.keys()].map(laneId)
  const stampOf = ({ done }: ShownEvent) => (hasStamps && done ? readingOf(clock, done, ids) : '')
  const picked = (own.length > 0 ? own : view.display.picked.split(/[\s,]+/)).flatMap(
    (word) => all.find(({ name, done }) => name === word || (done && idOf(done) === word)) ?? [],
  )
  const [first, second] = useShows('relations') ? picked.filter(({ done }) => done) : []
  const sum = useShows('sum', false) && picked[0] ? receiveSum(picked[0], all, clock, ids) : []
  const relations = first?.done && relationsTo(idOf(first.done), eventsOf(view))
  const orderOf = ({ done }: ShownEvent): Order | undefined => done && relations?.get(idOf(done))
  return (
    <>
      {first && !second && <Paths {...{ sheet, all, first, orderOf }} />}
      <StagePart name="messages">
        <Messages {...{ all, sheet, stampOf }} />
      </StagePart>
      <Marks label="Events" ids={all.map(({ name }) => name)}>
        {all.map((event) => {
          const { name, done, lane, slot, from } = event
          const isPicked = picked.includes(event)
          const region = ORDERS.find(({ order }) => second === undefined && order === orderOf(event))
          const color = region?.color ?? (done ? hueColor(laneHue(lane)) : 'var(--dim)')
          const facts = [
            `${name} at ${diagram.lanes[lane]?.name}`,
            from && `receives from ${from}`,
            done ? stampOf(event) : 'still to come',
          ]
          return (
            <Mark
              key={name}
              id={name}
              label={facts.filter(Boolean).join(', ')}
              at={sheet.at(slot, lane)}
              selected={isPicked}
              className="clocks-event"
              onPress={() => done && selectEvent(idOf(done))}
            >
              <EventDot
                grid={sheet}
                {...{ event, all, color }}
                stamp={isPicked && hasStamps && !done ? '?' : stampOf(event)}
                isRinged={isPicked}
                dashed={!done}
                hollow={!done || region?.order === 'neither' || (picked.length > 1 && !isPicked)}
              />
            </Mark>
          )
        })}
      </Marks>
      <Footer {...{ sheet, all, first, second, orderOf, ids, sum }} clock={hasStamps ? clock : null} />
    </>
  )
}

interface FooterProps {
  sheet: GivenSheet
  all: readonly ShownEvent[]
  first: ShownEvent | undefined
  second: ShownEvent | undefined
  orderOf(event: ShownEvent): Order | undefined
  ids: readonly string[]
  sum: readonly string[]
  clock: 'lamport' | 'vector' | null
}

function Footer({ sheet, all, first, second, orderOf, ids, sum, clock }: FooterProps) {
  const hasOrder = useShows('order') && clock === 'lamport' && all.filter(({ done }) => done).length > 1
  const onBoard = (part: string, note: ReactNode) => (
    <StagePart name={part}>
      <NoteBoard sheet={sheet}>{note}</NoteBoard>
    </StagePart>
  )
  if (sum.length > 0) return onBoard('sum', <Sum sheet={sheet} lines={sum} />)
  if (first && second)
    return onBoard('relations', <Comparison {...{ sheet, first, second, ids, clock }} order={orderOf(second)} />)
  if (first) return onBoard('relations', <Regions {...{ sheet, all, first, orderOf }} />)
  return hasOrder ? onBoard('order', <TotalOrder {...{ sheet, all }} />) : <TimeArrow sheet={sheet} />
}

/** A message that is sent and not yet received shows the stamp that it carries. */
function Messages({
  all,
  sheet,
  stampOf,
}: Pick<FooterProps, 'all' | 'sheet'> & { stampOf(event: ShownEvent): string }) {
  return all.map((to) => {
    const from = all.find(({ name }) => name === to.from)
    if (from === undefined) return null
    const stamp = to.done ? '' : stampOf(from)
    const share = 1 - 0.5 / Math.abs(to.lane - from.lane)
    const place = between(sheet.at(from.slot, from.lane), sheet.at(to.slot, to.lane), share)
    const color = from.done ? 'var(--ink)' : 'var(--dim)'
    return (
      <g key={to.name} aria-hidden="true">
        <MessageArrow grid={sheet} {...{ from, to, all, color }} dashed={!to.done} />
        {stamp !== '' && <Tag {...place} text={stamp} size={sheet.size - 3} color="var(--ink)" ink="var(--panel)" />}
      </g>
    )
  })
}
