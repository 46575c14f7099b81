import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { expect, LabPage, test } from '../support/lab-page.ts'
import { button, expectKept, fileOf, type KeptKind, KINDS, textIn, type } from './kept-kinds.ts'

const newTab = async ({ page }: LabPage) => new LabPage(await page.context().newPage())

async function reload({ page }: LabPage): Promise<void> {
  await page.reload()
  await pageReady(page)
}

/** The tab hears nothing of the others, like one that the browser has frozen. */
const deafen = ({ page }: LabPage) =>
  page.addInitScript(() => addEventListener('storage', (event) => event.stopImmediatePropagation(), true))

const storedText = (page: Page, { key, isInTab }: KeptKind, ending = '') =>
  page.evaluate(([name, inTab]) => (inTab ? sessionStorage : localStorage).getItem(name), [
    `netsplit.${key}${ending}`,
    isInTab,
  ] as const)

/** Opens the oldest of the earlier versions. */
async function restore(kind: KeptKind, lab: LabPage): Promise<void> {
  await kind.toVersions?.(lab)
  const versions = lab.page.getByRole('combobox', { name: 'Earlier versions' })
  await versions.waitFor()
  await versions.selectOption({ index: (await versions.getByRole('option').count()) - 1 })
  await kind.fromVersions?.(lab)
}

async function emptyStorage({ page }: LabPage): Promise<void> {
  await page.goto('/favicon.svg')
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()))
}

for (const kind of KINDS)
  test.describe(kind.key, () => {
    test('two tabs keep both changes, and a reload brings back what was on screen @firefox', async ({ lab }) => {
      const tabs = [lab, await newTab(lab)] as const
      for (const which of [0, 1] as const) await kind.open(tabs[which], which)
      for (const which of [1, 0] as const) {
        await kind.make(tabs[which], which)
        await kind.expectOnScreen(tabs[which], which)
      }
      for (const which of [0, 1] as const) {
        await reload(tabs[which])
        await kind.expectOnScreen(tabs[which], which)
      }
      const third = await newTab(lab)
      if (kind.isInTab) {
        await kind.open(third, 0)
        expect(await third.page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(/Ada|Ben/)
      } else for (const which of [0, 1] as const) await expectKept(kind, third, which)
      lab.expectOnlyRefusedEval()
    })

    const { field, replace } = kind
    if (field !== undefined)
      test('if two tabs edit the same thing, the page says so and keeps both versions @firefox', async ({ lab }) => {
        const other = await newTab(lab)
        await deafen(other)
        await kind.open(lab, 0)
        await kind.make(lab, 0)
        await kind.open(other, 0)
        await type(field(lab.page), '3333')
        await expect.poll(() => storedText(other.page, kind)).toContain('3333')
        await type(field(other.page), '4444')
        await expect(other.page.getByText(`had a different version of ${kind.name}`)).toBeVisible()
        await expect.poll(() => textIn(field(lab.page))).toBe('4444')
        if (kind.key === 'course-draft') {
          const notice = await other.page.locator('.storage-troubles').last().boundingBox()
          const list = await other.page.getByLabel('Earlier versions').boundingBox()
          expect(Number(notice?.x) + Number(notice?.width)).toBeLessThan(Number(list?.x))
        }
        await button(other.page, 'Close this notice').last().click()
        await restore(kind, other)
        await expect.poll(() => textIn(field(other.page))).toBe('3333')
        expect(await storedText(other.page, kind, '.earlier')).toContain('4444')
      })

    if (replace !== undefined)
      test('replaced work can be restored after further changes and a reload', async ({ lab }) => {
        await kind.open(lab, 0)
        await kind.make(lab, 0)
        await kind.expectOnScreen(lab, 0)
        await replace(lab)
        await reload(lab)
        await restore(kind, lab)
        await kind.expectOnScreen(lab, 0)
      })

    test('a full storage is reported, and its backup brings the work back', async ({ lab, page }) => {
      await kind.open(lab, 0)
      await page.evaluate(() => {
        Storage.prototype.setItem = () => {
          throw new DOMException('full', 'QuotaExceededError')
        }
      })
      await kind.make(lab, 0)
      await expect(page.getByRole('alert').filter({ hasText: new RegExp(`cannot keep .*${kind.name}`) })).toBeVisible()
      await kind.expectOnScreen(lab, 0)
      const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a backup').click()])
      const buffer = readFileSync(await file.path())
      await emptyStorage(lab)
      await lab.open('?lab=ping')
      await page.getByLabel('Scenario file').setInputFiles({ name: 'b.json', mimeType: 'application/json', buffer })
      await expect(page.getByText('The backup is open')).toBeVisible()
      await expectKept(kind, lab, 0)
    })

    test('unreadable data stays untouched, and new work is kept beside it', async ({ lab, page }) => {
      const damaged = '{"format":1,"cut off'
      // A table of marks lasts only while its tab shows Netsplit.
      await (kind.isInTab ? lab.open('?lab=ping') : emptyStorage(lab))
      await page.evaluate(([key, text, inTab]) => (inTab ? sessionStorage : localStorage).setItem(key, text), [
        `netsplit.${kind.key}`,
        damaged,
        kind.isInTab,
      ] as const)
      await kind.open(lab, 0)
      await kind.make(lab, 0)
      await expect(page.getByText(`cannot read what the browser has kept of ${kind.name}`)).toBeVisible()
      await kind.expectOnScreen(lab, 0)
      await reload(lab)
      await expectKept(kind, lab, 0)
      expect(await storedText(page, kind)).toBe(damaged)
    })
  })

for (const label of ['Your name', 'Student ID'])
  test(`if two tabs fill in “${label}”, the page says so and keeps both versions`, async ({ lab }) => {
    const other = await newTab(lab)
    await deafen(other)
    const file = fileOf('a.json', { netsplit: 'assignment', format: 1, title: 'A', tasks: [{ exercise: 'echo' }] })
    for (const tab of [lab, other]) {
      await tab.open('?lab=ping')
      await tab.page.getByLabel('Scenario file').setInputFiles(file)
      await tab.page.getByLabel(label).waitFor()
    }
    await lab.page.getByLabel(label).fill('3333')
    await expect.poll(() => other.page.evaluate(() => localStorage['netsplit.assignment-work'])).toContain('3333')
    await other.page.getByLabel(label).fill('4444')
    await expect(other.page.getByText('had a different version of your answers')).toBeVisible()
    await other.page.getByLabel('Earlier versions').selectOption({ index: 1 })
    await expect(other.page.getByLabel(label)).toHaveValue('3333')
    await expect(other.page.getByLabel('Earlier versions')).toContainText('4444')
  })
