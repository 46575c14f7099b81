import { useEffect } from 'react'
import type { RolePlay } from '../../../features/rules/role-play.ts'
import { Button, PrimaryButton, QuietButton } from '../../../ui/controls/buttons.tsx'
import { Robot } from './Board.tsx'
import { focus, missedRule, openRole, showTurn, useGame } from './roles.ts'
import { recordScore } from './scores.ts'

/** The score, the rules that the student missed, and those that they kept. */
export function Recap({ play: { turns, you } }: { play: RolePlay }) {
  const game = useGame()
  const { role, seed, isWhole } = game
  const wrong = turns.flatMap((turn, index) => {
    const lesson = missedRule(turn, index, game)
    return lesson ? { ...lesson, index } : []
  })
  const missed = wrong.filter((turn) => wrong.find(({ rule }) => rule === turn.rule) === turn)
  const kept = [...new Set(turns.map(({ rule }) => rule))].filter((one) => !missed.some(({ rule }) => rule === one))
  const right = turns.length - wrong.length
  useEffect(() => recordScore(role.value, { right, of: turns.length }), [role, right, turns])
  return (
    <div className="role-recap">
      <header className="role-stage">
        <Robot id={you} face={wrong.length * 2 <= turns.length ? 'happy' : 'worried'} color="var(--blue)" />
        <div>
          <h2 ref={focus} tabIndex={-1}>
            You decided {right} of {turns.length} messages as the protocol does.
          </h2>
          <PrimaryButton onClick={() => openRole(role.value)}>Play another run</PrimaryButton>
          {!isWhole && <Button onClick={() => openRole(`${role.value}.${seed}.all`)}>Play this whole run</Button>}
        </div>
      </header>
      {missed.length > 0 && <h3>Rules that you missed</h3>}
      <ul aria-label="Missed rules" className="plain-list role-missed">
        {missed.map((turn) => (
          <li key={turn.rule}>
            <b>✕ {turn.rule}</b>
            <p>{turn.why}</p>
            <QuietButton onClick={() => showTurn(turn.index)}>See message {turn.index + 1}</QuietButton>
          </li>
        ))}
      </ul>
      {kept.length > 0 && <h3>Rules that you kept</h3>}
      <ul aria-label="Kept rules" className="plain-list role-kept">
        {kept.map((rule) => (
          <li key={rule}>✓ {rule}</li>
        ))}
      </ul>
    </div>
  )
}
