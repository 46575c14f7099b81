import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/definition/definition.ts'
import { Random, stream } from '../../../../kit/index.ts'
import { IS_EXHAUSTIVE } from '../../../../kit/testing/exhaustive.testing.ts'
import type { SituationCheck } from '../../../../kit/testing/situation-check.ts'
import { Player, sandboxesOf, type Screen } from '../player.testing.ts'
import { randomMove } from '../random-move.testing.ts'

/** What some headlines say of the future. */
export interface Claim<V> {
  says: RegExp
  /** Plays a copy of the run on, and decides from the engine's state or its answers, never from later headlines. */
  holds: (copy: Player, now: Screen<V>, match: RegExpExecArray) => boolean
}

/** A headline with one of these words needs a claim. */
const STOPPED_FAILING_OR_LOST =
  /\b(stands? still|stop(s|ped)?|stall(s|ed)?|stuck|blocked|fail(s|ed|ing)?|lost|never|for (ever|good)|(nobody|nothing|none|no \w+) can)\b/i
const SEEDS = IS_EXHAUSTIVE ? 12 : 3
const MOVES = 12
const LOOKS_PER_MOVE = 3

/** Under random faults, what a headline calls stopped, failing or lost must be so when a copy of the run plays on. */
export function testClaims<V>(lab: AnyLab, check: SituationCheck, claims: readonly Claim<V>[]): void {
  describe.each(sandboxesOf(lab))('the headlines of $id', ({ topic }) => {
    it.each(Array.from({ length: SEEDS }, (_, i) => i + 1))('come true, seed %i', async (seed) => {
      const player = await Player.open(lab, topic)
      const random = new Random(stream(seed, 'claims'))
      const log: string[] = []
      const findings: string[] = []
      for (let i = 0; i < MOVES; i++) {
        const move = randomMove(player.look(), random, check.spares?.(topic.id))
        log.push(`${player.timeline.moment.at} µs: ${move.label}`)
        player.press(move)
        for (let look = 0; look < LOOKS_PER_MOVE; look++) {
          player.wait(random.unit() * random.unit() * 8 * player.speed * SECOND)
          const now = player.look<V>()
          if (log.at(-1) === now.situation.text) continue
          log.push(now.situation.text)
          findings.push(...falseClaims(player, now, claims))
        }
      }
      expect(findings, log.join('\n')).toEqual([])
    })
  })
}

export function falseClaims<V>(player: Player, now: Screen<V>, claims: readonly Claim<V>[]): string[] {
  const { text } = now.situation
  if (STOPPED_FAILING_OR_LOST.test(text) && !claims.some(({ says }) => says.test(text)))
    return [`no claim tests “${text}”`]
  return claims.flatMap(({ says, holds }) => {
    const match = says.exec(text)
    return match && !holds(player.copy(), now, match) ? `“${text}” is false at ${player.timeline.moment.at} µs` : []
  })
}
