import { slideOf } from './decks.ts'
import { NetsplitLab } from './element.ts'
import { type Home, pageBeside } from './home.ts'

export { labAddress, type LabAddress } from './address.ts'
export { NetsplitLab, type LabEvents } from './element.ts'
export type { LabAttributes, LabListeners } from './jsx.ts'
export { LabLink } from './link.ts'
export * from './protocol.ts'
export { type Deck, revealPlugin } from './reveal.ts'

/**
 * Makes `<netsplit-lab>` known to the browser. `script` is this script's address: over a network the laboratory lies beside
 * it as a folder of files; from disk as the one file. Of several copies of the script, the first outside a slide counts.
 */
export function define(script: string): void {
  if (typeof customElements === 'undefined') return
  const known = customElements.get('netsplit-lab') as Home | undefined
  const home = { page: pageBeside(script), isFromSlide: slideOf(document.currentScript) !== null }
  Object.assign(NetsplitLab, home)
  if (known?.isFromSlide && !home.isFromSlide) Object.assign(known, home)
  if (known === undefined) customElements.define('netsplit-lab', NetsplitLab)
}
