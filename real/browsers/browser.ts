import { existsSync } from 'node:fs'
import { type Browser as Launched, chromium, firefox } from 'playwright'
import { findChromium } from '../../scripts/check/browser.mjs'
import { SetupError } from '../suite.ts'

/** One tab of a browser. */
export interface Browser {
  /** Loads a page, and waits until its script has run. */
  visit(url: string): Promise<void>
  /** Evaluates an expression in the page, and awaits it. The value must be JSON. */
  evaluate(expression: string): Promise<unknown>
  screenshot(file: string): Promise<void>
  close(): Promise<void>
}

export interface Size {
  width: number
  height: number
}

export async function openChromium(size: Size): Promise<Browser> {
  const found = await findChromium()
  if (found === undefined) throw new SetupError('expected Chromium; install it, or set CHROMIUM_PATH')
  return await tabOf(await chromium.launch({ executablePath: found, args: ['--disable-gpu'] }), size)
}

export async function openFirefox(size: Size): Promise<Browser> {
  const executablePath = process.env['FIREFOX_PATH'] ?? '/usr/bin/firefox-esr'
  if (!existsSync(executablePath))
    throw new SetupError(`expected ${executablePath}; install the package firefox-esr, or set FIREFOX_PATH`)
  // Without name look-ups it cannot call home. Overlay scrollbars take no room, as in the other two.
  const firefoxUserPrefs = { 'network.dns.disabled': true, 'ui.useOverlayScrollbars': 1 }
  return await tabOf(await firefox.launch({ channel: 'moz-firefox', executablePath, firefoxUserPrefs }), size)
}

async function tabOf(browser: Launched, viewport: Size): Promise<Browser> {
  const page = await browser.newPage({ viewport })
  return {
    visit: async (url) => void (await page.goto(url)),
    evaluate: (expression) => page.evaluate(expression),
    screenshot: async (path) => void (await page.screenshot({ path })),
    close: () => browser.close(),
  }
}
