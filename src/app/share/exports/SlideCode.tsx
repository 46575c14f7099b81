import script from 'virtual:embed-script'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import type { MakeFile } from './use-export.ts'

const SCRIPT = 'netsplit-embed.classic.js'

export const makeScript: MakeFile = () =>
  Promise.resolve({ name: SCRIPT, file: new Blob([script], { type: 'text/javascript' }), says: '.' })

/** The code with which a deck shows the HTML file of this name. */
export const SlideCode = ({ name }: { name: string }) => (
  <LinkField
    label="Slide code"
    address={`<script src="${SCRIPT}"></script><netsplit-lab src="${name}" clicker></netsplit-lab>`}
    says="Put the HTML file and the script for decks beside your deck of reveal.js, Quarto or Marp, and paste this slide code into a slide. If the file has another name, change it here too."
    fingerprint={null}
  />
)
