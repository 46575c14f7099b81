import { readFile } from 'node:fs/promises'
import { formatInstant } from '../../base/units.ts'
import { resultsOf } from '../../engine/checks/results.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import { readRecording } from '../../files/saved-runs/recording.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import { currentIo } from '../io.ts'
import { expectMethod, respond } from '../live/http.ts'
import { labsOnDisk } from '../loaders.ts'
import { openInBrowser, servePage } from '../page-server.ts'
import { complain, print, printJson } from '../print.ts'
import { badNewsLines } from '../scenario/bad-news.ts'

const QUERY = '?lab=maelstrom&recording'

/** `--open`: serves the page with a recording until Ctrl-C. */
export async function serveRecording(path: string, port: number): Promise<void> {
  const bytes = await readFile(path)
  const page = await servePage(port, (asked, response, request) => {
    if (asked === '/open') {
      response.writeHead(302, { location: `/${QUERY}` }).end()
      return true
    }
    if (asked !== '/recording') return false
    void respond(request, response, async () => {
      expectMethod(request, 'GET')
      response.writeHead(200, { 'content-type': 'application/octet-stream', 'cache-control': 'no-store' }).end(bytes)
    })
    return true
  })
  const address = page.url + QUERY
  let stopListening = (): void => {}
  const interrupted = new Promise<void>((resolve) => (stopListening = currentIo().onInterrupt(resolve)))
  complain(`The recording is open at ${address} (Ctrl-C ends it)`)
  if (currentIo().isTerminal) openInBrowser(`${page.url}open`)
  await interrupted
  stopListening()
  await page.close()
}

/** `netsplit run FILE`: replays a recording without its programs. Returns whether the fingerprint is the same. */
export async function replayRecording(bytes: Uint8Array, name: string, isJson: boolean): Promise<boolean> {
  const { read, end, outcome: recorded, commandLine } = orBadInput(await readRecording(labsOnDisk(), bytes, name))
  const timeline = new Timeline(read.lab, read.shared.run, { spacing: 0 })
  try {
    timeline.goTo(end.moment)
  } catch (error) {
    throw new BadInput(`${name}: it holds something that the lab cannot do (${String(error)})`)
  }
  const fingerprint = timeline.fingerprint()
  const sameFingerprint = fingerprint === end.fingerprint
  const violations = timeline.chronicle.violations
    .slice(0, 1)
    .map(({ monitor, text, at }) => ({ monitor, text, atMs: at / 1000 }))
  const { doubts } = read
  const results = await resultsOf(timeline)
  if (isJson) printJson({ fingerprint, sameFingerprint, recorded, violations, commandLine, doubts, results })
  else
    print(
      `A recording of “${commandLine}”, up to ${formatInstant(end.moment.at)}`,
      ...doubts.map((doubt) => `doubt     ${doubt}`),
      ...violations.map(({ text, atMs }) => `violated  at ${formatInstant(atMs * 1000)}: ${text}`),
      sameFingerprint
        ? `held      fingerprint ${fingerprint}, the same; the recorded outcome is “${recorded}”`
        : `failed    fingerprint ${fingerprint}, another than the file states`,
      ...badNewsLines({ results }),
    )
  return sameFingerprint
}
