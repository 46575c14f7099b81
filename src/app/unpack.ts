// Starts the page as one HTML file, whose code and styles are stored compressed.
import { strFromU8, strToU8, unzlibSync } from 'fflate'
import type { Content } from '../files/saved-runs/html-file.ts'
import { replaceAddress } from './core/address/entries.ts'

const NAMES_CONTENT = ['lab', 'scenario', 'topic', 'sandbox', 'experiment', 'survey', 'notes']

const textOf = (id: string): string => document.getElementById(id)?.textContent ?? ''

try {
  // A file cannot fetch itself, so *Share* needs a copy from before the page is drawn.
  document.currentScript?.remove()
  Object.assign(globalThis, { netsplitTemplate: document.documentElement.cloneNode(true) })
  document.head.append(unpacked('style', 'netsplit-styles'))
  addressContent(JSON.parse(textOf('netsplit-content')) as Content | null)
  document.head.append(Object.assign(unpacked('script', 'netsplit-code'), { type: 'module' }))
} catch (error) {
  // A preview in a `blob:` or `srcdoc` frame may not change its address.
  const isPreview = error instanceof DOMException && error.name === 'SecurityError'
  const text = isPreview
    ? 'This preview cannot run Netsplit. Download the file, and open it in your browser.'
    : `This file is damaged (${String(error)}). Save or copy it again.`
  document.querySelector('.loading')?.replaceChildren(text)
  if (self !== top) parent.postMessage({ netsplit: 1, type: 'error', text }, '*')
}

/** Puts the content of a file from *Share* into the address, unless that names something else. */
function addressContent(content: Content | null): void {
  const query = new URLSearchParams(location.search)
  if (content === null || location.hash.includes('=') || NAMES_CONTENT.some((name) => query.has(name))) return
  const { inside, ...shown } = content.query
  const defaults = { ...shown, ...(query.has('embed') ? { card: '', ...(inside && { inside }) } : { present: '' }) }
  for (const [name, value] of Object.entries(defaults)) if (!query.has(name)) query.set(name, value)
  replaceAddress(`?${query}${content.link && '#'}${content.link}`)
}

/** The browser's own decompression is asynchronous, and programs expect `window.netsplit` once the page has loaded. */
function unpacked(tag: string, id: string): HTMLElement {
  const element = document.createElement(tag)
  element.textContent = strFromU8(unzlibSync(strToU8(atob(textOf(id)), true)))
  return element
}
