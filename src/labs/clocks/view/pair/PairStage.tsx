import { useId } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import type { ClocksView } from '../../view-model/view-types.ts'
import { Cones } from '../diagram/Cones.tsx'
import { segment, UnderWay } from '../diagram/Lanes.tsx'
import type { Sheet } from '../diagram/sheet.ts'
import { teller, TellGesture } from '../diagram/TellGesture.tsx'
import { usePlaced, useSubject } from '../diagram/use-events.ts'
import { Labels, useLabelSize } from '../figures/Labels.tsx'
import { idOf } from '../order.ts'
import { describeFriend, hairOf, hidden, hueOf, troubleOf } from '../words.ts'
import { Conclusion } from './Conclusion.tsx'
import { leastPair, pairSheetOf } from './pair-sheet.ts'
import { Bands } from './Bands.tsx'
import { Delivered, Post, Steps, Trail } from './Steps.tsx'

/** The space-time diagram of two friends, drawn large: their steps, their letters, and one comparison. */
export function PairStage(props: LabProps<ClocksView>) {
  return (
    <Scene
      {...props}
      label="Two friends and their letters"
      className="clocks-stage"
      plan={pairSheetOf}
      message={hidden}
      cuts="none"
      least={leastPair}
    >
      {(sheet) => <Plot {...props} sheet={sheet} />}
    </Scene>
  )
}

function Plot(props: LabProps<ClocksView> & { sheet: Sheet }) {
  const { world, at, sheet } = props
  const { events, subject } = useSubject(props)
  const placed = usePlaced(sheet, events, at)
  const size = useLabelSize(sheet.narrow, props.scale)
  const clip = useId()
  const parts = { placed, subject, size }
  return (
    <Labels size={size}>
      <clipPath id={clip}>
        <rect {...sheet.frame} rx={20} />
      </clipPath>
      <g clipPath={`url(#${clip})`} aria-hidden="true">
        {subject.second === undefined && <Cones placed={placed} subject={subject} isBare />}
        <Bands placed={placed} clock={subject.clock} />
        <Trail {...parts} />
        <Delivered {...parts} />
      </g>
      <TellGesture sheet={sheet} onTell={teller(props)} />
      <Steps {...parts} />
      <g aria-hidden="true">
        <UnderWay
          {...{ placed, world, at }}
          draw={(sent, start, head) => (
            <>
              <path d={segment(start, head)} stroke={hueColor(hueOf(sent.friend))} strokeWidth={4} opacity={0.35} />
              <Post {...{ sent, sheet, subject, size }} at={head} />
            </>
          )}
        />
      </g>
      <Friends
        {...props}
        isClash={subject.second !== undefined && subject.relations.get(idOf(subject.second)) === 'neither'}
      />
      <Conclusion {...parts} />
    </Labels>
  )
}

function Friends({
  view,
  world,
  sheet: { narrow },
  isClash,
}: LabProps<ClocksView> & { sheet: Sheet; isClash: boolean }) {
  return view.friends.map((friend) => {
    const { id, status } = friend
    const trouble = troubleOf(friend, world)
    return (
      <Server key={id} id={id} label={describeFriend(friend, world)} status={status}>
        <Person
          y={narrow ? 18 : 76}
          size={narrow ? 56 : 190}
          hue={status === 'up' ? hueOf(id) : null}
          hair={hairOf(id)}
          facing={narrow ? 'front' : 'right'}
          mood={isClash || trouble !== null ? 'worried' : 'happy'}
        />
        <text
          className="name mid"
          y={narrow ? 35 : 110}
          style={{ fontSize: narrow ? 16 : 26, fill: hueColor(hueOf(id)) }}
        >
          {capitalize(id)}
        </text>
        {trouble !== null && (
          <text className="clocks-label mid" y={narrow ? 52 : 134} style={{ fill: 'var(--bad)' }}>
            {trouble}
          </text>
        )}
      </Server>
    )
  })
}
