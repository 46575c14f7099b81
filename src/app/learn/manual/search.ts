import { anchorOf, type Page, PAGES } from './pages.ts'

export interface Hit {
  page: Page
  heading: string
  anchor: string
  /** The text around the first word found. */
  excerpt: string
}

const MAX_HITS = 40
const BEFORE = 60
const LENGTH = 200

const SECTIONS = PAGES.flatMap((page) =>
  page.text.split(/^(?=#{2,3} )/m).map((section) => {
    const [first = '', ...lines] = section.split('\n')
    const heading = first.replace(/^#+ /, '').replaceAll('`', '')
    return { page, heading, anchor: first.startsWith('##') ? anchorOf(heading) : '', body: plain(lines.join('\n')) }
  }),
)

function plain(markdown: string): string {
  return markdown
    .replaceAll(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/[`*]|-{3,}/g, '')
    .replaceAll(/[|\s]+/g, ' ')
}

/** The sections that have all the words. Those with the words in their heading come first. */
export function searchManual(query: string): Hit[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean)
  const scored = SECTIONS.flatMap(({ body, ...hit }) => {
    const title = `${hit.page.title} ${hit.heading}`.toLowerCase()
    const text = body.toLowerCase()
    if (!words.every((word) => title.includes(word) || text.includes(word))) return []
    const score = words.reduce(
      (sum, word) => sum + (title.includes(word) ? 10 : 0) + Math.min(5, text.split(word).length),
      0,
    )
    const found = Math.max(0, ...words.map((word) => text.indexOf(word)))
    const start = found > BEFORE ? body.indexOf(' ', found - BEFORE) : 0
    const excerpt = `${start > 0 ? '…' : ''}${body.slice(start, start + LENGTH)}${body.length > start + LENGTH ? ' …' : ''}`
    return { score, hit: { ...hit, excerpt } }
  })
  return scored
    .toSorted((a, b) => b.score - a.score)
    .slice(0, MAX_HITS)
    .map(({ hit }) => hit)
}
