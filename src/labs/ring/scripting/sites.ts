import { type Lab, ms, seconds } from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import type { Ring } from '../types.ts'

/** The round trip that the usual timeouts suit. */
const USUAL_ROUND_TRIP = ms(50)

export const sites: NonNullable<Lab<Ring>['sites']> = {
  hasCopies: true,
  survey: async () => (await import('../surveys/sites.ts')).siteSurvey,
  config(roundTrip, usual, given: Partial<RingConfig>) {
    const scaled = (time: number) =>
      ms(Math.ceil((time * Math.max(roundTrip, USUAL_ROUND_TRIP)) / USUAL_ROUND_TRIP / 1000))
    // Cassandra's own timeouts are the same at any distance.
    const suited = (time: number) => (usual.downAfter > 0 ? time : scaled(time))
    const longest = Math.max(given.requestTimeout ?? 0, given.readTimeout ?? 0)
    const patience = suited(usual.clientTimeout)
    return {
      sloppyQuorum: false,
      replicaTimeout: scaled(usual.replicaTimeout),
      requestTimeout: suited(usual.requestTimeout),
      clientTimeout: patience > longest ? patience : Math.min(2 * longest, seconds(60)),
    }
  },
  fixed: ['protocol', 'layout', 'racks'],
  refusal({ protocol, layout, racks }, count) {
    if (protocol !== 'dynamo') return 'Chord has no sites; leave out either sites or config.protocol'
    if (layout !== 'ring' && count > 1)
      return 'only the layout “ring” has sites; leave out either sites or config.layout'
    return racks > 0 ? 'the sites are the racks; leave out config.racks' : null
  },
}
