import type { Frame } from '@playwright/test'

/** Another page may still redirect to Netsplit. */
const REDIRECT_MS = 5_000

/** Fails if the frame has loaded another page, such as the user's own app, which would never become ready. */
export async function refuseOtherPage(frame: Frame): Promise<void> {
  if (await frame.evaluate(isNetsplit).catch(() => false)) return
  await frame.waitForFunction(isNetsplit, null, { timeout: REDIRECT_MS }).catch((cause: unknown) => {
    const fix = 'test.use({ baseURL: async ({}, use) => use(undefined) })'
    const advice = `If baseURL is your own app, this opens the package’s page instead: ${fix}`
    throw new Error(`${frame.url()}: expected Netsplit, found another page. ${advice}`, { cause })
  })
}

/** The element is there before any script has run. */
const isNetsplit = (): boolean =>
  'netsplit' in window || document.querySelector('noscript')?.textContent.includes('Netsplit') === true
