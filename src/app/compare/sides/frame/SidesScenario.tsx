import { ScenarioDock, ScenarioWays, type Watched } from '../../../learn/scenario/ScenarioWays.tsx'
import { playSides, showSidesCue, sidesCursor } from '../sides-controller.ts'
import { useSides } from '../sides-state.ts'
import { sidesCueIndex } from '../story.ts'

/** The steps of a comparison that plays by itself: as its dock, or else beside the caption. */
export function SidesScenario({ isDock = false }: { isDock?: boolean }) {
  const cues = useSides((s) => s.outline?.cues) ?? []
  const watched: Watched = {
    id: useSides((s) => s.plan?.id ?? ''),
    cues,
    index: useSides(sidesCueIndex),
    playing: useSides((s) => s.playing),
    now: sidesCursor.now,
    play: playSides,
    toCue: showSidesCue,
    leave: () => useSides.setState({ isFree: true }),
  }
  return isDock ? <ScenarioDock watched={watched} /> : <ScenarioWays watched={watched} />
}
