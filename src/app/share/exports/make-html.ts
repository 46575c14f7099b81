import { type Content, SMALL_LABS, TEMPLATES, withContent } from '../../../files/saved-runs/html-file.ts'
import { MAX_LINK } from '../../../files/saved-runs/link.ts'

/** The page as one HTML file that opens on this content. `labs` are those that it needs. Throws a sentence. */
export async function makeHtml(content: Content, labs: readonly string[], signal: AbortSignal): Promise<Blob> {
  if (content.link.length > MAX_LINK)
    throw new Error(`This is too long: it packs into ${content.link.length} characters, and ${MAX_LINK} fit`)
  const name = labs.every((lab) => SMALL_LABS.includes(lab)) ? TEMPLATES.small : TEMPLATES.whole
  const html = withContent(ownTemplate() ?? (await fetchTemplate(name, signal)), content)
  if (html === null) throw new Error(`This site does not serve ${name}. “npm run build” puts it beside the page`)
  return new Blob([html], { type: 'text/html' })
}

/** The page as one file is its own template; see `unpack.ts`. */
function ownTemplate(): string | undefined {
  const { netsplitTemplate } = globalThis as { netsplitTemplate?: Element }
  return netsplitTemplate && `<!doctype html>\n${netsplitTemplate.outerHTML}`
}

async function fetchTemplate(name: string, signal: AbortSignal): Promise<string> {
  try {
    return await (await fetch(name, { signal, cache: 'no-cache' })).text()
  } catch (cause) {
    throw new Error(`The offline copy does not hold ${name}. Check the connection, and try again`, { cause })
  }
}
