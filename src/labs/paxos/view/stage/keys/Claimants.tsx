import type { Flying } from '../../../../../kit/index.ts'
import {
  Appear,
  Label,
  type Look,
  type Mood,
  Person,
  type Point,
  Presence,
  SpeechBubble,
  useShows,
  useSpeeches,
  type Wording,
} from '../../../../../ui/index.ts'

import type { PaxosView } from '../../../view-model/view-types.ts'
import { columnX, type Frame } from '../frame.ts'
import { lookOf, swing } from '../messages.ts'
import { Checklist } from './Checklist.tsx'
import { type Claim, claimsOf, isOverturned, onePerPerson, ownersOf } from '../../../view-model/claims.ts'
import { type Progress, progressOf, wordsOf } from './progress.ts'

interface ClaimantsProps {
  view: PaxosView
  frame: Frame
  claims: readonly Claim[]
  flights: readonly Flying[]
  /** The people who want this key speak, one on each side. */
  current: string | null
}

/** The claims whose people are on stage. */
export function useClaimants(view: PaxosView): Claim[] {
  const showsAll = useShows('timed-out')
  return claimsOf(view).filter(({ outcome }) => showsAll || outcome?.type !== 'unknown')
}

/** The clients stand on the side of the server that they have asked. */
export function Claimants({ view, frame, claims, flights, current }: ClaimantsProps) {
  const places = placesOf(frame, onePerPerson(claims, view.requests))
  const { speechOf, speakerOf } = useSpeeches(wordingOf(view, flights), { isLasting: true })
  const showsLists = useShows('checklists') && frame.checklistX !== null
  const font = frame.font.normal
  const about = places.filter(({ claim }) => claim.key === current)
  const speakers = [true, false].map((side) => {
    const own = about.filter(({ isLeft }) => isLeft === side)
    const speaker = speakerOf(own.map(({ claim }) => claim))
    return own.find(({ claim }) => claim === speaker)
  })
  // While a request is making progress, its message or its list of steps says so.
  const isOnList = ({ claim }: Place, mood: Mood) =>
    showsLists &&
    mood === 'calm' &&
    claim.outcome === null &&
    ((progressOf(view, claim, flights)?.passed ?? -1) >= 0 || flights.some(({ from }) => from === claim.id))
  return (
    <g role="group" aria-label="Requests">
      <Presence>
        {places.map((place) => {
          const { claim, x, y, size, isLeft } = place
          const { name, hue } = claim
          const { says, mood } = wordsOf(view, claim, flights)
          const speech = speakers.includes(place) && !isOnList(place, mood) && speechOf(claim)
          return (
            <Appear key={claim.id} x={x} y={y}>
              <g role="img" aria-label={`${name}: ${says}`}>
                <Person {...{ size, hue, mood }} who={name} facing={isLeft ? 'right' : 'left'} />
                <Label text={name} y={font * 0.65 + 4} size={font} width={size * 0.66} weight={660} />
                {speech && <SpeechBubble {...bubbleAt(frame, place)} {...{ hue, speech }} />}
              </g>
            </Appear>
          )
        })}
        {speakers.map((place) => place && showsLists && listOf(frame, place, progressOf(view, place.claim, flights)))}
      </Presence>
    </g>
  )
}

/** A right answer keeps the person's own words. A declined claim gets no tick, and neither do two owners of one name. */
function wordingOf(view: PaxosView, flights: readonly Flying[]): Wording<Claim> {
  const says = (claim: Claim) => wordsOf(view, claim, flights).says
  return {
    request: (claim) => (claim.outcome === null ? { text: [says(claim)] } : null),
    answer({ verdict }, claim) {
      if (isOverturned(view, claim))
        return { title: [], text: [`✕ ${says(claim)}`], color: 'var(--bad)', subject: null }
      if (verdict !== 'right') return {}
      return claim.outcome?.type === 'notApplied' || ownersOf(view, claim.key).length > 1
        ? { title: [], text: [says(claim)], color: undefined }
        : { title: [], text: [`✓ ${says(claim)}`] }
    },
  }
}

