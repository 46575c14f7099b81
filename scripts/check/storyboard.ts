// Lays every beat and page of a lesson or story side by side in one picture, and measures each.
//   npm run storyboard -- OUT_FOLDER [NAME ...] [--size 1280x720] [--present | --embed] [--covered] [--min 13] [--words 70] [--url URL]
// NAME is `raft/elections`, `raft/intro` or a lab; without one it takes all lessons and stories. It shows the built
// page, or the one at `--url`. A beat has a finding if text is tiny, overlaps, is cut off or must be scrolled to, or if
// its caption has more than `--words` words. The exit code is 1 if any beat has one. Then look at the pictures.
// `--covered` saves a second picture without the captions: it should still tell what happened.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { type Browser, chromium, type Page } from '@playwright/test'
import { preview } from 'vite'
import { beatFindings, beatName, beatsOn } from '../../e2e/support/beat-findings.ts'
import type { ShownBeat } from '../../src/app/core/test-api.ts'
import { builtInFiles } from '../../src/cli/built-in.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { findChromium } from './browser.mjs'

const text = (fallback: string) => ({ type: 'string', default: fallback }) as const
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    size: text('1280x720'),
    min: text('13'),
    words: text('70'),
    url: text(''),
    present: { type: 'boolean' },
    embed: { type: 'boolean' },
    covered: { type: 'boolean' },
  },
})
const [out, ...wanted] = positionals
const [width = 0, height = 0] = values.size.split('x').map(Number)
const all = builtInFiles().filter(({ id, folder }) => folder === 'lessons' || /\/intro(-|$)/.test(id))
const idsOf = (name: string) => all.map(({ id }) => id).filter((id) => id === name || id.startsWith(`${name}/`))
const unknown = wanted.find((name) => idsOf(name).length === 0)
if (out === undefined || unknown !== undefined || !(width > 0 && height > 0)) {
  if (unknown !== undefined) console.error(`expected a lab, a lesson or a story, found “${unknown}”`)
  console.error(
    'usage: storyboard OUT_FOLDER [NAME ...] [--size WxH] [--present | --embed] [--covered] [--min PX] [--words N] [--url URL]',
  )
  process.exit(2)
}

/** Longer than the transitions that remain with reduced motion. */
const SETTLE_MS = 400

interface Measured {
  name: string
  words: number
  findings: string[]
  picture: Buffer
  covered: Buffer | undefined
}

async function measure(page: Page, beat: ShownBeat): Promise<Measured> {
  await page.waitForTimeout(SETTLE_MS)
  const picture = await page.screenshot({ type: 'jpeg', quality: 85 })
  const cover = { mask: [page.locator('.caption, .top-bar, .dock')], maskColor: '#fff' }
  const isCovered = values.covered === true && beat.kind !== 'recap'
  const covered = isCovered ? await page.screenshot({ type: 'jpeg', quality: 85, ...cover }) : undefined
  const found = await beatFindings(page, beat, Number(values.min), Number(values.words))
  return { name: beatName(beat), picture, covered, ...found }
}

async function beatsOf(browser: Browser, url: string, id: string): Promise<Measured[]> {
  const options = { viewport: { width, height }, hasTouch: width < 500, serviceWorkers: 'block' } as const
  const page = await browser.newPage({ ...options, reducedMotion: 'reduce' })
  // tsx wraps named functions in a helper that the page lacks.
  await page.addInitScript('globalThis.__name = (f) => f')
  await page.goto(
    `${url}?scenario=${id}${values.present === true ? '&present' : values.embed === true ? '&embed&card' : ''}`,
  )
  await pageReady(page)
  await page.evaluate('document.fonts.ready.then(() => null)')
  const beats: Measured[] = []
  for await (const beat of beatsOn(page)) {
    beats.push(await measure(page, beat))
    let moves = 0
    while (beat.kind === 'do' && (await page.evaluate(`netsplit.wrongMove(${moves + 1})`)) !== null)
      beats.push({ ...(await measure(page, beat)), name: `step ${beat.step}, wrong move ${++moves}` })
    // Presses *Try again*.
    if (moves > 0) await page.evaluate('netsplit.nextBeat()')
  }
  await page.close()
  return beats
}

async function saveSheet(browser: Browser, path: string, beats: readonly Measured[]): Promise<void> {
  const [columns, cell] = width < 500 ? [6, 300] : [3, 640]
  const page = await browser.newPage({ viewport: { width: columns * (cell + 8), height: 100 } })
  const cells = beats.map(
    ({ name, picture }) =>
      `<div>${name}<br><img width="${cell}" src="data:image/jpeg;base64,${picture.toString('base64')}"></div>`,
  )
  const style = `margin:4px;background:#555;color:#fff;font:14px sans-serif;display:grid;gap:8px;grid-template-columns:repeat(${columns},auto)`
  await page.setContent(`<body style="${style}">${cells.join('')}`)
  await page.screenshot({ path, fullPage: true })
  await page.close()
}

mkdirSync(out, { recursive: true })
const server =
  values.url === '' ? await preview({ preview: { host: '127.0.0.1', port: Number(process.env['PORT'] ?? 0) } }) : null
const found = await findChromium()
const browser = await chromium.launch({
  ...(found !== undefined && { executablePath: found }),
  args: ['--disable-gpu'],
})
const measured: Measured[] = []
for (const id of wanted.length === 0 ? all.map((file) => file.id) : wanted.flatMap(idsOf)) {
  const beats = await beatsOf(browser, server?.resolvedUrls?.local[0] ?? values.url, id)
  await saveSheet(browser, join(out, `${id.replace('/', '-')}.png`), beats)
  const covered = beats.flatMap((beat) => (beat.covered === undefined ? [] : [{ ...beat, picture: beat.covered }]))
  if (covered.length > 0) await saveSheet(browser, join(out, `${id.replace('/', '-')}-covered.png`), covered)
  console.log(`${id}: words ${beats.map(({ words }) => words).join(' ')}`)
  for (const { name, findings } of beats)
    if (findings.length > 0) console.log(`  ${name}: ${findings.slice(0, 4).join('; ')}`)
  measured.push(...beats)
}
await browser.close()
await server?.close()
const clean = measured.filter(({ findings }) => findings.length === 0).length
console.log(`${clean} of ${measured.length} beats and pages have no finding at ${values.size}`)
process.exit(measured.length > 0 && clean === measured.length ? 0 : 1)
