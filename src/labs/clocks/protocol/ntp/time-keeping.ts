import { type Micros, ms, type ProcessId, SECOND } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import { type ClocksConfig, UNIX } from '../config.ts'
import { ntpSample, ntpTimestamp, selectSources } from './arithmetic.ts'

/** A friend's NTP state: samples from each time server, and the correction of its hardware clock. */
export interface TimeKeeping {
  /** The number of polls so far. */
  readonly rounds: number
  /** The hardware clock minus the monotonic clock. It changes when somebody sets the clock. */
  readonly set: Micros
  /** Requests without an answer yet, by server. */
  readonly open: Readonly<Record<ProcessId, Request>>
  /** The newest last. */
  readonly samples: Readonly<Record<ProcessId, readonly Sample[]>>
  readonly correction: Correction
  readonly updates: number
  /** The result of the last update; null before the first. */
  readonly estimate: Estimate | null
}

/** The part of a request that its reply repeats. */
export interface Origin {
  readonly t0: number
  readonly nonce?: number
}

/** Both `env` and `world` have these fields. */
interface Run {
  readonly config: ClocksConfig
  readonly labVersion: number
}

interface Request extends Origin {
  /** When it was sent, by the monotonic clock. */
  readonly at: Micros
  /** The correction at sending time, used for the whole exchange. */
  readonly correction: Micros
}

/** One exchange with a time server. */
export interface Sample {
  readonly t0: number
  readonly t1: number
  readonly t2: number
  readonly t3: number
  readonly offset: Micros
  readonly delay: Micros
  /** How far the server is ahead of the hardware clock. */
  readonly ahead: Micros
  /** When the request was sent, by the monotonic clock. */
  readonly at: Micros
  readonly round: number
  /** The server's own error bound. */
  readonly root: Micros
}

/** The amount added to the hardware clock. It slews from one value to another. */
export interface Correction {
  readonly from: Micros
  readonly to: Micros
  /** By the monotonic clock. */
  readonly since: Micros
}

export interface Estimate {
  /** Each server's interval for the true time, relative to the hardware clock. */
  readonly sources: readonly { readonly server: ProcessId; readonly ahead: Micros; readonly distance: Micros }[]
  /** The majority's intersection; null without a majority. */
  readonly low: Micros | null
  readonly high: Micros | null
  readonly liars: readonly ProcessId[]
  /** The error bound of the corrected clock at the time `at`. */
  readonly error: Micros
  readonly at: Micros
}

/** chrony's `maxslewrate`: a second takes 12. */
const SLEW_PPM = 83_333
/** chrony's usual `makestep 0.1 3`: jump only if off by more than that, and only in the first updates. */
const STEP_ABOVE = ms(100)
const STEPS_UNTIL = 3
/** RFC 5905: a filter of 8 samples, and an assumed drift of at most 15 ppm. */
const KEPT = 8
const WANDER_PPM = 15
/** Spanner's bound on drift. */
const DRIFT_PPM = 200
/** The smallest step of a clock here is a microsecond, rounded at each of the four readings. */
const PRECISION: Micros = 4

/** RFC 5905, MAXDIST: a server whose time is less certain than this is not selected. */
const MAX_DISTANCE = SECOND

export const ERA = 4_294_967_296 * SECOND

/** Converts microseconds since the start of the run to an NTP timestamp, which wraps every 136 years. */
export function toNtp(at: Micros, { begins }: Pick<ClocksConfig, 'begins'>): number {
  const whole = Math.floor(at / SECOND)
  return ntpTimestamp(UNIX[begins] + whole).seconds * SECOND + (at - whole * SECOND)
}

/** The difference of two timestamps modulo the era. `plain` is the mistake of not wrapping. */
export function difference(a: number, b: number, plain: boolean): Micros {
  const apart = a - b
  if (plain || Math.abs(apart) <= ERA / 2) return apart
  return apart > 0 ? apart - ERA : apart + ERA
}

export function correctionAt({ from, to, since }: Correction, elapsed: Micros): Micros {
  const most = Math.floor(((elapsed - since) * SLEW_PPM) / 1_000_000)
  return to > from ? Math.min(to, from + most) : Math.max(to, from - most)
}

export const beginTime = (set: Micros): TimeKeeping => ({
  rounds: 0,
  set,
  open: {},
  samples: {},
  correction: { from: 0, to: 0, since: 0 },
  updates: 0,
  estimate: null,
})

/** Discards all samples if the hardware clock was set. */
export const resetIfClockSet = (time: TimeKeeping, set: Micros): TimeKeeping =>
  set === time.set ? time : { ...time, set, open: {}, samples: {}, estimate: null }