function listOf(frame: Frame, { claim, y, size, isLeft }: Place, progress: Progress | null) {
  const { speechY, side, width, isTight, checklistX: x } = frame
  const top = speechY * (isTight ? 0.3 : 0.4)
  const pitch = Math.min(38, side * 0.138, (y - size - (isTight ? 46 : 76) - top) / 5.5)
  if (x === null || progress === null || progress.passed < 0 || pitch < 16) return null
  return (
    <Appear key={`steps ${isLeft}`} x={isLeft ? x : width - x} y={top}>
      <Checklist {...{ progress, pitch }} name={claim.name} hue={claim.hue} drop={top - speechY * 0.13} />
    </Appear>
  )
}

type Place = ReturnType<typeof placesOf>[number]

/** Each side has room for two people, or one on a phone. Open requests come first. */
function placesOf({ width, columns, claimants, wings }: Frame, claims: readonly Claim[]) {
  const { size, y, xs } = claimants
  return [true, false].flatMap((isLeft) => {
    const own = claims.filter(
      ({ id, column }) => (wings[id] === 'left' || (wings[id] !== 'right' && column < columns / 2)) === isLeft,
    )
    const kept = own.toReversed().toSorted((a, b) => Number(b.outcome === null) - Number(a.outcome === null))
    return own
      .filter((claim) => kept.indexOf(claim) < xs.length)
      .map((claim, i) => ({ claim, isLeft, size, y, x: isLeft ? (xs[i] ?? 0) : width - (xs[i] ?? 0) }))
  })
}

/** Above the head. On a phone the two speak sideways, one above the other. */
function bubbleAt({ width, side, margin, claimants, isTight }: Frame, { x, size, isLeft }: Place) {
  if (claimants.speak === 'sideways') {
    const to = { x: isLeft ? 26 : -26, y: isLeft ? -size * 0.82 : -size * 0.25 }
    return { to, size: 14, side: isLeft ? 'right' : 'left', maxWidth: width - 160 } as const
  }
  const within = { x: (isLeft ? margin : width - side) - x, y: -9999, width: side - margin, height: 9999 }
  return { to: { x: 0, y: -size - 6 }, size: isTight || side < 260 ? 14 : 19, maxWidth: side * 0.8, within }
}

/** A request or its answer, between a person and a server. */
export function requestLook(view: PaxosView, flight: Flying, frame: Frame, claims: readonly Claim[]): Look {
  const isRequest = flight.type === 'Request'
  const [client, server] = isRequest ? [flight.from, flight.to] : [flight.to, flight.from]
  const claim = claims.find(({ id }) => id === client)
  const place = placesOf(frame, onePerPerson(claims, view.requests)).find((one) => one.claim.name === claim?.name)
  const column = view.servers.findIndex(({ id }) => id === server)
  const x = columnX(frame, column)
  const from = place ?? { x: x < frame.width / 2 ? 0 : frame.width, y: frame.groundY, size: 0 }
  const way = Math.sign(x - from.x)
  const mouth = { x: from.x + way * from.size * 0.06, y: from.y - from.size * 1.04 }
  const ear = { x: x - way * frame.size * 0.62, y: frame.footY - frame.size * 0.66 }
  const look = lookOf(flight, frame, claim?.hue ?? null)
  const routeTo = (end: Point, depth: number) => (isRequest ? swing(mouth, end, depth) : swing(end, mouth, depth))
  // On a phone the pedestals are in the way, and the person's bubble has the words.
  if (frame.style.requestsTo === 'pedestal')
    return { ...look, text: undefined, route: routeTo({ x, y: frame.groundY + 6 }, 0) }
  const wish = isRequest && claim?.isPerson && { text: frame.isTight ? `@${claim.key}` : `I want @${claim.key}` }
  return { ...look, ...wish, route: routeTo(ear, -from.size * 0.2) }
}
