import { memo } from 'react'
import { Appear, boxAround, hueColor, Mark, Marks, Presence, useIsFreePlay } from '../../../../ui/index.ts'

import type { EventView } from '../../view-model/view-types.ts'
import type { Placed } from './pair-sheet.ts'
import { pointOf } from '../diagram/Lanes.tsx'
import { Calendar } from '../figures/Calendar.tsx'
import { idOf } from '../../view-model/order.ts'
import { selectEvent } from '../selection.ts'
import { describeEvent, type Subject } from '../../view-model/subject.ts'
import { hueOf } from '../../view-model/words.ts'
import { Count, countWidth, type Notation } from './Count.tsx'
import { fateOf, isReplaced, isStillHeld } from './fate.ts'
import { nearestOf } from './in-sight.ts'
import type { Stamping } from './use-stamping.ts'
import { Words } from '../figures/Labels.tsx'

interface Props {
  placed: Placed
  subject: Subject
  contest: Subject
  notation: Notation
  stamping: Stamping
}

/** Every event is a stepping stone with its timestamp. A decision has a calendar's page on a post. */
export const Steps = memo(function Steps({ placed, subject, contest, notation, stamping }: Props) {
  const { sheet, events, along } = placed
  const { friends, radius: r } = sheet
  const isHaloed = subject.second === undefined && subject.isShaded
  const shown = events.filter((event) => along(event) >= nearestOf(sheet))
  return (
    <Marks label="Events" ids={shown.map(idOf)}>
      <Presence>
        {shown.map((event) => {
          const id = idOf(event)
          const order = subject.relations.get(id)
          const isCompared = event === subject.first || event === subject.second
          const count = { ...notation, event, r }
          const half = countWidth(count) / 2
          const ring = (by: number) => ({ ...boxAround({ x: 0, y: 0 }, half + by, r + by), rx: r + by })
          return (
            <Appear key={id} {...pointOf(placed, event)}>
              <Deed {...{ event, placed, half, subject, contest }} />
              <Mark
                id={id}
                label={describeEvent(event, subject, friends)}
                selected={isCompared}
                className="clocks-event"
                data={{ 'data-kind': event.kind, 'data-order': order, 'data-event': id }}
                onPress={() => selectEvent(id)}
              >
                <rect className="clocks-hit" {...ring(r * 0.4)} />
                {isHaloed && order !== undefined && <rect {...ring(r * 0.4)} fill={HALOS[order]} />}
                <rect fill="var(--paper)" {...ring(r * 0.15)} />
                <g key={notation.clock} {...stamping.of(id)}>
                  <Count {...count} />
                </g>
                {isCompared && (subject.second !== undefined || subject.isShaded) && (
                  <rect {...ring(r * 0.17)} fill="none" stroke="var(--ink)" strokeWidth={3} />
                )}
              </Mark>
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
})

const HALOS = { before: 'var(--violet)', after: '#f0b429', neither: 'none' }
const VERBS = { decided: 'plans', told: 'sends', heard: 'reads' }

const TENSES = { before: 'past', after: 'future', neither: 'neither' }

/** What the friend did, beside the stone. While one step is picked, the others say where they lie from it. */
function Deed(props: Pick<Props, 'placed' | 'subject' | 'contest'> & { event: EventView; half: number }) {
  const { event, placed, half, subject, contest } = props
  const { sheet, events } = placed
  const { radius } = sheet
  const isBeside = sheet.across === 'x'
  const way = event.friend === sheet.friends[0] ? -1 : 1
  const judged = fateOf(event, contest) ?? (isReplaced(event, events, subject) ? 'Replaced' : null)
  const isHeld = useIsFreePlay() && isStillHeld(event, events)
  const fate = judged === 'Replaced' && isHeld ? 'Still held' : judged
  const isAside = fate === null && contest.second !== undefined && event !== contest.first && event !== contest.second
  const own = hueColor(fate === 'Replaced' || isAside ? null : hueOf(event.friend))
  const color = fate === 'Lost' || fate === 'Would lose' ? 'var(--warn)' : own
  const page = { day: event.values.join().slice(0, 10), color, title: fate ?? (isAside ? 'Not judged' : 'Plan') }
  const order = subject.second === undefined && subject.isShaded ? subject.relations.get(idOf(event)) : undefined
  const siblings = event.holds.length === 2 ? 'has both' : 'has all'
  const verb = event.kind === 'heard' && event.holds.length > 1 ? siblings : VERBS[event.kind]
  const text = order === undefined ? verb : TENSES[order]
  if (isBeside && event.kind === 'decided')
    return <Calendar {...page} x={way * (half + 50)} y={-23} width={86} height={46} />
  if (isBeside) return <Words text={text} x={way * (half + 12)} anchor={way < 0 ? 'end' : 'start'} isDim />
  return (
    <>
      {event.kind === 'decided' && (
        <>
          <rect fill="var(--scene-wood-shade)" x={-5} y={-70} width={10} height={60} />
          <Calendar {...page} y={-136} width={136} height={84} />
        </>
      )}
      {/* The letters' arrows take the side that faces the river. */}
      <Words text={text} y={(radius + 22) * (event.kind === 'decided' ? 1 : way)} />
    </>
  )
}
