import { type Content, SMALL_LABS, TEMPLATES, withContent } from '../../../files/saved-runs/html-file.ts'
import { MAX_LINK } from '../../../files/saved-runs/link.ts'

/** The page as one HTML file that opens on this content. `labs` are those that it needs. Throws a sentence. */
export async function makeHtml(content: Content, labs: readonly string[], signal: AbortSignal): Promise<Blob> {
  if (content.link.length > MAX_LINK)
    throw new Error(`This is too long: it packs into ${content.link.length} characters, and ${MAX_LINK} fit`)
  const name = labs.every((lab) => SMALL_LABS.includes(lab)) ? TEMPLATES.small : TEMPLATES.whole
  const html = withContent(ownTemplate() ?? (await fetchTemplate(name, signal)), content)
  if (html === null)
    throw new Error(`This site does not serve ${name}. Ask its owner to upload all files of “npm run build”`)
  return new Blob([html], { type: 'text/html' })
}

/** The page as one file is its own template; see `unpack.ts`. */
function ownTemplate(): string | undefined {
  const { netsplitTemplate } = globalThis as { netsplitTemplate?: Element }
  return netsplitTemplate && `<!doctype html>\n${netsplitTemplate.outerHTML}`
}

/** Empty if the site does not have it. */
async function fetchTemplate(name: string, signal: AbortSignal): Promise<string> {
  const offline = (cause: unknown): never => {
    throw new Error(`The offline copy does not hold ${name}. Check the connection, and try again`, { cause })
  }
  const answer = await fetch(name, { signal, cache: 'no-cache' }).catch(offline)
  if (answer.ok) return await answer.text().catch(offline)
  if (answer.status === 404) return ''
  throw new Error(`This site answered with error ${answer.status}. Try again`)
}
