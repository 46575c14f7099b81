import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Browser, BrowserType, LaunchOptions } from '@playwright/test'
import { BadInput } from '../bad-input.ts'
import { currentIo } from '../io.ts'

const PROGRAMS = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', 'chromium-headless-shell']

/** Starts each browser of this machine in turn, and closes it when the caller goes on. */
export async function* browsers(command: string): AsyncGenerator<Browser> {
  const chromium = await playwright(command)
  for (const options of candidates()) {
    const browser = await chromium.launch({ ...options, handleSIGINT: false }).catch(() => null)
    if (browser === null) continue
    try {
      yield browser
    } finally {
      await browser.close()
    }
  }
}

async function playwright(command: string): Promise<BrowserType> {
  try {
    return (await import('@playwright/test')).chromium
  } catch {
    throw new BadInput(
      `${command} needs Playwright: run “npm install -D @playwright/test”, then “npx playwright install chromium”`,
    )
  }
}

function candidates(): LaunchOptions[] {
  const { CHROMIUM_PATH: chosen, PATH = '' } = currentIo().env
  if (chosen !== undefined && chosen !== '') return [{ executablePath: chosen }]
  const onPath = PROGRAMS.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)))
  const installed = onPath.filter((path) => existsSync(path)).map((executablePath) => ({ executablePath }))
  return [{}, { channel: 'chrome' }, { channel: 'msedge' }, ...installed]
}
