import type { Ladder, Level, Rung } from '../../../check/consistency/levels.ts'
import { Icon } from '../../../ui/icons.tsx'
import { LEVEL_WORDS, RUNG_SIGNS, RUNG_WORDS } from './level-words.ts'
import { NUMBERS } from '../../../ui/numbers.ts'
import type { Bar, DrawnHistory } from './diagram/track.ts'
import './level-ladder.css'

interface LadderProps {
  told: DrawnHistory
  ladder: Ladder
  promise: Level | null
  onPoint(bars: readonly Bar[]): void
}

/** The consistency levels, strongest first, each with its violation if there is one. */
export function LevelLadder({ told, ladder, promise, onPoint }: LadderProps) {
  const { rungs, leftOut } = ladder
  return (
    <section className="ladder" aria-labelledby="ladder-title">
      <h3 id="ladder-title" className="small-heading">
        What it keeps
      </h3>
      <ol className="plain-list">
        {rungs.toReversed().map((rung) => (
          <li key={rung.level} data-level={rung.level} data-verdict={rung.verdict}>
            <Icon name={RUNG_SIGNS[rung.verdict]} size={13} />
            <div>
              <p title={LEVEL_WORDS[rung.level].says}>
                <strong>{LEVEL_WORDS[rung.level].name}</strong> <em>{RUNG_WORDS[rung.verdict]}</em>
                {promise === rung.level && <span className="ladder-promise">promised</span>}
              </p>
              {rung.why !== null && (
                <Why rung={rung} below={rungs.slice(0, rungs.indexOf(rung))} told={told} onPoint={onPoint} />
              )}
            </div>
          </li>
        ))}
      </ol>
      {leftOut > 0 && (
        <p className="dim">
          {NUMBERS.format(leftOut)} of the answers could have come from several writes and cannot be judged, so levels
          stay open.
        </p>
      )}
    </section>
  )
}

interface WhyProps {
  rung: Rung
  below: readonly Rung[]
  told: DrawnHistory
  onPoint(bars: readonly Bar[]): void
}

/** Explains a violation and lists its operations. Levels with the same violation share one explanation. */
function Why({ rung: { why }, below, told, onPoint }: WhyProps) {
  if (why === null) return null
  const same = below.find((other) => other.verdict === 'broken' && other.why?.text === why.text)
  if (same !== undefined) return <p className="dim">By the same as {LEVEL_WORDS[same.level].name}.</p>
  const bars = [...why.pair, ...why.through].flatMap((place) => told.bars.find((bar) => bar.place === place) ?? [])
  return (
    <>
      <p>{why.text}</p>
      {bars.length > 0 && (
        <button type="button" className="text-link" onClick={() => onPoint(bars)}>
          {bars.length === 1 ? 'Show it' : bars.length === 2 ? 'Show both' : `Show all ${bars.length}`}
        </button>
      )}
    </>
  )
}
