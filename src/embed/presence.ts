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

/**
 * Returns an error if a catch-all server has served the host page in place of Netsplit. The page would otherwise embed
 * itself recursively.
 */
export function whyNotHere(): string | null {
  const query = new URLSearchParams(location.search)
  return self !== top && query.has('embed') && query.has('allow') ? notTheLab(location.href) : null
}

function whyMissing(frame: HTMLIFrameElement): string {
  if (frame.src.startsWith('file:'))
    return `No lab answers at ${placeOf(frame.src)}. Download the HTML file from Share, put it beside this page, and name it in “src”.`
  const status = statusOf(frame)
  if (status === null) return `No lab answers at ${placeOf(frame.src)}.`
  return status < 400 ? notTheLab(frame.src) : `There is no lab at ${placeOf(frame.src)}: the server answers ${status}.`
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
