import { useEffect } from 'react'
import { create } from 'zustand'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'

/** Names the search that the current beat draws. Beats of one run with the same words and start share their picture. */
export function searchOf({ scenario, step, fired }: PageState): string | undefined {
  const { highlight, run, part = -1 } = scenario?.steps[step] ?? {}
  const words = highlight?.find((thing) => thing.startsWith('search '))
  const from = words?.startsWith('search states') ? fired[part]?.steps : 0
  return words && `${words} in ${scenario?.id} ${run} from ${from}`
}

const useDrawn = create<{ search: string | undefined }>()(() => ({ search: undefined }))

/** Reports that the picture of the current beat's search is complete. */
export function useReportDrawn(isDrawn: boolean): void {
  useEffect(() => {
    if (!isDrawn) return
    useDrawn.setState({ search: searchOf(useStore.getState()) })
    return () => useDrawn.setState({ search: undefined })
  }, [isDrawn])
}

/** The caption while the current beat's search is still drawing. Its own words would state the result too early. */
export function useDrawingWords(): string | undefined {
  const search = useStore(searchOf)
  const drawn = useDrawn((now) => now.search)
  if (search === undefined || search === drawn) return undefined
  return search.startsWith('search runs') ? 'Trying a thousand random runs…' : 'Trying every order…'
}
