import { useEffect, useState } from 'react'
import type { LabProps } from '../../../ui/index.ts'
import { type Race, RACES } from '../studies/odds.ts'
import type { ChainView } from '../view-model/view-types.ts'

/** The last node's double spends as far as they are played, or why there are none. */
export function useRaces({ study, view }: LabProps<ChainView>) {
  const { id, share = 0 } = view.nodes.at(-1) ?? {}
  const { confirmations } = view.config
  const power = Math.round(100 * share)
  const key = `${power} ${confirmations}`
  const [result, setResult] = useState<{ key: string; races: Race[] | string } | null>(null)
  // The races are played by an engine of their own.
  useEffect(() => {
    const show = (races: unknown) => setResult({ key, races: races as Race[] | string })
    return study('races', { power, confirmations }, { progress: ({ soFar }) => show(soFar), done: show, failed: show })
  }, [study, key, power, confirmations])
  const races = result?.key === key ? result.races : []
  return { id, share, depth: confirmations, races, isBusy: typeof races !== 'string' && races.length < RACES }
}
