import { useEffect, useState } from 'react'
import type { RolePlay } from '../../../features/rules/role-play.ts'
import { startStudy } from '../../core/worker/study-controller.ts'
import { ToolPage } from '../../frame/tools/ToolPage.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'
import { Recap } from './Recap.tsx'
import { addressOf, missedRule, openRole, showTurn, useGame } from './roles.ts'
import { ROLES } from '../../../practice/roles.ts'
import { SequelView } from './SequelView.tsx'
import { TurnView } from './TurnView.tsx'
import './be-the-server.css'
import './board.css'

/** The student plays one server of a run, and the engine judges each decision. */
export function BeTheServer() {
  const game = useGame()
  const address = addressOf(game)
  useAddress(`be=${address}`)
  return (
    <ToolPage name="Be the server" tabs={ROLES} tab={game.role.value} onTab={openRole}>
      <Game key={address} />
    </ToolPage>
  )
}

const MARKS_IN_VIEW = 8

function Game() {
  const game = useGame()
  const { role, seed, isWhole, chosen, turn, frame } = game
  const [play, setPlay] = useState<RolePlay | string>('The cluster is starting…')
  // The cluster runs in a worker of its own.
  useEffect(() => {
    const listener = { progress() {}, done: (found: unknown) => setPlay(found as RolePlay), failed: setPlay }
    return startStudy(role.lab, 'roles', { role: role.value, seed, isWhole }, listener)
  }, [role, seed, isWhole])
  if (typeof play === 'string') return <p className="loading late">{play}</p>
  const marks = play.turns.map((one, i) => (i >= chosen.length ? 'open' : missedRule(one, i, game) ? 'wrong' : 'right'))
  const now = play.turns[turn]
  const sequel = now?.choices[chosen[turn] ?? -1]?.sequel
  const first = Math.max(0, Math.min(turn - MARKS_IN_VIEW / 2, marks.length - MARKS_IN_VIEW))
  const shown = [...marks.entries()].slice(...(now ? [first, first + MARKS_IN_VIEW] : []))
  return (
    <section className="role-play" data-role={role.value} data-over={now === undefined || undefined}>
      <nav className="row" aria-label="Messages">
        {shown.map(([i, mark]) => (
          <button
            key={i}
            type="button"
            className="icon-button"
            data-mark={mark}
            aria-current={i === turn}
            aria-label={`Message ${i + 1}: ${mark}`}
            disabled={i > chosen.length}
            onClick={() => showTurn(i)}
          >
            {{ open: i + 1, right: '✓', wrong: '✕' }[mark]}
          </button>
        ))}
        {shown.length < marks.length && <span className="dim">of {marks.length}</span>}
      </nav>
      {now === undefined ? (
        <Recap play={play} />
      ) : sequel !== undefined && frame !== null ? (
        <SequelView {...{ play, sequel, frame }} />
      ) : (
        <TurnView key={turn} play={play} turn={now} />
      )}
    </section>
  )
}
