import * as v from 'valibot'
import { list, mapping } from '../../shape/list.ts'
import { parseDelay, parseShare } from '../../../base/typed/amounts.ts'
import { DELAY_PATTERN, SHARE_PATTERN } from '../../../base/typed/patterns.ts'
import { CLIENTS_FORM, COPIES_FORM, SERVERS_FORM, SITES_FORM } from '../../../features/sites/plan-fields.ts'
import { TRIPS_FORM } from '../../../features/sites/round-trips.ts'
import { pathText } from '../../shape/path.ts'
import { checkWith, fields } from '../../shape/shape.ts'
import { duration, finite, LONGEST_TIME, text } from './values.ts'

/** For lists whose reader has a lower limit, which it explains. */
const MOST_ITEMS = 1_000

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

/** Only the kinds of value are checked here, for editors. `readPlan` checks the rest. */
const cell = v.union([v.string(), v.literal(0), v.null()], 'expected a time with its unit, as in "24ms"')
const row = list(cell, MOST_ITEMS)
const trips = v.union([duration, row, mapping(v.string(), cell)], TRIPS_FORM)
const siteFields = {
  sites: v.optional(
    v.pipe(
      mapping(v.string(), v.union([v.number(), text, list(text, MOST_ITEMS)], SERVERS_FORM), SITES_FORM),
      v.description('Raft and the ring: one to four sites, each with its servers’ names or their number.'),
    ),
  ),
  roundTrips: v.optional(
    v.pipe(
      v.union([duration, list(row, MOST_ITEMS), mapping(v.string(), trips)], TRIPS_FORM),
      v.description('The round trip between all sites, for each pair, such as “Dublin - Paris”, or as a matrix.'),
    ),
  ),
  clients: v.optional(
    v.pipe(mapping(v.string(), text, CLIENTS_FORM), v.description('With sites: the clients’ names, by site or by id.')),
  ),
  copies: v.optional(
    v.pipe(
      v.union(
        [v.number(), text, list(v.number(), MOST_ITEMS), mapping(v.string(), v.nullable(v.union([v.number(), text])))],
        COPIES_FORM,
      ),
      v.description('The ring with sites: the copies of a key at each site. Their sum is n.'),
    ),
  ),
  leaderIn: v.optional(v.pipe(text, v.description('Raft with sites: the site of the first leader.'))),
}

export const setup = fields({
  preset: v.optional(v.pipe(text, v.description('A preset of the lab, by name. The other fields override it.'))),
  config: v.optional(v.pipe(mapping(v.string(), v.unknown()), v.description('Fields of the lab’s configuration.'))),
  start: v.optional(
    v.pipe(mapping(v.string(), v.unknown()), v.description('The state that the run starts from, in the lab’s fields.')),
  ),
  mistakes: v.optional(
    v.pipe(list(v.string(), MOST_ITEMS, 'mistakes'), v.description('What is wrong on purpose, by name.')),
  ),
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
