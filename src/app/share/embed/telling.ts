import { toMs } from '../../../base/units.ts'
import type { LabState, LabVerdict } from '../../../embed/protocol.ts'
import type { PageState } from '../../core/state.ts'
import type { Bridge } from './bridge.ts'

/** The throttle interval for state events. */
const STATE_MS = 250

type Listener = (state: PageState, before: PageState) => void

/**
 * Emits each story when playback reaches it, because the engine may be ahead. After a change to the run, resumes from
 * the point of the change.
 */
export function storyTeller(bridge: Bridge): Listener {
  let told = 0
  return ({ frame, stories, generation }, before) => {
    if (generation !== before.generation) told = Math.min(told, before.frame?.seq ?? 0)
    if (frame === null) told = 0
    if (frame === null || (frame === before.frame && stories === before.stories)) return
    const first = stories.findLastIndex(({ seq }) => seq <= told) + 1
    for (const { at, text, withIds, seq } of stories.slice(first)) {
      if (seq > frame.seq) break
      bridge.tell({ type: 'event', story: { at: toMs(at), text: withIds ?? text } })
      told = seq
    }
  }
}

/** Emits the verdicts at the current moment when they change. */
export function verdictTeller(bridge: Bridge): Listener {
  let told = ''
  return (state, before) => {
    const { frame, violations, expectations } = state
    if (frame === null) return
    if (frame === before.frame && violations === before.violations && expectations === before.expectations) return
    const verdict = verdictOf(state)
    const text = JSON.stringify(verdict)
    if (text !== told) bridge.tell({ type: 'verdict', ...verdict })
    told = text
  }
}

export function stateTeller(bridge: Bridge, stateNow: () => LabState): Listener {
  let due: ReturnType<typeof setTimeout> | null = null
  return (state, before) => {
    if (state.frame === null || (state.frame === before.frame && state.playing === before.playing)) return
    due ??= setTimeout(() => {
      due = null
      bridge.tell({ type: 'state', ...stateNow() })
    }, STATE_MS)
  }
}

function verdictOf({ frame, violations, expectations }: PageState): LabVerdict {
  const now = frame?.moment.at ?? 0
  return {
    violations: violations
      .filter(({ at }) => at <= now)
      .map(({ monitor, at, text, withIds }) => ({ property: monitor, at: toMs(at), text: withIds ?? text })),
    expectations: expectations.map(({ text, ok, at, missedAt }) => ({
      text,
      ok: (at ?? missedAt ?? 0) <= now ? ok : null,
    })),
  }
}
