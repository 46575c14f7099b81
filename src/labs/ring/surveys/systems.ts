import { formatDuration, type Micros, seconds, type SiteSurvey } from '../../../kit/index.ts'
import type { RingConfig } from '../protocol/config.ts'
import { LEVELS, writesSeenByReads } from '../protocol/levels.ts'
import type { Ring } from '../types.ts'

const timeouts = (time: Micros) => ({ requestTimeout: time, clientTimeout: 2 * time })
const TIMEOUT = { key: 'requestTimeout', label: 'Request timeout', also: timeouts }

const warning = ({ requestTimeout }: RingConfig, roundTrip: Micros): string | null =>
  requestTimeout < 2 * roundTrip
    ? `the request timeout is too short for a round trip of ${formatDuration(roundTrip)}; use at least ${formatDuration(2 * roundTrip)}`
    : null

const MISSED = 'at these levels, a read can miss a saved write'
const oldReads = (config: RingConfig): string | null =>
  ({ all: null, local: `${MISSED} from another site`, none: MISSED })[writesSeenByReads(config)]

export const systems: SiteSurvey<Ring>['systems'] = [
  {
    name: 'Cassandra',
    says: 'Copies per site and consistency levels. The last write wins.',
    hasCopies: true,
    accepts: ({ copies }) => copies !== '',
    config: {
      hints: 'coordinator',
      versions: 'lastWrite',
      w: 'LOCAL_QUORUM',
      r: 'LOCAL_QUORUM',
      ...timeouts(seconds(2)),
    },
    fields: [
      { key: 'w', label: 'Write level', among: LEVELS },
      { key: 'r', label: 'Read level', among: LEVELS },
      TIMEOUT,
    ],
    warning: (config, roundTrip) => warning(config, roundTrip) ?? oldReads(config),
  },
  {
    name: 'Dynamo',
    says: 'N copies, spread over the sites. Set N, W and R on the stage.',
    accepts: () => true,
    config: { hints: 'next', versions: 'siblings', n: 3, w: 2, r: 2 },
    fields: [TIMEOUT],
    warning,
  },
]
