// Retakes pictures from the built page: `npm run screenshots -- [LAB…]`. Without a lab, also those of the manual,
// and with `--manual [NAME…]` only those.
import { parseArgs } from 'node:util'
import type { Browser } from '@playwright/test'
import { inBrowser } from '../../../bench/page/browser.ts'
import { takeFilm } from './film.ts'
import { LABELLED, takeLabelled } from './labelled.ts'
import { FILMS, MANUAL_PICTURES, takeForManual } from './manual.ts'
import { takeThumbnail, THUMBNAIL_VIEWPORT, thumbnailsOf } from './thumbnails.ts'
import { takeWhy, WHY_PICTURES } from './why.ts'

const { values, positionals } = parseArgs({ options: { manual: { type: 'boolean' } }, allowPositionals: true })
const thumbnails = values.manual ? [] : await thumbnailsOf(positionals)
const pictures = values.manual || positionals.length === 0 ? manualPictures(positionals) : []

await inBrowser(async (browser) => {
  const takeNext = async (): Promise<void> => {
    for (let thumbnail = thumbnails.pop(); thumbnail !== undefined; thumbnail = thumbnails.pop()) {
      const page = await browser.newPage({
        viewport: THUMBNAIL_VIEWPORT,
        reducedMotion: 'reduce',
        serviceWorkers: 'block',
      })
      await takeThumbnail(page, thumbnail)
      await page.close()
    }
  }
  // A page spends most of its time waiting.
  await Promise.all([takeNext(), takeNext(), takeNext()])
  for (const { take } of pictures) await take(browser)
  return []
})

/** The pictures with these names in `docs/images`. No names means all. */
function manualPictures(names: readonly string[]) {
  const all = [
    ...MANUAL_PICTURES.map((one) => ({ name: one.name, take: (browser: Browser) => takeForManual(browser, one) })),
    ...WHY_PICTURES.map((one) => ({ name: one.name, take: (browser: Browser) => takeWhy(browser, one) })),
    ...LABELLED.map((one) => ({ name: `guide-${one.lab}`, take: (browser: Browser) => takeLabelled(browser, one) })),
    ...FILMS.map((one) => ({ name: one.name, take: (browser: Browser) => takeFilm(browser, one) })),
  ]
  const known = all.map(({ name }) => name)
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined) throw new Error(`expected one of ${known.join(', ')}, found “${unknown}”`)
  return all.filter(({ name }) => names.length === 0 || names.includes(name))
}
