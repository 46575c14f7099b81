import script from 'virtual:embed-script'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { save } from '../../frame/controls/save.ts'

const SCRIPT = 'netsplit-embed.classic.js'

/** What a deck needs to show the HTML file of this name. */
export function DeckLines({ name }: { name: string }) {
  return (
    <>
      <div className="share-row">
        <button
          type="button"
          className="button"
          onClick={() => save(SCRIPT, new Blob([script], { type: 'text/javascript' }))}
        >
          Script for decks
        </button>
        <span className="dim">Put both files beside your deck of reveal.js, Quarto or Marp.</span>
      </div>
      <LinkField
        label="Slide code"
        address={`<script src="${SCRIPT}"></script><netsplit-lab src="${name}" clicker></netsplit-lab>`}
        says="Paste this slide code into a slide. If the file has another name, change it here too."
        fingerprint={null}
      />
    </>
  )
}
