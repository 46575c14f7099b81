import { useMemo, useState, useSyncExternalStore } from 'react'
import type { Frame } from '../../../engine/messages.ts'
import type { Cursor, LabProps } from '../../../ui/lab-view.ts'
import { hallScale, onResize, presentingScale } from './present-scale.ts'
import { presentSpeed } from '../../core/time/auto.ts'
import { cursor } from '../../core/time/playback.ts'
import type { PageState } from '../../core/state.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { pressProcess } from '../stage/process-commands.ts'
import { features } from '../../core/features.ts'
import { tracked } from '../../../ui/unsettled.ts'
import { useReadable } from './use-throttled.ts'

/** A lab and a frame that belongs to it. */
export interface Shown {
  lab: NonNullable<PageState['lab']>
  frame: Frame
}

export function useShown(): Shown | null {
  return useSyncExternalStore(onShown, () => shownOf(useStore.getState()))
}

/** From real speed on, a frame is drawn when the cursor next moves, so that two painted frames share the work. */
function onShown(draw: () => void): () => void {
  const stops = [
    useStore.subscribe(({ playing, speed, frame }) => (!playing || speed < 1 || frame === null) && draw()),
    cursor.subscribe(draw),
  ]
  return () => stops.forEach((stop) => stop())
}

/**
 * Keeps the last picture while the next run of the same lab opens, so that nothing flashes and views keep their state.
 * The caller is keyed by the lab.
 */
export function useKept(shown: Shown | null): Shown | null {
  const [kept] = useState(() => new Kept())
  return kept.or(shown)
}

/** State would render every frame twice. */
class Kept {
  #last: Shown | null = null
  or(shown: Shown | null): Shown | null {
    this.#last = shown ?? this.#last
    return this.#last
  }
}

/** The lab and frame, throttled during playback. For text, not animation. */
export const useShownSlowly = (): Shown | null => useReadable(shownOf)

let last: Shown | null = null

/** Returns a stable object for the same lab and frame. */
export function shownOf({ lab, run, frame }: PageState): Shown | null {
  if (lab === null || frame === null || run?.lab !== lab.engine.id) return null
  if (last?.lab !== lab || last.frame !== frame) last = { lab, frame }
  return last
}

/** Must match the theme's `--scale`. */
const PROJECTOR_SCALE = 1.3

/** Stable callbacks, so that effects that depend on them do not rerun on every frame. */
const callbacks: Pick<
  LabProps<unknown>,
  'onSelect' | 'onOpenMenu' | 'dispatch' | 'setWindow' | 'study' | 'programs'
> = {
  onSelect: (id) => actions.select(id),
  onOpenMenu: pressProcess,
  dispatch: (command, also = []) => actions.dispatchAll([command, ...also]),
  setWindow: (change) => actions.setWindow(change),
  study(name, request, listener) {
    let stop: (() => void) | null = null
    void tracked(
      import('../../core/worker/study-controller.ts').then(({ startStudy }) => {
        stop ??= startStudy(useStore.getState().lab?.engine.id ?? '', name, request, listener)
      }),
    )
    return () => (stop ??= () => undefined)()
  },
  programs: () => features.programTools(),
}

/** A challenge forbids starting a new run, unless it allows unlimited setting changes. */
export const mayBegin = ({ scenario }: PageState): boolean =>
  scenario === null || scenario.challenge === null || scenario.challenge.tools.setting === null
const beginning: Pick<LabProps<unknown>, 'begin'> = { begin: (change) => actions.beginWith(change) }

/** The time cursor for lab views. A listener that throws is unsubscribed, so that it cannot stop the animation loop. */
const followed: Cursor = {
  now: cursor.now,
  subscribe(listener) {
    const stop = cursor.subscribe((now) => {
      try {
        listener(now)
      } catch (error) {
        queueMicrotask(() => stop())
        reportError(error)
        actions.say({ text: `A part of the picture stands still after an error: ${String(error)}`, tone: 'bad' })
      }
    })
    return stop
  },
}

/** The drawing scale: 1, or more in projector mode and while presenting. */
export function useScale(): number {
  const presenting = useStore((s) => s.presenting !== null)
  const usual = useStore((s) => (s.size === 'projector' ? PROJECTOR_SCALE : 1))
  return useSyncExternalStore(onResize, () => (presenting ? presentingScale() : usual))
}

function guideOnStage({ scenario, detour }: PageState): LabProps<unknown>['guide'] {
  if ((scenario ?? detour?.scenario)?.playback.pace === 'replay') return undefined
  return scenario?.steps.length ? 'beats' : (scenario ?? detour) ? 'script' : undefined
}

export function useLabProps({ lab, frame }: Shown): LabProps<unknown> {
  const playing = useStore((s) => s.playing)
  const selected = useStore((s) => s.selected)
  const speed = useStore(presentSpeed)
  const usual = useScale()
  const presenting = useStore((s) => s.presenting !== null)
  const scale = lab.view.fitsProjector ? hallScale(usual, presenting) : usual
  const begins = useStore(mayBegin)
  const guide = useStore(guideOnStage)
  return useMemo(
    () => ({
      view: frame.view,
      world: frame.world,
      at: frame.moment.at,
      cursor: followed,
      playing,
      speed,
      scale,
      presenting,
      selected,
      guide,
      ...callbacks,
      ...(begins && beginning),
    }),
    [frame, playing, speed, scale, presenting, selected, guide, begins],
  )
}
