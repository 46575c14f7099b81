import { openSearch } from './open-search.ts'
import { Button } from '../../../ui/controls/buttons.tsx'

/** Opens the search from the Checks tab. A lab that cannot be searched says why there. */
export function SearchSection() {
  return (
    <section className="checks checks-hunt section" aria-labelledby="search-title">
      <h3 id="search-title">Every order</h3>
      <p className="dim">All orders of messages, timers and disk syncs in a small cluster, with a few faults.</p>
      <Button onClick={openSearch}>Try every order from here</Button>
    </section>
  )
}