/** The sample in a reply. Null for a duplicate, and for a reply to any request but the latest (RFC 5905 §8). */
export function readReply(
  time: TimeKeeping,
  from: ProcessId,
  reply: Origin & { t1: number; t2: number; rootDelay: number; rootDispersion: number },
  now: Micros,
  run: Run,
): Sample | null {
  const { config } = run
  const request = time.open[from]
  if (request === undefined || request.t0 !== reply.t0 || request.nonce !== reply.nonce) return null
  const { t0, t1, t2 } = reply
  const { plainSeconds, wayBackIgnored } = config.mistakes
  const t3 = toNtp(now + request.correction, config)
  const since = (t: number): Micros => difference(t, t0, plainSeconds)
  const { offset, delay: measured } = ntpSample(0, since(t1), since(t2), since(t3))
  if (measured < 0 && !since2.clampsRoundTrip(run)) return null
  // On a fast network, a slow clock can measure less than the server took (RFC 5905 §8).
  const delay = measured < 0 ? PRECISION : measured
  const believed = wayBackIgnored ? difference(t2, t3, plainSeconds) : offset
  const root = reply.rootDelay / 2 + reply.rootDispersion
  const ahead = request.correction + believed
  return { t0, t1, t2, t3, offset: believed, delay, ahead, at: request.at, round: time.rounds, root }
}

/** The true offset is at most this far from the one measured. */
export const distanceOf = ({ delay, at, root }: Sample, elapsed: Micros): Micros =>
  delay / 2 + PRECISION + root + ((elapsed - at) * WANDER_PPM) / 1_000_000

export function addSample(time: TimeKeeping, server: ProcessId, sample: Sample): TimeKeeping {
  const { [server]: _, ...open } = time.open
  const samples = [...(time.samples[server] ?? []), sample].slice(-KEPT)
  return { ...time, open, samples: { ...time.samples, [server]: samples } }
}

/** Each server's sample with the shortest round trip, which has the smallest error bound. */
function bestSamples({ samples, rounds }: TimeKeeping): [ProcessId, Sample][] {
  const servers = Object.keys(samples).toSorted()
  return servers.flatMap((server) => {
    const all = samples[server] ?? []
    const recent = all.filter(({ round }) => round > rounds - KEPT)
    const [best] = recent.toSorted((a, b) => a.delay - b.delay || b.at - a.at)
    return best === undefined ? [] : [[server, best] as [ProcessId, Sample]]
  })
}

export const isTooDistant = (distance: Micros, run: Run): boolean =>
  distance > MAX_DISTANCE && since2.limitsDistance(run)

/** The servers that take part in the selection, each with the interval of its best sample. */
export const candidates = (time: TimeKeeping, elapsed: Micros, run: Run): Estimate['sources'] =>
  bestSamples(time)
    .map(([server, sample]) => ({ server, ahead: sample.ahead, distance: distanceOf(sample, elapsed) }))
    .filter(({ distance }) => !isTooDistant(distance, run))

/** Corrects the clock to the time that a majority of servers agree on, if there is one. */
export function estimateTime(time: TimeKeeping, elapsed: Micros, run: Run): TimeKeeping {
  const { config } = run
  const sources = candidates(time, elapsed, run).slice(0, config.mistakes.firstServerBelieved ? 1 : undefined)
  const chosen = selectSources(sources.map(({ ahead, distance }) => ({ offset: ahead, distance })))
  if (chosen === null) {
    if (sources.length === 0) return time
    const error = errorAt(time, elapsed, config)
    return { ...time, estimate: { sources, low: null, high: null, liars: [], error, at: elapsed } }
  }
  const good = sources.filter((_, i) => !chosen.liars.includes(i))
  const weight = good.reduce((sum, { distance }) => sum + 1 / distance, 0)
  const ahead = Math.round(good.reduce((sum, source) => sum + source.ahead / source.distance, 0) / weight)
  const error = Math.ceil(Math.max(chosen.high - ahead, ahead - chosen.low))
  const liars = chosen.liars.map((i) => (sources[i] as (typeof sources)[number]).server)
  const estimate = { sources, low: chosen.low, high: chosen.high, liars, error, at: elapsed }
  return { ...correct(time, ahead, elapsed), estimate }
}

/** Believes one sample at once and in full, as a simple client does. */
export function adoptSample(time: TimeKeeping, server: ProcessId, sample: Sample, elapsed: Micros): TimeKeeping {
  const { ahead } = sample
  const distance = distanceOf(sample, elapsed)
  const low = ahead - distance
  const high = ahead + distance
  const estimate = {
    sources: [{ server, ahead, distance }],
    low,
    high,
    liars: [],
    error: Math.ceil(distance),
    at: elapsed,
  }
  const correction = { from: Math.round(ahead), to: Math.round(ahead), since: elapsed }
  return { ...time, correction, updates: time.updates + 1, estimate }
}

/** Slews the clock, so that time never jumps. Only the first updates may step it. */
function correct(time: TimeKeeping, to: Micros, elapsed: Micros): TimeKeeping {
  const now = correctionAt(time.correction, elapsed)
  const steps = time.updates < STEPS_UNTIL && Math.abs(to - now) > STEP_ABOVE
  return { ...time, correction: { from: steps ? to : now, to, since: elapsed }, updates: time.updates + 1 }
}

/** The error bound: that of the last estimate, plus the remaining slew, plus the possible drift since then. */
export function errorAt({ estimate, correction }: TimeKeeping, elapsed: Micros, config: ClocksConfig): Micros {
  if (estimate === null) return config.maxOffset
  const toGo = Math.abs(correction.to - correctionAt(correction, elapsed))
  return estimate.error + toGo + Math.ceil(((elapsed - estimate.at) * DRIFT_PPM) / 1_000_000)
}
