import type { Item } from './search/item.ts'
import type { PackedTerms } from './search/packing.ts'
import { SearchIndex } from './search/search-index.ts'

export const WHILE_LOADING =
  import.meta.env.MODE === 'start'
    ? 'Waiting for the search index. After a fresh “npm start”, building it takes a few seconds.'
    : 'Loading…'

let loading: Promise<SearchIndex> | undefined

async function load(): Promise<SearchIndex> {
  const [items, terms] = await Promise.all([import('virtual:ask-items'), import('virtual:ask-terms')])
  return new SearchIndex({
    items: JSON.parse(items.default) as Item[],
    terms: JSON.parse(terms.default) as PackedTerms,
  })
}

/** Fetches the index on first use. */
export const loadIndex = (): Promise<SearchIndex> => (loading ??= load())
