import { expect, test } from '../support/lab-page.ts'

const NOTES = `<!doctype html><meta charset="utf-8"><title>Notes</title>
<style>body { zoom: 1.37 } netsplit-lab { height: 360px; margin: 2000.3px 0 }</style>
<netsplit-lab lab="ping"></netsplit-lab>
<script src="netsplit-embed.classic.js"></script>`

test('a lab on a zoomed page is drawn when only its lower half is scrolled into view @release', async ({ page }) => {
  await page.route('**/zoomed.html', (route) => route.fulfill({ contentType: 'text/html', body: NOTES }))
  await page.goto('/zoomed.html')
  const lab = page.locator('netsplit-lab')
  await lab.evaluate((element) => {
    const { top, height } = element.getBoundingClientRect()
    scrollBy(0, top + height / 2)
  })
  await expect(lab.frameLocator('iframe').locator('[data-server="a1"]')).toBeVisible()
})
