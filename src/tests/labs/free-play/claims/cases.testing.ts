import { expect, it } from 'vitest'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import type { HeadlineCase } from '../../../../features/situation/headline-cases.ts'
import type { SituationCheck } from '../../../../kit/testing/situation-check.ts'
import { findingsOf, isBroken } from '../findings.testing.ts'
import type { Player, Screen } from '../player.testing.ts'
import { type Headlines, type Judge, type Play, testHeadlines } from './headlines.testing.ts'

type Cases = readonly Pick<HeadlineCase<never>, 'id' | 'claim'>[]

/** The tests of a table's cases, by their ids. */
export type CaseTests<V> = Readonly<Record<string, RuleTest<V>>>

interface RuleTest<V> {
  /**
   * Plays a copy of the run on, and decides from the engine's state or its answers, never from later headlines. A case
   * with a claim needs it.
   */
  holds?: (copy: Player, now: Screen<V>) => boolean
  play?: Play<V>
}

const CLAIMING = /\b(can|cannot|can’t|will|won’t)\b/i

/** Each case must be reached. Its headline must pass the lab's `check`, and its claim must come true. */
export function testCases<V>(
  lab: AnyLab,
  check: SituationCheck,
  cases: Cases,
  tests: CaseTests<V>,
  options: Pick<Headlines<V>, 'sandboxes' | 'stage' | 'openings'> = {},
): void {
  it(`each case of ${lab.id} has its own id, and each claim a test`, () => {
    expect(tableFindings(cases, tests)).toEqual([])
  })
  testHeadlines(lab, check, {
    names: cases.map(({ id }) => id),
    plays: Object.fromEntries(Object.entries(tests).flatMap(([id, { play }]) => (play ? [[id, play]] : []))),
    ...options,
    judge: caseJudge(check, cases, tests),
  })
}

function tableFindings<V>(cases: Cases, tests: CaseTests<V>): string[] {
  const ids = cases.map(({ id }) => id)
  return [
    ...ids.filter((id, i) => ids.indexOf(id) !== i).map((id) => `two cases are called ${id}`),
    ...cases.flatMap(({ id, claim }) => (claim && !tests[id]?.holds ? `the claim of ${id} has no test` : [])),
    ...Object.keys(tests).flatMap((id) => (ids.includes(id) ? [] : `there is no case ${id}`)),
  ]
}

function caseJudge<V>(check: SituationCheck, cases: Cases, tests: CaseTests<V>): Judge<V> {
  return (player, now) => {
    const { id = '', text } = now.situation
    const chosen = cases.find((one) => one.id === id)
    const findings = [
      ...findingsOf(player, now, check),
      id === '' && 'it comes from no case',
      chosen !== undefined && !chosen.claim && CLAIMING.test(text) && 'its case declares no claim',
      !isBroken(player, check) && tests[id]?.holds?.(player.copy(), now) === false && 'it is false',
    ]
    const where = `${id} at ${player.timeline.moment.at} µs, “${text}”`
    return { names: [id], findings: findings.filter(Boolean).map((finding) => `${where}: ${finding}`) }
  }
}
