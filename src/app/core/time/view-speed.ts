import { useStore } from '../store.ts'
import { playAt } from './playback.ts'

/** The speed of the run behind a comparison of two labs, which plays at its own speed. */
let behind = useStore.getState().speed

useStore.subscribe((state, before) => {
  const isCovered = state.mode.type === 'comparison'
  const wasCovered = before.mode.type === 'comparison'
  if (state.lab !== before.lab) behind = state.speed
  else if (isCovered && !wasCovered) behind = before.speed
  else if (wasCovered && !isCovered) playAt(behind)
})
