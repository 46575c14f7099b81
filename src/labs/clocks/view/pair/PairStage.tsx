import { useId, useMemo } from 'react'
import {
  behindTip,
  between,
  type LabProps,
  pathThrough,
  Plate,
  type Point,
  Scene,
  Stroke,
  useIsFreePlay,
} from '../../../../ui/index.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import { LINK } from './look.ts'
import { pairSheetOf, type Placed, type Sheet } from './pair-sheet.ts'
import { UnderWay, unreadIn } from '../diagram/Lanes.tsx'
import { teller, TellGesture } from '../diagram/TellGesture.tsx'
import { usePlaced, useSubject } from '../diagram/use-events.ts'
import { House } from '../figures/House.tsx'
import { OWN_MAIL } from '../figures/street.ts'
import { useNow } from '../figures/use-now.ts'
import { hueOf, keyOf } from '../../view-model/words.ts'
import { Banks } from './Banks.tsx'
import { Conclusion } from './Conclusion.tsx'
import { Count, countWidth, type Notation } from './Count.tsx'
import { Dinner, useKept } from './Dinner.tsx'
import { contestIn } from './fate.ts'
import { Holdings } from './Holdings.tsx'
import { closeUp, keepInSight } from './in-sight.ts'
import { Links, Post } from './Links.tsx'
import { Call, Gap, isClash, Rule } from './Notes.tsx'
import { Steps } from './Steps.tsx'
import { useStamping } from './use-stamping.ts'
import { Walker } from './Walker.tsx'
import { LabelSize, useLabelSize, Words } from '../figures/Labels.tsx'

/** The space-time diagram of two friends as two paths along a river: their steps, their letters, and one comparison. */
export const PairStage = (props: LabProps<ClocksView>) => (
  <Scene {...props} {...OWN_MAIL} label="Two friends and their letters" layout={pairSheetOf}>
    {(sheet) => <Plot {...props} sheet={sheet} />}
  </Scene>
)

const NO_STEPS = { lamport: 0, vector: {}, wall: 0, hybrid: { l: 0, c: 0 } }

/** The room that a step with a time of day needs along a level path, before zooming. */
function timeWidthOf({ across, radius: r, zooms }: Sheet, notation: Notation): number {
  if (across === 'x' || notation.clock !== 'wall') return 0
  return (countWidth({ ...notation, event: { ...NO_STEPS, friend: '' }, r }) + r * 0.7) / zooms[0]
}

function Plot(props: LabProps<ClocksView> & { sheet: Sheet }) {
  const { view, world, sheet } = props
  const at = useNow(props)
  const { events, subject } = useSubject(props)
  const size = useLabelSize(props.scale)
  const clip = useId()
  const { clock } = subject
  const { friends, card } = sheet
  const { isSlow, begins } = view.dial
  const notation = useMemo(
    () => ({ clock, friends, size, dial: { isSlow, begins } }),
    [clock, friends, size, isSlow, begins],
  )
  const isFreePlay = useIsFreePlay()
  const timeWidth = isFreePlay ? timeWidthOf(sheet, notation) : 0
  const inSight = useMemo(() => keepInSight(sheet, events, subject, timeWidth), [sheet, events, subject, timeWidth])
  const contest = useMemo(() => contestIn(subject, events), [subject, events])
  const scrolled = usePlaced(sheet, inSight, at, timeWidth)
  const placed = useMemo(() => closeUp(scrolled, subject, timeWidth), [scrolled, subject, timeWidth])
  const later = events.length - inSight.length
  const kept = useKept(contest)
  const stamping = useStamping(placed, clock)
  const isRiverTaken = world.cuts.length > 0 || (isFreePlay && (isClash(subject) || unreadIn(events).length > 0))
  return (
    <LabelSize value={size}>
      <Banks {...{ sheet, size }} hasNote={isClash(subject) || placed !== scrolled || world.cuts.length > 0} />
      {sheet.look.hasHouses && <Homes {...{ view, sheet, at, notation }} />}
      <clipPath id={clip}>
        <rect {...sheet.frame} rx={20} />
      </clipPath>
      <g clipPath={`url(#${clip})`} aria-hidden="true">
        <Links {...{ placed, subject, notation, isRiverTaken }} />
      </g>
      <TellGesture sheet={sheet} onTell={teller(props)} />
      <Steps {...{ placed, subject, notation, stamping }} contest={kept} />
      <Call {...{ sheet, size }} />
      <Gap {...{ placed, subject, notation }} />
      <Rule {...{ placed, subject, notation }} />
      {sheet.look.hasHouses && isFreePlay && <Holdings {...{ sheet, events }} note={keyOf(view)} />}
      {sheet.look.hasHouses && !isFreePlay && (
        <Dinner x={card.x + card.width / 2} y={sheet.at(0, 1).y + 24} subject={kept} delayed={stamping.last} />
      )}
      <Conclusion {...{ sheet, subject, notation }} delayed={stamping.last} />
      {view.friends.map((friend) => (
        <Walker key={friend.id} {...{ friend, world, placed, subject }} dial={view.dial} isFurther={later > 0} />
      ))}
      {later > 0 ? <Later sheet={sheet} count={later} /> : <InThePost {...{ placed, world, at, notation }} />}
    </LabelSize>
  )
}

