import { type ProcessId, sidesOf, who } from '../../../../kit/index.ts'
import {
  Client,
  Label,
  memoByValue,
  Person,
  Portrait,
  type Speech,
  SpeechBubble,
  useMarkedFaults,
  useSpeeches,
} from '../../../../ui/index.ts'
import { homeOf } from '../../view-model/reach.ts'
import { firstAskedBy, regularsOf } from '../../view-model/requests.ts'
import { endOf } from '../describe.ts'
import { plainWording } from '../stage/client-words.ts'
import type { Sizes } from '../stage/layout.ts'
import { fullWording } from './bubble.ts'
import type { PartProps } from '../part-props.ts'

/** Ada and Ben, each with the bubble of their own request. Another client steps up beside one of them while it asks. */
export function People(
  props: PartProps & { isFast: boolean; guide?: string | undefined; isStaged?: boolean; isTold?: boolean },
) {
  const { view, world, layout, isFast, guide, isStaged = false, isTold = false } = props
  const isTimed = useMarkedFaults() !== null
  // A lesson tells itself what became of a request, so its clients say only what they heard.
  const heard = isStaged && { answer: plainWording(isTimed).answer }
  const { speechOf, speakerOf } = useSpeeches({ ...fullWording(view, world, isTimed), ...heard })
  const sides = sidesOf(world)
  const row = [...layout.spots.keys()]
  return regularsOf(world).map(({ id: regular }, place) => {
    const end = place as 0 | 1
    const here = view.clients.filter((one) => endOf(one.id, view, world) === end)
    const speaker = speakerOf(here.toSorted((a, b) => Number(b.id === regular) - Number(a.id === regular)))
    const words = speaker && !isFast ? speechOf(speaker) : null
    // A guest takes the regular's place while a scenario plays, and in a lesson or script where it has no room.
    const standsIn =
      (isTold && !isFast) ||
      ((isStaged || guide === 'script') && words !== null && layout.sizes.stands[end].behind === null)
    const id = standsIn && speaker ? speaker.id : regular
    const home = homeOf(world, id)
    const asks = isStaged ? home : firstAskedBy(id, view, world)
    const side = sides.findIndex((ids) => ids.includes(home))
    // From a corner, the line would cross the client's name and the banners.
    const isAway = layout.isRow && layout.sizes.stands[end].isOnBridge && !sides[side]?.includes(row.at(-end) ?? '')
    const isIdle = isTold && world.workload === null && speaker?.ended === null
    if (words === null && (isIdle || ((isStaged || isTold) && isAway))) return null
    const guest = words === null || speaker?.id === id ? null : (speaker?.id ?? null)
    if (layout.sizes.person === 0)
      return <Brief key={id} id={guest ?? id} {...{ end, words, asks }} sizes={layout.sizes} />
    const asking = isFast ? null : here.find((one) => one.id === id)?.asking?.server
    const tries = asking && asking !== asks ? asking : undefined
    const away = isAway && sides[side]?.includes(asks) ? side : undefined
    return <Regular key={id} {...{ id, end, words, guest, asks, tries }} side={away} sizes={layout.sizes} />
  })
}

interface RegularProps {
  id: ProcessId
  end: 0 | 1
  words: Speech | null
  /** The client whose words they are, if it is another. */
  guest: ProcessId | null
  asks: ProcessId
  tries: ProcessId | undefined
  side: number | undefined
  sizes: Sizes
}

/** Explains the line from a client to its server beyond a cut. */
const awayWords = (server: ProcessId): Speech => ({
  title: [`I am with ${who(server)}`, `With ${who(server)}`],
  text: ['on its side of the cut', 'on its side', 'its side'],
  mood: 'calm',
})

/** Where the bridge is full, a client stands on a cloud. The path starts at its feet. */
const CLOUD = 'm-25 39a11 14 0 0 1 0 -28a11 11 0 0 1 13 -11a19 19 0 0 1 24 0a11 11 0 0 1 13 11a11 14 0 0 1 0 28z'

const Regular = memoByValue(function Regular(props: RegularProps) {
  const { id, end, words: own, guest, asks, tries, side, sizes } = props
  const words = own ?? (side === undefined ? null : awayWords(asks))
  const { person, font, width, shelf } = sizes
  const { x, y, isOnBridge, bubble, room, behind } = sizes.stands[end]
  const facing = end === 0 ? 'right' : 'left'
  const { verdict, mood = 'calm' } = words ?? {}
  const isDrawn = guest !== null && behind !== null
  // A guest stands further in, but its bubble stays clear of the banners.
  const span = isDrawn ? room + 2 * font : width - 12
  const drop = isOnBridge ? shelf * 0.54 - font * 0.55 : 10
  return (
    <g
      className="raft-client"
      data-speaker={guest ?? id}
      data-verdict={verdict}
      data-active={(own !== null && !verdict) || undefined}
    >
      {!isOnBridge && <path d={`M${x} ${y}${CLOUD}`} fill="var(--scene-cloud)" />}
      <Client
        {...{ id, facing, asks, tries, side, drop }}
        name={who(id)}
        spot={{ x, y: y - person / 2, width: person * 0.6, height: person }}
        mood={guest === null ? mood : 'calm'}
      />
      {isDrawn && (
        <>
          <Person x={behind} y={y} size={person * 0.9} who={who(guest)} {...{ facing, mood }} />
          <Label text={who(guest)} x={behind} y={y + drop} weight={700} />
        </>
      )}
      {words !== null && (
        <g role="img" aria-label={`${who(guest ?? id)}: ${words.title[0]}. ${words.text[0] ?? ''}`}>
          <SpeechBubble
            {...bubble}
            {...(isDrawn && { to: { ...bubble.to, x: behind } })}
            speech={
              guest === null || isDrawn ? words : { ...words, text: [`${who(guest)}: ${words.text[0]}`, who(guest)] }
            }
            room={room}
            size={font}
            within={{ x: end === 0 ? 6 : width - 6 - span, y: 2, width: span, height: y + 4 }}
          />
        </g>
      )}
    </g>
  )
})

/** Where a person has no room: a portrait and one line. */
const Brief = memoByValue(function Brief(props: Omit<RegularProps, 'guest' | 'tries' | 'side'>) {
  const { id, end, words, asks, sizes } = props
  const { x, y, room } = sizes.stands[end]
  const name = who(id)
  const titles = words ? [`${name}: ${words.title[0]}`, ...words.title] : [`${name} asks ${who(asks)}`]
  const detail = words?.verdict === 'right' && words.text[1]
  return (
    <g className="raft-client" data-speaker={id} data-verdict={words?.verdict}>
      <Portrait who={name} {...{ x, y }} r={13} />
      <Label
        text={detail ? [...titles.map((one) => `${one} ${detail}`), ...titles] : titles}
        x={x + (end === 0 ? 19 : -19)}
        y={y}
        anchor={end === 0 ? 'start' : 'end'}
        width={room}
        size={sizes.font}
        weight={words ? 680 : 500}
        color={words?.color}
      />
    </g>
  )
})
