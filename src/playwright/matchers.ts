import { expect as base, type Expect, type ExpectMatcherState as Mode } from '@playwright/test'
import type { ExpectationState, PageSnapshot } from '../app/core/test-api.ts'
import { didYouMean } from '../base/did-you-mean.ts'
import { asWord } from '../base/typed/quotes.ts'
import type { ProcessId } from '../kernel/types.ts'
import type { Lab } from './lab.ts'
import { recordLoss } from './notes.ts'
import { expectOptions } from './options.ts'
import { reportOf } from './report.ts'
import { type ExpectedResults, expectResults, mismatches, resultLine } from './results.ts'
import { excuseExpectations, warnIfVacuous } from './warnings.ts'

/**
 * How long the run may advance until the condition holds, in simulated milliseconds. If omitted, it must already hold.
 */
export interface Within {
  withinMs?: number
}

/** What servers can agree on: Raft's logs, the lists of gossip's members, the ring's replicas, or the value of a key. */
export type Agreement = 'logs' | 'members' | 'replicas' | { key: string; value: string | number }

interface Outcome {
  pass: boolean
  message: () => string
}

const AGREEMENTS = {
  logs: 'all logs agree',
  members: 'all live servers agree',
  replicas: 'all replicas agree',
} as const

const matchers = {
  /** There is a leader. If a server comes before the options, it must be that one. */
  async toHaveLeader(this: Mode, lab: Lab, first?: ProcessId | Within | null, second?: Within): Promise<Outcome> {
    const isOptions = Object.prototype.toString.call(first) === '[object Object]' && second === undefined
    const [server, options] = isOptions ? [null, first as Within] : [first, second ?? {}]
    if (server != null && typeof server !== 'string')
      throw new TypeError(
        'toHaveLeader: expected a server, options or both, as in toHaveLeader("n1", { withinMs: 5000 })',
      )
    expectOptions('toHaveLeader', options, ['withinMs'])
    return await judge(
      this,
      lab,
      server == null ? 'there is a leader' : `${/\S \S/.test(server) ? `"${server}"` : server} is leader`,
      options,
    )
  },

  async toAgreeOn(this: Mode, lab: Lab, what: Agreement, options: Within = {}): Promise<Outcome> {
    expectOptions('toAgreeOn', options, ['withinMs'])
    return await judge(this, lab, sentenceOf(what), options)
  },

  /** A sentence of the predicate language holds (docs/SCENARIO.md). */
  async toSatisfy(this: Mode, lab: Lab, condition: string, options: Within = {}): Promise<Outcome> {
    expectOptions('toSatisfy', options, ['withinMs'])
    return await judge(this, lab, condition, options)
  },

  /** The client history is linearizable. */
  async toBeLinearizable(this: Mode, lab: Lab, options?: never): Promise<Outcome> {
    expectOptions('toBeLinearizable', options, [])
    return await judge(this, lab, 'history is linearizable', {})
  },

  /** No property that the lab watches has been broken up to the instant on screen. */
  async toHaveNoViolation(this: Mode, lab: Lab, options?: never): Promise<Outcome> {
    expectOptions('toHaveNoViolation', options, [])
    const state = await lab.state()
    const broken = (state.violations as readonly { monitor: string; at: number; text: string }[]).filter(
      ({ at }) => at <= state.atMs * 1_000,
    )
    const lines = broken.map(({ monitor, at, text }) => `${monitor}, at ${at / 1_000} ms: ${text}`)
    return await tell(this, lab, broken.length === 0, 'no violation', lines)
  },

  /** No acknowledged write is lost at the instant on screen, not even one that the settings or the operator gave up. */
  async toHaveNoLostWrites(this: Mode, lab: Lab, options?: never): Promise<Outcome> {
    expectOptions('toHaveNoLostWrites', options, [])
    return await judge(this, lab, 'no acknowledged write is lost', {})
  },

  /** The run's results at the instant on screen include these. */
  async toHaveResults(this: Mode, lab: Lab, expected: ExpectedResults): Promise<Outcome> {
    expectResults(expected)
    const state = await lab.pause()
    const results = await lab.results()
    const { missing, different } = mismatches(expected, results)
    const isMatch = missing.length + different.length === 0
    // A misspelt id must not satisfy `.not`.
    const pass = missing.length > 0 ? this.isNot : isMatch
    const { value: count = 0 } = results.find(({ id }) => id === 'lost writes') ?? {}
    if (isMatch && 'lost writes' in expected) recordLoss(lab.page, { count })
    const said = [
      `${state.lab}, seed ${state.seed}, at ${state.atMs} ms: expected ${isMatch ? 'other' : 'these'} results`,
      ...[...missing, ...different].map((line) => `  ${line}`),
      'results',
      ...results.map((result) => `  ${resultLine(result)}`),
    ]
    if (pass === this.isNot) said.push(...(await reportOf(lab, 'no violation')))
    return { pass, message: () => said.join('\n') }
  },

  /** Every `expect` of the open scenario is met. If some are undecided and none has failed, plays to the scenario's end. */
  async toMeetExpectations(this: Mode, lab: Lab, options?: never): Promise<Outcome> {
    expectOptions('toMeetExpectations', options, [])
    const state = await decided(lab)
    // A side's own failures are known under its name too.
    const failed = state.scenario?.failed ?? []
    excuseExpectations(lab.page, [...failed, ...failed.map((text) => `${sideOf(state)}: ${text}`)])
    const all = expectationsOf(state)
    const pass = all.every(({ ok }) => ok === true)
    const why = `expected ${pass ? 'an expectation of the scenario to fail' : 'the scenario’s expectations to be met'}`
    const said = [`${state.lab}, seed ${state.seed}, at ${state.atMs} ms: ${why}`, ...all.map(expectationLine)]
    if (pass === this.isNot) said.push(...(await reportOf(lab, 'no violation')))
    else if (pass && all.some(({ text }) => text.includes('no violation')))
      recordLoss(lab.page, (await lab.findings('no violation'))?.loss)
    return { pass, message: () => said.join('\n') }
  },
}

