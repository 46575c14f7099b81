import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'

export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
export const labelled = (page: Page, name: string) => page.getByLabel(name, { exact: true })
export const card = (page: Page, title: string) =>
  page.locator('.course-card').filter({ has: page.getByText(title, { exact: true }) })

export const fileOf = (name: string, content: object) => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(JSON.stringify(content)),
})

export const ECHO = 'server({ on: { echo: (self, m) => reply(m, { echo: m.echo }) } })'

export const handInOf = (name: string, assignment = 'Week 1', answers: object[] = [{ task: 'echo', code: ECHO }]) =>
  fileOf('hand-in.json', { netsplit: 'hand-in', format: 1, name, assignment, answers })

/** Replaces a field's text by keyboard. In a stock Firefox, React does not notice Playwright's `fill`. */
export async function type(field: Locator, text: string): Promise<void> {
  await field.press('ControlOrMeta+a')
  await field.page().keyboard.type(text)
}

/** Clicks a button, and returns the file that it saves. */
export async function download(page: Page, name: string) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).last().click()])
  return { name: file.suggestedFilename(), mimeType: 'application/json', buffer: readFileSync(await file.path()) }
}
