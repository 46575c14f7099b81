// Retakes pictures from the built page: `npm run screenshots -- [LAB…]`. Without a lab, also those of the manual,
// and with `--manual` only those.
import { DESK, inBrowser } from '../../../bench/page/browser.ts'
import { takeFilm } from './film.ts'
import { LABELLED, takeLabelled } from './labelled.ts'
import { FILMS, MANUAL_PICTURES, takeForManual } from './manual.ts'
import { takeThumbnail, THUMBNAIL_VIEWPORT, thumbnailsOf } from './thumbnails.ts'

const isManualOnly = process.argv.includes('--manual')
const owners = isManualOnly ? [] : process.argv.slice(2)
const thumbnails = isManualOnly ? [] : await thumbnailsOf(owners)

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
  for (const picture of owners.length === 0 ? MANUAL_PICTURES : []) {
    const page = await browser.newPage({ ...DESK, serviceWorkers: 'block' })
    await takeForManual(page, picture)
    await page.close()
  }
  for (const picture of owners.length === 0 ? LABELLED : []) await takeLabelled(browser, picture)
  for (const film of owners.length === 0 ? FILMS : []) await takeFilm(browser, film)
  return []
})
