import type { Micros } from '../../../base/units.ts'
import { actions } from '../../core/actions.ts'
import { captionOf } from '../../frame/caption/caption.ts'
import type { ReadFreePlay } from '../../frame/caption/free-play.ts'
import { freePlayReader } from '../../frame/caption/use-free-play.ts'
import { nextFrame } from '../../core/worker/wait-for-frame.ts'
import { client, displayedMoment, moveCursor } from '../../core/time/playback.ts'
import { useStore } from '../../core/store.ts'
import { stillness } from '../../core/keep/shared-now.ts'
import { withoutSuggestion } from './suggestions.ts'
import type { FilmSet, FilmWords } from './film-set.ts'
import { modes } from '../../core/mode-actions.ts'
import { cueOf } from '../../core/time/cues.ts'

/** Pauses what is on screen. Null while its stage loads. */
export async function filmSet(): Promise<FilmSet | null> {
  if (useStore.getState().mode.type === 'comparison') return await (await import('./sides-set.ts')).sidesSet()
  actions.pause()
  await stillness()
  const root = document.querySelector<HTMLElement>('.stage-area')
  const moment = displayedMoment()
  if (root === null || moment === null) return null
  const { step, generation } = useStore.getState()
  const restore = async (): Promise<void> => {
    if (useStore.getState().generation !== generation) return
    modes.markStep(step)
    client.showMoment(moment)
    await nextFrame()
  }
  const read = await freePlayReader(useStore.getState())
  return { root, seek, still: stillness, words: () => wordsOf(read), restore }
}

/** Unlike the user's jumps, it does not stop at the steps of a lesson. */
async function seek(at: Micros): Promise<void> {
  const { generation } = useStore.getState()
  moveCursor(at)
  client.show(at, true, Number.MAX_SAFE_INTEGER)
  await nextFrame()
  if (useStore.getState().generation !== generation) throw new Error('The run changed while it was filmed.')
}

function wordsOf(read: ReadFreePlay): FilmWords | null {
  const state = useStore.getState()
  const { lab, frame, script, scenario, step } = state
  if (lab === null || frame === null) return null
  const beat = scenario?.steps[step]
  const answer = beat?.answer && scenario?.answers?.find(({ title }) => title === beat.title)
  if (answer) return { text: answer.title, hint: withoutSuggestion(answer.say), tone: 'plain' }
  const told = scenario?.playback.pace === 'replay' ? { ...state, script: [], fired: [] } : state
  const { text, hint, tone } = captionOf({ ...told, lab, frame, playing: true, free: read(state) })
  const isNarrated = cueOf(state) !== undefined || script.some(({ say }) => say === hint)
  return { text, hint: isNarrated ? withoutSuggestion(hint) : '', tone }
}