/** Playwright's `expect` with lab matchers. A failure says what was found, and attaches the run. */
export const expect: Expect<typeof matchers> = base.extend(matchers)

async function judge(mode: Mode, lab: Lab, condition: string, { withinMs }: Within): Promise<Outcome> {
  const now = await lab.holds(condition)
  if (now || withinMs === undefined) return await tell(mode, lab, now, condition, [])
  const found = await lab.reaches(condition, { limitMs: withinMs })
  return await tell(mode, lab, found, condition, [`for ${withinMs} simulated ms`])
}

const sideOf = (state: PageSnapshot): string => ('name' in state ? String(state.name) : '')

function expectationsOf({ sides, expectations, scenario }: PageSnapshot): readonly ExpectationState[] {
  if (sides === undefined) return expectations
  const own = sides.flatMap((side) => side.expectations.map((one) => ({ ...one, text: `${side.name}: ${one.text}` })))
  return [...own, ...(scenario?.together ?? [])]
}

/** The state in which the scenario's verdict is known. */
async function decided(lab: Lab): Promise<PageSnapshot> {
  const state = await lab.pause()
  const verdicts = expectationsOf(state).map(({ ok }) => ok)
  if (verdicts.length === 0 || state.scenario === undefined)
    throw new Error('toMeetExpectations: expected an open scenario with “expect”, found none')
  if (verdicts.includes(false) || !verdicts.includes(null)) return state
  // The last instant still counts, so the verdicts come a microsecond later.
  return await lab.seek(Math.max(state.atMs, state.scenario.untilMs) + 0.001)
}

function expectationLine({ text, ok, at, missedAt }: ExpectationState): string {
  if (missedAt !== undefined) return `  failed: ${text} (not met by ${missedAt / 1_000} ms)`
  const verdict = ok === null ? 'undecided' : ok ? 'met' : 'failed'
  return `  ${verdict}${at === null ? '' : ` at ${at / 1_000} ms`}: ${text}`
}

function sentenceOf(what: Agreement): string {
  if (typeof what === 'string' && Object.hasOwn(AGREEMENTS, what)) return AGREEMENTS[what]
  if (typeof what === 'object') {
    expectOptions('toAgreeOn', what, ['key', 'value'])
    if (what.key !== undefined && what.value !== undefined)
      return `key ${word(what.key)} is ${word(what.value)} everywhere`
  }
  const names = Object.keys(AGREEMENTS)
  const found = `${JSON.stringify(what)}${typeof what === 'string' ? didYouMean(what, names) : ''}`
  throw new TypeError(`toAgreeOn: expected ${names.join(', ')} or { key, value }, found ${found}`)
}

/** A text that comes in quotes is one word already. */
const word = (value: string | number): string =>
  /^"[^"]*"$/.test(String(value)) ? String(value) : asWord(String(value))

/** Builds the message eagerly, because the page may be closed by the time Playwright reads it. */
async function tell({ isNot }: Mode, lab: Lab, pass: boolean, what: string, more: readonly string[]): Promise<Outcome> {
  const vacuous = pass === isNot ? null : await warnIfVacuous(lab, what)
  const state = await lab.state()
  const why = vacuous ?? `expected “${what}”${pass ? ' not to hold' : ''}`
  const said = [`${state.lab}, seed ${state.seed}, at ${state.atMs} ms: ${why}`, ...more.map((line) => `  ${line}`)]
  if (pass === isNot || vacuous !== null)
    said.push(...(await reportOf(lab, what)).filter((line) => !said.includes(line)))
  // Every matcher leaves the run paused, as making a link does.
  else await lab.link().catch(() => null)
  return { pass: vacuous === null ? pass : isNot, message: () => said.join('\n') }
}
