import { actions } from '../../core/actions.ts'
import { modes } from '../../core/mode-actions.ts'
import { useStore } from '../../core/store.ts'
import { mayAutoplay } from '../../core/time/autoplay.ts'
import { cueIndexOf } from '../../core/time/cues.ts'
import { client, cursor, displayedMoment, showCue } from '../../core/time/playback.ts'
import { ScenarioDock, ScenarioWays, type Watched } from './ScenarioWays.tsx'

/** The steps of the page's scenario: as its dock, or else beside the caption. */
export function PageScenario({ isDock = false }: { isDock?: boolean }) {
  const watched: Watched = {
    id: useStore((s) => s.scenario?.id ?? ''),
    cues: useStore((s) => s.outline?.cues) ?? [],
    index: useStore(cueIndexOf),
    playing: useStore((s) => s.playing),
    now: cursor.now,
    play: (playing) => (playing ? actions.play() : actions.pause()),
    toCue: showCue,
    leave,
  }
  return isDock ? <ScenarioDock watched={watched} /> : <ScenarioWays watched={watched} />
}

function leave(): void {
  const { run, question, tree } = useStore.getState()
  const moment = displayedMoment()
  if (run === null || moment === null) return
  const commands = run.commands.filter(({ at }) => at <= moment.at)
  const branches = tree.branches.map((branch) => ({ ...branch, fired: [] }))
  client.dropScript({ ...run, commands }, moment, { ...tree, branches, redoable: false })
  modes.leaveGuide(null, question, mayAutoplay())
}
