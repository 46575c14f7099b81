import type { LabLink } from './link.ts'

/** How long a loaded frame has to identify itself as Netsplit. */
const GRACE_MS = 2_000

/** Calls `missing` with a reason if the frame loads something other than Netsplit. */
export function watchPresence(frame: HTMLIFrameElement, link: LabLink, missing: (why: string) => void): void {
  frame.addEventListener('load', () => {
    setTimeout(() => {
      if (frame.isConnected && !link.heard) missing(whyMissing(frame))
    }, GRACE_MS)
  })
}

/** Why a lab cannot load in this document, or null. */
export function whyNotHere(lab: Element): string | null {
  if (lab.getAttribute('src')?.startsWith('data:'))
    return 'A lab cannot be packed into its deck. In Quarto, add data-external="1" to <netsplit-lab>, and keep its file beside the deck.'
  // A catch-all server has served the host page in place of Netsplit. The page would embed itself without end.
  const query = new URLSearchParams(location.search)
  return self !== top && query.has('embed') && query.has('allow') ? notTheLab(location.href) : null
}

function whyMissing(frame: HTMLIFrameElement): string {
  if (frame.src.startsWith('file:'))
    return `No lab answers at ${placeOf(frame.src)}. Download the HTML file from Share, put it beside this page, and name it in “src”.`
  const status = statusOf(frame)
  if (status === null) return `No lab answers at ${placeOf(frame.src)}.`
  if (status < 400) return notTheLab(frame.src)
  const isQuarto = document.querySelector('meta[name="generator"][content^="quarto"]') !== null
  const cure = isQuarto ? ' List its file under “resources” in the deck’s header, so that Quarto copies it.' : ''
  return `There is no lab at ${placeOf(frame.src)}: the server answers ${status}.${cure}`
}

const notTheLab = (address: string): string =>
  `The page at ${placeOf(address)} is not Netsplit: “src” must say where its folder is served.`

const placeOf = (address: string): string => address.replace(/[?#].*/, '')

/** The frame's HTTP status; null if unavailable, for example across origins. */
function statusOf({ contentWindow }: HTMLIFrameElement): number | null {
  try {
    const [page] = contentWindow?.performance.getEntriesByType('navigation') ?? []
    return (page as PerformanceNavigationTiming | undefined)?.responseStatus ?? null
  } catch {
    return null
  }
}
