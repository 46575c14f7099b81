import { useCallback } from 'react'
import type { Room, Standing } from './scene/layout.ts'

/**
 * A scene's layout that depends on the view. `layOut` gets the room, then the `given` values, then the processes. The
 * values are plain data, and the stage is laid out again only if their contents change. Call it in a statement of its
 * own: inside the scene's tag, TypeScript loses the layout's type.
 */
export function useLayout<
  Given extends unknown[],
  LayOut extends (room: Room, ...rest: [...Given, processes: readonly Standing[]]) => unknown,
>(layOut: LayOut, ...given: Given) {
  const contents = JSON.stringify(given)
  return useCallback(
    (room: Room, all: readonly Standing[]) => layOut(room, ...given, all) as ReturnType<LayOut>,
    // oxlint-disable-next-line react/exhaustive-deps -- `contents` stands for `given`
    [layOut, contents],
  )
}
