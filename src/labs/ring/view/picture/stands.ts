import { cross, least } from 'd3'
import { type Box, boxAround, overlaps, type Point, type Spot } from '../../../../ui/index.ts'
import { placeAt } from '../arcs.ts'
import type { Frame } from './frame.ts'
import { hasWalls, type Sector, sideAt, type Visitor } from './gaps.ts'

/** A place for a client, with its bubble. */
interface Stand {
  spot: Spot
  speech: Box
  isAloft?: boolean
}

/** The top of a bubble in an upper corner. */
const TOP = 26

/** The lower corners, and the upper ones if the ring's flanks are free and no robot stands there. */
function standsIn({ people, speech, plaza }: Frame, robots: readonly Box[]): Stand[] {
  const ground = speech.map((box, i) => ({ spot: people[i] as Spot, speech: box }))
  const lofts = (speech[0].y < plaza.height ? ground : []).map(({ spot, speech: box }) => ({
    spot: { ...spot, y: spot.y - box.y + TOP },
    speech: { ...box, y: TOP },
    isAloft: true,
  }))
  const isFree = ({ spot, speech: box }: Stand) =>
    !robots.some((robot) => overlaps(robot, box) || overlaps(robot, boxAround(spot, 46, 84)))
  return [...ground, ...lofts.filter(isFree)]
}

/**
 * Puts Ada and Ben on their own sides of a cut. If the walls cannot pass them, the two change corners.
 * @param homes The sides of their servers.
 */
export function standOnOwnSides(
  frame: Frame,
  { centre, robots }: { centre: Point; robots: readonly Box[] },
  homes: readonly number[],
  sectorsFor: (visitors: readonly Visitor[]) => Sector[],
): Pick<Frame, 'people' | 'speech'> & { sectors: Sector[] } {
  const usual = { people: frame.people, speech: frame.speech, sectors: sectorsFor([]) }
  if (homes.length === 0 || !hasWalls(usual.sectors)) return usual
  const stands = standsIn(frame, robots)
  const choices = cross(stands, stands).flatMap((pair) => {
    if (pair[0] === pair[1]) return []
    const visitors = homes.map((side, i) => {
      const { spot } = pair[i] as Stand
      return { side, spot, place: placeAt(Math.atan2(spot.y - centre.y, spot.x - centre.x)) }
    })
    const sectors = sectorsFor(visitors)
    const astray = visitors.filter(({ side, spot }) => sideAt({ centre, sectors }, spot) !== side)
    const moves = pair.map((stand, i): number => (stand.isAloft ? 3 : stand === stands[i] ? 0 : 1))
    return { pair, sectors, cost: 10 * astray.length + moves.reduce((sum, one) => sum + one) }
  })
  const best = least(choices, ({ cost }) => cost)
  if (best === undefined) return usual
  const [ada, ben] = best.pair
  // Cleo has room of her own only beside Ada's usual place.
  const cleo = ada === stands[0] ? (frame.people[2] as Spot) : ada.spot
  return { people: [ada.spot, ben.spot, cleo], speech: [ada.speech, ben.speech], sectors: best.sectors }
}
