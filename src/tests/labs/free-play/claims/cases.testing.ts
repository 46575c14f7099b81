import { expect, it } from 'vitest'
import type { AnyLab } from '../../../../features/definition/definition.ts'
import type { HeadlineRule } from '../../../../features/situation/headline-cases.ts'
import type { SituationCheck } from '../../../../kit/testing/situation-check.ts'
import { findingsOf, isBroken } from '../findings.testing.ts'
import type { Player, Screen } from '../player.testing.ts'
import { type Headlines, type Judge, type Play, testHeadlines } from './headlines.testing.ts'

type Rules = readonly Pick<HeadlineRule<never>, 'id' | 'claim'>[]

/** The tests of a table's rules, by their ids. */
export type RuleTests<V> = Readonly<Record<string, RuleTest<V>>>

interface RuleTest<V> {
  /**
   * Plays a copy of the run on, and decides from the engine's state or its answers, never from later headlines. A rule
   * with a claim needs it.
   */
  holds?: (copy: Player, now: Screen<V>) => boolean
  play?: Play<V>
}

const CLAIMING = /\b(can|cannot|can’t|will|won’t)\b/i

/** Each rule must be reached. Its headline must pass the lab's `check`, and its claim must come true. */
export function testRules<V>(
  lab: AnyLab,
  check: SituationCheck,
  rules: Rules,
  tests: RuleTests<V>,
  options: Pick<Headlines<V>, 'sandboxes' | 'stage' | 'openings'> = {},
): void {
  it(`each rule of ${lab.id} has its own id, and each claim a test`, () => {
    expect(tableFindings(rules, tests)).toEqual([])
  })
  testHeadlines(lab, check, {
    names: rules.map(({ id }) => id),
    plays: Object.fromEntries(Object.entries(tests).flatMap(([id, { play }]) => (play ? [[id, play]] : []))),
    ...options,
    judge: ruleJudge(check, rules, tests),
  })
}

function tableFindings<V>(rules: Rules, tests: RuleTests<V>): string[] {
  const ids = rules.map(({ id }) => id)
  return [
    ...ids.filter((id, i) => ids.indexOf(id) !== i).map((id) => `two rules are called ${id}`),
    ...rules.flatMap(({ id, claim }) => (claim && !tests[id]?.holds ? `the claim of ${id} has no test` : [])),
    ...Object.keys(tests).flatMap((id) => (ids.includes(id) ? [] : `there is no rule ${id}`)),
  ]
}

function ruleJudge<V>(check: SituationCheck, rules: Rules, tests: RuleTests<V>): Judge<V> {
  return (player, now) => {
    const { id = '', text } = now.situation
    const rule = rules.find((one) => one.id === id)
    const findings = [
      ...findingsOf(player, now, check),
      id === '' && 'it comes from no rule',
      rule !== undefined && !rule.claim && CLAIMING.test(text) && 'its rule declares no claim',
      !isBroken(player, check) && tests[id]?.holds?.(player.copy(), now) === false && 'it is false',
    ]
    const where = `${id} at ${player.timeline.moment.at} µs, “${text}”`
    return { names: [id], findings: findings.filter(Boolean).map((finding) => `${where}: ${finding}`) }
  }
}