/** Each friend's house shows its clock, or the count that it starts from. */
function Homes(props: Pick<LabProps<ClocksView>, 'view' | 'at'> & { sheet: Sheet; notation: Notation }) {
  const { view, sheet, at, notation } = props
  const { clock, size, dial } = notation
  return view.friends.map(({ id, ahead }, lane) => {
    const start = (clock === 'lamport' || clock === 'vector') && (
      <>
        <Count {...notation} event={{ ...NO_STEPS, friend: id }} r={clock === 'vector' ? 21 : 26} />
        <Words text="at first" y={50} />
      </>
    )
    return (
      <g key={id} transform={`translate(${sheet.spots.get(id)?.x} ${sheet.at(0, lane).y + 40})`} aria-hidden="true">
        <House build="cottage" hue={hueOf(id)} {...{ at, ahead, size, dial }} reading={null} face={start} />
      </g>
    )
  })
}

function InThePost(props: Pick<LabProps<ClocksView>, 'world' | 'at'> & { placed: Placed; notation: Notation }) {
  const { placed, world, at, notation } = props
  const { sheet } = placed
  const staysOnRiver = useIsFreePlay() && sheet.look.walks
  // The envelope stops where a delivered one lies, clear of its reader. Its line goes on.
  const envelopeAt = (start: Point, head: Point) => {
    const river = sheet.at(0, sheet.look.link.letterAt).y
    return staysOnRiver ? between(start, head, Math.min(1, Math.abs((river - start.y) / (head.y - start.y)))) : head
  }
  return (
    <g aria-hidden="true">
      <UnderWay
        {...{ placed, world, at }}
        lostAt={({ friend }) => (friend === sheet.friends[0] ? sheet.look.river : 1 - sheet.look.river) - 0.12}
        lostMark={sheet.look.hasRemarks && <Unread size={notation.size} />}
        draw={(sent, start, head) => (
          <>
            <Stroke
              d={pathThrough([behindTip(head, start, sheet.radius + 12), head])}
              color={LINK}
              width={sheet.radius * 0.15}
            />
            <g data-flying>
              <Post {...{ sent, sheet, notation }} at={envelopeAt(start, head)} />
            </g>
          </>
        )}
      />
    </g>
  )
}

const Unread = ({ size }: { size: number }) => (
  <g stroke="none">
    <Plate
      text="unread"
      width={4.4 * size}
      rx={6}
      fill="var(--paper)"
      stroke="var(--fault)"
      size={size}
      color="var(--notice)"
    />
  </g>
)

/** Counts the steps beyond the end of the paths. */
function Later({ sheet: { frame, look }, count }: { sheet: Sheet; count: number }) {
  const y = frame.y + look.later(frame.height) - 6
  return <Words text={`+${count} later`} x={frame.x + frame.width - 16} y={y} anchor="end" isDim />
}
