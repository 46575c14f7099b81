import * as v from 'valibot'
import { parseDelay, parseShare } from '../../../base/typed/amounts.ts'
import { DELAY_PATTERN, SHARE_PATTERN } from '../../../base/typed/patterns.ts'
import { pathText } from '../../shape/path.ts'
import { checkWith, fields } from '../../shape/shape.ts'
import { duration, finite, LONGEST_TIME, text } from './values.ts'

const DELAY = 'expected a time with its unit, as in "20ms", or a range with the smaller time first, as in "20ms..30ms"'
const SHARE = 'expected a share from 0 to 1, or from 0% to 100%'
const share = v.union(
  [
    v.pipe(v.number(), v.minValue(0, SHARE), v.maxValue(1, SHARE)),
    v.pipe(
      v.string(),
      v.regex(SHARE_PATTERN, SHARE),
      v.check((said) => parseShare(said) !== null, SHARE),
    ),
  ],
  SHARE,
)
const distribution = v.union(
  [
    v.pipe(
      v.string(),
      v.regex(DELAY_PATTERN, DELAY),
      v.check((said) => parseDelay(said, LONGEST_TIME) !== null, DELAY),
    ),
    fields({ uniform: v.tuple([duration, duration]) }),
    fields({ normal: fields({ mean: duration, deviation: duration }) }),
    fields({
      logNormal: fields({ median: duration, sigma: v.pipe(finite, v.maxValue(10, 'expected a number from 0 to 10')) }),
    }),
    fields({ exponential: fields({ floor: duration, mean: duration }) }),
  ],
  'expected a time ("25ms"), or one of uniform, normal, logNormal, exponential',
)

const network = fields({
  latency: v.optional(distribution),
  loss: v.optional(share),
  duplication: v.optional(share),
  fifo: v.optional(v.boolean()),
  bandwidth: v.optional(finite),
  hold: v.optional(v.boolean()),
})

const workload = fields({
  rate: v.optional(v.pipe(finite, v.maxValue(100_000, 'expected a rate from 0 to 100000'))),
  readShare: v.optional(share),
  keys: v.optional(
    v.pipe(
      v.number(),
      v.integer('expected a whole number'),
      v.minValue(1, 'expected 1 to 10000'),
      v.maxValue(10_000, 'expected 1 to 10000'),
    ),
  ),
  distribution: v.optional(v.picklist(['uniform', 'zipf'])),
})

const SERVERS = 'expected a number of servers, or a list of names that begin with a letter'
const TRIPS = 'expected a time with its unit, or one for each pair, as in { Dublin - Paris: 18ms }'
const siteFields = {
  sites: v.optional(
    v.pipe(
      v.record(
        v.string(),
        v.union([v.number(), v.pipe(v.array(text), v.maxLength(100, SERVERS))], SERVERS),
        'expected each site with its servers, as in { Dublin: 2, Paris: [par-1] }',
      ),
      v.description('Raft and the ring: one to four sites, each with its servers’ names or their number.'),
    ),
  ),
  roundTrips: v.optional(
    v.pipe(
      v.union([duration, v.record(v.string(), duration)], TRIPS),
      v.description('The round trip between all sites, or for each pair, such as “Dublin - Paris”.'),
    ),
  ),
  clients: v.optional(
    v.pipe(
      v.record(v.string(), text, 'expected names by site or by id, as in { Dublin: shop }'),
      v.description('With sites: the clients’ names, by site or by id.'),
    ),
  ),
  leaderIn: v.optional(v.pipe(text, v.description('Raft with sites: the site of the first leader.'))),
}

export const setup = fields({
  preset: v.optional(v.pipe(text, v.description('A preset of the lab, by name. The other fields override it.'))),
  config: v.optional(v.pipe(v.record(v.string(), v.unknown()), v.description('Fields of the lab’s configuration.'))),
  start: v.optional(
    v.pipe(
      v.record(v.string(), v.unknown()),
      v.description('The state that the run starts from, in the lab’s fields.'),
    ),
  ),
  mistakes: v.optional(v.pipe(v.array(v.string()), v.description('What is wrong on purpose, by name.'))),
  network: v.optional(network),
  disk: v.optional(fields({ sync: v.optional(distribution), lying: v.optional(v.boolean()) })),
  clocks: v.optional(
    v.pipe(
      fields({
        offset: v.optional(duration),
        driftPpm: v.optional(v.pipe(finite, v.maxValue(500_000, 'expected 0 to 500000'))),
      }),
      v.description('How wrong clocks are when the run begins, at most, ahead or behind; drawn from the seed.'),
    ),
  ),
  workload: v.optional(workload),
  ...siteFields,
})

export type DistributionFile = v.InferOutput<typeof distribution>

/** Validates a workload. Returns an error prefixed with its path, or null. */
export function workloadProblem(value: unknown): string | null {
  const checked = checkWith(workload, value, '“off” or an object')
  if (checked.ok) return null
  const { path, why } = checked.problem
  return `${path.length === 0 ? '' : '.'}${pathText(path)}: ${why}`
}
