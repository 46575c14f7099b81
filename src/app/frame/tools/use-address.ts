import { useLayoutEffect } from 'react'
import { namePage } from '../../core/address/follow.ts'

/** Keeps the open page in the address. Null leaves it out, because it belongs to a lesson or to another page. */
export function useAddress(query: string | null, part?: string): void {
  useLayoutEffect(() => {
    if (query !== null) namePage(query, part)
  }, [query, part])
}
